import { compare, type Figure, figure } from '../measure/comparison.js';
import { lastRelease } from '../whole-job/last-release.js';
import { measureSides, type Results } from '../whole-job/measure-sides.js';
import { OF_LAST_RELEASE, type SideName } from '../whole-job/sides.js';
import type { Target } from './target.js';
import { workloadsOf } from './whole-job.js';

const CURRENT: SideName = 'listener';
const RELEASED: SideName = `listener${OF_LAST_RELEASE}`;

export const lastReleaseCpu: Target = {
  id: 'last-release-cpu',
  title: "Node's CPU time for an event of a default listener's backlog, beside the last release of the library",
  async run(bench) {
    const workload = { ...workloadsOf(bench).backlog, orders: bench.size(6000, 100), isSimultaneous: true };
    const pairs: Results[] = [];
    while (pairs.length < bench.size(8, 2)) {
      const sides = pairs.length % 2 === 0 ? [CURRENT, RELEASED] : [RELEASED, CURRENT];
      pairs.push(await measureSides({ ...bench, repeats: 1 }, workload, sides));
    }
    const cpuOf = (pair: Results, side: SideName): number => pair.get(side)?.[0]?.nodeUs ?? Number.NaN;
    const figureOf = (side: SideName): Figure =>
      figure(
        side,
        'µs',
        pairs.map((pair) => cpuOf(pair, side)),
      );
    const ratios = pairs.map((pair) => cpuOf(pair, CURRENT) / cpuOf(pair, RELEASED));
    const mean = ratios.reduce((sum, ratio) => sum + ratio) / ratios.length;
    return {
      comparisons: [compare('backlog', figureOf(CURRENT), figureOf(RELEASED), { atMost: 1 })],
      notes: [
        `The baseline is version ${lastRelease()}. Each of ${pairs.length} rounds starts and warms up a new process for each side, in alternating order. Both then drain ${workload.orders} events at the same time.`,
        `The ratios of the rounds range from ${Math.min(...ratios).toFixed(3)} to ${Math.max(...ratios).toFixed(3)}, and their mean is ${mean.toFixed(3)}.`,
      ],
    };
  },
};
