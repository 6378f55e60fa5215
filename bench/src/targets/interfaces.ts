import { connect } from '@nats-io/transport-node';
import { type Comparison, compare, figure } from '../measure/comparison.js';
import { comparePairs } from '../whole-job/compare-sides.js';
import { NATS_URL, SPREADS } from '../whole-job/job.js';
import { measureSides, type Workload } from '../whole-job/measure-sides.js';
import { type RoundResult, WRITERS } from '../whole-job/rounds.js';
import type { SideName } from '../whole-job/sides.js';
import type { Table, Target } from './target.js';

const SIDES: readonly SideName[] = ['@EmitsEvent', 'emit()', 'listener', 'batch listener', 'HTTP'];
const FLAT = { atMost: 1.2 };

type Case = readonly [name: string, side: SideName, workload: Workload];

export const interfaces: Target = {
  id: 'interfaces',
  title: 'The rate and cost of each interface with the default order, at three sizes',
  async run(bench) {
    const sizes = [bench.size(200, 10), bench.size(2000, 20), bench.size(20_000, 100)];
    const workload: Workload = {
      load: 'backlog',
      effect: 'insert',
      order: 'default',
      aggregates: 'ten aggregates',
      orders: 0,
      sizes,
      warmUpOrders: bench.size(3000, 10),
      weighsHeap: true,
    };
    const natsProblem = await connect({ servers: NATS_URL }).then((nats) => nats.close(), String);
    const cases: Case[] = [
      ...(natsProblem === undefined ? [...SIDES, 'NATS' as const] : SIDES).flatMap((side) =>
        SPREADS.map((aggregates): Case => [`${side}, ${aggregates}`, side, { ...workload, aggregates }]),
      ),
      ['loop of numbered emits', 'loop of emits', { ...workload, order: 'numbered', aggregates: 'one aggregate' }],
      ['listener, beside an open transaction', 'listener', { ...workload, hasOpenTransaction: true }],
    ];
    const comparisons: Comparison[] = [];
    const rows: Table['rows'][number][] = [];
    let last: readonly RoundResult[] = [];
    for (const [name, side, ofCase] of cases) {
      last = (await measureSides(bench, ofCase, [side])).get(side) ?? [];
      const [, medium, large] = last;
      if (medium === undefined || large === undefined) throw new Error(`${name} lacks a size`);
      const growth = (unit: string, of: (result: RoundResult) => number): Comparison =>
        compare(name, figure(`${sizes[2]}`, unit, [of(large)]), figure(`${sizes[1]}`, unit, [of(medium)]), FLAT);
      comparisons.push(growth('µs', ({ nodeUs, postgresUs }) => nodeUs + postgresUs));
      const heapGrowth = large.heapMb / medium.heapMb;
      rows.push([name, ...last.map(({ perSecond }) => perSecond), large.nodeUs, large.postgresUs, heapGrowth]);
    }
    const unordered = await measureSides(bench, { ...workload, hasOpenTransaction: true }, ['listener, unordered']);
    const large = new Map([...unordered, ['listener', last] as const].map(([side, all]) => [side, all.slice(-1)]));
    const pair = { name: "PostgreSQL's time against no order", sides: ['listener', 'listener, unordered'] } as const;
    comparisons.push(...comparePairs('open transaction', [pair], large, 'postgresUs'));
    const columns = [
      'Case',
      ...sizes.map((size) => `${size} events`),
      'Node CPU, µs',
      'PostgreSQL CPU, µs',
      'Heap ratio',
    ];
    return {
      comparisons,
      tables: [{ title: 'Events per second, and the cost of an event at the largest size', columns, rows }],
      notes: [
        'Each size is measured once. The comparisons show the CPU time of Node and PostgreSQL for one event, at the largest size and at a tenth of it. The heap ratio compares the same sizes, after a garbage collection halfway.',
        `The emits have ${WRITERS} callers, which insert a row and emit in one transaction, and no dispatcher. The loop does that for one aggregate in a single transaction. The other cases drain a backlog, and insert a row for each event.`,
        'With HTTP and NATS, one process is the sender and the receiver, which has `@Inbox`. The CPU time of the NATS server is not counted.',
        'The open transaction holds a snapshot while a backlog of ten aggregates is stored and drained.',
        ...(natsProblem === undefined ? [] : [`NATS was SKIPPED. Start it, or set NATS_URL. ${natsProblem}`]),
      ],
    };
  },
};
