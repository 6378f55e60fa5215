import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SERVER_NAMES } from '../../../support/local-servers/src/installation.js';
import { buildIfChanged } from './cached-build.js';
import { needsOf, ROOT } from './needs.js';

describe('the prerequisites of test files', () => {
  const of = (file: string) => needsOf([join(ROOT, 'test', file)]);

  it('a file that uses only the sources and PostgreSQL needs nothing', () => {
    expect(of('core/emit/emit-limits.spec.ts')).toEqual({ build: false, servers: [], systemPackages: false });
  });

  it.each([
    ['starts a process through a support file', 'system/chaos/terminated-dispatcher.spec.ts'],
    ['imports the built library', 'core/transaction/system/emit-beside-another-copy.spec.ts'],
    ['packs the library', 'package/package.spec.ts'],
    ['runs the command line', 'cli/commands.spec.ts'],
  ])('a file that %s needs the build', (_, file) => {
    expect(of(file).build).toBe(true);
  });

  it('a file needs the servers that its imports name, and no others', () => {
    expect(of('brokers/kafka/inbox-over-kafka.spec.ts')).toMatchObject({ build: true, servers: ['kafka'] });
  });

  it('a file that uses a running broker needs a system package', () => {
    expect(of('brokers/rabbitmq/inbox-over-rabbitmq.spec.ts').systemPackages).toBe(true);
  });

  it('the transport, fault, schema and WAL tests together need every server', () => {
    const files = ['test/brokers', 'test/system/faults', 'test/core/schema', 'test/wal'].flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.spec.ts'))
        .map((name) => join(ROOT, folder, name)),
    );
    expect(needsOf(files).servers).toEqual(SERVER_NAMES.toSorted());
  });
});

describe('the cached build', () => {
  const SOURCE = 'libs/outbox/src/index.ts';
  const OUTPUT = 'libs/outbox/dist/index.js';
  let root: string;
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const isRebuilt = (): boolean => {
    const build = vi.fn(() => write(OUTPUT, 'compiled'));
    buildIfChanged(root, build);
    return build.mock.calls.length > 0;
  };
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'cached-build-'));
    for (const path of [SOURCE, 'support/a.ts', 'apps/demo/main.ts', 'docs/page.md', 'test/processes/child.ts'])
      write(path, 'first');
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('runs once while only specs change', () => {
    expect(isRebuilt()).toBe(true);
    write('test/emit/new.spec.ts', 'new');
    expect(isRebuilt()).toBe(false);
  });

  it.each([SOURCE, OUTPUT, 'docs/page.md', 'test/processes/child.ts', 'apps/demo/new.ts', 'tsconfig.json'])(
    'runs again after %s is written',
    (path) => {
      isRebuilt();
      write(path, 'the second version');
      expect(isRebuilt()).toBe(true);
    },
  );

  it('runs again after an output is deleted', () => {
    isRebuilt();
    rmSync(join(root, OUTPUT));
    expect(isRebuilt()).toBe(true);
  });

  it('runs again after a source was edited during the build', () => {
    buildIfChanged(root, () => write(SOURCE, 'edited meanwhile'));
    expect(isRebuilt()).toBe(true);
  });

  it('runs again after a failure', () => {
    const failing = (): never => {
      throw new Error('does not compile');
    };
    expect(() => buildIfChanged(root, failing)).toThrow('does not compile');
    expect(isRebuilt()).toBe(true);
  });
});
