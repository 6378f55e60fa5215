import { createHash } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import { chooseVersion, type EventDefinition, upcastPayload } from '../event/definition.js';
import type { ReceivedEvent } from '../event/envelope.js';
import { applySchema } from '../event/event-schema.js';
import type { EventQueue, QueuedEvent } from '../event/handlers.js';
import { blankFactoryOf, instantiate } from '../event/instantiate.js';
import { copyJson, isNestedWithin, isObject, isPlainObject, memberAt } from '../event/json.js';
import { MAX_DEPTH } from '../event/payload-json.js';
import { type FieldPath, marksOf } from '../event/sensitive.js';
import { findViolations } from '../event/violations.js';
import { InboxRefusedError, RetryLaterError, UnexpectedStateError } from '../support/errors.js';
import { receivedPaths, toUnavailableError } from './failure.js';
import type { GuardedHandler } from './guarded-handler.js';
import { runInEventContext } from './handler-context.js';
import { type InboxResult, placeholderOf, toProcessedEntry } from './inbox-message.js';
import { positionOf } from './stale-events.js';

/** What the parameter decorators give a handler. A batch listener gets arrays. */
export interface HandlerInput {
  /** Undefined for a listener without a transaction. */
  readonly manager: EntityManager | undefined;
  /** Undefined if the handler has no class for the event. */
  readonly instance: object | undefined;
  readonly envelope: ReceivedEvent | readonly ReceivedEvent[];
}

/** Decides whether and in which transaction the handler of an admitted event is called. */
export type ApplyEvent = (
  handler: GuardedHandler,
  event: ReceivedEvent,
  call: (input: HandlerInput) => Promise<unknown>,
  signal?: AbortSignal,
) => Promise<InboxResult<unknown>>;

/** The default: the record and the handler's writes commit together. */
export const applyInTransaction: ApplyEvent = (handler, event, call, signal) => {
  const { inbox, consumer, keepResult, onStale } = handler;
  // Validate after the duplicate check, so that a duplicate is still acknowledged if the rules have become stricter.
  const work = async (manager: EntityManager): Promise<unknown> =>
    call({ manager, instance: await instanceFor(handler, event), envelope: event });
  return inbox.service.process({ consumer, event, keepResult, onStale }, work, { signal });
};

/** Records nothing and takes no connection, so a repeated delivery calls the handler again. */
export const applyWithoutTransaction: ApplyEvent = (handler, event, call) => {
  const { inbox, consumer } = handler;
  const message = { consumer, event };
  return inbox.telemetry.processing(message, async () => {
    const result = await runInEventContext(message, inbox.options.aroundHandler, async () =>
      call({ manager: undefined, instance: await instanceFor(handler, event), envelope: event }),
    );
    return { outcome: 'processed', result };
  });
};

/** Fails an event that is not a duplicate, before its upcast and validation. */
export function failUnlessDuplicate(error: Error): ApplyEvent {
  return ({ inbox, consumer, onStale }, event) =>
    inbox.service.process({ consumer, event, onStale }, () => Promise.reject(error));
}

export function instanceFor(handler: GuardedHandler, event: ReceivedEvent): Promise<object> | undefined {
  const classes = handler.classesOf(event.type);
  return classes && toEventInstance(classes, event);
}

const UNKNOWN_VERSION_RETRY_MS = 5000;

/**
 * Builds and validates an instance of the class for the event's version.
 *
 * @param classes of the event's type, in ascending order of version.
 * @throws InboxRefusedError (422) with one line for each field that is wrong; it never contains a value.
 * @throws RetryLaterError instead if the event is newer than every class, so that it waits for a deployment.
 */
async function toEventInstance(classes: readonly EventDefinition[], event: ReceivedEvent): Promise<object> {
  const { type, version } = event;
  try {
    const definition = chooseVersion(classes, version);
    if (definition !== undefined) return await validInstance(definition, event);
    throw new InboxRefusedError(`the handler has no class or upcast for version ${version} of "${type}".`, 422);
  } catch (error) {
    if (!(error instanceof InboxRefusedError) || classes.some((known) => known.version >= version)) throw error;
    throw new RetryLaterError(
      `version ${version} of "${type}" is newer than the handler's classes. Deploy a handler for it.`,
      UNKNOWN_VERSION_RETRY_MS,
    );
  }
}

