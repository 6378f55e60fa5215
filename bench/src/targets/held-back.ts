import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave } from '../measure/interleave.js';
import { addBacklog, emptyOutbox, lookAtTables } from '../sides/backlog.js';
import { DESTINATION, startLibrary } from '../sides/library.js';
import { OrderCheckingTransport } from '../sides/order-checking-transport.js';
import { withPinnedXmin } from '../sides/pinned-xmin.js';
import type { Bench, Target } from './target.js';

interface Queue {
  readonly database: BenchDatabase;
  /** Adds the healthy events. */
  fill(events?: number): Promise<void>;
  /** Returns healthy events per second. */
  drain(): Promise<number>;
}

export const heldBack: Target = {
  id: 'held-back',
  title: 'Throughput of healthy aggregates while others are blocked',
  run(bench) {
    const events = bench.size(10_000, 1000);
    return withQueue(bench, events, (undisturbed) =>
      withQueue(bench, events, async ({ database, fill, drain }) => {
        const comparisons: Comparison[] = [];
        const measure = async (name: string, prepare = fill, run = drain, count = events): Promise<void> => {
          const { ours, against } = await interleave(
            {
              ours: { name: 'disturbed', prepare: () => prepare(count), measure: run },
              against: { name: 'undisturbed', prepare: () => undisturbed.fill(count), measure: undisturbed.drain },
            },
            { ...bench, unit: 'events/s', warmUp: comparisons.length === 0 },
          );
          comparisons.push(compare(name, ours, against, { atLeast: 0.8 }));
        };
        for (const count of [events, 5 * events]) {
          await measure(
            `pinned xmin, ${count / 1000} events per aggregate`,
            fill,
            () => withPinnedXmin(database, drain),
            count,
          );
        }
        await measure('one retrying aggregate with half the backlog, first pass', async () => {
          await emptyOutbox(database);
          await holdBack(database, { rows: events, aggregates: 1 });
          await fill();
        });
        await measure('the same, later passes');
        for (const aggregates of [bench.size(100_000, 1000), bench.size(1_000_000, 10_000)]) {
          await emptyOutbox(database);
          await holdBack(database, { rows: aggregates, aggregates });
          await measure(`${aggregates.toLocaleString('en')} aggregates, half blocked and half retrying`);
        }
        const notes = [
          `${events} ordered events of 1,000 healthy aggregates, default settings, a receiver that takes no time.`,
          'The first pass includes removing the waiting events from the index that claims walk, which happens once per event.',
        ];
        return { comparisons, notes };
      }),
    );
  },
};

/** The first delivery of each even aggregate retries tomorrow, and that of each odd one is a dead letter. */
async function holdBack(
  database: BenchDatabase,
  { rows, aggregates }: { rows: number; aggregates: number },
): Promise<void> {
  await database.query(
    `insert into outbox_delivery (event_id, destination, ordering_key, lane, payload_bytes, holds_key, status, available_at)
     select lpad(to_hex(n), 32, '0')::uuid, $3, key, key & 31, 300, n < $2, case when n < $2 then n % 2 else 0 end,
       clock_timestamp() + case when n < $2 and n % 2 = 0 then interval '1 day' else interval '0' end
     from generate_series(0, $1::int - 1) n, hashint4extended(n % $2::int, 1) key`,
    [rows, aggregates, DESTINATION],
  );
}

function withQueue<T>({ server }: Bench, usualEvents: number, work: (queue: Queue) => Promise<T>): Promise<T> {
  return server.withDatabase(async (database) => {
    const transport = new OrderCheckingTransport();
    const library = await startLibrary(database, { destination: { transport } });
    let events = usualEvents;
    const fill = async (count = usualEvents): Promise<void> => {
      events = count;
      await database.query('truncate outbox_event');
      await addBacklog(database, { events, aggregates: 1000 });
      await lookAtTables(database);
    };
    const drain = async (): Promise<number> => {
      transport.reset(undefined);
      const startedAt = performance.now();
      await library.dispatcher.drain();
      if (transport.count !== events || transport.violations > 0) {
        throw new Error(`${transport.count} of ${events} events were delivered, ${transport.violations} out of order`);
      }
      return (events / (performance.now() - startedAt)) * 1000;
    };
    return work({ database, fill, drain }).finally(library.close);
  });
}
