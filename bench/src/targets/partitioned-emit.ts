import { PartitionService } from 'nestjs-transactional-outbox';
import { compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { runWriters } from '../measure/run-writers.js';
import { BenchOrderEntity } from '../sides/business.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { EmittingService } from '../sides/emitting-service.js';
import { startLibrary } from '../sides/library.js';
import type { Bench, Target, TargetResult } from './target.js';

export const partitionedEmit: Target = {
  id: 'partitioned-emit',
  title: 'Duration of an emitting transaction with a partitioned event log',
  async run(bench: Bench): Promise<TargetResult> {
    const sides = { plain: sideOf(bench, undefined), few: sideOf(bench, 8), many: sideOf(bench, 40) };
    const { plain, few, many } = await interleave(sides, { ...bench, unit: 'µs' });
    return { comparisons: [few, many].map((ours) => compare(ours.side, ours, plain, undefined)) };
  },
};

function sideOf({ server, size }: Bench, days: number | undefined): Side {
  return {
    name: days === undefined ? 'unpartitioned' : `partitions for ${days} days`,
    measure: () =>
      server.withDatabase(async (database) => {
        const { app, close } = await startLibrary(database, {
          entities: [BenchOrderEntity],
          providers: [EmittingService],
          destination: { transport: new CountingTransport() },
          dispatcher: { schedule: false, wakeUp: false },
        });
        if (days !== undefined) {
          await app.get(PartitionService).partition();
          await app.get(PartitionService).maintain({ aheadDays: days - 1 });
        }
        const service = app.get(EmittingService);
        const place = (call: number): Promise<string> => service.placeWithEvent(call);
        await runWriters({ writers: 1, calls: size(200, 5) }, place);
        return 1000 * (await runWriters({ writers: 1, calls: size(1000, 20) }, place).finally(close));
      }),
  };
}
