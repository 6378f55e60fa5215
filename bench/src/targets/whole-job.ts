import { type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { median } from '../measure/statistics.js';
import { packageLabel } from '../sides/package-label.js';
import { MAIL_CALL_MS, MAIL_CALLS } from '../whole-job/job.js';
import { measureSides, type Results, type Workload } from '../whole-job/measure-sides.js';
import { MAX_LAG, PACED_PER_SECOND, WRITERS } from '../whole-job/rounds.js';
import type { SideName } from '../whole-job/sides.js';
import type { Bench, Table, Target } from './target.js';

const BULK = 'batch listener, one statement';
const BULK_PG_BOSS = 'pg-boss, one statement';
const WITH_INSERT: readonly SideName[] = ['listener', 'batch listener', 'graphile-worker', 'pg-boss', 'hand-written'];

export const wholeJob: Target = {
  id: 'whole-job',
  title: 'From the business transaction to the effect of a listener, beside two job queues and a hand-written outbox',
  async run(bench) {
    const workloads = workloadsOf(bench);
    // First, because the server goes on writing to disk after the heavier workloads.
    const paced = await measureSides(bench, workloads.paced, ['listener', 'graphile-worker']);
    const sustained = await measureSides(bench, workloads.sustained, WITH_INSERT);
    const backlog = await measureSides(bench, workloads.backlog, [...WITH_INSERT, BULK, BULK_PG_BOSS]);
    const slow = await measureSides(bench, workloads.slow, ['listener', 'graphile-worker', 'pg-boss']);
    const byWorkload = { Sustained: sustained, Backlog: backlog, 'Slow call': slow };
    return {
      comparisons: [...compareRates(sustained, backlog, slow), ...compareLatencies(paced)],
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
    paced: { load: 'paced', effect: 'insert', orders: size(600, 20), warmUpOrders: size(1000, 5) },
  };
}

function compareRates(sustained: Results, backlog: Results, slow: Results): Comparison[] {
  const [graphile, pgBoss] = [rate(sustained, 'graphile-worker'), rate(sustained, 'pg-boss')];
  const fasterQueue = graphile.median > pgBoss.median ? graphile : pgBoss;
  return [
    compare('sustained, default', rate(sustained, 'listener'), fasterQueue, { atLeast: 1 }),
    compare('sustained, batch', rate(sustained, 'batch listener'), fasterQueue, { atLeast: 1.4 }),
    compare('backlog, default', rate(backlog, 'listener'), rate(backlog, 'hand-written'), { atLeast: 0.7 }),
    compare('backlog, default, job queue', rate(backlog, 'listener'), rate(backlog, 'graphile-worker'), undefined),
    compare('backlog, batch', rate(backlog, 'batch listener'), rate(backlog, 'pg-boss'), { atLeast: 1.2 }),
    compare('backlog, bulk insert', rate(backlog, BULK), rate(backlog, 'pg-boss'), { atLeast: 3 }),
    compare('backlog, bulk insert on both sides', rate(backlog, BULK), rate(backlog, BULK_PG_BOSS), undefined),
    compare('slow call', rate(slow, 'listener'), rate(slow, 'graphile-worker'), { atLeast: 0.95 }),
  ];
}

function compareLatencies(paced: Results): Comparison[] {
  return (['p50', 'p99'] as const).map((name) => {
    const latency = (side: SideName): Figure => figure(side, 'ms', samplesOf(paced, side, `${name}Ms`));
    return compare(`latency, ${name}`, latency('listener'), latency('graphile-worker'), { atMost: 1 });
  });
}

type Measure = 'perSecond' | 'p50Ms' | 'p99Ms' | 'nodeUsPerOrder';

function samplesOf(results: Results, side: SideName, measure: Measure): number[] {
  return (results.get(side) ?? []).map((result) => result[measure]);
}

function rate(results: Results, side: SideName): Figure {
  return figure(side, 'events/s', samplesOf(results, side, 'perSecond'));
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
    `Sustained: ${WRITERS} writers place ${sustained.orders} orders, at most ${MAX_LAG} ahead of the effects. Backlog: ${backlog.orders} stored events. The effect is one insert for each event, or one for each batch of 100 where it says "one statement" or "bulk insert".`,
    `Slow call: ${slow.orders} stored events, whose handler waits ${MAIL_CALL_MS} ms in place of a mail service, ${MAIL_CALLS} at once. The listener has \`transaction: false\`.`,
    `Latency: ${paced.orders} orders at ${PACED_PER_SECOND} per second, from the start of the business transaction to the end of the handler's insert.`,
    'Each side is one process with its own database and a TypeORM pool of 10; the job queues have pools of their own as well. The tables are not reset between rounds. The library has default settings, and the event has no validation rules.',
    `${packageLabel('graphile-worker')} has 10 workers and a local queue of 500. Its handler is an idempotent insert without a transaction. ${packageLabel('pg-boss')} has two transactional workers with batches of 100. The hand-written outbox and inbox have no lease and no retry.`,
  ];
}
