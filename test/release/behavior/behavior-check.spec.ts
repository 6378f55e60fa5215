import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { applyFilters, parseArguments } from './arguments.js';
import { resolveCommit } from './checkout.js';
import { type Difference, readDifferences } from './differences.js';
import { INTERNAL_USE } from './injected/internal-use.js';
import { withPackedLibrary } from './injected/packed-config.js';
import { type Result, UNHANDLED, WHOLE_FILE } from './injected/results-reporter.js';
import { selectTests } from './selection.js';
import { judge } from './verdict.js';

const SPEC = 'test/order.spec.ts';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'behavior-check-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

describe("the selection of a release's tests", () => {
  const SOURCE = `'../libs/outbox/src/part.js'`;
  const select = (spec: string, helper = '', path = SPEC) => {
    const files: Record<string, string> = {
      'libs/outbox/subpaths.json': '{ "http": { "folder": "http" } }',
      'libs/outbox/src/index.ts': `export { Outbox, type Store } from './part.js';`,
      'libs/outbox/src/http/index.ts': `export { HttpTransport } from '../part.js';`,
      'test/helper.ts': `import './helper.js'; ${helper}`,
      [path]: `import './helper.js'; ${spec}`,
    };
    return selectTests([path], (file) => files[file]);
  };

  it.each([
    ['imports a public name from its source file', `import { Outbox as Box, HttpTransport } from ${SOURCE};`, ''],
    ['imports internal types', `import type { Claim } from ${SOURCE};`, `import { type Lane } from ${SOURCE};`],
    ['has a helper whose internal has a stand-in', '', `import { DispatcherPool } from ${SOURCE};`],
  ])('includes a file that %s', (_, spec, helper) => {
    expect(select(spec, helper).included).toEqual([SPEC]);
  });

  it.each([
    ['imports a class that is public only as a type', `import { Store } from ${SOURCE};`, '', 'Store'],
    ['itself imports an internal with a stand-in', `import { DispatcherPool } from ${SOURCE};`, '', 'DispatcherPool'],
    ['imports a source file at run time', `it('', () => import(${SOURCE}));`, '', '*'],
    ['has a helper that passes on an internal', '', `export { claim } from ${SOURCE};`, 'claim'],
  ])('excludes a file that %s', (_, spec, helper, name) => {
    expect(select(spec, helper)).toMatchObject({ included: [], excluded: [{ internals: [name] }] });
  });

  it.each(['test/chaos/kill.spec.ts', 'test/system/chaos/kill.spec.ts'])('excludes %s by its subject', (path) => {
    expect(select('', '', path).excluded).toEqual([{ file: path, reason: 'simulation, fault or load run' }]);
  });

  it('finds the entry point of a public name', () => {
    expect(select('').publicNames.get('HttpTransport')).toBe('nestjs-transactional-outbox/http');
  });
});

it("a release's tests run without the setup file that imports the library's sources", () => {
  const setupFiles = ['test/support/setup.ts', 'test/support/stall-watches.ts'];
  const config = withPackedLibrary({ test: { projects: [{ resolve: { alias: [] }, test: { setupFiles } }] } });
  expect(config.test?.projects).toMatchObject([{ test: { setupFiles: ['test/support/setup.ts'] } }]);
});

