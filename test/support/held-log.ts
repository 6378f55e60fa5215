import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { aroundAll, beforeEach, inject } from 'vitest';

const STREAMS = [process.stdout, process.stderr];

/**
 * Diverts what a test file writes to standard output and standard error, as Nest's logger does, into a file for
 * `FailureLogReporter`. Does nothing in a run without that reporter.
 *
 * Vitest's option `silent` covers only `console`, which the tests use for what must always be seen, such as a skipped server.
 */
export function holdLog(): void {
  const folder = inject('logFolder');
  if (folder === undefined) return;
  let heading = '';
  const appendingTo =
    (file: string) =>
    (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
      appendFileSync(file, Buffer.concat([Buffer.from(heading), Buffer.from(chunk)]));
      heading = '';
      const callback = rest.at(-1);
      if (typeof callback === 'function') process.nextTick(callback);
      return true;
    };

  beforeEach(({ task }) => {
    heading = `--- ${task.fullTestName}\n`;
  });
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
  aroundAll(async (runFile, {}, { id }) => {
    for (const stream of STREAMS) stream.write = appendingTo(join(folder, id));
    await runFile();
    // `write` is inherited, so deleting the own property brings it back.
    for (const stream of STREAMS) Reflect.deleteProperty(stream, 'write');
  });
}
