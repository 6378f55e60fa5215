import type { Comparison } from '../measure/comparison.js';
import { packageLabel } from '../sides/package-label.js';
import { comparePairs, costTable, type Pair } from '../whole-job/compare-sides.js';
import { type Aggregates, BATCH_SIZE, MEAN_CALL_MS, SPREADS } from '../whole-job/job.js';
import { measureSides, type Results, type Workload } from '../whole-job/measure-sides.js';
import { MAX_LAG, PACED_PER_SECOND, WRITERS } from '../whole-job/rounds.js';
import type { SideName } from '../whole-job/sides.js';
import type { Bench, Target } from './target.js';

const LISTENER: Pair = { name: 'listener', sides: ['listener', 'graphile-worker with an inbox'] };
const BATCHES: Pair = { name: 'batches', sides: ['batch listener', 'pg-boss'] };
const PRICE_OF_ORDER: Pair = { name: 'against no order', sides: ['listener', 'listener, unordered'] };
/** Shows how much faster than the job queue any outbox on TypeORM can be. */
const CEILING: Pair = { name: 'hand-written', sides: ['hand-written, unordered', 'graphile-worker with an inbox'] };
const BOTH = [LISTENER, BATCHES];

export const wholeJob: Target = {
  id: 'whole-job',
  title: 'From the business transaction to the effect of a listener, beside two job queues that keep the same order',
  async run(bench) {
    const { paced, varied, sustained, backlog } = workloadsOf(bench);
    const comparisons: Comparison[] = [];
    const costs: Record<string, Results> = {};
    // First, because the server goes on writing to disk after the heavier workloads.
    for (const [name, workload, pairs] of [
      ['latency', paced, BOTH],
      ['latency, varying calls', varied, [LISTENER]],
    ] as const) {
      const results = await measureSides(bench, workload, sidesOf(pairs));
      comparisons.push(...comparePairs(`median ${name}`, pairs, results, 'p50Ms', { atMost: 1 }));
      comparisons.push(...comparePairs(`p99 ${name}`, pairs, results, 'p99Ms', { atMost: 1 }));
    }
    for (const aggregates of SPREADS) {
      const name = `sustained, ${aggregates}`;
      const results = await measureSides(
        bench,
        sustained(aggregates),
        sidesOf([...BOTH, PRICE_OF_ORDER, ...ceilingOf(aggregates)]),
      );
      comparisons.push(...comparePairs(name, [LISTENER], results, 'perSecond', { atLeast: 2.5 }));
      comparisons.push(...comparePairs(name, [BATCHES], results, 'perSecond', { atLeast: 2 }));
      comparisons.push(...comparePairs(name, [PRICE_OF_ORDER], results, 'perSecond', { atLeast: 0.95 }));
      comparisons.push(...comparePairs(name, ceilingOf(aggregates), results, 'perSecond'));
      costs[name] = results;
    }
    for (const aggregates of SPREADS) {
      const name = `backlog, ${aggregates}`;
      costs[name] = await measureSides(bench, backlog(aggregates), sidesOf([...BOTH, ...ceilingOf(aggregates)]));
      comparisons.push(...comparePairs(name, BOTH, costs[name], 'perSecond', { atLeast: 2 }));
      comparisons.push(...comparePairs(name, ceilingOf(aggregates), costs[name], 'perSecond'));
    }
    return { comparisons, tables: [costTable(costs)], notes: notesOf(bench) };
  },
};

function ceilingOf(aggregates: Aggregates): Pair[] {
  return aggregates === 'one each' ? [CEILING] : [];
}

function sidesOf(pairs: readonly Pair[]): SideName[] {
  return [...new Set(pairs.flatMap(({ sides }) => sides))];
}

interface Workloads {
  readonly paced: Workload;
  readonly varied: Workload;
  sustained(aggregates: Aggregates): Workload;
  backlog(aggregates: Aggregates): Workload;
}

function workloadsOf({ size }: Bench): Workloads {
  const job = { effect: 'insert', order: 'default', aggregates: 'three each' } as const;
  const paced: Workload = { ...job, load: 'paced', orders: size(250, 20), warmUpOrders: size(2000, 5) };
  return {
    paced,
    varied: { ...paced, effect: 'varied' },
    sustained: (aggregates) => ({
      ...job,
      aggregates,
      load: 'sustained',
      orders: size(1200, 50),
      warmUpOrders: size(2000, 10),
    }),
    backlog: (aggregates) => ({
      ...job,
      aggregates,
      load: 'backlog',
      orders: size(3000, 200),
      warmUpOrders: size(4000, 10),
    }),
  };
}

function notesOf(bench: Bench): string[] {
  const { paced, sustained, backlog } = workloadsOf(bench);
  return [
    "Every side applies each event once, in a transaction. For those that keep an order, the benchmark fails if an aggregate's effects overlap, or if one overtakes an order that was stored before it was begun.",
    '"One each": every order has its own aggregate. "Three each": three orders in a row share one. "Ten aggregates": all orders share ten, in turn.',
    `Sustained: ${WRITERS} writers place ${sustained('one each').orders} orders, at most ${MAX_LAG} ahead of the effects. Backlog: ${backlog('one each').orders} stored events. The effect is one insert for each event.`,
    `Latency: ${paced.orders} orders of "three each" at ${PACED_PER_SECOND} per second, from the start of the business transaction to the end of the handler's insert. With varying calls, the handler first waits for an exponentially distributed time with a mean of ${MEAN_CALL_MS} ms.`,
    'Each side is one process with its own database and a TypeORM pool of 10; the job queues have pools of their own as well. The event has no validation rules.',
    `The listener has default settings, and "unordered" has \`ordered: false\`. The batch listener has \`batch: { size: ${BATCH_SIZE.ordered} }\` and \`batchesInFlight: 2\`.`,
    `The job queues have the fastest settings that were found for each row. ${packageLabel('graphile-worker')} has a \`queueName\` for each aggregate, 10 workers, a local queue and batched completions, and polls every 2 ms. Its empty queues are deleted and its tables vacuumed before each round. ${packageLabel('pg-boss')} has the policy \`key_strict_fifo\` and transactional workers with batches of ${BATCH_SIZE.ordered}, which fetch again after each batch. Both get new planner statistics with each backlog, without which they can be several times slower.`,
  ];
}
