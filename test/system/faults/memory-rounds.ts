import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import type { PathName } from '../../processes/memory-paths.js';
import type { Holdings } from '../../processes/memory-probe.js';
import { createMigratedDatabase } from '../../support/database.js';
import type { Receiver } from './memory-receivers.js';

const EVENTS_PER_ROUND = 1000;
const MOST_ROUNDS = 10;
const ALLOWED_BYTES_PER_EVENT = 100;
/** A round has two reconnections, so an object that each leaves behind is too many. */
const ALLOWED_OBJECTS = 1;

const PROGRAM = new URL('../../processes/dist/memory-app.js', import.meta.url);
/** Otherwise the compilers would add to the heap for a long time, and the flushing of bytecode would take from it. */
const STEADY_HEAP = [
  '--no-opt',
  '--no-maglev',
  '--no-sparkplug',
  '--no-flush-bytecode',
  '--no-lazy-feedback-allocation',
];

interface Row {
  readonly title: string;
  readonly path: PathName;
  readonly receiver?: () => Promise<Receiver>;
  readonly mayLack?: boolean;
  /** The folder of another Node than that of the tests. */
  readonly node?: () => string;
}

/** Starts the application. Returns a function that runs one round in it. */
async function start({ path, receiver, node }: Row): Promise<() => Promise<Holdings>> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const child = fork(PROGRAM, [path], {
    env: { ...process.env, DATABASE: database.url, ...(await receiver?.()) },
    execPath: node && join(node(), 'bin/node'),
    execArgv: STEADY_HEAP,
    silent: true,
  });
  let lastOutput = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', (text) => {
      lastOutput = `${lastOutput}${text}`.slice(-4000);
    });
  }
  onTestFailed(() => void process.stderr.write(lastOutput));
  const ended = once(child, 'close');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  const receive = async (): Promise<Holdings> => {
    const failing = ended.then(() => Promise.reject(new Error('The application has ended.')));
    const [message] = await Promise.race([once(child, 'message'), failing]);
    return message;
  };
  await receive();
  return () => {
    child.send(EVENTS_PER_ROUND);
    return receive();
  };
}

/**
 * The measures that have grown in every round but the first. A leak does that, whereas caches and pools stop growing. A
 * slow machine therefore costs further rounds, not a failure.
 */
function findGrowing(samples: readonly Holdings[]): string[] {
  const measures = Object.keys(samples[0] ?? {}) as (keyof Holdings)[];
  return measures.filter((measure) => {
    const allowed = measure === 'bytes' ? ALLOWED_BYTES_PER_EVENT * EVENTS_PER_ROUND : ALLOWED_OBJECTS;
    const values = samples.map((sample) => sample[measure]);
    return values.slice(1).every((value, index) => value - (values[index] ?? 0) > allowed);
  });
}

export function describeMemory(rows: readonly Row[]): void {
  describe('memory, listeners and handles do not grow with the number of events', { timeout: 600_000 }, () => {
    for (const row of rows) {
      it.skipIf(row.mayLack)(row.title, async () => {
        const runRound = await start(row);
        const samples: Holdings[] = [];
        do {
          samples.push(await runRound());
          process.stdout.write(`${row.path} holds ${JSON.stringify(samples.at(-1))}\n`);
        } while (findGrowing(samples).length > 0 && samples.length < MOST_ROUNDS);
        expect(findGrowing(samples)).toEqual([]);
      });
    }
  });
}
