import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { fillBacklog } from '../sides/backlog.js';
import { type DrainingLibrary, startDrainingLibrary } from '../sides/draining-library.js';
import { startGraphileWorker, TUNED } from '../sides/graphile-worker.js';
import { startNestOutbox } from '../sides/nest-outbox.js';
import { packageLabel } from '../sides/package-label.js';
import type { Peer } from '../sides/peer.js';
import { startPgBoss } from '../sides/pg-boss.js';
import { startPgTransactionalOutbox } from '../sides/pg-transactional-outbox.js';
import type { Bench, Target, TargetResult } from './target.js';

/**
 * Everybody drains a backlog of their own with a handler that does nothing. All sides are tuned, each by the best
 * settings that its documentation or its code knows. Slow ones get fewer events, because rates are compared.
 */
export const peers: Target = {
  id: 'peer-throughput',
  title: 'Backlog throughput compared with other packages',
  run: ({ server, progress, repeats, size }: Bench): Promise<TargetResult> =>
    server.withDatabase(async (database) => {
      const ourDefaults = await startDrainingLibrary(database);
      const ourTuned = await startDrainingLibrary(database, { batchSize: 500, batchesInFlight: 2 });
      const graphileTuned = await startGraphileWorker(database, TUNED);
      const graphileDefaults = await startGraphileWorker(database);
      const boss = await startPgBoss(database);
      const transactionalOutbox = await startPgTransactionalOutbox(database);
      const nestOutbox = await startNestOutbox(database);
      const many = size(50_000, 1000);
      const some = size(3000, 200);
      const figures = await interleave(
        {
          ourDefaults: ours('defaults', database, ourDefaults, many),
          ourTuned: ours('batch 500, 2 in flight', database, ourTuned, many),
          graphileTuned: theirs(`${packageLabel('graphile-worker')}, tuned`, graphileTuned, many),
          graphileDefaults: theirs(packageLabel('graphile-worker'), graphileDefaults, some),
          boss: theirs(packageLabel('pg-boss'), boss, many),
          transactionalOutbox: theirs(packageLabel('pg-transactional-outbox'), transactionalOutbox, some),
          nestOutbox: theirs(packageLabel('@fullstackhouse/nestjs-outbox'), nestOutbox, some),
        },
        { repeats, unit: 'events/s', progress },
      );
      for (const side of [ourDefaults, ourTuned]) await side.close();
      for (const peer of [graphileTuned, graphileDefaults, boss, transactionalOutbox, nestOutbox]) await peer.close();

      const { ourDefaults: byDefault, ourTuned: tuned } = figures;
      const comparisons: Comparison[] = [
        compare('graphile-worker, both tuned', tuned, figures.graphileTuned, { atLeast: 1.5 }),
        compare('pg-boss, both tuned', tuned, figures.boss, { atLeast: 2.5 }),
        compare('pg-transactional-outbox, both tuned', tuned, figures.transactionalOutbox, { atLeast: 40 }),
        compare('@fullstackhouse/nestjs-outbox, both tuned', tuned, figures.nestOutbox, { atLeast: 40 }),
        compare('pg-transactional-outbox, ours by default', byDefault, figures.transactionalOutbox, undefined),
        compare('@fullstackhouse/nestjs-outbox, ours by default', byDefault, figures.nestOutbox, undefined),
        compare('graphile-worker, both by default', byDefault, figures.graphileDefaults, undefined),
        compare('graphile-worker tuned, ours by default', byDefault, figures.graphileTuned, undefined),
        compare('pg-boss, ours by default', byDefault, figures.boss, undefined),
      ];
      const bars = Object.values(figures).map(({ side, median }) => [side, median] as const);
      return {
        comparisons,
        notes: [
          'graphile-worker runs 24 jobs at once; when tuned, it also uses a local queue of 500 and batched completion.',
          'pg-boss runs two loops of fetch and complete with 1,000 jobs each. pg-transactional-outbox uses its polling listener.',
          `A round has ${many} events, or ${some} for untuned graphile-worker and the two other outboxes. The official @nestjs/outbox is not measured.`,
        ],
        plots: [
          {
            title: 'Draining a backlog with a handler that does nothing',
            kind: 'bars',
            xLabel: '',
            yLabel: 'events/s',
            series: [{ name: 'median', points: bars }],
          },
        ],
      };
    }),
};

function ours(name: string, database: BenchDatabase, library: DrainingLibrary, events: number): Side {
  return { name, prepare: () => fillBacklog(database, { events }), measure: () => library.drain(events) };
}

function theirs(name: string, peer: Peer, events: number): Side {
  return { name, prepare: () => peer.fill(events), measure: () => peer.drain(events) };
}
