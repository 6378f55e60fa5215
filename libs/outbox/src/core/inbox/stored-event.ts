import { createHash } from 'node:crypto';
import type { ReceivedEvent } from '../event/envelope.js';
import type { EventQueue, QueuedEvent } from '../event/event-queue.js';
import { toPayloadJson } from '../event/payload-json.js';
import type { FieldPath } from '../event/sensitive/sensitive.decorator.js';
import type { ApplyEvent } from './apply-event.js';
import { receivedPaths } from './failure.js';
import { toProcessedEntry } from './inbox-message.js';
import { toUnavailableError } from './outage-errors.js';
import { positionOf } from './stale-events.js';

/** The length of the outbox's columns for a type and an aggregate. */
const MAX_CHARACTERS = 255;
/** Above this size, `jsonb` takes too much time and memory for the many values of a document. */
const MAX_DOCUMENT_BYTES = 1_048_576;
/** `jsonb` writes out all digits of such a number, up to sixty times its length. */
const NUMBER_WITH_EXPONENT = /[:,[]-?\d(?:\.\d+)?e[+-]\d+[,\]}]/;

/** A received event as the payload of an outbox event. If it does not suit `jsonb`, it is stored as text under `json`. */
type StoredPayload = Omit<ReceivedEvent, 'sequence' | 'createdAt'> & { sequence?: string; createdAt?: string | null };

/**
 * Stores the event of a background route in an outbox, instead of calling its handler. The dispatcher later delivers it to
 * the same handler, which then records it under its own id.
 */
export function storeForLater(queue: EventQueue): ApplyEvent {
  return async (handler, event) => {
    const {
      consumer,
      inbox: { options },
    } = handler;
    const sensitivePaths = storedPaths(receivedPaths(handler, event));
    const queued = { ...toQueuedEvent(consumer, event, options.dedupeWindowMs), sensitivePaths };
    try {
      return { outcome: (await queue.add(queued)) ? 'processed' : 'duplicate', result: undefined };
    } catch (error) {
      throw toUnavailableError(
        `consumer "${consumer}" could not store event ${event.id}. Deliver it again later.`,
        options.retryAfterSeconds,
        error,
      );
    }
  };
}

/** Whether an outbox event is one that `storeForLater` has stored for the consumer. */
export function isStoredEvent(consumer: string, { aggregateType }: ReceivedEvent): boolean {
  return aggregateType === aggregateTypeOf(consumer);
}

export function fromStoredEvent({ payload }: ReceivedEvent): ReceivedEvent {
  const outer = payload as StoredPayload | { readonly json: string }; // written by toQueuedEvent()
  const stored: StoredPayload = 'json' in outer ? JSON.parse(outer.json) : outer;
  return {
    ...stored,
    // JSON has no undefined, so these can be missing.
    payload: stored.payload,
    aggregateType: stored.aggregateType,
    aggregateId: stored.aggregateId,
    sequence: stored.sequence === undefined ? undefined : BigInt(stored.sequence),
    createdAt: stored.createdAt == null ? undefined : new Date(stored.createdAt),
  };
}

/** @throws InboxRefusedError (400) for an event that could never be recorded. */
function toQueuedEvent(consumer: string, event: ReceivedEvent, windowMs: number): QueuedEvent {
  const { contentDigest } = toProcessedEntry({ consumer, event });
  const position = positionOf(event);
  // With the content in the digest, a reused id is stored, and becomes a dead letter instead of vanishing as a duplicate.
  const digest = createHash('sha256')
    .update(JSON.stringify([consumer, event.id]))
    .update(contentDigest)
    .digest();
  return {
    destination: consumer,
    type: fit(`${aggregateTypeOf(consumer)}.${event.type}`),
    aggregateType: aggregateTypeOf(consumer),
    aggregateId: fit(position?.aggregate ?? event.id),
    isOrdered: position !== undefined,
    payload: toPayloadText({ ...event, sequence: event.sequence?.toString() }),
    dedupe: { digest, windowMs },
  };
}

/** `stableContent` repeats the payload, and `json` holds all of it. */
function storedPaths(paths: readonly FieldPath[]): FieldPath[] {
  return paths.length === 0 ? [] : [...paths.map((path) => ['payload', ...path]), ['stableContent'], ['json']];
}

/** A document is readable in the dashboard and in SQL, while text can hold anything. */
function toPayloadText(stored: object): string {
  const json = JSON.stringify(stored);
  const isDocument = json.length <= MAX_DOCUMENT_BYTES && !NUMBER_WITH_EXPONENT.test(json) && couldBeEmitted(json);
  return isDocument ? json : JSON.stringify({ json });
}

/** The later steps rely on the checks of `emit()`: no NUL, no lone surrogate and a limited depth. */
function couldBeEmitted(json: string): boolean {
  try {
    toPayloadJson(JSON.parse(json), MAX_DOCUMENT_BYTES);
    return true;
  } catch {
    return false;
  }
}

function aggregateTypeOf(consumer: string): string {
  return `inbox.${consumer}`;
}

/** A text that is too long for its column is replaced by its digest, so that different ones stay apart. */
function fit(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `sha256:${createHash('sha256').update(text).digest('hex')}`;
}
