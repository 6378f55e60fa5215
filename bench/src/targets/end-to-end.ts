import { installServer, startKafka } from 'local-servers';
import { PARTITIONS, TOPIC } from '../end-to-end/settings.js';
import { type Shop, withShop } from '../end-to-end/shop.js';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave } from '../measure/interleave.js';
import { atPace } from '../measure/latencies.js';
import { runWriters } from '../measure/run-writers.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import type { Bench, Table, Target, TargetResult } from './target.js';

const WRITERS = 8;
/** Writers wait at this backlog, so the rate is one that the consumer keeps up with. */
const MOST_UNAPPLIED = 500;
const LIGHT_LOAD_PER_SECOND = 100;

interface Measured {
  readonly rate: Comparison;
  readonly latencies: Table['rows'];
}

export const endToEnd: Target = {
  id: 'end-to-end',
  title: "Sustained orders per second, and latency from the commit to the consumer's effect",
  async run(bench: Bench): Promise<TargetResult> {
    const measured = [await withShop(bench.server, undefined, (shop) => measure(bench, 'HTTP', shop))];
    const notes = [
      'One process inserts an order, emits one ordered event with @EmitsEvent and dispatches it at default settings. A second process inserts one row behind the inbox, in another database of the same server. HTTP requests are signed.',
      `${WRITERS} writers place ${ordersOf(bench).toLocaleString('en')} orders per round and wait while ${MOST_UNAPPLIED} are unapplied. A round ends with its last effect.`,
      `Latency runs from the return of the business method, just before COMMIT, until the consumer's commit has completed. It is measured for ${secondsOf(bench)} s each at a light load and at half the sustained rate.`,
    ];
    const problem = await installServer('kafka').then(() => undefined, String);
    if (problem === undefined) {
      const cluster = await startKafka();
      try {
        await cluster.createTopics([TOPIC], { partitions: PARTITIONS });
        measured.push(await withShop(bench.server, cluster.brokers[0], (shop) => measure(bench, 'Kafka', shop)));
        notes.push(
          `Apache Kafka ${cluster.version} runs as one broker on the same cores. Both sides use KafkaJS, and ${PARTITIONS} partitions are consumed concurrently.`,
        );
      } finally {
        await cluster.close();
      }
    } else notes.push(`Kafka was SKIPPED. ${problem}`);
    const columns = ['Transport', 'Orders/s', 'p50, ms', 'p99, ms', 'Maximum, ms'];
    const tables = [{ title: 'Latency', columns, rows: measured.flatMap(({ latencies }) => latencies) }];
    return { comparisons: measured.map(({ rate }) => rate), tables, notes };
  },
};

function ordersOf({ size }: Bench): number {
  return size(8000, 100);
}

function secondsOf({ size }: Bench): number {
  return size(20, 1);
}

async function measure(bench: Bench, name: string, shop: Shop): Promise<Measured> {
  const calls = ordersOf(bench);
  const rateOf = async (place: () => Promise<unknown>): Promise<number> => {
    const startedAt = performance.now();
    await runWriters({ writers: WRITERS, calls }, place);
    await shop.settle();
    return (1000 * calls) / (performance.now() - startedAt);
  };
  const placeWhenReady = async (): Promise<string> => {
    await until(() => shop.unapplied < MOST_UNAPPLIED, { failure: 'the consumer made no progress' });
    return shop.place();
  };
  const { ours, alone } = await interleave(
    {
      ours: { name, measure: () => rateOf(placeWhenReady) },
      alone: { name: 'no event and no consumer', measure: () => rateOf(() => shop.placeWithoutEvent()) },
    },
    { ...bench, unit: 'orders/s' },
  );
  const latencies: (string | number)[][] = [];
  for (const perSecond of [LIGHT_LOAD_PER_SECOND, Math.ceil(ours.median / 2)]) {
    const samples = await latenciesAt(shop, perSecond, secondsOf(bench));
    latencies.push([name, perSecond, ...[0.5, 0.99, 1].map((share) => percentile(samples, share))]);
  }
  return { rate: compare(name, ours, alone, undefined), latencies };
}

/** Orders start on schedule even if earlier ones are slow, so a stall does not reduce the load. */
async function latenciesAt(shop: Shop, perSecond: number, seconds: number): Promise<number[]> {
  const placing: Promise<unknown>[] = [];
  const failures: unknown[] = [];
  await atPace({ calls: perSecond * seconds, perSecond }, async () =>
    placing.push(shop.place().catch((error) => failures.push(error))),
  );
  await Promise.all(placing);
  if (failures.length > 0) throw failures[0];
  return shop.settle();
}
