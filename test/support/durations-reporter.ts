import type { TestModule } from 'vitest/node';
import type { Reporter } from 'vitest/reporters';
import { recordDurations } from './runner/durations.js';

const SHOWN = 10;

/** Prints the slowest files of a run that has more than ten. `OUTBOX_TEST_DURATIONS=record` also stores the durations. */
export default class DurationsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (process.env.OUTBOX_TEST_DURATIONS === 'record') {
      recordDurations(Object.fromEntries(modules.filter(hasPassedCompletely).map(durationOf)));
    }
    if (modules.length <= SHOWN) return;
    const lines = modules
      .map(durationOf)
      .toSorted(([, one], [, other]) => other - one)
      .slice(0, SHOWN)
      .map(([file, seconds]) => `${seconds.toFixed(0).padStart(6)} s  ${file}\n`);
    process.stdout.write(`The slowest files:\n${lines.join('')}\n`);
  }
}

function durationOf(module: TestModule): [file: string, seconds: number] {
  return [module.relativeModuleId, module.diagnostic().duration / 1000];
}

/** The duration of a file with failed or skipped tests says little about the next run. */
function hasPassedCompletely(module: TestModule): boolean {
  return module.state() === 'passed' && [...module.children.allTests('skipped')].length === 0;
}
