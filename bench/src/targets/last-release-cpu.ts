import { type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { lastRelease } from '../whole-job/last-release.js';
import { measureSides, type Results } from '../whole-job/measure-sides.js';
import { WRITERS } from '../whole-job/rounds.js';
import { OF_LAST_RELEASE, type ShopName, type SideName } from '../whole-job/sides.js';
import type { Bench, Target } from './target.js';
import { workloadsOf } from './unordered-job.js';

const SHOPS: readonly ShopName[] = ['@EmitsEvent', 'listener', 'inbox route'];

interface Row {
  readonly comparison: Comparison;
  readonly note: string;
}

export const lastReleaseCpu: Target = {
  id: 'last-release-cpu',
  title: "Node's CPU time for an emit, a default listener and an inbox route, beside the last release of the library",
  async run(bench) {
    const [rounds, orders] = [bench.size(8, 1), bench.size(6000, 100)];
    const rows: Row[] = [];
    for (const shop of SHOPS) rows.push(await compareCpu(bench, shop, rounds, orders));
    return {
      comparisons: rows.map(({ comparison }) => comparison),
      notes: [
        `The baseline is version ${lastRelease()}, whose package is bundled into one file. Each of ${rounds} rounds starts and warms up a new process for each side, in alternating order. Both then handle ${orders} events at the same time, and insert a row for each.`,
        `The emit is an \`@EmitsEvent\` method with ${WRITERS} callers and no dispatcher. The listener drains a backlog. The route runs on Express, and gets ${WRITERS} signed requests at a time from another process.`,
        ...rows.map(({ note }) => note),
      ],
    };
  },
};

async function compareCpu(bench: Bench, current: ShopName, rounds: number, orders: number): Promise<Row> {
  const released: SideName = `${current}${OF_LAST_RELEASE}`;
  const workload = { ...workloadsOf(bench).backlog, orders, isSimultaneous: true };
  const pairs: Results[] = [];
  while (pairs.length < rounds) {
    const sides = pairs.length % 2 === 0 ? [current, released] : [released, current];
    pairs.push(await measureSides({ ...bench, repeats: 1 }, workload, sides));
  }
  const cpuOf = (pair: Results, side: SideName): number => pair.get(side)?.[0]?.nodeUs ?? Number.NaN;
  const figureOf = (side: SideName): Figure =>
    figure(
      side,
      'µs',
      pairs.map((pair) => cpuOf(pair, side)),
    );
  const ratios = pairs.map((pair) => cpuOf(pair, current) / cpuOf(pair, released));
  const mean = ratios.reduce((sum, ratio) => sum + ratio) / ratios.length;
  return {
    comparison: compare(current, figureOf(current), figureOf(released), { atMost: 1.03 }),
    note: `For "${current}", the ratios of the rounds range from ${Math.min(...ratios).toFixed(3)} to ${Math.max(...ratios).toFixed(3)}, and their mean is ${mean.toFixed(3)}.`,
  };
}
