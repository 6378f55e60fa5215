import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare, figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { atPace, latenciesOf, monotonicNowMs } from '../measure/latencies.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { fillBacklog } from '../sides/backlog.js';
import { noted, stepped } from '../sides/business.js';
import { type DrainingLibrary, startDrainingLibrary } from '../sides/draining-library.js';
import { DESTINATION, startLibrary } from '../sides/library.js';
import type { Bench, Target } from './target.js';

const DELAY_MS = 250;
const LIMIT_MS = 100;

export const scheduled: Target = {
  id: 'scheduled',
  title: 'Throughput and punctuality with scheduled events',
  run: (bench) =>
    bench.server.withDatabase(async (full) => ({
      comparisons: [
        await bench.server.withDatabase((empty) => throughput(bench, full, empty)),
        await lateness(bench, full),
      ],
    })),
};

async function throughput(bench: Bench, full: BenchDatabase, empty: BenchDatabase): Promise<Comparison> {
  const events = bench.size(20_000, 500);
  const waiting = bench.size(1_000_000, 5000);
  const side = (name: string, database: BenchDatabase, library: DrainingLibrary): Side => ({
    name,
    prepare: () => fillBacklog(database, { events }),
    measure: () => library.drain(events),
  });
  const [onFull, onEmpty] = [await startDrainingLibrary(full), await startDrainingLibrary(empty)];
  try {
    await full.query(
      `insert into outbox_event_scheduled (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
       select lpad(to_hex(n), 32, '0')::uuid, now() + interval '1 day' + n * interval '1 second', 'bench', n, 'bench.noted', '{}', 2, '{}', 1, array[$2::text]
       from generate_series(1, $1::int) n`,
      [waiting, DESTINATION],
    );
    await full.query('vacuum analyze outbox_event_scheduled');
    const { ours, against } = await interleave(
      { ours: side(`${waiting} scheduled`, full, onFull), against: side('none scheduled', empty, onEmpty) },
      { repeats: bench.repeats, unit: 'events/s', progress: bench.progress },
    );
    return compare('dispatch rate', ours, against, { atLeast: 0.9 });
  } finally {
    await Promise.all([onFull.close(), onEmpty.close()]);
  }
}

/** From the due time to the publish, at 100 events/s of which half are ordered. */
async function lateness(bench: Bench, database: BenchDatabase): Promise<Comparison> {
  const transport = new ArrivalTransport();
  const { outbox, close } = await startLibrary(database, { destination: { transport }, dispatcher: {} });
  const calls = bench.size(300, 30);
  const measure = async (): Promise<number> => {
    const due: [string, number][] = [];
    await atPace({ calls, perSecond: 100 }, (call) =>
      outbox.transaction(async () => {
        const dueAtMs = monotonicNowMs() + DELAY_MS;
        const [id = ''] = await outbox.emit((call % 2 ? stepped : noted)(String(call), call), { delayMs: DELAY_MS });
        due.push([id, dueAtMs]);
      }),
    );
    const arrived: (readonly [string, number])[] = [];
    await until(() => arrived.push(...transport.collect()) >= calls, { failure: 'the due events did not arrive' });
    const latencies = latenciesOf(due, arrived);
    if (Math.min(...latencies) < 0) throw new Error('an event left before it was due');
    return percentile(latencies, 0.99);
  };
  const { ours } = await interleave(
    { ours: { name: 'due to publish', measure } },
    { repeats: bench.repeats, unit: 'ms', progress: bench.progress },
  ).finally(close);
  return compare(
    'p99 after the due time',
    ours,
    figure(
      'limit',
      'ms',
      ours.samples.map(() => LIMIT_MS),
    ),
    { atMost: 1 },
  );
}
