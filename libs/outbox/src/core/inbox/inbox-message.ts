import { createHash, type Hash, hash } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import { isPlaceholderId, type ReceivedEvent } from '../event/envelope.js';
import { InboxRefusedError, UnexpectedStateError } from '../support/errors.js';
import type { ProcessedEntry } from './store/inbox-store.js';

/**
 * What to do with a numbered event that is older than one that the consumer has applied: `'skip'` drops it, `'apply'` runs
 * the handler, and `'park'` keeps it for an operator. The default parks it too, but applies a restored producer's new events.
 *
 * @inline
 */
export type StalePolicy = 'skip' | 'park' | 'apply';

/** An event for one consumer. */
export interface InboxMessage {
  /** The consumer name, at most 100 characters. Events are deduplicated per consumer. */
  readonly consumer: string;
  /**
   * The id has at most 255 characters and is the same for every delivery of the event. Headers and time place the
   * processing in the trace of the event; see docs/operations/monitoring.md. `onStale` reads source, aggregate,
   * sequence and time. Pass the producer's time, not the time of receipt.
   */
  readonly event: Pick<ReceivedEvent, 'id' | 'type' | 'payload'> &
    Partial<Pick<ReceivedEvent, 'headers' | 'createdAt' | 'stableContent' | 'isOrdered'>> &
    Partial<Record<'source' | 'aggregateType' | 'aggregateId' | 'sequence', unknown>>;
  /** Stores the handler's result, at most 1 MiB of JSON, and returns it for duplicates. Default false. */
  readonly keepResult?: boolean;
  /** What to do with a numbered event that is older than an applied one. Default: throw NonRetryableError. */
  readonly onStale?: StalePolicy | undefined;
  /** @internal The sender has delivered this very event. An event that a handler passes to `process()` may be another one. */
  readonly isDelivery?: true;
  /** @internal See `ProcessedEntry`. */
  readonly heldAggregate?: string | undefined;
  /** @internal Can reject a new event. It runs before `aroundHandler`, which may switch to a role without access to the inbox. */
  readonly admit?: ((manager: EntityManager) => Promise<void>) | undefined;
}

/** The outcome of `process()`: `processed` if this call ran the handler, or `duplicate` if an earlier call did. */
export type InboxResult<T> =
  | { readonly outcome: 'processed'; readonly result: T }
  /** `result` is the JSON form of the first one's result, or undefined when none was kept. `isStale`: skipped by `onStale`. */
  | { readonly outcome: 'duplicate'; readonly result: unknown; readonly isStale?: true };

export const MAX_CONSUMER_CHARACTERS = 100;
const MAX_ID_CHARACTERS = 255;
const MAX_TYPE_CHARACTERS = 255;
const MAX_PENDING_CHARACTERS = 16_384;

/**
 * Checks everything that PostgreSQL would refuse, so that a hostile id costs no transaction and never looks like a
 * transient failure.
 *
 * @throws InboxRefusedError (400)
 */
export function toProcessedEntry({ consumer, event, heldAggregate }: InboxMessage): ProcessedEntry {
  requireText('consumer', consumer, MAX_CONSUMER_CHARACTERS);
  requireText('event id', event.id, MAX_ID_CHARACTERS);
  if (isPlaceholderId(event.id)) {
    throw new InboxRefusedError(
      `the event id ${JSON.stringify(event.id)} is blank or a placeholder, so different events would share it.`,
      400,
    );
  }
  requireText('event type', event.type, MAX_TYPE_CHARACTERS);
  const { id: eventId, type } = event;
  const former = 'formerStableContent' in event ? event.formerStableContent : undefined;
  const formerDigest = former === undefined ? undefined : contentDigest({ type, payload: former });
  return { consumer, eventId, eventType: type, contentDigest: contentDigest(event), formerDigest, heldAggregate };
}

