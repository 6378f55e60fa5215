import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { BackfillService } from 'nestjs-transactional-outbox';
import { CountingTransport } from '../sides/counting-transport.js';
import { startLibrary } from '../sides/library.js';

/** What the process sends when its backfill has ended. */
export interface BackfillReport {
  readonly queued: number;
  readonly durationMs: number;
  /** The largest heap after a garbage collection. */
  readonly peakHeapBytes: number;
  readonly peakRssBytes: number;
}

const BATCHES_PER_SAMPLE = 20;

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

/** An operator's process. Takes the database's URL, the destination and the end of the period, and starts at the first message. */
process.once('disconnect', () => process.exit());
const [url = '', destination = '', emittedBefore = ''] = process.argv.slice(2);
const library = await startLibrary(
  { url },
  { destination: { transport: new CountingTransport() }, dispatcher: { enabled: false } },
);
await new Promise((resolve) => process.once('message', resolve).send?.('ready'));

let batches = 0;
let peakHeapBytes = 0;
const onProgress = (): void => {
  if (batches++ % BATCHES_PER_SAMPLE !== 0) return;
  collectGarbage();
  peakHeapBytes = Math.max(peakHeapBytes, process.memoryUsage().heapUsed);
};
const filter = { destination, types: ['past.noted', 'past.stepped'], emittedBefore: new Date(emittedBefore) };
const startedAt = performance.now();
const { queued } = await library.app
  .get(BackfillService)
  .backfill(filter, { by: 'bench', reason: 'measurement' }, { onProgress });
const durationMs = performance.now() - startedAt;
const report: BackfillReport = {
  queued,
  durationMs,
  peakHeapBytes,
  peakRssBytes: process.resourceUsage().maxRSS * 1024,
};
process.send?.(report);
