import type { Difference } from './differences.js';
import { INTERNAL_USE } from './injected/internal-use.js';
import { type Result, WHOLE_FILE } from './injected/results-reporter.js';

type ListedTest = Difference['tests'][number];

export interface Verdict {
  readonly isCompatible: boolean;
  readonly passed: readonly Result[];
  readonly skipped: readonly Result[];
  /** Tests that called an internal through a helper. */
  readonly outOfScope: readonly Result[];
  readonly listed: readonly Result[];
  readonly unlisted: readonly Result[];
  /** Listed tests that did not fail, although their file ran. */
  readonly obsolete: readonly ListedTest[];
}

/** Compares the results of these files with the known differences. A file that did not load or report cannot be excused. */
export function judge(
  files: readonly string[],
  results: readonly Result[],
  differences: readonly Difference[],
): Verdict {
  const entries = differences.flatMap(({ tests }) => tests);
  const inState = (wanted: Result['state']): Result[] => results.filter(({ state }) => state === wanted);
  const [passed, skipped, failed] = [inState('passed'), inState('skipped'), inState('failed')];

  const loaded = new Set(results.filter(({ test }) => test !== WHOLE_FILE).map(({ file }) => file));
  const excusable = failed.filter(({ file }) => loaded.has(file));
  const outOfScope = excusable.filter(({ error }) => error?.includes(INTERNAL_USE));
  const listed = excusable.filter(
    (result) => !outOfScope.includes(result) && entries.some((entry) => expects(entry, result)),
  );
  const silent = files.filter((file) => !results.some((result) => result.file === file));
  const unlisted = [
    ...failed.filter((result) => !outOfScope.includes(result) && !listed.includes(result)),
    ...silent.map((file): Result => ({ file, test: WHOLE_FILE, state: 'failed', error: 'The file reported no test.' })),
  ];
  const obsolete = entries.filter(
    (entry) => loaded.has(entry.file) && !failed.some((result) => isSameTest(entry, result)),
  );
  return {
    isCompatible: passed.length > 0 && unlisted.length === 0,
    passed,
    skipped,
    outOfScope,
    listed,
    unlisted,
    obsolete,
  };
}

/** A `*` in the first name stands for any text, because some titles contain the time of the run. */
export function isSameTest(one: Pick<Result, 'file' | 'test'>, other: Result): boolean {
  const pattern = one.test.replace(/[\\^$.+?()[\]{}|]/g, '\\$&').replaceAll('*', '.*');
  return one.file === other.file && new RegExp(`^${pattern}$`, 's').test(other.test);
}

function expects(entry: ListedTest, result: Result): boolean {
  return isSameTest(entry, result) && result.error?.includes(entry.failure) === true;
}
