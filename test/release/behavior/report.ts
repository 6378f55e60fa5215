import type { Result } from './injected/results-reporter.js';
import type { Selection } from './selection.js';
import type { Verdict } from './verdict.js';

/** One line for each file. */
export function listSelection({ included, excluded }: Selection): string[] {
  return [
    ...included.map((file) => `in   ${file}`),
    ...excluded.map(
      ({ file, reason, internals }) => `out  ${file}: ${reason}${internals ? ` (${internals.join(', ')})` : ''}`,
    ),
  ];
}

export function summarizeSelection({ included, excluded }: Selection): string[] {
  const reasons = excluded.map(({ reason }) => reason);
  return [
    `${included.length} of ${included.length + excluded.length} test files are selected. Excluded:`,
    ...[...new Set(reasons)].map((reason) => `  ${reasons.filter((other) => other === reason).length} ${reason}`),
  ];
}

/** @param unsteady the failures that did not recur when their file ran alone. */
export function describeVerdict(verdict: Verdict, unsteady: readonly Result[]): string[] {
  const { passed, skipped, outOfScope, listed, unlisted, obsolete } = verdict;
  const ofManual = passed.filter(({ file }) => file.startsWith('test/docs/'));
  return [
    ...section('Failed at first, but not when the file ran alone:', unsteady),
    ...section('Listed, but did not fail. Remove these entries:', obsolete),
    ...section('Failed, and not listed with this failure:', unlisted),
    '',
    ...(passed.length === 0 ? ['No test passed, so the check fails.'] : []),
    `${listed.length} known differences, ${outOfScope.length} used internals, ${skipped.length} skipped`,
    `${passed.length} passed (${ofManual.length} of the manual), ${unlisted.length} failed`,
  ];
}

function section(heading: string, tests: readonly Omit<Result, 'state'>[]): string[] {
  if (tests.length === 0) return [];
  const lines = tests.flatMap(({ file, test, error }) => [
    `  ${file}: ${test}`,
    ...(error ? [`    ${error.split('\n')[0]}`] : []),
  ]);
  return ['', heading, ...lines];
}
