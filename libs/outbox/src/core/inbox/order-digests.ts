import { crc32 } from 'node:zlib';
import { keepsOrder, type ReceivedEvent } from '../event/envelope.js';
import type { GuardedHandler } from './guarded-handler.js';
import { producerOf } from './stale-events.js';
import { aggregateDigest } from './store/inbox-store.js';

/** The values of `aggregate_digest` by which a redrive sees that a newer event has passed a parked one. */
export interface OrderDigests {
  /** The aggregate's digest, which a parked message has. */
  readonly aggregate: string;
  /** For the event's record: that digest, a checksum of the producer, and `#` if the event is numbered. It is stored: keep the format. */
  readonly own: string;
  /** A record that has one of these values and a higher id is newer than the event. */
  readonly comparable: readonly [string, string, string];
}

/**
 * Undefined unless the event is ordered, and its handler can park events and cares for their order. A listener's events wait in the outbox instead.
 *
 * A producer of ordered events without a sequence is an outbox, whose ids ascend with time. Two numbered events are compared by
 * their positions instead. A record with a kept result has only the aggregate's digest, so it may belong to a numbered event.
 */
export function orderDigests(
  { form, ordered, onStale }: GuardedHandler,
  event: ReceivedEvent,
): OrderDigests | undefined {
  const caresForOrder = form === undefined && ordered !== false && onStale !== 'apply';
  const aggregate = caresForOrder && keepsOrder(event) ? aggregateDigest(event) : undefined;
  if (aggregate === undefined) return undefined;
  const unnumbered = `${aggregate} ${crc32(producerOf(event.source) ?? '')}`;
  const numbered = `${unnumbered}#`;
  return event.sequence === undefined
    ? { aggregate, own: unnumbered, comparable: [unnumbered, numbered, aggregate] }
    : { aggregate, own: numbered, comparable: [unnumbered, unnumbered, unnumbered] };
}
