import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter, TestModule } from 'vitest/node';

/** In the release's root, with one result on each line. */
export const RESULTS_FILE = 'results.jsonl';
/** In place of a test's name, for an error while a file loads or in its top-level hooks. */
export const WHOLE_FILE = '(file)';
export const UNHANDLED = '(unhandled error)';

export interface Result {
  readonly file: string;
  /** With the names of its suites. A failed hook is reported under the name of its suite. */
  readonly test: string;
  readonly state: 'passed' | 'failed' | 'skipped';
  readonly error?: string;
}

interface ReportedError {
  readonly message: string;
  readonly diff?: string;
  readonly VITEST_TEST_PATH?: string;
}

/** Unlike vitest's JSON reporter, this one also records failed hooks and unhandled errors. */
export default class ResultsReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const file = relative('.', module.moduleId);
    recordErrors(file, WHOLE_FILE, module.errors());
    for (const suite of module.children.allSuites()) recordErrors(file, suite.fullName, suite.errors());
    for (const test of module.children.allTests()) {
      const { state, errors } = test.result();
      if (state === 'passed' || state === 'skipped') record({ file, test: test.fullName, state });
      else recordErrors(file, test.fullName, errors?.length ? errors : [{ message: 'The test did not finish.' }]);
    }
  }

  onTestRunEnd(_: unknown, unhandled: readonly ReportedError[]): void {
    for (const error of unhandled) recordErrors(relative('.', error.VITEST_TEST_PATH ?? '.'), UNHANDLED, [error]);
  }
}

function recordErrors(file: string, test: string, errors: readonly ReportedError[]): void {
  if (errors.length === 0) return;
  const text = errors.flatMap(({ message, diff }) => (diff ? [message, diff] : message)).join('\n');
  record({ file, test, state: 'failed', error: stripVTControlCharacters(text) });
}

function record(result: Result): void {
  appendFileSync(RESULTS_FILE, `${JSON.stringify(result)}\n`);
}
