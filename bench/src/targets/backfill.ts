import { OutboxModule } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { startProcess } from '../measure/child-process.js';
import { compare, type Figure, figure } from '../measure/comparison.js';
import { interleave } from '../measure/interleave.js';
import { median } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import type { BackfillReport } from '../processes/backfill-and-watch.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { lookAtTables } from '../sides/backlog.js';
import { FILLER } from '../sides/bench-events.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { startLibrary } from '../sides/library.js';
import { LIVE_PER_SECOND, type LiveApplication, latenciesDuring } from '../sides/live-events.js';
import type { Bench, Target, TargetResult } from './target.js';

const MIB = 1_048_576;
/** Event number n of the log was emitted n ms after this time. */
const LOG_START_MS = Date.UTC(2026, 0, 1);
const DELIVERED_WITHIN_MS = 300_000;

interface Application extends LiveApplication {
  readonly database: BenchDatabase;
  /** Shared by the destinations that are backfilled. */
  readonly late: CountingTransport;
}

interface Run extends BackfillReport {
  /** Of the live events, from the start of the emit to the destination. */
  readonly latenciesMs: readonly number[];
}

export const backfill: Target = {
  id: 'backfill',
  title: 'Memory of a backfill, and the latency of another destination during it',
  run(bench) {
    return bench.server.withDatabase(async (database) => {
      const [live, late] = [new ArrivalTransport(), new CountingTransport()];
      const names = Array.from({ length: bench.repeats + 1 }, (_, index) => `late-${index}`);
      const destinations = Object.fromEntries(names.map((name) => [name, () => ({ transport: late })]));
      const library = await startLibrary(database, {
        destination: { transport: live },
        dispatcher: { schedule: 'loop' },
        imports: [OutboxModule.forFeature({ destinations, routes: [] })],
      });
      return measure(bench, { database, library, live, late }).finally(library.close);
    });
  },
};

async function measure(bench: Bench, app: Application): Promise<TargetResult> {
  const many = bench.size(1_000_000, 10_000);
  const few = many / 10;
  await fillLog(app.database, many);
  await latenciesDuring(app, Promise.resolve());

  const short: Run[] = [];
  const during = async (): Promise<number> => {
    const run = await runBackfill(app, `late-${short.length + 1}`, few);
    short.push(run);
    return median(run.latenciesMs);
  };
  const { ours, against } = await interleave(
    {
      ours: { name: 'during a backfill', measure: during },
      against: { name: 'idle', measure: async () => median(await latenciesDuring(app, Promise.resolve())) },
    },
    { ...bench, unit: 'ms', warmUp: false },
  );
  const long = await runBackfill(app, 'late-0', many);

  const heapOf = (events: number, runs: readonly Run[]): Figure =>
    figure(`${events} events`, 'MiB', [median(runs.map(({ peakHeapBytes }) => peakHeapBytes / MIB))]);
  return {
    comparisons: [
      compare('peak heap', heapOf(many, [long]), heapOf(few, short), { atMost: 1.5 }),
      compare('median latency of another destination', ours, against, undefined),
      compare(
        `longest wait of another destination during ${many} events`,
        figure('longest latency', 'ms', [Math.max(...long.latenciesMs)]),
        figure('duration of the backfill', 'ms', [long.durationMs]),
        { atMost: 0.01 },
      ),
    ],
    notes: [
      `The log has ${many} events, half of them ordered. One application delivers the backfill and ${LIVE_PER_SECOND} live events a second.`,
      `The rounds backfill ${few} events each. All ${many} are backfilled once, so the first and last rows have one sample.`,
      `That run queued ${Math.round((many / long.durationMs) * 1000)} events/s, with a median live latency of ${median(long.latenciesMs).toFixed(1)} ms.`,
      `Its peak resident size was ${Math.round(long.peakRssBytes / MIB)} MiB, and that of the rounds ${Math.round(median(short.map((run) => run.peakRssBytes)) / MIB)} MiB. The heap is read after a garbage collection.`,
    ],
  };
}

/** Past events that no destination had. The ordered ones have five events for each aggregate. */
async function fillLog(database: BenchDatabase, events: number): Promise<void> {
  await database.query(
    `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, sequence, destinations, created_at)
     select (lpad(to_hex($2::bigint + n), 12, '0') || '70008' || lpad('', 15, '0'))::uuid, 'past', (n / 10)::text,
       case when n % 2 = 0 then 'past.noted' else 'past.stepped' end, jsonb_build_object('number', n, 'filler', $3::text),
       case when n % 2 = 1 then n % 10 / 2 + 1 end, '{}', 'epoch'::timestamptz + ($2::bigint + n) * interval '1 millisecond'
     from generate_series(0, $1::int - 1) n`,
    [events, LOG_START_MS, FILLER],
  );
  await database.query(
    `insert into outbox_aggregate (aggregatetype, aggregateid, sequence)
     select aggregatetype, aggregateid, max(sequence) from outbox_event group by 1, 2`,
  );
  await lookAtTables(database);
}

/** Backfills the oldest events from another process, and emits live events until all are delivered. */
async function runBackfill(app: Application, destination: string, events: number): Promise<Run> {
  const end = new Date(LOG_START_MS + events).toISOString();
  const child = startProcess('backfill-and-watch', [app.database.url, destination, end]);
  try {
    await child.next();
    app.late.count = 0;
    child.send({});
    const finished = child.next().then(async (message) => {
      const report = message as BackfillReport; // the program sends nothing else
      if (report.queued !== events) throw new Error(`${report.queued} of ${events} events were queued`);
      await until(() => app.late.count >= events, {
        failure: 'the backfill was not delivered',
        withinMs: DELIVERED_WITHIN_MS,
      });
      return report;
    });
    const [report, latenciesMs] = await Promise.all([finished, latenciesDuring(app, finished)]);
    if (app.late.count !== events) throw new Error(`${app.late.count} deliveries were made for ${events} events`);
    return { ...report, latenciesMs };
  } finally {
    await child.stop();
  }
}
