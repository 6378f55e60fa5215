import { type Comparison, isWorseThanEveryRound } from '../measure/comparison.js';
import { packageLabel } from '../sides/package-label.js';
import { type ByWorkload, comparePairs, costTable, type Pair } from '../whole-job/compare-sides.js';
import { MAIL_CALL_MS, MAIL_CALLS, POOL_SIZE } from '../whole-job/job.js';
import { lastRelease } from '../whole-job/last-release.js';
import { LEAD_IN_ORDERS, measureSides, type Workload } from '../whole-job/measure-sides.js';
import { MAX_LAG, PACED_PER_SECOND, WRITERS } from '../whole-job/rounds.js';
import { OF_LAST_RELEASE, type ShopName } from '../whole-job/sides.js';
import type { Bench, Target } from './target.js';

// Both sides of a pair give the guarantee that it is named after.
const ONCE: Pair = { name: 'once', sides: ['listener', 'graphile-worker with an inbox'] };
const EQUAL_CONCURRENCY: Pair = {
  name: 'once, equal concurrency',
  sides: ['listener, whole pool', 'graphile-worker with an inbox'],
};
const AT_LEAST_ONCE: Pair = { name: 'at least once', sides: ['listener, no transaction', 'graphile-worker'] };
const BATCHES: Pair = { name: 'once, in batches', sides: ['batch listener', 'pg-boss'] };
const BULK: Pair = { name: 'once, bulk insert', sides: ['batch listener, one statement', 'pg-boss, one statement'] };
const UNEQUAL: Pair = { name: 'once against at least once', sides: ['listener', 'graphile-worker'] };
const HAND_WRITTEN: Pair = { name: 'once against no lease or retry', sides: ['listener', 'hand-written'] };
const SECOND_QUEUE: Pair = { name: 'at least once, second job queue', sides: ['listener, no transaction', 'pg-boss'] };
const PAIRS = [ONCE, AT_LEAST_ONCE, BATCHES];
const PAIRED_SIDES = PAIRS.flatMap(({ sides }) => sides);

const DELAY_MS = 2;
const DISTANT = `${DELAY_MS} ms away`;

export const unorderedJob: Target = {
  id: 'unordered-job',
  title: 'The whole job with `ordered: false`, beside two job queues and a hand-written outbox',
  async run(bench) {
    const workloads = workloadsOf(bench);
    // First, because the server goes on writing to disk after the heavier workloads.
    const paced = await measureSides(bench, workloads.paced, PAIRED_SIDES);
    const distant = await measureDistant(bench, workloads);
    const sustained = await measureSides(bench, workloads.sustained, [...PAIRED_SIDES, 'hand-written']);
    const backlog = await measureSides(bench, workloads.backlog, [...PAIRED_SIDES, 'hand-written', ...BULK.sides]);
    const slow = await measureSides(bench, workloads.slow, [...AT_LEAST_ONCE.sides, 'pg-boss']);
    return {
      comparisons: [
        ...comparePairs('sustained', [ONCE], sustained, 'perSecond', { atLeast: 1.15 }),
        ...comparePairs('sustained', [AT_LEAST_ONCE, BATCHES], sustained, 'perSecond', { atLeast: 1.25 }),
        ...comparePairs('sustained', [UNEQUAL, HAND_WRITTEN], sustained, 'perSecond'),
        ...comparePairs('backlog', [ONCE, AT_LEAST_ONCE], backlog, 'perSecond', { atLeast: 0.75 }),
        ...comparePairs('backlog', [BATCHES], backlog, 'perSecond', { atLeast: 1 }),
        ...comparePairs('backlog', [UNEQUAL, HAND_WRITTEN, BULK], backlog, 'perSecond'),
        ...comparePairs('slow call', [AT_LEAST_ONCE], slow, 'perSecond', { atLeast: 0.95 }),
        ...comparePairs('slow call', [SECOND_QUEUE], slow, 'perSecond'),
        ...comparePairs('median latency', PAIRS, paced, 'p50Ms', { atMost: 1 }),
        ...comparePairs('p99 latency', PAIRS, paced, 'p99Ms', { atMost: 1 }),
        ...distant.comparisons,
      ],
      tables: [costTable({ sustained, backlog, ...distant.byWorkload })],
      notes: notesOf(workloads),
    };
  },
};

type Case = readonly [name: string, workload: Workload, shops: readonly ShopName[]];

export const besideLastRelease: Target = {
  id: 'last-release',
  title: 'The listeners of unordered-job, beside the same listeners with the last release of the library',
  async run(bench) {
    const { paced, distant, sustained, backlog, slow } = workloadsOf(bench);
    const forms: readonly ShopName[] = ['listener', 'listener, no transaction', 'batch listener'];
    const allForms: readonly ShopName[] = [...forms, 'batch listener, one statement'];
    const cases: readonly Case[] = [
      ['latency', paced, forms],
      [`${DISTANT}, latency`, distant.paced, ['listener']],
      [`${DISTANT}, sustained`, distant.sustained, ['listener']],
      [`${DISTANT}, backlog`, distant.backlog, ['listener', 'listener, whole pool']],
      ['sustained', sustained, forms],
      ['backlog', backlog, allForms],
      ['slow call', slow, ['listener, no transaction']],
    ];
    // Each side is a process, whose start takes most of a quick run.
    const quickCases: readonly Case[] = [
      ['latency', paced, ['listener']],
      ['backlog', backlog, allForms.slice(1)],
    ];
    const comparisons: Comparison[] = [];
    for (const [name, workload, shops] of bench.isQuick ? quickCases : cases) {
      const pairs = shops.map((shop): Pair => ({ name: shop, sides: [shop, `${shop}${OF_LAST_RELEASE}`] }));
      const allSides = pairs.flatMap(({ sides }) => sides);
      const results = await measureSides(bench, workload, allSides);
      if (workload.load === 'paced') {
        comparisons.push(...comparePairs(`${name}, median`, pairs, results, 'p50Ms'));
        comparisons.push(...comparePairs(`${name}, p99`, pairs, results, 'p99Ms'));
        comparisons.push(...comparePairs(`${name}, emitting method`, pairs, results, 'placeMs'));
      } else comparisons.push(...comparePairs(name, pairs, results, 'perSecond'));
    }
    const slower = comparisons.filter(isWorseThanEveryRound).map(({ name }) => `"${name}"`);
    const notes = [
      `The baseline is version ${lastRelease()}. Rounds: ${bench.repeats}.`,
      '"Emitting method" is the median duration of the `@EmitsEvent` method that saves the order, including its commit.',
      `Rows whose median is worse than every round of the last release: ${slower.join(', ') || 'none'}.`,
    ];
    return { comparisons, notes };
  },
};

