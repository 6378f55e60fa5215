import { createHash, randomInt, randomUUID } from 'node:crypto';
import { EventLogService } from 'nestjs-transactional-outbox';
import { compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { runWriters } from '../measure/run-writers.js';
import { BenchOrderEntity, insertOrder, noted } from '../sides/business.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { DESTINATION, type Library, startLibrary } from '../sides/library.js';
import type { Bench, Target } from './target.js';

const PER_AGGREGATE = 5;

interface Log extends Library {
  readonly size: number;
  readonly events: EventLogService;
}

export const eventSearch: Target = {
  id: 'event-search',
  title: 'Search time by size of the event log, and the cost of its index',
  run: (bench) =>
    withLog(bench, bench.size(500_000, 1000), async (small) => {
      const { repeats, progress } = bench;
      await small.events.createIndex();
      const search = await withLog(bench, small.size * 10, async (large) => {
        await large.events.createIndex();
        return interleave(
          { ours: searching(bench, large), against: searching(bench, small) },
          { repeats, progress, unit: 'ms' },
        );
      });
      const comparisons = [compare('search by aggregate', search.ours, search.against, { atMost: 2 })];
      await withLog(bench, small.size, async (plain) => {
        for (const [name, headers] of Object.entries({
          emit: [],
          'emit with correlation and causation ids': ['correlation-id', 'causation-id'],
        })) {
          const sides = {
            ours: emitting(bench, 'with the index', small, headers),
            against: emitting(bench, 'without', plain, headers),
          };
          const { ours, against } = await interleave(sides, { repeats, progress, unit: 'µs' });
          comparisons.push(compare(name, ours, against, undefined));
        }
      });
      return {
        comparisons,
        notes: [
          `An emit is a transaction with one business row and a random aggregate id, on a log of ${small.size} events.`,
        ],
      };
    }),
};

/** Each aggregate's events are spread over the whole log. */
function withLog<T>(bench: Bench, size: number, work: (log: Log) => Promise<T>): Promise<T> {
  return bench.server.withDatabase(async (database) => {
    const library = await startLibrary(database, {
      destination: { transport: new CountingTransport() },
      dispatcher: { schedule: false, wakeUp: false },
      entities: [BenchOrderEntity],
    });
    try {
      await database.query(
        `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations, created_at)
         select lpad(to_hex(n), 32, '0')::uuid, 'bench', md5((n % $2::int)::text), 'bench.noted', '{}', array[$3::text],
           now() - ($1::int - n) * interval '1 second'
         from generate_series(1, $1::int) n`,
        [size, size / PER_AGGREGATE, DESTINATION],
      );
      await database.query('vacuum analyze outbox_event');
      return await work({ ...library, size, events: library.app.get(EventLogService) });
    } finally {
      await library.close();
    }
  });
}

function searching(bench: Bench, { size, events }: Log): Side {
  return {
    name: `${size} events`,
    measure: () =>
      runWriters({ writers: 1, calls: bench.size(150, 10) }, async () => {
        const aggregateId = createHash('md5')
          .update(String(randomInt(size / PER_AGGREGATE)))
          .digest('hex');
        const { length } = (await events.search({ aggregateType: 'bench', aggregateId })).events;
        if (length !== PER_AGGREGATE) throw new Error(`found ${length} of ${PER_AGGREGATE} events`);
      }),
  };
}

function emitting(bench: Bench, name: string, { dataSource, outbox }: Log, headerNames: readonly string[]): Side {
  const calls = bench.size(1000, 20);
  return {
    name,
    prepare: () => dataSource.query('truncate bench_order, outbox_delivery'),
    async measure() {
      const ms = await runWriters({ writers: 1, calls }, (call) =>
        dataSource.transaction(async (manager) => {
          await insertOrder(manager, call);
          const headers = Object.fromEntries(headerNames.map((header) => [header, randomUUID()]));
          await outbox.emit(manager, noted(randomUUID(), call), { headers });
        }),
      );
      const [{ count }] = await dataSource.query('select count(*)::int from outbox_delivery');
      if (count !== calls) throw new Error(`stored ${count} of ${calls} events`);
      return ms * 1000;
    },
  };
}
