import type { Bound, Comparison } from '../measure/comparison.js';
import { packageLabel } from '../sides/package-label.js';
import { comparePairs, costTable, type Pair } from '../whole-job/compare-sides.js';
import type { Cost } from '../whole-job/cost-meter.js';
import { type Aggregates, BATCH_SIZE, MEAN_CALL_MS, SPREADS } from '../whole-job/job.js';
import { type Results, runIdle, runRound, runRounds, type Workload, withSides } from '../whole-job/measure-sides.js';
import { copyOtherBuild, OTHER_BUILD } from '../whole-job/other-build.js';
import { MAX_LAG, PACED_PER_SECOND, WRITERS } from '../whole-job/rounds.js';
import { OF_OTHER_BUILD, type SideName } from '../whole-job/sides.js';
import type { Work } from '../whole-job/work-counter.js';
import type { Bench, Table, Target, TargetResult } from './target.js';

const LISTENER: Pair = { name: 'listener', sides: ['listener', 'graphile-worker with an inbox'] };
const BATCHES: Pair = { name: 'batches', sides: ['batch listener', 'pg-boss'] };
const PRICE_OF_ORDER: Pair = { name: 'against no order', sides: ['listener', 'listener, unordered'] };
/** Shows how much faster than the job queue any outbox on TypeORM can be. */
const CEILING: Pair = { name: 'hand-written', sides: ['hand-written, unordered', 'graphile-worker with an inbox'] };
const BOTH = [LISTENER, BATCHES];

/** The idle cost and the counts on the user's page are those of this spread. */
const TYPICAL: Aggregates = 'three each';
const IDLE_MS = 5000;

/** A workload, and the pairs that it compares, with the target for their ratio. */
interface Case {
  readonly name: string;
  readonly workload: Workload;
  readonly bounds: ReadonlyMap<Pair, Bound | undefined>;
}

interface Measured extends Case {
  readonly results: Results;
  readonly work: ReadonlyMap<SideName, Work | undefined>;
  readonly idle: ReadonlyMap<SideName, Cost>;
}

export const wholeJob: Target = {
  id: 'whole-job',
  title: 'From the business transaction to the effect of a listener, beside two job queues that keep the same order',
  async run(bench) {
    copyOtherBuild();
    const measured: Measured[] = [];
    for (const one of casesOf(bench)) measured.push(await measureCase(bench, one));
    return {
      ...resultOf(measured, (pair) => [pair]),
      notes: notesOf(bench),
      ...(OTHER_BUILD !== undefined && { ofOtherBuild: resultOf(measured, withOtherBuild) }),
    };
  },
};

function casesOf(bench: Bench): Case[] {
  const { paced, varied, sustained, backlog } = workloadsOf(bench);
  const ceilingOf = (aggregates: Aggregates): [Pair, undefined][] =>
    aggregates === 'one each' ? [[CEILING, undefined]] : [];
  return [
    // First, because the server goes on writing to disk after the heavier workloads.
    { name: 'latency', workload: paced, bounds: new Map(BOTH.map((pair) => [pair, { atMost: 1 }])) },
    { name: 'latency, varying calls', workload: varied, bounds: new Map([[LISTENER, { atMost: 1 }]]) },
    ...SPREADS.map((aggregates) => ({
      name: `sustained, ${aggregates}`,
      workload: sustained(aggregates),
      bounds: new Map<Pair, Bound | undefined>([
        [LISTENER, { atLeast: 1.5 }],
        [BATCHES, { atLeast: 2 }],
        [PRICE_OF_ORDER, { atLeast: 0.95 }],
        ...ceilingOf(aggregates),
      ]),
    })),
    ...SPREADS.map((aggregates) => ({
      name: `backlog, ${aggregates}`,
      workload: backlog(aggregates),
      bounds: new Map<Pair, Bound | undefined>([
        [LISTENER, { atLeast: 1 }],
        [BATCHES, { atLeast: 1.25 }],
        ...ceilingOf(aggregates),
      ]),
    })),
  ];
}

/** The same pair with the other build of the library in place of this one, if there is one. */
function withOtherBuild(pair: Pair): Pair[] {
  if (OTHER_BUILD === undefined || !BOTH.includes(pair)) return [];
  const [ours, peer] = pair.sides;
  return [{ ...pair, sides: [`${ours}${OF_OTHER_BUILD}` as SideName, peer] }]; // neither has a suffix yet
}

function sidesOf(pairs: readonly Pair[]): SideName[] {
  return [...new Set(pairs.flatMap(({ sides }) => sides))];
}

