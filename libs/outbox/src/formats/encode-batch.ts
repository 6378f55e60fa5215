import { orderingKey } from '../core/event/ordering-key.js';
import { runIsolated } from '../core/support/background.js';
import { type Dead, held, outcomeOfThrown, type PublishOutcome } from '../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../core/transport/transport.js';
import { isDead } from './cloud-event-message.js';

export interface EncodedEvent<M> {
  readonly event: OutgoingEvent;
  readonly message: M;
}

/** The events that can be sent, and the outcomes of the others. The transport adds the outcomes of those that it sends. */
interface EncodedBatch<M> {
  readonly encoded: readonly EncodedEvent<M>[];
  readonly outcomes: Map<OutgoingEvent, PublishOutcome>;
}

/** Encodes a batch. If an ordered event cannot be encoded, the later events of its aggregate are held. */
export function encodeBatch<M extends object>(
  batch: readonly OutgoingEvent[],
  encode: (event: OutgoingEvent) => M | Dead,
): EncodedBatch<M> {
  const outcomes = new Map<OutgoingEvent, PublishOutcome>();
  const stopped = new Set<string>();
  const encoded: EncodedEvent<M>[] = [];
  for (const event of batch) {
    const key = orderedKey(event);
    const result = key !== undefined && stopped.has(key) ? held : tryEncoding(event, encode);
    if ('kind' in result) {
      if (key !== undefined) stopped.add(key);
      outcomes.set(event, result);
    } else encoded.push(result);
  }
  return { encoded, outcomes };
}

/** `encode` calls the user's routing functions. What they throw concerns this event only. */
function tryEncoding<M>(
  event: OutgoingEvent,
  encode: (event: OutgoingEvent) => M | Dead,
): EncodedEvent<M> | PublishOutcome {
  try {
    const message = runIsolated(() => encode(event));
    return isDead(message) ? message : { event, message };
  } catch (error) {
    return outcomeOfThrown(error, "a function in the transport's options threw");
  }
}

/** Whether none of the sent events got a response, which suggests that the connection is dead. */
export function isSilent<M>({ encoded, outcomes }: EncodedBatch<M>): boolean {
  return encoded.length > 0 && encoded.every(({ event }) => !outcomes.has(event));
}

/** The aggregate's key; undefined for unordered events: they neither hold others nor are held. */
export function orderedKey({ envelope }: OutgoingEvent): string | undefined {
  return envelope.sequence === undefined ? undefined : orderingKey(envelope.aggregateType, envelope.aggregateId);
}
