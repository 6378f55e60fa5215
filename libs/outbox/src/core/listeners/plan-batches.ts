import type { ReceivedEvent } from '../event/envelope.js';
import { positionOf } from '../inbox/order/position.js';

/** One event of a batch listener, and what decides which call it shares. */
export interface Plannable {
  readonly event: ReceivedEvent;
  /** Only events with the same key share a call. */
  readonly key: unknown;
  /** The largest call that it may be part of. */
  readonly maxSize: number;
}

/** Divides events into as few calls as their keys allow. Run in turn, the calls keep the order of each aggregate. */
export function planBatches<Item extends Plannable>(items: readonly Item[]): Item[][] {
  const batches: Item[][] = [];
  const openByKey = new Map<unknown, { readonly index: number; readonly batch: Item[]; maxSize: number }>();
  const lastIndexOfAggregate = new Map<string | undefined, number>();
  for (const item of items) {
    const aggregate = positionOf(item.event)?.aggregate;
    const earliest = lastIndexOfAggregate.get(aggregate) ?? 0;
    let open = openByKey.get(item.key);
    if (open === undefined || open.index < earliest || open.batch.length >= Math.min(open.maxSize, item.maxSize)) {
      open = { index: batches.length, batch: [], maxSize: item.maxSize };
      openByKey.set(item.key, open);
      batches.push(open.batch);
    }
    open.batch.push(item);
    open.maxSize = Math.min(open.maxSize, item.maxSize);
    if (aggregate !== undefined) lastIndexOfAggregate.set(aggregate, open.index);
  }
  return batches;
}