/** Stands in a stored event for a `stableContent` that is part of its payload. */
export function placeholderOf(digest: Buffer): object {
  return { contentDigest: digest.toString('hex') };
}

/** A stored record can have the digest of the placeholder instead of the content that it stands for. */
export function isSameContent(recorded: Buffer, entry: ProcessedEntry): boolean {
  const { eventType: type, contentDigest: digest, formerDigest = digest } = entry;
  if (recorded.equals(digest) || recorded.equals(formerDigest)) return true;
  return recorded.equals(contentDigest({ type, payload: placeholderOf(digest) }));
}

/**
 * SHA-256 over type and payload as canonical JSON (RFC 8785), so that another order of keys or another spacing is the
 * same content. Source, time and headers are not content: a redelivery may carry others.
 */
function contentDigest({ type, payload, stableContent = payload }: Omit<InboxMessage['event'], 'id'>): Buffer {
  try {
    // Creating a Hash costs more than hashing a small event, so only a long text gets one. The result of `hash` is
    // requested as text, because a Buffer from the pool is cheaper than one with its own memory.
    let parts: Hash | undefined;
    const hashPart = (text: string): void => {
      parts = (parts ?? createHash('sha256')).update(text);
    };
    const rest = appendCanonical(hashPart, '', { type, payload: stableContent });
    return parts?.update(rest).digest() ?? Buffer.from(hash('sha256', rest, 'hex'), 'hex');
  } catch (error) {
    // The causes are a number out of range, a value without a JSON form, or nesting that exhausts the stack.
    throw new InboxRefusedError(
      'the payload cannot be written as canonical JSON: a number is too large, or it is nested too deeply.',
      400,
      { cause: error },
    );
  }
}

/**
 * Appends the canonical JSON of `value` to `pending`, and returns the text that is not hashed yet. That text is kept
 * short, because a string of many parts takes much memory.
 */
function appendCanonical(hashPart: (text: string) => void, pending: string, value: unknown): string {
  if (pending.length > MAX_PENDING_CHARACTERS) {
    hashPart(pending);
    return appendCanonical(hashPart, '', value);
  }
  if (typeof value === 'number' && !Number.isFinite(value)) throw new UnexpectedStateError(`${value} has no JSON form`);
  if (typeof value === 'number' || typeof value === 'boolean') return pending + value;
  if (typeof value !== 'object' || value === null) return pending + JSON.stringify(value);
  const toJson: unknown = Reflect.get(value, 'toJSON');
  if (toJson instanceof Function) return appendCanonical(hashPart, pending, toJson.call(value));
  if (Array.isArray(value)) {
    const appendItem = (text: string, item: unknown, index: number): string =>
      appendCanonical(hashPart, index === 0 ? text : `${text},`, isOmitted(item) ? null : item);
    return `${value.reduce(appendItem, `${pending}[`)}]`;
  }
  let text = `${pending}{`;
  let comma = '';
  for (const name of Object.keys(value).sort()) {
    const member: unknown = Reflect.get(value, name);
    if (isOmitted(member)) continue;
    text = appendCanonical(hashPart, `${text}${comma}${JSON.stringify(name)}:`, member);
    comma = ',';
  }
  return `${text}}`;
}

function isOmitted(value: unknown): boolean {
  return value === undefined || typeof value === 'symbol';
}

function requireText(field: string, text: unknown, maxCharacters: number): void {
  if (typeof text !== 'string' || text === '') {
    throw new InboxRefusedError(`the ${field} is missing or not a string.`, 400);
  }
  if (text.length > maxCharacters && [...text].length > maxCharacters) {
    throw new InboxRefusedError(`the ${field} has ${text.length} characters, but the limit is ${maxCharacters}.`, 400);
  }
  if (text.includes('\u0000') || !text.isWellFormed()) {
    throw new InboxRefusedError(`the ${field} contains NUL or a lone surrogate, which PostgreSQL cannot store.`, 400);
  }
}
