import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { readDurations, recordDurations } from './durations.js';
import { LIST_TESTS } from './list-tests.js';
import { LongestFirst } from './longest-first.js';
import { needsOf, ROOT } from './needs.js';
import { RELEASE_TESTS, REPEATED_TESTS } from './release-tests.js';
import { LIBRARY_FOLDERS } from './suites.js';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const fileOf = (line: string): string => line.replace(/^.*\] /, '');
const EMIT_TEST = 'test/core/emit/emit-limits.spec.ts';

/** One line for each file and project, such as `[shared] test/a.spec.ts`. Vitest's own order varies. */
async function listedBy(args: readonly string[]): Promise<string[]> {
  const vitest = ['node_modules/vitest/vitest.mjs', 'list', ...args, '--filesOnly'];
  const { stdout } = await promisify(execFile)(process.execPath, vitest, { cwd: ROOT });
  return stdout.trim().split('\n').sort();
}

function runBy(script: string, ...args: string[]): Promise<string[]> {
  const command: string = JSON.parse(read('package.json')).scripts[script];
  expect(command).toMatch(/^vitest run /);
  return listedBy([...command.split(' ').slice(2), ...args]);
}

describe('the test commands', { timeout: 120_000 }, () => {
  let all: string[];
  let library: string[];
  let lists: string[];
  let release: string[];
  beforeAll(async () => {
    all = await listedBy([]);
    library = await runBy('test');
    lists = await runBy('test:lists');
    release = await runBy('test:release');
    expect(all).toContain('[lists] test/support/runner/suites.spec.ts');
  });

  it('npm test runs all files of its folders, and no others', () => {
    expect(library).toEqual(all.filter((line) => LIBRARY_FOLDERS.includes(dirname(fileOf(line)))));
    expect(new Set(library.map((line) => dirname(fileOf(line))))).toEqual(new Set(LIBRARY_FOLDERS));
  });

  it('npm test needs no build, and no server but PostgreSQL', () => {
    const needy = library.map(fileOf).filter((file) => {
      const { build, servers, systemPackages } = needsOf([join(ROOT, file)]);
      return build || servers.length > 0 || systemPackages;
    });
    expect(needy, "move these files to their feature's subfolder system/").toEqual([]);
  });

  it('test:lists and test:release have every file of their lists', () => {
    expect(lists).toEqual(LIST_TESTS.map((file) => `[lists] ${file}`).sort());
    expect(release).toEqual(RELEASE_TESTS.map((file) => `[release] ${file}`).sort());
  });

  it('test:lists has every test with a snapshot', () => {
    const withSnapshot = all.filter((line) => /\.toMatch\w*Snapshot\(/.test(read(fileOf(line))));
    expect(withSnapshot).not.toEqual([]);
    expect(lists).toEqual(expect.arrayContaining(withSnapshot));
  });

  it('test:lists installs no server', () => {
    expect(needsOf(LIST_TESTS.map((file) => join(ROOT, file))).servers).toEqual([]);
  });

  it('test:release with a folder runs only its files in that folder', async () => {
    expect(await runBy('test:release', 'test/core/transaction/model')).toEqual([
      '[release] test/core/transaction/model/further-model.spec.ts',
    ]);
  });

  it('every change runs each file that test:release repeats', () => {
    const inCi = all.filter((line) => !release.includes(line)).map(fileOf);
    expect(REPEATED_TESTS.filter((file) => !inCi.includes(file))).toEqual([]);
  });

  it.each([
    ['the crash windows', /system\/chaos\/crash-window-/],
    [
      'the data and the public names of every release',
      /release\/(compatibility|cli|public-surface|stored-formats)\.spec/,
    ],
  ])('every change runs %s', (_, path) => {
    expect(all).toContainEqual(expect.stringMatching(path));
    expect(release).not.toContainEqual(expect.stringMatching(path));
  });

  it.each(readdirSync(join(ROOT, 'libs/outbox/src/brokers')))('every change runs tests of brokers/%s', (folder) => {
    expect(all).toContainEqual(expect.stringContaining(`[shared] test/brokers/${folder}/`));
  });

  it('npm test has a direct test of each guarantee', () => {
    const [guarantees = ''] = read('docs/concepts/guarantees.md').split('\n## ');
    const numbers = [...guarantees.matchAll(/^(\d+)\. /gm)].map(([, number]) => number);
    const rows = [...read('docs/contributing/crash-windows.md').matchAll(/^\| (\d+) .*\(\.\.\/\.\.\/(test\/.+)\)/gm)];
    expect(numbers).toContain('7');
    expect(rows.map(([, number]) => number)).toEqual(numbers);
    for (const [, , file] of rows) expect(library).toContainEqual(expect.stringContaining(`] ${file}`));
  });

  it('npm test runs the files that a path names, from every suite', async () => {
    expect(await runBy('test', EMIT_TEST, 'test/cli/commands.spec.ts', 'test/docs/site')).toEqual([
      '[release] test/docs/site.spec.ts',
      '[shared] test/cli/commands.spec.ts',
      `[shared] ${EMIT_TEST}`,
    ]);
  });

  it('npm test does not take the value of an option for a path', async () => {
    expect(await runBy('test', '-t', 'rolled back', '--maxWorkers', '1')).toEqual(library);
  });

  it('.ci/run runs each test file exactly once, except those of test:release', async () => {
    const files = [...lists, ...library, ...release];
    for (const [, args = ''] of read('.ci/run').matchAll(/run_tests run test:system -- (.+)/g))
      files.push(...(await runBy('test:system', ...args.replaceAll("'", '').split(' '))));
    expect(files.toSorted()).toEqual(all);
  });

  it('each test file belongs to exactly one job of the hosted CI', async () => {
    const ofJobs: string[] = [];
    for (const { files } of parse(read('.github/workflows/ci.yml')).jobs.test.strategy.matrix.include)
      ofJobs.push(...(await listedBy(files.split(' '))));
    expect(ofJobs.toSorted()).toEqual(all);
  });

  it("the weekly workflow runs each of the library's test files that imports the brokers' helpers", async () => {
    const [, { command }] = parse(read('.github/workflows/compat.yml')).jobs.compat.strategy.matrix.include;
    const weekly = await listedBy(command.split('.ci/run ')[1].split(' '));
    const withBroker = all.filter((line) => /support\/(brokers|kafka-cluster)\.js/.test(read(fileOf(line))));
    expect(withBroker).not.toEqual([]);
    expect(withBroker.filter((line) => !weekly.includes(line))).toEqual([]);
  });
});

it('a file without a recorded duration starts first, and the longest one next', async () => {
  const files = [EMIT_TEST, 'test/system/e2e/bench.spec.ts', 'test/new.spec.ts'].map((file) => join(ROOT, file));
  const project = { name: 'shared', config: { isolate: false, sequence: { groupOrder: 0 } } };
  const vitest = {
    config: { root: ROOT },
    cache: { getFileTestResults: () => undefined, getFileStats: () => undefined },
  };
  // The casts are needed because these objects have only the members that a sequencer reads.
  const sorted = await new LongestFirst(vitest as never).sort(
    files.map((moduleId) => ({ moduleId, project })) as never,
  );
  expect(sorted.map(({ moduleId }) => moduleId)).toEqual(files.toReversed());
});

it('recording replaces the measured durations, keeps the others, and removes deleted files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'durations-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'durations.json');
  writeFileSync(file, JSON.stringify({ [EMIT_TEST]: 9, 'test/cli/commands.spec.ts': 30, 'test/deleted.spec.ts': 1 }));
  recordDurations({ [EMIT_TEST]: 2.4 }, file);
  expect(readDurations(file)).toEqual({ [EMIT_TEST]: 2, 'test/cli/commands.spec.ts': 30 });
});
