import type { SerializedError, TestModule, Vitest } from 'vitest/node';
import type { Reporter } from 'vitest/reporters';

const MAX_LINE_CHARACTERS = 400;

interface Tally {
  passed: number;
  /** What has failed, and why. */
  failed: string[];
  skipped: number;
}

/**
 * Prints `N passed, N failed` (and `, N skipped`) as the very last line of the run: when the process exits, after
 * everything that other reporters and the tear-down have to say. The line and the exit code never contradict: what
 * failed outside a test counts as failed, and a run without a single executed test is no success.
 * A line before it names each failure, so that the end of a long log is enough to find them.
 */
export default class ClosingLineReporter implements Reporter {
  private tally: Tally = { passed: 0, failed: [], skipped: 0 };

  onInit(_vitest: Vitest): void {
    process.once('exit', (code) => this.close(code));
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    this.tally = { passed: 0, failed: [], skipped: 0 };
    for (const error of unhandledErrors) this.fail('unhandled error', [error]);
    for (const module of modules) this.count(module);
  }

  private count(module: TestModule): void {
    const file = module.relativeModuleId;
    if (module.errors().length > 0) this.fail(file, module.errors());
    for (const suite of module.children.allSuites()) {
      if (suite.errors().length > 0) this.fail(`${file} > ${suite.fullName}`, suite.errors());
    }
    for (const test of module.children.allTests()) {
      const { state, errors } = test.result();
      if (state === 'passed') this.tally.passed += 1;
      else if (state === 'failed') this.fail(`${file} > ${test.fullName}`, errors);
      else this.tally.skipped += 1;
    }
  }

  private fail(name: string, [error]: readonly SerializedError[]): void {
    this.tally.failed.push(`${name}: ${error?.message}`.replace(/\s+/g, ' ').slice(0, MAX_LINE_CHARACTERS));
  }

  private close(exitCode: number): void {
    const { tally } = this;
    if (exitCode !== 0 && tally.failed.length === 0) tally.failed.push(`the run, with exit code ${exitCode}`);
    if (tally.failed.length > 0 || tally.passed === 0) process.exitCode = exitCode || 1;
    for (const failure of tally.failed) process.stdout.write(`Failed: ${failure}\n`);
    const skipped = tally.skipped === 0 ? '' : `, ${tally.skipped} skipped`;
    process.stdout.write(`${tally.passed} passed, ${tally.failed.length} failed${skipped}\n`);
  }
}
