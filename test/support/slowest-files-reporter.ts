import type { TestModule } from 'vitest/node';
import type { Reporter } from 'vitest/reporters';

const SHOWN = 10;

/** Prints the slowest files of a run that has more than ten. */
export default class SlowestFilesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (modules.length <= SHOWN) return;
    const lines = modules
      .map((module) => ({ file: module.relativeModuleId, seconds: module.diagnostic().duration / 1000 }))
      .toSorted((one, other) => other.seconds - one.seconds)
      .slice(0, SHOWN)
      .map(({ file, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${file}\n`);
    process.stdout.write(`The slowest files:\n${lines.join('')}\n`);
  }
}
