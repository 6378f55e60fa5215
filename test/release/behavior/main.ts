// `npm run compat:release`. See "Behavior of earlier releases" in docs/contributing/releasing.md.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../support/runner/needs.js';
import { findBrokenLines, loadExamples } from '../examples/recorded-examples.js';
import releases from '../releases.json' with { type: 'json' };
import { versionOf } from '../versions.js';
import { type Arguments, applyFilters, parseArguments, USAGE } from './arguments.js';
import { checkOut, resolveCommit, UsageError } from './checkout.js';
import { type Difference, readDifferences } from './differences.js';
import type { Result } from './injected/results-reporter.js';
import { replaceLibrary } from './replace-library.js';
import { describeVerdict, listSelection, summarizeSelection } from './report.js';
import { runTests } from './run-tests.js';
import { selectTests } from './selection.js';
import { isSameTest, judge, type Verdict } from './verdict.js';

// Ctrl-C also reaches the child processes. This one waits for them, and removes the checkout.
const interrupt = new AbortController();
process.once('SIGINT', () => interrupt.abort(new Error('Interrupted.')));

try {
  if (process.argv.includes('--help')) print(USAGE);
  else process.exitCode = await checkInTemporaryFolder(parseArguments(process.argv.slice(2)));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}
if (interrupt.signal.aborted) process.exitCode = 130;

async function checkInTemporaryFolder(args: Arguments): Promise<number> {
  const commit = resolveCommit(ROOT, args.commit);
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'outbox-release-')));
  try {
    return await checkRelease(folder, { ...args, commit });
  } finally {
    if (args.keepsCheckout) print(`The checkout is in ${folder}.`);
    else rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** @returns the exit status. */
async function checkRelease(folder: string, { commit, filters, onlyLists }: Arguments): Promise<number> {
  const { version, specs, read } = checkOut(ROOT, commit, folder);
  const selection = selectTests(specs, read);
  if (onlyLists) {
    print(...listSelection(selection), ...summarizeSelection(selection));
    return 0;
  }
  const files = applyFilters(selection.included, filters);
  const differencesFile = `test/release/behavior/differences/${version}.yaml`;
  const differences = readDifferences(join(ROOT, differencesFile));

  print(`Building the library, and installing it into version ${version}...`);
  execFileSync(process.execPath, ['libs/outbox/scripts/build.mjs'], { cwd: ROOT, stdio: 'inherit' });
  await replaceLibrary(folder, selection);

  const { verdict, unsteady } = await runAndConfirm(folder, files, differences);
  print(...summarizeSelection(selection), `Ran ${files.length} of them, and compared with ${differencesFile}.`);
  print(...describeVerdict(verdict, unsteady));
  const examplesCompile = checkExamples(version);
  return verdict.isCompatible && examplesCompile ? 0 : 1;
}

/** @returns false if a typed example of the release no longer compiles. */
function checkExamples(version: string): boolean {
  const release = releases.find((name) => versionOf(name) === version);
  if (release === undefined) {
    print(`No typed example was compiled, because version ${version} is not recorded in test/release.`);
    return true;
  }
  const recorded = loadExamples(release);
  const broken = findBrokenLines(recorded);
  print(
    ...broken,
    `${Object.keys(recorded.examples).length} typed examples compiled, with ${broken.length} new errors`,
  );
  return broken.length === 0;
}

/** A file with an unlisted failure runs once more, alone. It runs whole, because its tests may depend on each other. */
async function runAndConfirm(
  folder: string,
  files: readonly string[],
  differences: readonly Difference[],
): Promise<{ verdict: Verdict; unsteady: Result[] }> {
  let results = await runTests(folder, files, interrupt.signal);
  const suspects = judge(files, results, differences).unlisted;
  for (const file of files.filter((file) => suspects.some((suspect) => suspect.file === file))) {
    print(`Running ${file} again, alone...`);
    const again = await runTests(folder, [file], interrupt.signal);
    results = [...results.filter((result) => result.file !== file), ...again];
  }
  const verdict = judge(files, results, differences);
  return {
    verdict,
    unsteady: suspects.filter((suspect) => !verdict.unlisted.some((result) => isSameTest(suspect, result))),
  };
}

function print(...lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}
