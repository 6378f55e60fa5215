import { startProcess } from '../measure/child-process.js';
import { compare, type Figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { runWriters } from '../measure/run-writers.js';
import { BenchOrderEntity, emptyTables, insertOrder } from '../sides/business.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { EmittingService } from '../sides/emitting-service.js';
import { startLibrary } from '../sides/library.js';
import { insertNaiveEvent, NaiveEventEntity } from '../sides/naive-outbox.js';
import type { Bench, Target, TargetResult } from './target.js';

export const emitOverhead: Target = {
  id: 'emit-overhead',
  title: 'Duration of @EmitsEvent compared with a hand-written outbox insert',
  run: (bench) =>
    bench.server.withDatabase(async ({ url }): Promise<TargetResult> => {
      const near = await measure(bench, url, bench.size(1500, 50));
      const distant = new URL(url);
      const proxy = startProcess('delaying-proxy', [`tcp://${distant.host}`]);
      try {
        distant.host = `127.0.0.1:${await proxy.next()}`;
        const far = await measure(bench, distant.href, bench.size(250, 20));
        return {
          comparisons: [
            compare('loopback', near.ours, near.manual, { atMost: 1.15 }),
            compare('1 ms per round trip', far.ours, far.manual, { atMost: 1 }),
          ],
        };
      } finally {
        await proxy.stop();
      }
    }),
};

async function measure(
  { repeats, progress }: Bench,
  url: string,
  calls: number,
): Promise<Record<'ours' | 'manual', Figure>> {
  const { app, dataSource, close } = await startLibrary(
    { url },
    {
      destination: { transport: new CountingTransport() },
      dispatcher: { schedule: false, wakeUp: false },
      entities: [BenchOrderEntity, NaiveEventEntity],
      providers: [EmittingService],
      poolSize: 1,
    },
  );
  const service = app.get(EmittingService);
  const side = (name: string, table: string, work: (call: number) => Promise<unknown>): Side => ({
    name,
    async prepare() {
      await emptyTables(dataSource);
      await dataSource.query('truncate naive_event');
    },
    async measure() {
      const ms = await runWriters({ writers: 1, calls }, work);
      const [{ count }] = await dataSource.query(`select count(*)::int from ${table}`);
      if (count !== calls) throw new Error(`${name} stored ${count} of ${calls} events`);
      return ms * 1000;
    },
  });
  const ours = side('@EmitsEvent', 'outbox_delivery', (call) => service.placeWithEvent(call));
  const manual = side('hand-written insert', 'naive_event', (call) =>
    dataSource.transaction(async (manager) => insertNaiveEvent(manager, await insertOrder(manager, call), call)),
  );
  return interleave({ ours, manual }, { repeats, unit: 'µs', progress }).finally(close);
}