async function validInstance(definition: EventDefinition, event: ReceivedEvent): Promise<object> {
  const { eventClass, schema, type } = definition;
  const invalid = (problems: readonly string[]): Error =>
    new InboxRefusedError(`the payload of "${type}" is not valid.`, 422, { problems });
  if (!isObject(event.payload)) throw new InboxRefusedError(`the payload of "${type}" is not a JSON object.`, 422);

  if (schema !== undefined) {
    const input = await convertPayload(definition, event, copyJson);
    const { output, problems } = await applySchema(schema, input, marksOf(eventClass.prototype));
    if (problems !== undefined) throw invalid(problems);
    return Object.defineProperties(
      blankFactoryOf(eventClass).create(),
      Object.getOwnPropertyDescriptors({ ...output }),
    );
  }
  const { instance, complete } = await convertPayload(definition, event, (payload) => instantiate(eventClass, payload));
  const violations = await findViolations(instance);
  if (violations.length > 0) throw invalid(violations.map(({ message }) => message));
  return complete();
}

async function convertPayload<T>(
  { eventClass, upcast, type }: EventDefinition,
  event: ReceivedEvent,
  convert: (payload: object) => T,
): Promise<T> {
  try {
    const payload = upcast === undefined ? event.payload : await upcastPayload(upcast, event.version, event.payload);
    if (!isObject(payload)) throw new UnexpectedStateError('the upcast did not return an object');
    return convert(payload);
  } catch (error) {
    throw new InboxRefusedError(`the payload of "${type}" cannot be converted to ${eventClass.name}.`, 422, {
      cause: error,
    });
  }
}

/** The length of the outbox's columns for a type and an aggregate. */
const MAX_CHARACTERS = 255;
/** Above this size, `jsonb` takes too much time and memory for the many values of a document. */
const MAX_DOCUMENT_BYTES = 1_048_576;
/** `jsonb` writes out all digits of such a number, up to sixty times its length. */
const NUMBER_WITH_EXPONENT = /[:,[]-?\d(?:\.\d+)?e[+-]\d+[,\]}]/;
const NUL_OR_SURROGATE = /(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])/;

/** A received event as the payload of an outbox event. If it does not suit `jsonb`, it is stored as text under `json`. */
type StoredPayload = Omit<ReceivedEvent, 'sequence' | 'createdAt'> & { sequence?: string; createdAt?: string | null };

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

export function fromStoredEvent({ payload }: ReceivedEvent): ReceivedEvent {
  const outer = payload as StoredPayload | { readonly json: string }; // written by toQueuedEvent()
  const { stablePath, ...stored }: StoredPayload & { stablePath?: string[] } =
    'json' in outer ? JSON.parse(outer.json) : outer;
  return {
    ...stored,
    ...(stablePath && { stableContent: memberAt(stored.payload, ...stablePath) }),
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
  const stablePath = pathTo(event.stableContent, event.payload);
  const reference = stablePath && { stablePath, stableContent: placeholderOf(contentDigest) };
  return {
    destination: consumer,
    type: fit(`${aggregateTypeOf(consumer)}.${event.type}`),
    aggregateType: aggregateTypeOf(consumer),
    aggregateId: fit(position?.aggregate ?? event.id),
    isOrdered: position !== undefined,
    payload: toPayloadText({ ...event, ...reference, sequence: event.sequence?.toString() }),
    dedupe: { digest, windowMs },
  };
}

/** Finds an object or a long string in the payload, so that it is stored only there. */
function pathTo(part: unknown, value: unknown): string[] | undefined {
  if (typeof part === 'string' ? part.length <= MAX_CHARACTERS : Object(part) !== part) return undefined;
  if (value === part) return [];
  for (const [name, member] of isPlainObject(value) && !value.toJSON ? Object.entries(value) : []) {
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

function aggregateTypeOf(consumer: string): string {
  return `inbox.${consumer}`;
}

/** A text that is too long for its column is replaced by its digest, so that different ones stay apart. */
function fit(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `sha256:${createHash('sha256').update(text).digest('hex')}`;
}