function measureCase(bench: Bench, one: Case): Promise<Measured> {
  const { name, workload, bounds } = one;
  const withBothBuilds = (pairs: readonly Pair[]): SideName[] => sidesOf([...pairs, ...pairs.flatMap(withOtherBuild)]);
  bench.progress.step(name);
  return withSides(bench, workload, withBothBuilds([...bounds.keys()]), async (sides) => {
    const results = await runRounds(bench, workload, sides);
    const work = new Map<SideName, Work | undefined>();
    const idle = new Map<SideName, Cost>();
    const counted = workload.load === 'paced' ? [] : withBothBuilds(BOTH);
    for (const side of sides.filter((candidate) => counted.includes(candidate.name))) {
      if (name === `sustained, ${TYPICAL}`) idle.set(side.name, await runIdle(side, bench.size(IDLE_MS, 200)));
      // Last, because counting slows the process down for good.
      work.set(side.name, (await runRound(side, { ...workload, countsWork: true })).work);
    }
    return { ...one, results, work, idle };
  });
}

/** @param select the pairs to show for a pair of a case. */
function resultOf(measured: readonly Measured[], select: (pair: Pair) => Pair[]): TargetResult {
  const comparisons = measured.flatMap(({ name, workload, bounds, results }) =>
    [...bounds].flatMap(([pair, bound]): Comparison[] =>
      workload.load === 'paced'
        ? [
            ...comparePairs(`median ${name}`, select(pair), results, 'p50Ms', bound),
            ...comparePairs(`p99 ${name}`, select(pair), results, 'p99Ms', bound),
          ]
        : comparePairs(name, select(pair), results, 'perSecond', bound),
    ),
  );
  const rates = measured.filter(({ workload }) => workload.load !== 'paced');
  const costs = rates.map(({ name, bounds, results }) => {
    const shown = sidesOf([...bounds.keys()].flatMap(select));
    return [name, new Map([...results].filter(([side]) => shown.includes(side)))];
  });
  const sides = sidesOf(BOTH.flatMap(select));
  const typical = rates.filter(({ workload }) => workload.aggregates === TYPICAL);
  const others = rates.filter((one) => !typical.includes(one));
  return {
    comparisons,
    tables: [
      workTable('The work for one event, and the cost of waiting', typical, sides),
      { ...workTable('The work for one event with the other spreads', others, sides), isProfile: true },
      costTable(Object.fromEntries(costs)),
    ],
  };
}

function workTable(title: string, measured: readonly Measured[], sides: readonly SideName[]): Table {
  const row = (label: string, of: (side: SideName) => number | undefined): Table['rows'][number] => [
    label,
    ...sides.map((side) => Number((of(side) ?? Number.NaN).toFixed(1))),
  ];
  const counts = measured.flatMap(({ name, work }) =>
    (['calls', 'promises', 'timers'] as const).map((kind) => row(`${name}: ${kind}`, (side) => work.get(side)?.[kind])),
  );
  const waiting = measured
    .filter(({ idle }) => idle.size > 0)
    .flatMap(({ idle }) => [
      row('idle: Node, CPU ms per second', (side) => Number(idle.get(side)?.nodeUs) / 1000),
      row('idle: PostgreSQL, CPU ms per second', (side) => Number(idle.get(side)?.postgresUs) / 1000),
    ]);
  return { title, columns: ['Measure', ...sides], rows: [...counts, ...waiting] };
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
    'Each side is one process with its own database and a TypeORM pool of 10; the job queues have pools of their own as well. A process is suspended while another one is measured. The event has about 300 bytes and no validation rules.',
    `The listener has default settings. The batch listener has \`batch: { size: ${BATCH_SIZE.ordered} }\` and \`batchesInFlight: 2\`.`,
    `The work is counted in an extra round, because counting is slow. Calls are those of all JavaScript functions in the process. The counts of a backlog include storing it; its rate does not. The idle cost is measured for ${IDLE_MS / 1000} seconds, with the settings of the sustained load.`,
    `The job queues have the fastest settings that were found for each row. ${packageLabel('graphile-worker')} has a \`queueName\` for each aggregate, 10 workers, a local queue, batched completions and its default poll interval. Its empty queues are deleted and its tables vacuumed before each round. ${packageLabel('pg-boss')} has the policy \`key_strict_fifo\` and transactional workers with batches of ${BATCH_SIZE.ordered}, which fetch again after each batch and poll every 0.5 s. Both get new planner statistics with each backlog, without which they can be several times slower.`,
  ];
}
