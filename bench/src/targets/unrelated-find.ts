import { type Child, startProcess } from '../measure/child-process.js';
import { type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { type NodeBinary, nodeBinaries, nodesNote } from '../measure/node-binaries.js';
import type { Addition, FindReport, FindRequest } from '../processes/unrelated-find-protocol.js';
import type { Bench, Target, TargetResult } from './target.js';

interface Side {
  readonly name: string;
  readonly addition: Addition;
}

const PLAIN: Side = { name: 'plain TypeORM', addition: 'nothing' };
const STORAGE: Side = { name: 'AsyncLocalStorage', addition: 'async-local-storage' };
const LIBRARY: Side = { name: 'library', addition: 'library' };
const CONTROL: Side = { name: 'control', addition: 'nothing' };
const SIDES = [PLAIN, STORAGE, LIBRARY, CONTROL];

/** A turn is short, so that a change in the speed of the machine affects all sides alike. */
const FINDS_PER_TURN = 50;
const UNIT = 'µs';
/** From this version on, AsyncLocalStorage needs no hook on every promise. The target applies only there. */
const FIRST_NODE_WITH_TARGET = 24;

export const unrelatedFind: Target = {
  id: 'unrelated-find',
  title: 'CPU time of a `find()` that does not use the library',
  run: (bench) =>
    bench.server.withDatabase(async ({ url, query }): Promise<TargetResult> => {
      const nodes = nodeBinaries();
      await query('create table bench_product (id int primary key, name text not null, "priceCents" int not null)');
      await query("insert into bench_product values (1, 'notebook', 450)");
      await query('analyze bench_product');
      const comparisons: Comparison[] = [];
      for (const node of nodes) comparisons.push(...(await compareOn(node, bench, url)));
      return {
        comparisons,
        notes: [
          "The figure is the CPU time of the application's process for a `find()` of one row by its primary key, outside any transaction.",
          'Each side has run one transaction before: through the library, inside an `AsyncLocalStorage`, or with TypeORM alone. The dispatcher does not poll.',
          `Each round starts and warms up a new process for each side. They then take turns of ${FINDS_PER_TURN} queries.`,
          'The control is the same program as its baseline, so its distance from 1 shows the noise.',
          nodesNote(nodes),
        ],
      };
    }),
};

async function compareOn(node: NodeBinary, bench: Bench, url: string): Promise<Comparison[]> {
  const major = Number.parseInt(node.version, 10);
  const rounds: ReadonlyMap<Side, number>[] = [];
  for (let round = 1; round <= bench.repeats; round += 1) {
    const samples = await measureRound(round % 2 === 0 ? SIDES : SIDES.toReversed(), node, bench, url);
    for (const [{ name }, sample] of samples) {
      bench.progress.sample(`Node ${major}, ${name}`, round, bench.repeats, sample, UNIT);
    }
    rounds.push(samples);
  }
  const figureOf = (side: Side): Figure =>
    figure(
      side.name,
      UNIT,
      rounds.map((samples) => samples.get(side) ?? Number.NaN),
    );
  const bound = major >= FIRST_NODE_WITH_TARGET ? { atMost: 1.03 } : undefined;
  return [
    compare(`Node ${major}, library`, figureOf(LIBRARY), figureOf(PLAIN), bound),
    compare(`Node ${major}, AsyncLocalStorage alone`, figureOf(STORAGE), figureOf(PLAIN), undefined),
    compare(`Node ${major}, library beyond AsyncLocalStorage`, figureOf(LIBRARY), figureOf(STORAGE), undefined),
    compare(`Node ${major}, control`, figureOf(CONTROL), figureOf(PLAIN), undefined),
  ];
}

/** The CPU time of one `find()` on each side. The processes are new, because V8 optimizes each one a little differently. */
async function measureRound(
  sides: readonly Side[],
  node: NodeBinary,
  { size }: Bench,
  url: string,
): Promise<ReadonlyMap<Side, number>> {
  const turns = size(100, 2);
  const applications = sides.map((side) => ({
    side,
    child: startProcess('unrelated-find', [url, side.addition], { execPath: node.path }),
    warmMicroseconds: 0,
    lastMicroseconds: 0,
  }));
  try {
    await Promise.all(
      applications.map(async (application) => {
        await application.child.next();
        application.warmMicroseconds = await cpuAfter(application.child, { finds: size(8000, 50) });
      }),
    );
    for (let turn = 0; turn < turns; turn += 1) {
      for (const application of applications) {
        application.lastMicroseconds = await cpuAfter(application.child, { finds: FINDS_PER_TURN });
      }
    }
    return new Map(
      applications.map(({ side, warmMicroseconds, lastMicroseconds }) => [
        side,
        (lastMicroseconds - warmMicroseconds) / (turns * FINDS_PER_TURN),
      ]),
    );
  } finally {
    await Promise.all(applications.map(({ child }) => child.stop()));
  }
}

async function cpuAfter(child: Child, request: FindRequest): Promise<number> {
  child.send(request);
  // The process sends no other message.
  return ((await child.next()) as FindReport).cpuMicroseconds;
}
