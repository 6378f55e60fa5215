import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './needs.js';

/** The seconds that each test file took, by its path in the repository. */
export type Durations = Readonly<Record<string, number>>;

const RECORDED = join(ROOT, 'test/support/runner/durations.json');

export function readDurations(file: string = RECORDED): Durations {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** Replaces the durations of the measured files, and removes those of files that no longer exist. */
export function recordDurations(measured: Durations, file: string = RECORDED): void {
  const entries = Object.entries({ ...readDurations(file), ...measured })
    .filter(([path]) => existsSync(join(ROOT, path)))
    .map(([path, seconds]) => [path, Math.round(seconds)] as const)
    .sort(([one], [other]) => (one < other ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`);
}
