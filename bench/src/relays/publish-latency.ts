import type { Relay } from 'nestjs-transactional-outbox';
import type { BenchDatabase, BenchServer } from '../measure/bench-server.js';
import { percentile } from '../measure/statistics.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { startLibrary } from '../sides/library.js';
import { emitting, measureLatencies, type PublishPath } from '../sides/publish-path.js';
import { SecondProcess } from '../sides/second-process.js';
import { startRelaying, WRITING } from './relaying.js';

interface OpenPath extends PublishPath {
  close(): Promise<void>;
}

/** From COMMIT to the publish, in ms; the emitter is alone, or relays and dispatches as well. */
export function measureLatency(
  server: BenchServer,
  relay: Relay,
  { calls, processes }: { readonly calls: number; readonly processes: 1 | 2 },
): Promise<{ p50: number; p99: number }> {
  return server.withDatabase(async (database) => {
    const path = await (processes === 1 ? openWithin : openAcross)(database, relay);
    await measureLatencies(path, calls / 10); // what runs for the first time takes longer
    const latencies = await measureLatencies(path, calls);
    await path.close();
    return { p50: percentile(latencies, 0.5), p99: percentile(latencies, 0.99) };
  });
}

/** An application that emits, relays and dispatches. */
export async function openWithin(database: BenchDatabase, relay: Relay): Promise<OpenPath> {
  const transport = new ArrivalTransport();
  const writer = await startRelaying(database, relay, transport);
  return { writer, state: emitting(writer), collect: async () => transport.collect(), close: () => writer.close() };
}

async function openAcross(database: BenchDatabase, relay: Relay): Promise<OpenPath> {
  const second = await SecondProcess.start(database, 'dispatcher', relay);
  const writer = await startLibrary(database, {
    ...WRITING,
    destination: { transport: new ArrivalTransport() },
    dispatcher: { enabled: false },
  });
  return {
    writer,
    state: emitting(writer),
    collect: () => second.collect(),
    async close() {
      await second.stop();
      await writer.close();
    },
  };
}
