import { runIsolated } from '../../core/support/runtime/detached.js';
import { type Dead, held, outcomeOfThrown, type PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import { isDead } from './cloud-event-message.js';
import { orderedKey } from './ordered-key.js';

/** An event, written as its destination takes it. */
export interface EncodedEvent<M> {
  readonly event: OutgoingEvent;
  readonly message: M;
}

/** What can be sent of a batch, and what became of the rest; outcomes of the former are to be added. */
export interface EncodedBatch<M> {
  readonly encoded: readonly EncodedEvent<M>[];
  readonly outcomes: Map<OutgoingEvent, PublishOutcome>;
}

/** Writes every event of a batch. Behind one that cannot be written, the later ones of its aggregate are held. */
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

/** Whether the destination said nothing of all that was sent to it: then the connection itself may be dead. */
export function isSilent<M>({ encoded, outcomes }: EncodedBatch<M>): boolean {
  return encoded.length > 0 && encoded.every(({ event }) => !outcomes.has(event));
}
