import { compare, figure } from '../measure/comparison.js';
import { interleave } from '../measure/interleave.js';
import { median } from '../measure/statistics.js';
import { fillBacklog } from '../sides/backlog.js';
import { startDrainingLibrary } from '../sides/draining-library.js';
import { PaceTransport } from '../sides/pace-transport.js';
import { withPinnedXmin } from '../sides/pinned-xmin.js';
import type { Bench, Target, TargetResult } from './target.js';

/** In how many parts of the backlog the pace is taken. */
const TENTHS = 10;
const AGGREGATES = 1000;

/** Undefined for unordered events. */
type Aggregates = { readonly aggregates?: number };

/** The dead rows of finished deliveries must not slow down claims. Ordered events belong to 1,000 aggregates. */
export const flat: Target = {
  id: 'large-backlog',
  title: 'Throughput along a large backlog and during a long transaction',
  async run(bench: Bench): Promise<TargetResult> {
    const unordered = await along(bench, {});
    const ordered = await along(bench, { aggregates: AGGREGATES });
    return {
      comparisons: [
        compare('last tenth of a million', unordered.last, unordered.first, { atLeast: 0.85 }),
        await underPinnedXmin(bench, 'pinned xmin', {}, 0.8),
        compare('ordered: last tenth of a million', ordered.last, ordered.first, { atLeast: 0.85 }),
        await underPinnedXmin(bench, 'ordered: pinned xmin', { aggregates: AGGREGATES }, 0.8),
      ],
      plots: [
        {
          title: 'Throughput along a backlog of a million events',
          kind: 'lines',
          xLabel: 'events delivered, %',
          yLabel: 'events/s',
          series: [
            { name: 'unordered', points: unordered.points },
            { name: 'ordered, 1,000 aggregates', points: ordered.points },
          ],
        },
      ],
    };
  },
};

/** The two sides are the two ends of each drain. */
async function along({ server, progress, repeats, size }: Bench, { aggregates }: Aggregates) {
  return await server.withDatabase(async (database) => {
    const transport = new PaceTransport();
    const library = await startDrainingLibrary(database, transport);
    const events = size(1_000_000, 2000);
    const rounds: number[][] = [];
    for (let round = 0; round <= repeats; round += 1) {
      const isWarmUp = round === 0;
      const drained = isWarmUp ? events / 10 : events;
      await fillBacklog(database, { events: drained, aggregates });
      transport.begin();
      const perSecond = await library.drain(drained);
      progress.sample('a whole backlog', round, repeats, perSecond, 'events/s');
      if (!isWarmUp) rounds.push(transport.paceOf(TENTHS));
    }
    await library.close();
    const tenth = (index: number): number[] => rounds.map((paces) => paces[index] ?? Number.NaN);
    return {
      first: figure('first tenth', 'events/s', tenth(0)),
      last: figure('last tenth', 'events/s', tenth(TENTHS - 1)),
      points: Array.from({ length: TENTHS }, (_, index) => [(index + 0.5) * TENTHS, median(tenth(index))] as const),
    };
  });
}

async function underPinnedXmin(bench: Bench, name: string, { aggregates }: Aggregates, bound: number) {
  const { server, progress, repeats, size } = bench;
  return await server.withDatabase(async (database) => {
    const library = await startDrainingLibrary(database);
    const events = size(100_000, 1000);
    const prepare = (): Promise<void> => fillBacklog(database, { events, aggregates });
    const figures = await interleave(
      {
        ours: { name, prepare, measure: () => withPinnedXmin(database, () => library.drain(events)) },
        against: { name: 'no long transaction', prepare, measure: () => library.drain(events) },
      },
      { repeats, unit: 'events/s', progress },
    );
    await library.close();
    return compare(name, figures.ours, figures.against, { atLeast: bound });
  });
}