describe('the verdict', () => {
  const PASSED: Result = { file: SPEC, test: 'commits', state: 'passed' };
  const failed = (test: string, error: string, file = SPEC): Result => ({ file, test, state: 'failed', error });
  const listing = (test: string, failure: string, file = SPEC): Difference[] => [
    { kind: 'corrected', reason: 'Mails were sent twice.', tests: [{ file, test, failure }] },
  ];

  it('accepts a listed failure', () => {
    const failure = failed('retries', 'expected 1 to be 2');
    expect(judge([SPEC], [PASSED, failure], listing('retries', '1 to be 2'))).toMatchObject({
      isCompatible: true,
      listed: [failure],
      obsolete: [],
    });
  });

  it.each([
    ['an unlisted test', failed('rolls back', 'expected 1 to be 2')],
    ['a listed test that fails in another way', failed('retries', 'timed out')],
    ['an unhandled error', failed(UNHANDLED, 'closed', '')],
  ])('rejects %s', (_, failure) => {
    expect(judge([SPEC], [PASSED, failure], listing('retries', '1 to be 2'))).toMatchObject({
      isCompatible: false,
      unlisted: [failure],
    });
  });

  it('matches the whole name of a test, with * as the only wildcard', () => {
    const results = [failed('emit() at 10:15 fails', 'late'), failed('emit() at 10:15 fails twice', 'late')];
    expect(judge([SPEC], results, listing('emit() at * fails', 'late')).listed).toEqual([results[0]]);
  });

  it('rejects a file that did not load, even if it is listed', () => {
    const results = [PASSED, failed(WHOLE_FILE, 'no export', 'other')];
    expect(judge([SPEC, 'other'], results, listing(WHOLE_FILE, 'no export', 'other')).isCompatible).toBe(false);
  });

  it('rejects a file without results, and a run in which nothing passed', () => {
    expect(judge([SPEC, 'other'], [PASSED], []).unlisted).toMatchObject([{ file: 'other' }]);
    expect(judge([SPEC], [{ ...PASSED, state: 'skipped' }], []).isCompatible).toBe(false);
  });

  it('counts a test that called an internal as out of scope', () => {
    const failure = failed('claims', `${INTERNAL_USE}: claim()`);
    expect(judge([SPEC], [PASSED, failure], [])).toMatchObject({ isCompatible: true, outOfScope: [failure] });
  });

  it('reports a listed test that passes, but not one whose file was filtered out', () => {
    const differences = [...listing('commits', 'lost'), ...listing('commits', 'lost', 'other')];
    expect(judge([SPEC], [PASSED], differences).obsolete).toMatchObject([{ file: SPEC }]);
  });
});

describe('the known differences', () => {
  const folder = fileURLToPath(new URL('differences', import.meta.url));

  it.each(readdirSync(folder))('%s is valid', (name) => {
    expect(() => readDifferences(join(folder, name))).not.toThrow();
  });

  it('an entry must name its failure', () => {
    const path = join(temporaryFolder(), 'list.yaml');
    writeFileSync(path, `- { kind: internal, reason: Reworded., tests: [{ file: a, test: b, failure: '' }] }`);
    expect(() => readDifferences(path)).toThrow('tests[0].failure');
  });
});

describe('the arguments', () => {
  it('are a commit, filters and flags', () => {
    expect(parseArguments(['--keep', 'v1', 'emit'])).toEqual({
      commit: 'v1',
      filters: ['emit'],
      onlyLists: false,
      keepsCheckout: true,
    });
    expect(() => parseArguments(['--list'])).toThrow('Name the commit');
    expect(() => parseArguments(['v1', '--all'])).toThrow('Unknown option --all');
  });

  it('every filter must match a selected file', () => {
    expect(applyFilters([SPEC, 'other'], ['order'])).toEqual([SPEC]);
    expect(() => applyFilters([SPEC], ['order', 'odrer'])).toThrow('"odrer"');
    expect(() => applyFilters([], [])).toThrow('No test file is selected');
  });

  it('a commit that a shallow clone lacks is told apart from an unknown one', () => {
    const cwd = temporaryFolder();
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], {
        cwd,
        stdio: 'pipe',
      });
    git('init');
    for (const message of ['first', 'second']) git('commit', '--allow-empty', '--no-gpg-sign', '-m', message);
    git('clone', '--no-local', '--depth=1', '.', 'shallow');

    expect(() => resolveCommit(cwd, 'v9')).toThrow('"v9" is not a commit or tag');
    expect(() => resolveCommit(join(cwd, 'shallow'), resolveCommit(cwd, 'HEAD~'))).toThrow('git fetch --unshallow');
  });
});
