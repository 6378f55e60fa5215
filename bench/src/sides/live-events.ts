import { createEvent } from 'nestjs-transactional-outbox';
import { atPace, latenciesOf, monotonicNowMs } from '../measure/latencies.js';
import { until } from '../measure/until.js';
import type { ArrivalTransport } from './arrival-transport.js';
import { BenchNoted, FILLER } from './bench-events.js';
import type { Library } from './library.js';

export const LIVE_PER_SECOND = 50;

export interface LiveApplication {
  readonly library: Library;
  /** The destination that gets the live events. */
  readonly live: ArrivalTransport;
}

/** Emits live events for whole periods of two seconds, until `work` has ended. */
export async function latenciesDuring(
  { library: { outbox }, live }: LiveApplication,
  work: Promise<unknown>,
): Promise<number[]> {
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
  };
  work.then(end, end);
  const begun: [string, number][] = [];
  do {
    await atPace({ calls: 2 * LIVE_PER_SECOND, perSecond: LIVE_PER_SECOND }, async (number) => {
      const atMs = monotonicNowMs();
      const event = createEvent(BenchNoted, { benchId: 'live', number, filler: FILLER });
      const [id] = await outbox.transaction(() => outbox.emit([event]));
      begun.push([String(id), atMs]);
    });
  } while (!hasEnded);
  const arrived = [...live.collect()];
  await until(() => arrived.push(...live.collect()) >= begun.length, { failure: 'the live events did not arrive' });
  return latenciesOf(begun, arrived);
}
