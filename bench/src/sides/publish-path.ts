import type { EntityManager } from 'typeorm';
import { atPace, latenciesOf, type Moments, monotonicNowMs } from '../measure/latencies.js';
import { until } from '../measure/until.js';
import { insertOrder, noted } from './business.js';
import type { Library } from './library.js';

export const PER_SECOND = 100;

/** A path from a commit to the receiver of its event. */
export interface PublishPath {
  /** The application that writes; all of its transactions insert an order first. */
  readonly writer: Library;
  /** Emits the event inside the transaction; returns the id under which it arrives. */
  state(manager: EntityManager, orderId: string, call: number): Promise<string>;
  /** What has arrived since it was asked last. */
  collect(): Promise<Moments>;
}

/** States it as an event of the library. */
export function emitting({ outbox }: Library): PublishPath['state'] {
  return async (manager, orderId, call) => {
    const [id = ''] = await outbox.emit(manager, noted(orderId, call));
    return id;
  };
}

/**
 * Transactions at a steady pace, each with one fact.
 *
 * @returns milliseconds from the moment when COMMIT is about to be sent to the arrival, of each.
 */
export async function measureLatencies({ writer, state, collect }: PublishPath, calls: number): Promise<number[]> {
  const begun: [id: string, atMs: number][] = [];
  await collect();
  await atPace({ calls, perSecond: PER_SECOND }, (call) =>
    writer.dataSource.transaction(async (manager) => {
      const id = await state(manager, await insertOrder(manager, call), call);
      begun.push([id, monotonicNowMs()]);
    }),
  );
  const arrived: (readonly [id: string, atMs: number])[] = [];
  const haveArrived = async (): Promise<boolean> => {
    arrived.push(...(await collect()));
    return arrived.length >= calls;
  };
  await until(haveArrived, { failure: 'not everything arrived', withinMs: 30_000 });
  return latenciesOf(begun, arrived);
}
