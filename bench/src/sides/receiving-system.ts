import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import type { Transport } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { BenchNoted, BenchStepped } from './bench-events.js';
import { startLibrary } from './library.js';

/** Publishes at once per instance: the library's default, and graphile-worker's number of workers. */
export const SLOTS = 32;

/** One application instance that emits numbered events and delivers them. Each ordered event has its own aggregate. */
export interface Instance {
  emit(numbers: readonly number[], kind: 'ordered' | 'unordered'): Promise<unknown>;
  close(): Promise<void>;
}

export type StartInstance = (database: BenchDatabase, receive: (number: number) => Promise<void>) => Promise<Instance>;

export const startOurs: StartInstance = async (database, receive) => {
  const transport: Transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    async publish([event]) {
      await receive(Number(event?.envelope.aggregateId));
      return [{ kind: 'delivered' }];
    },
  };
  const { outbox, close } = await startLibrary(database, { destination: { transport }, dispatcher: {}, poolSize: 3 });
  return {
    close,
    emit(numbers, kind) {
      const Event = kind === 'ordered' ? BenchStepped : BenchNoted;
      const events = numbers.map((number) =>
        Object.assign(new Event(), { benchId: String(number), number, filler: '' }),
      );
      return outbox.transaction(() => outbox.emit(events));
    },
  };
};

export const startGraphile: StartInstance = async (database, receive) => {
  const common = { connectionString: database.url, logger: new Logger(() => () => undefined) };
  const runner = await run({
    ...common,
    concurrency: SLOTS,
    maxPoolSize: 6,
    noHandleSignals: true,
    parsedCronItems: [],
    taskList: { bench: (payload) => receive(Number(payload)) },
  });
  const utils = await makeWorkerUtils({ ...common, maxPoolSize: 3 });
  return {
    emit: (numbers, kind) =>
      utils.addJobs(
        numbers.map((payload) => ({
          identifier: 'bench',
          payload,
          queueName: kind === 'ordered' ? `o${payload}` : undefined,
        })),
      ),
    async close() {
      await runner.stop();
      await utils.release();
    },
  };
};
