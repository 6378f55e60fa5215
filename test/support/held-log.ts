import { aroundAll, beforeEach, type RunnerTask } from 'vitest';

const STREAMS = [process.stdout, process.stderr];

/**
 * Holds back what a test file writes to standard output and standard error, as Nest's logger does, and prints it only if a
 * test or a hook of that file fails. It prints the log of the whole file, because tests often share an application.
 *
 * Vitest's option `silent` covers only `console`, which the tests use for what must always be seen, such as a skipped server.
 */
export function holdLogUnlessFileFails(): void {
  const log: string[] = [];
  let heading = '';
  const hold = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    log.push(heading + Buffer.from(chunk).toString());
    heading = '';
    const callback = rest.at(-1);
    if (typeof callback === 'function') process.nextTick(callback);
    return true;
  };

  beforeEach(({ task }) => {
    heading = `\n--- ${task.fullTestName}\n`;
  });
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
  aroundAll(async (runFile, {}, file) => {
    for (const stream of STREAMS) stream.write = hold;
    await runFile();
    // `write` is inherited, so deleting the own property brings it back.
    for (const stream of STREAMS) Reflect.deleteProperty(stream, 'write');
    if (log.length > 0 && hasFailed(file)) console.error(log.join(''));
  });
}

function hasFailed(task: Readonly<RunnerTask>): boolean {
  return task.result?.state === 'fail' || (task.type === 'suite' && task.tasks.some(hasFailed));
}