async function measureDistant(
  bench: Bench,
  { distant }: Workloads,
): Promise<{ comparisons: Comparison[]; byWorkload: ByWorkload }> {
  const paced = await measureSides(bench, distant.paced, ONCE.sides);
  const sustained = await measureSides(bench, distant.sustained, ONCE.sides);
  const backlog = await measureSides(bench, distant.backlog, [...ONCE.sides, 'listener, whole pool']);
  return {
    comparisons: [
      ...comparePairs(`${DISTANT}, sustained`, [ONCE], sustained, 'perSecond', { atLeast: 1.2 }),
      ...comparePairs(`${DISTANT}, backlog`, [ONCE], backlog, 'perSecond'),
      ...comparePairs(`${DISTANT}, backlog`, [EQUAL_CONCURRENCY], backlog, 'perSecond', { atLeast: 1.1 }),
      ...comparePairs(`${DISTANT}, median latency`, [ONCE], paced, 'p50Ms', { atMost: 1 }),
    ],
    byWorkload: { [`${DISTANT}, sustained`]: sustained, [`${DISTANT}, backlog`]: backlog },
  };
}

interface Workloads extends Readonly<Record<Workload['load'] | 'slow', Workload>> {
  readonly distant: Readonly<Record<Workload['load'], Workload>>;
}

export function workloadsOf({ size }: Bench): Workloads {
  const job = { effect: 'insert', order: 'none', aggregates: 'one each' } as const;
  const distant = { ...job, delayMs: DELAY_MS };
  return {
    sustained: { ...job, load: 'sustained', orders: size(1200, 50), warmUpOrders: size(2000, 10) },
    backlog: { ...job, load: 'backlog', orders: size(3000, 200), warmUpOrders: size(4000, 10) },
    slow: {
      ...job,
      load: 'backlog',
      effect: 'mail',
      orders: size(5 * MAIL_CALLS, MAIL_CALLS),
      warmUpOrders: MAIL_CALLS,
    },
    paced: { ...job, load: 'paced', orders: size(250, 20), warmUpOrders: size(1000, 5) },
    distant: {
      sustained: { ...distant, load: 'sustained', orders: size(500, 20), warmUpOrders: size(1000, 5) },
      backlog: { ...distant, load: 'backlog', orders: size(800, 50), warmUpOrders: size(1500, 5) },
      paced: { ...distant, load: 'paced', orders: size(80, 10), warmUpOrders: size(500, 5) },
    },
  };
}

function notesOf({ sustained, backlog, slow, paced, distant }: Workloads): string[] {
  return [
    '"Once" commits each effect in its own transaction with a dedupe record. "At least once" is an idempotent insert without a transaction. "In batches" commits up to 100 effects together with their records or job completions.',
    `Sustained: ${WRITERS} writers place ${sustained.orders} orders, at most ${MAX_LAG} ahead of the effects. Backlog: ${backlog.orders} stored events. The effect is one insert for each event, or one for each batch of 100 where it says "one statement" or "bulk insert".`,
    `Slow call: ${slow.orders} stored events, whose handler waits ${MAIL_CALL_MS} ms in place of a mail service, ${MAIL_CALLS} at once.`,
    `Latency: ${paced.orders} orders in each round at ${PACED_PER_SECOND} per second, from the start of the business transaction to the end of the handler's insert.`,
    `${DISTANT}: a proxy on loopback stands in for a network, and holds each response with a timer of ${DELAY_MS} ms. A round has ${distant.sustained.orders} sustained orders, ${distant.backlog.orders} stored events, or ${distant.paced.orders} orders for the latency. A default listener runs ${POOL_SIZE / 2} calls at once. "Whole pool" sets \`listenerConcurrency\` to ${POOL_SIZE}, like the workers of the job queue.`,
    `Before each round of inserts, ${LEAD_IN_ORDERS} unmeasured orders reopen the connections that were closed as idle.`,
    'Each side is one process with its own database and a TypeORM pool of 10; the job queues have pools of their own as well. The tables are not reset between rounds. The event has no validation rules.',
    'The listeners have default settings, except `transaction: false` for "no transaction", and `batch: { size: 100 }` with `batchesInFlight: 2` for batches.',
    `${packageLabel('graphile-worker')} has 10 workers, a local queue of 500 and batched completions, except for the slow call. ${packageLabel('pg-boss')} has two transactional workers with batches of 100, notifications, bursts and a poll every 0.5 s. The hand-written outbox and inbox have no lease and no retry.`,
  ];
}
