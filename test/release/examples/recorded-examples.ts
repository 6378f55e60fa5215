import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { ROOT } from '../../support/runner/needs.js';
import { type CompilerError, compileExamples, type ExampleProject } from './compile-examples.js';

export interface RecordedExamples extends ExampleProject {
  /** What the compiler reported with the release's own library. */
  readonly ownErrors: readonly CompilerError[];
}

const FILE = 'examples.json.gz';

export function loadExamples(release: string): RecordedExamples {
  return JSON.parse(gunzipSync(readFileSync(join(ROOT, 'test/release', release, FILE))).toString());
}

export function saveExamples(folder: string, recorded: RecordedExamples): void {
  writeFileSync(join(folder, FILE), gzipSync(JSON.stringify(recorded, null, 2), { level: 9 }));
}

/** Returns the errors with the current build, except those on a line that also failed with the release's own library. */
export function findBrokenLines(recorded: RecordedExamples): string[] {
  const placeOf = ({ file, line }: CompilerError): string => `${file}:${line}`;
  const excused = new Set(recorded.ownErrors.map(placeOf));
  return compileExamples(recorded, join(ROOT, 'libs/outbox'))
    .filter((error) => !excused.has(placeOf(error)))
    .map((error) => `${placeOf(error)} ${error.message}`);
}
