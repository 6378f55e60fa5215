import { connect } from '@nats-io/transport-node';
import type { Comparison } from '../measure/comparison.js';
import { type NodeBinary, nodeBinaries, nodesNote } from '../measure/node-binaries.js';
import { median } from '../measure/statistics.js';
import { ratioText } from '../report/text.js';
import { comparePairs, type Pair, samplesOf } from '../whole-job/compare-sides.js';
import { type Job, NATS_URL } from '../whole-job/job.js';
import { runRounds, type Workload, withSides } from '../whole-job/measure-sides.js';
import { WRITERS } from '../whole-job/rounds.js';
import type { Bench, Table, Target } from './target.js';

/** Interfaces whose processes take turns. Each is paired with hand-written code for the same job. */
interface Group extends Pick<Job, 'rules'> {
  readonly pairs: readonly Pair[];
}

const LISTENER: Pair['sides'] = ['listener', 'hand-written'];
const GROUPS: readonly Group[] = [
  {
    pairs: [
      { name: '@EmitsEvent', sides: ['@EmitsEvent', 'hand-written emit'] },
      { name: 'emit()', sides: ['emit()', 'hand-written emit'] },
    ],
  },
  { pairs: [{ name: 'listener', sides: LISTENER }] },
  { pairs: [{ name: 'listener with class-validator', sides: LISTENER }], rules: 'class-validator' },
  { pairs: [{ name: 'listener with zod', sides: LISTENER }], rules: 'zod' },
  { pairs: [{ name: 'HTTP', sides: ['HTTP', 'hand-written HTTP'] }] },
];
const BROKER: Group = { pairs: [{ name: 'NATS', sides: ['NATS', 'hand-written NATS'] }] };

const LINES = { small: 3, large: 300 } as const;

interface Row {
  readonly comparison: Comparison;
  readonly cells: Table['rows'][number];
}

export const interfaces: Target = {
  id: 'interfaces',
  title: "Node's CPU time for an event through each interface, beside hand-written code",
  async run(bench) {
    const natsProblem = await connect({ servers: NATS_URL }).then((nats) => nats.close(), String);
    const nodes = nodeBinaries();
    const rows: Row[] = [];
    for (const node of nodes) {
      for (const group of natsProblem === undefined ? [...GROUPS, BROKER] : GROUPS) {
        rows.push(...(await measureGroup(bench, node, group)));
      }
    }
    const comparisons = rows.map(({ comparison }) => comparison);
    const worst = comparisons.toSorted((a, b) => b.ratio - a.ratio).slice(0, 3);
    const columns = ['Case', 'Events/s', 'Hand-written, events/s', 'PostgreSQL, µs', 'Hand-written, PostgreSQL, µs'];
    return {
      comparisons,
      tables: [
        { title: "The rate, and PostgreSQL's CPU time for an event", columns, rows: rows.map(({ cells }) => cells) },
      ],
      notes: [
        `The largest ratios: ${worst.map((one) => `"${one.name}" (${ratioText(one)})`).join(', ')}.`,
        `A small event has ${LINES.small} order lines of about 100 bytes, and a large one has ${LINES.large}. Each event has its own aggregate.`,
        `${WRITERS} callers each insert a row and emit in one transaction. The two forms of emit have no dispatcher. The other cases also deliver the event, and insert a row for it.`,
        'The hand-written code has one outbox table and a dedupe record, but no order, lease, retry or signature. Where there are rules, it validates the event when it stores it and when it receives it.',
        'With HTTP and NATS, one process is the sender and the receiver, which has `@Inbox` and therefore `InboxGuard`. The CPU time of the NATS server is not counted.',
        nodesNote(nodes),
        ...(natsProblem === undefined ? [] : [`NATS was SKIPPED. Start it, or set NATS_URL. ${natsProblem}`]),
      ],
    };
  },
};

function measureGroup(bench: Bench, node: NodeBinary, { pairs, ...rules }: Group): Promise<Row[]> {
  const { size } = bench;
  const job = { load: 'sustained', effect: 'insert', order: 'default', aggregates: 'one each', ...rules } as const;
  const workloads: Readonly<Record<keyof typeof LINES, Workload>> = {
    small: { ...job, lines: LINES.small, orders: size(200, 20), warmUpOrders: size(1200, 5) },
    large: { ...job, lines: LINES.large, orders: size(40, 5), warmUpOrders: size(40, 2) },
  };
  const names = [...new Set(pairs.flatMap(({ sides }) => sides))];
  return withSides(bench, { ...workloads.small, execPath: node.path }, names, async (running) => {
    const rows: Row[] = [];
    for (const [payload, workload] of Object.entries(workloads)) {
      const results = await runRounds(bench, workload, running);
      for (const pair of pairs) {
        const details = (['perSecond', 'postgresUs'] as const).flatMap((measure) =>
          pair.sides.map((side) => median(samplesOf(results, side, measure))),
        );
        const compared = comparePairs(
          `Node ${Number.parseInt(node.version, 10)}, ${payload}`,
          [pair],
          results,
          'nodeUs',
        );
        rows.push(...compared.map((comparison) => ({ comparison, cells: [comparison.name, ...details] })));
      }
    }
    return rows;
  });
}
