import { createHash } from 'node:crypto';
import type { ReceivedEvent } from '../../event/envelope.js';
import type { EventQueue, QueuedEvent } from '../../event/handlers.js';
import { copyJson, isNestedWithin, isPlainObject, memberAt } from '../../event/json.js';
import { allowedOutOfOrder, allowsOutOfOrder } from '../../event/out-of-order.js';
import { MAX_DEPTH } from '../../event/payload-json.js';
import type { FieldPath } from '../../event/sensitive-marks.js';
import { trackCopy } from '../../event/values-to-mask.js';
import { traceThrough } from '../../telemetry/inbox-telemetry.js';
import type { ApplyEvent } from '../apply-event.js';
import { receivedPaths, toUnavailableError } from '../failure.js';
import { placeholderOf, toProcessedEntry } from '../inbox-message.js';
import { orderedAggregateOf } from '../stale-events.js';

/** The length of the outbox's columns for a type and an aggregate. */
const MAX_CHARACTERS = 255;
/** Above this size, `jsonb` takes too much time and memory for the many values of a document. */
const MAX_DOCUMENT_BYTES = 1_048_576;
/** `jsonb` writes out all digits of such a number, up to sixty times its length. */
const NUMBER_WITH_EXPONENT = /[:,[]-?\d(?:\.\d+)?e[+-]\d+[,\]}]/;
/** `jsonb` rejects these escapes. `JSON.stringify` escapes a surrogate only if it has no partner. */
const NUL_OR_SURROGATE = /(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])/;

/** A received event as the payload of an outbox event. If it does not suit `jsonb`, it is stored as text under `json`. */
type StoredPayload = Omit<ReceivedEvent, 'sequence' | 'createdAt'> & {
  sequence?: string;
  createdAt?: string | null;
  /** Where the payload contains the stable content. `stableContent` is then only a placeholder, and otherwise the content. */
  stablePath?: string[];
};

/**
 * Stores the event of a background route in an outbox, instead of calling its handler. The dispatcher later delivers it to
 * the same handler, which then records it under its own id.
 */
export function storeForLater(queue: EventQueue): ApplyEvent {
  return async (handler, event) => {
    const { consumer } = handler;
    const { options } = handler.inbox;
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

export function fromStoredEvent({ id, payload, headers, createdAt }: ReceivedEvent): ReceivedEvent {
  const outer = payload as StoredPayload | { readonly json: string }; // written by toQueuedEvent()
  const stored = fromStoredPayload('json' in outer ? JSON.parse(outer.json) : outer);
  const received = allowsOutOfOrder({ id, headers }) ? allowedOutOfOrder(stored) : stored;
  trackCopy(payload, received.payload);
  traceThrough(received, { headers, createdAt });
  return received;
}

export function fromStoredPayload({ stablePath, ...stored }: StoredPayload): ReceivedEvent {
  return {
    ...stored,
    ...(stablePath && { stableContent: copyJson(memberAt(stored.payload, ...stablePath)) }),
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
  const { contentDigest, formerDigest } = toProcessedEntry({ consumer, event });
  const aggregate = orderedAggregateOf(event);
  // With the content in the digest, a reused id is stored, and becomes a dead letter instead of vanishing as a duplicate.
  const keyOf = (content: Buffer): Buffer =>
    createHash('sha256')
      .update(JSON.stringify([consumer, event.id]))
      .update(content)
      .digest();
  const stablePath = event.stableContent == null ? undefined : pathTo(event.stableContent, event.payload);
  const reference = stablePath && { stablePath, stableContent: placeholderOf(contentDigest) };
  return {
    destination: consumer,
    type: storedTypeOf(consumer, event.type),
    aggregateType: aggregateTypeOf(consumer),
    aggregateId: fit(aggregate ?? event.id),
    ordered: aggregate === undefined ? false : event.sequence !== undefined || undefined,
    payload: toPayloadText({ ...event, ...reference, sequence: event.sequence?.toString() }),
    dedupe: { digest: keyOf(contentDigest), formerDigest: formerDigest && keyOf(formerDigest), windowMs },
  };
}

/** The member names that lead from `value` to `part`, also after a round trip through JSON. */
function pathTo(part: unknown, value: unknown): string[] | undefined {
  if (value === part) return [];
  if (!isPlainObject(value) || value.toJSON) return undefined;
  for (const [name, member] of Object.entries(value)) {
    const path = pathTo(part, member);
    if (path !== undefined) return [name, ...path];
  }
  return undefined;
}

/** Also masks all of `stableContent` and `json`, because both contain the payload's sensitive values. */
function storedPaths(paths: readonly FieldPath[]): FieldPath[] {
  return paths.length === 0 ? [] : [...paths.map((path) => ['payload', ...path]), ['stableContent'], ['json']];
}

/** Stores a JSON object where possible, which the dashboard and SQL can read, and otherwise a string under `json`. */
function toPayloadText(stored: object): string {
  const json = JSON.stringify(stored);
  const isSmall = Buffer.byteLength(json) <= MAX_DOCUMENT_BYTES && !NUMBER_WITH_EXPONENT.test(json);
  return isSmall && !NUL_OR_SURROGATE.test(json) && isNestedWithin(json, MAX_DEPTH) ? json : JSON.stringify({ json });
}

/** The type of the outbox event that holds a received event. */
export function storedTypeOf(consumer: string, type: string): string {
  return fit(`${aggregateTypeOf(consumer)}.${type}`);
}

function aggregateTypeOf(consumer: string): string {
  return `inbox.${consumer}`;
}

/** A text that is too long for its column is replaced by its digest, so that different ones stay apart. */
function fit(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `sha256:${createHash('sha256').update(text).digest('hex')}`;
}
