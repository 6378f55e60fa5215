import { type Bound, type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { median } from '../measure/statistics.js';
import { packageLabel } from '../sides/package-label.js';
import { MAIL_CALL_MS, MAIL_CALLS } from '../whole-job/job.js';
import { measureSides, type Results, type Workload } from '../whole-job/measure-sides.js';
import { MAX_LAG, PACED_PER_SECOND, WRITERS } from '../whole-job/rounds.js';
import type { SideName } from '../whole-job/sides.js';
import type { Bench, Table, Target } from './target.js';

interface Pair {
  readonly name: string;
  readonly sides: readonly [ours: SideName, peer: SideName];
}

const AT_LEAST_ONCE: Pair = { name: 'at least once', sides: ['listener, no transaction', 'graphile-worker'] };
/** Both sides of a pair give the guarantee that it is named after. */
const PAIRS: readonly Pair[] = [
  { name: 'once', sides: ['listener', 'graphile-worker with an inbox'] },
  AT_LEAST_ONCE,
  { name: 'once, in batches', sides: ['batch listener', 'pg-boss'] },
];
const BULK: Pair = { name: 'once, bulk insert', sides: ['batch listener, one statement', 'pg-boss, one statement'] };
const UNEQUAL: Pair = { name: 'once against at least once', sides: ['listener', 'graphile-worker'] };
const PAIRED_SIDES = PAIRS.flatMap(({ sides }) => sides);

export const wholeJob: Target = {
  id: 'whole-job',
  title: 'From the business transaction to the effect of a listener, beside two job queues and a hand-written outbox',
  async run(bench) {
    const workloads = workloadsOf(bench);
    // First, because the server goes on writing to disk after the heavier workloads.
    const paced = await measureSides(bench, workloads.paced, PAIRED_SIDES);
    const sustained = await measureSides(bench, workloads.sustained, [...PAIRED_SIDES, 'hand-written']);
    const backlog = await measureSides(bench, workloads.backlog, [...PAIRED_SIDES, 'hand-written', ...BULK.sides]);
    const slow = await measureSides(bench, workloads.slow, [...AT_LEAST_ONCE.sides, 'pg-boss']);
    const byWorkload = { Sustained: sustained, Backlog: backlog, 'Slow call': slow };
    return {
      comparisons: [
        ...comparePairs('sustained', PAIRS, sustained, 'perSecond', { atLeast: 1.25 }),
        ...comparePairs('sustained', [UNEQUAL], sustained, 'perSecond'),
        ...comparePairs('backlog', PAIRS, backlog, 'perSecond', { atLeast: 1 }),
        ...comparePairs('backlog', [UNEQUAL, BULK], backlog, 'perSecond'),
        ...comparePairs('slow call', [AT_LEAST_ONCE], slow, 'perSecond', { atLeast: 0.95 }),
        ...comparePairs('median latency', PAIRS, paced, 'p50Ms', { atMost: 1 }),
        ...comparePairs('p99 latency', PAIRS, paced, 'p99Ms', { atMost: 1 }),
      ],
      tables: [
        tableOf('Events per second', byWorkload, 'perSecond'),
        tableOf('CPU time of Node per event, in µs', { Sustained: sustained, Backlog: backlog }, 'nodeUsPerOrder'),
      ],
      notes: notesOf(workloads),
    };
  },
};

type Workloads = Readonly<Record<'sustained' | 'backlog' | 'slow' | 'paced', Workload>>;

function workloadsOf({ size }: Bench): Workloads {
  return {
    sustained: { load: 'sustained', effect: 'insert', orders: size(3000, 50), warmUpOrders: size(3000, 10) },
    backlog: { load: 'backlog', effect: 'insert', orders: size(8000, 200), warmUpOrders: size(8000, 10) },
    slow: { load: 'backlog', effect: 'mail', orders: size(640, MAIL_CALLS), warmUpOrders: MAIL_CALLS },
    paced: { load: 'paced', effect: 'insert', orders: size(1500, 20), warmUpOrders: size(1000, 5) },
  };
}

function comparePairs(
  workload: string,
  pairs: readonly Pair[],
  results: Results,
  measure: Measure,
  bound?: Bound,
): Comparison[] {
  const unit = measure === 'perSecond' ? 'events/s' : 'ms';
  const figureOf = (side: SideName): Figure => figure(side, unit, samplesOf(results, side, measure));
  return pairs.map(({ name, sides: [ours, peer] }) =>
    compare(`${workload}: ${name}`, figureOf(ours), figureOf(peer), bound),
  );
}

type Measure = 'perSecond' | 'p50Ms' | 'p99Ms' | 'nodeUsPerOrder';

function samplesOf(results: Results, side: SideName, measure: Measure): number[] {
  return (results.get(side) ?? []).map((result) => result[measure]);
}

function tableOf(title: string, byWorkload: Readonly<Record<string, Results>>, measure: Measure): Table {
  const all = Object.values(byWorkload);
  const sides = new Set(all.flatMap((results) => [...results.keys()]));
  const cell = (results: Results, side: SideName): number | string =>
    results.has(side) ? median(samplesOf(results, side, measure)) : '';
  return {
    title,
    columns: ['Side', ...Object.keys(byWorkload)],
    rows: [...sides].map((side) => [side, ...all.map((results) => cell(results, side))]),
  };
}

function notesOf({ sustained, backlog, slow, paced }: Workloads): string[] {
  return [
    '"Once" commits each effect in its own transaction with a dedupe record. "At least once" is an idempotent insert without a transaction. "In batches" commits up to 100 effects together with their records or job completions.',
    `Sustained: ${WRITERS} writers place ${sustained.orders} orders, at most ${MAX_LAG} ahead of the effects. Backlog: ${backlog.orders} stored events. The effect is one insert for each event, or one for each batch of 100 where it says "one statement" or "bulk insert".`,
    `Slow call: ${slow.orders} stored events, whose handler waits ${MAIL_CALL_MS} ms in place of a mail service, ${MAIL_CALLS} at once.`,
    `Latency: ${paced.orders} orders in each round at ${PACED_PER_SECOND} per second, from the start of the business transaction to the end of the handler's insert.`,
    'Each side is one process with its own database and a TypeORM pool of 10; the job queues have pools of their own as well. The tables are not reset between rounds. The event has no validation rules.',
    'The listeners have default settings, except `transaction: false` for "no transaction", and `batch: { size: 100 }` with `batchesInFlight: 2` for batches.',
    `${packageLabel('graphile-worker')} has 10 workers, a local queue of 500 and batched completions, except for the slow call. ${packageLabel('pg-boss')} has two transactional workers with batches of 100, notifications, bursts and a poll every 0.5 s. The hand-written outbox and inbox have no lease and no retry.`,
  ];
}
