import { RetentionService } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { monotonicNowMs } from '../measure/latencies.js';
import { median, percentile } from '../measure/statistics.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { lookAtTables } from '../sides/backlog.js';
import { FILLER } from '../sides/bench-events.js';
import { startLibrary } from '../sides/library.js';
import { LIVE_PER_SECOND, type LiveApplication, latenciesDuring } from '../sides/live-events.js';
import type { Bench, Target, TargetResult } from './target.js';

const EXPIRED = 1000;
const POLICY = { deliveredForMs: Infinity, aggregateTypes: { phone: { deliveredForMs: 0 } } };
const LOG_START_MS = Date.UTC(2026, 0, 1);
/** The duration of one period of live events. */
const BUSY_MS = 2000;

interface Application extends LiveApplication {
  readonly database: BenchDatabase;
  /** The events of other aggregate types. */
  readonly others: number;
}

export const aggregateRetention: Target = {
  id: 'aggregate-retention',
  title: 'A run of retention for one aggregate type, and the latency of deliveries during it',
  run(bench) {
    const many = bench.size(1_000_000, 20_000);
    return withLog(bench, many / 10, (short) => withLog(bench, many, (long) => measure(bench, short, long)));
  },
};

async function measure(bench: Bench, short: Application, long: Application): Promise<TargetResult> {
  const options = { ...bench, unit: 'ms' };
  const duration = await interleave({ ours: timed(long), against: timed(short) }, options);
  const comparisons = [compare('duration of a run', duration.ours, duration.against, undefined)];
  const statistics: Record<string, (latencies: number[]) => number> = { median, p99: (all) => percentile(all, 0.99) };
  for (const [name, statistic] of Object.entries(statistics)) {
    const during = async (): Promise<number> => statistic(await latenciesDuring(long, runRepeatedly(long)));
    const idle = async (): Promise<number> => statistic(await latenciesDuring(long, Promise.resolve()));
    const { ours, against } = await interleave(
      {
        ours: { name: 'during runs', prepare: () => addExpired(long), measure: during },
        against: { name: 'idle', measure: idle },
      },
      options,
    );
    comparisons.push(compare(`${name} latency of a delivery`, ours, against, undefined));
  }
  return {
    comparisons,
    notes: [
      `A timed run deletes ${EXPIRED} ordered events that are spread over the log, which is cached in memory.`,
      `For the latency, runs beside ${long.others} events follow each other without a pause, while the same process delivers ${LIVE_PER_SECOND} events a second.`,
    ],
  };
}

function withLog<T>(bench: Bench, others: number, use: (app: Application) => Promise<T>): Promise<T> {
  return bench.server.withDatabase(async (database) => {
    const live = new ArrivalTransport();
    const library = await startLibrary(database, {
      destination: { transport: live },
      dispatcher: { schedule: 'loop' },
    });
    try {
      await database.query(
        `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
         select ${idAt('n', 0)}, 'past', n::text, 'past.noted', jsonb_build_object('number', n, 'filler', $2::text), '{}'
         from generate_series(1, $1::int) n`,
        [others, FILLER],
      );
      await lookAtTables(database);
      return await use({ database, library, live, others });
    } finally {
      await library.close();
    }
  });
}

function timed(app: Application): Side {
  return {
    name: `beside ${app.others} events`,
    prepare: () => addExpired(app),
    async measure() {
      const startedAt = monotonicNowMs();
      const { events } = await app.library.app.get(RetentionService).enforce(POLICY);
      if (events !== EXPIRED) throw new Error(`${events} of ${EXPIRED} events were removed`);
      return monotonicNowMs() - startedAt;
    },
  };
}

async function runRepeatedly({ library }: Application): Promise<void> {
  const signal = AbortSignal.timeout(BUSY_MS * 0.95);
  while (!signal.aborted) await library.app.get(RetentionService).enforce(POLICY, signal);
}

async function addExpired({ database, others }: Application): Promise<void> {
  await database.query(
    `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, sequence, destinations)
     select ${idAt('n * $2::int', 1)}, 'phone', (n / 2)::text, 'phone.changed', '{}', n % 2 + 1, '{}'
     from generate_series(0, $1::int - 1) n on conflict do nothing`,
    [EXPIRED, Math.floor(others / EXPIRED)],
  );
}

/** An expression: a version 7 UUID of so many ms after the start of the log. */
function idAt(ms: string, lastDigit: number): string {
  return `(lpad(to_hex(${LOG_START_MS} + ${ms}), 12, '0') || '70008' || lpad('${lastDigit}', 15, '0'))::uuid`;
}
