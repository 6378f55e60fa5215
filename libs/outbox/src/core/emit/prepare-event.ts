import { createHash } from 'node:crypto';
import { inspect, types } from 'node:util';
import type { RouteOptions } from '../config/module-options.js';
import { orderedFor } from '../config/order.js';
import type { ResolvedOptions } from '../config/resolved-options.js';
import {
  aggregateIdProperty,
  definitionOf,
  type EventClass,
  type EventDefinition,
  fieldSourceOf,
} from '../event/definition.js';
import {
  causationHeaders,
  currentOrigin,
  type EventHeaders,
  newEventId,
  newEventIdAt,
  orderingKey,
  type ReceivedEvent,
} from '../event/envelope.js';
import { runForEvent } from '../event/event-context.js';
import { refuseExcluded } from '../event/excluded-properties.js';
import { INHERITS_AGGREGATE } from '../event/handlers.js';
import { isObject } from '../event/json.js';
import { toHeadersJson, toPayloadJson } from '../event/payload-json.js';
import { withRenamedPaths } from '../event/renamed-sensitive-fields.js';
import { sensitivePaths, withMarks } from '../event/sensitive.js';
import { namesKey } from '../event/validation/declared-fields.js';
import { declaresKey } from '../event/validation/schema-shape.js';
import { InvalidEventError, LimitExceededError, UnroutedEventError } from '../support/errors.js';
import { describeError } from '../support/log-text.js';
import type { OptionNames } from '../support/options.js';
import { DAY_MS, wallClockMs } from '../support/timing.js';
import { traceHeadersAfter } from '../telemetry/inbox-telemetry.js';
import { carriesTrace } from '../telemetry/instrumentation.js';
import type { CancelTarget, Schedule, StorableEvent, StoreOptions } from './store/event-store.js';
import { refuseWholeEntity } from './undeclared-fields.js';
import { readAsReceived, validateEmitted, validateEvent } from './validate-event.js';

/** Headers, due time and dedupe key for the events of one `emit()`. */
export interface EmitOptions {
  /** String metadata, such as the tenant, correlation id or trace context. At most 16 KiB as JSON. */
  readonly headers?: EventHeaders;
  /** Headers and a cause for each event: a list in the order of the events, and of the same length. */
  readonly each?: readonly PerEventOptions[];
  /** `false` does not call the `headers` function of OutboxModule, for background code that has no request. Default true. */
  readonly moduleHeaders?: boolean;
  /** Schedules the events for this many milliseconds after the emit, by the database's clock. At most 100 years. A negative delay is due immediately. */
  readonly delayMs?: number;
  /** Schedules the events for this time, by the database's clock. A time in the past is due immediately. */
  readonly deliverAt?: Date;
  /** Identifies scheduled events for `cancel({ key })`. It need not be unique. At most 255 characters. */
  readonly cancelKey?: string;
  /** A later emit of the same event types with this key stores nothing and returns the first ids. At most 255 characters. */
  readonly dedupeKey?: string;
  /** How long `dedupeKey` stays in use after the emit that stored the events; default 24 hours. It also stays in use while they are scheduled. */
  readonly dedupeWindowMs?: number;
}

/** The options of one event among those of one `emit()`. */
export interface PerEventOptions {
  /** Override the headers of the `emit()` that have the same name. */
  readonly headers?: EventHeaders;
  /** In a batch listener, the element of `@InboxEnvelope()` that led to the event. It gives the cause ids, trace and origin. */
  readonly cause?: ReceivedEvent;
}

export const EMIT_OPTION_NAMES: OptionNames<EmitOptions> = {
  headers: 'opaque',
  each: 'opaque',
  moduleHeaders: 'boolean',
  delayMs: true,
  deliverAt: 'opaque',
  cancelKey: true,
  dedupeKey: true,
  dedupeWindowMs: true,
};

const MAX_ID_CHARACTERS = 255;
/** Counting characters takes memory, so it ends after this many UTF-16 units. */
const MOST_COUNTED = 65_536;
/** What `String()` makes of a missing value, an object or a promise. */
const PLACEHOLDER = /^(?:undefined|null|NaN|\[object (?:Object|Promise)\])$/;
/** Validation needs many times the memory of an event, so a long list is validated in slices. */
const EVENTS_PER_SLICE = 500;
const REMOVE_ADVICE = "TypeORM's remove() clears the key of an entity, so read it before.";
const LONGEST_MS = 36_525 * DAY_MS;
const YEAR_10000_MS = Date.UTC(10_000, 0);
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * Validates the options that change how events are stored. Returns undefined if there are none.
 *
 * @throws InvalidEventError, LimitExceededError
 */
export function storeOptionsOf(events: readonly object[], options: EmitOptions): StoreOptions | undefined {
  const schedule = scheduleOf(options);
  const { dedupeKey, dedupeWindowMs: windowMs = DAY_MS } = options;
  if (!(typeof windowMs === 'number' && windowMs >= 1 && windowMs <= LONGEST_MS))
    throw invalid('dedupeWindowMs', windowMs, 'a number of milliseconds from 1 up to 100 years');
  if (dedupeKey === undefined) return schedule && { schedule };
  requirePresent('"dedupeKey"', requireKey('dedupeKey', dedupeKey));
  // Scoped by type, so that an order id used as the key of two different events suppresses neither.
  const scope = [...new Set(events.map((event) => definitionOf(event).type))].sort();
  const digest = createHash('sha256')
    .update(JSON.stringify([scope, dedupeKey]))
    .digest();
  return { schedule, dedupe: { digest, windowMs } };
}

/** @throws InvalidEventError, LimitExceededError */
export function cancelTargetOf(given: unknown): CancelTarget {
  const { id, key }: { id?: unknown; key?: unknown } = given ?? {};
  if ((id === undefined) === (key === undefined))
    throw new InvalidEventError('cancel() takes either { id } or { key }.');
  if (id === undefined) return { key: requireKey('key', key) };
  if (typeof id === 'string' && UUID.test(id)) return { id };
  throw invalid('id', id, 'an id that emit() returned');
}

function scheduleOf({ delayMs, deliverAt, cancelKey }: EmitOptions): Schedule | undefined {
  if (delayMs === undefined && deliverAt === undefined) {
    if (cancelKey === undefined) return undefined;
    throw new InvalidEventError(
      '"cancelKey" requires "delayMs" or "deliverAt". Only scheduled events can be canceled.',
    );
  }
  if (deliverAt === undefined) {
    if (!(Number.isFinite(delayMs) && Number(delayMs) <= LONGEST_MS))
      throw invalid('delayMs', delayMs, 'a number of milliseconds, up to 100 years');
  } else if (delayMs !== undefined) throw new InvalidEventError('Set either "delayMs" or "deliverAt", not both.');
  else if (!(types.isDate(deliverAt) && deliverAt.getTime() < YEAR_10000_MS))
    throw invalid('deliverAt', deliverAt, 'a valid Date before the year 10000');
  if (cancelKey !== undefined) requirePresent('"cancelKey"', requireKey('cancelKey', cancelKey));
  return {
    delayMs: delayMs && Math.max(0, delayMs),
    deliverAt: deliverAt && new Date(Math.max(0, deliverAt.getTime())),
    cancelKey,
  };
}

function requireKey(name: string, key: unknown): string {
  if (typeof key !== 'string' || key === '' || key.includes('\u0000') || !key.isWellFormed())
    throw invalid(name, key, 'a non-empty string without NUL or lone surrogates');
  requireLength(name, key);
  return key;
}

function requirePresent(name: string, id: string): void {
  if (!PLACEHOLDER.test(id)) return;
  throw new InvalidEventError(
    `${name} is the text "${id}", which unrelated events would share. Pass the real value. ${REMOVE_ADVICE}`,
  );
}

function invalid(name: string, value: unknown, expected: string): InvalidEventError {
  return new InvalidEventError(
    `"${name}" is ${inspect(value, { depth: -1, maxStringLength: 60 })}; it must be ${expected}.`,
  );
}

/**
 * Runs a function of the application that supplies an option.
 *
 * @throws InvalidEventError if it throws or returns a promise.
 */
export function runCallback<T>(name: string, callback: () => T): T {
  let value: T;
  try {
    value = callback();
  } catch (error) {
    throw new InvalidEventError(`${name} threw, so nothing was stored: ${describeError(error)}`, error);
  }
  if (!types.isPromise(value)) return value;
  value.catch(() => undefined); // an unhandled rejection would end the process
  throw new InvalidEventError(`${name} returned a promise, so nothing was stored. Return the value synchronously.`);
}

/** Counts as PostgreSQL does: an emoji is one character, although JavaScript stores it in two units. */
function requireLength(field: string, value: string): void {
  if (value.length <= MAX_ID_CHARACTERS) return;
  const characters = [...value.slice(0, MOST_COUNTED)].length;
  const unit = value.length > MOST_COUNTED ? 'characters or more' : 'characters';
  if (characters > MAX_ID_CHARACTERS) throw new LimitExceededError(field, characters, MAX_ID_CHARACTERS, unit);
}

/** The checks of an event that can be asynchronous. */
type Validation = () => Promise<StorableEvent>;

/** Calls `prepareEvent` for the events of one call, each with its own headers and cause. */
export async function prepareEvents(
  events: readonly object[],
  emit: EmitOptions,
  options: ResolvedOptions,
  trace: EventHeaders | undefined,
): Promise<StorableEvent[]> {
  const each = perEventOptionsOf(events, emit);
  const validations = events.map((event, index): Validation => {
    const { headers, cause } = each?.[index] ?? {};
    const own = headers === undefined ? emit : { ...emit, headers: { ...emit.headers, ...headers } };
    if (cause === undefined) return prepareEvent(event, own, options, trace);
    const causeTrace = trace && traceHeadersAfter(cause);
    const validated = runForEvent(cause, () => prepareEvent(event, own, options, causeTrace)());
    validated.catch(() => undefined); // reported with its slice
    return () => validated;
  });
  const prepared: StorableEvent[] = [];
  while (validations.length > 0) {
    prepared.push(...(await Promise.all(validations.splice(0, EVENTS_PER_SLICE).map((validate) => validate()))));
  }
  return prepared;
}

/** @throws InvalidEventError, which quotes no value, because a cause has a payload. */
export function perEventOptionsOf(events: readonly object[], { each }: EmitOptions): EmitOptions['each'] {
  if (each === undefined) return undefined;
  if (!Array.isArray(each) || each.length !== events.length) {
    throw new InvalidEventError(`"each" must be a list with as many entries as there are events (${events.length}).`);
  }
  const index = each.findIndex((entry) => !isPerEventOptions(entry));
  if (index === -1) return each;
  throw new InvalidEventError(
    `each[${index}] must have the form { headers, cause }. Both are optional, and the cause is an envelope from @InboxEnvelope().`,
  );
}

function isPerEventOptions(entry: unknown): boolean {
  if (!isObject(entry)) return false;
  const { headers = {}, cause, ...others } = entry;
  const isEnvelope = isObject(cause) && typeof cause.id === 'string' && isObject(cause.headers);
  return isObject(headers) && (cause === undefined || isEnvelope) && Object.keys(others).length === 0;
}

/**
 * Checks one event completely before any SQL is sent, so that the caller's transaction stays usable when it is refused.
 * The content is taken at once, because the caller may change the event afterwards.
 *
 * @param trace headers of the active span; trace headers from the caller take precedence.
 * @throws InvalidEventError, UnserializablePayloadError, LimitExceededError, UnroutedEventError
 */
function prepareEvent(
  event: object,
  emit: EmitOptions,
  options: ResolvedOptions,
  trace: EventHeaders | undefined,
): Validation {
  const definition = definitionOf(event);
  const destinations = options.routes.destinationsOf(definition.type);
  if (destinations === undefined) {
    throw new UnroutedEventError(
      `no route names the event type "${definition.type}" (${definition.eventClass.name}), so it would not be delivered. ${adviseOnRoute(options)}`,
    );
  }
  // Measure first: validation needs many times the memory of the event.
  const content = contentOf(event, definition, options, idFor(emit));
  const hasListener = options.listenerClasses.has(definition.eventClass);
  const emitted = { event, json: content.payload, definition, hasListener };
  try {
    const { received, dates, isChanged } = readAsReceived(emitted);
    const headers = headersJson(event, emit, options, trace);
    const conditional = options.routes.conditionalRoutesOf(definition.type);
    const marks = withRenamedPaths(sensitivePaths(event, received), event, content.payload);
    const matching = conditional && matchRoutes(conditional, event, JSON.parse(headers));
    const routed = matching === undefined ? destinations : [...new Set(matching.flatMap(({ to }) => to))];
    const isPrivate = !(
      matching?.some(({ debezium }) => debezium === true) ?? options.routes.isForDebezium(definition.type)
    );
    // Debezium publishes the header with the marks, so it gets no dates that only a later listener could need.
    const dateMarks = hasListener || isPrivate ? { className: definition.eventClass.name, paths: dates } : undefined;
    const storable = {
      ...content,
      headers: withMarks(headers, marks, currentOrigin(headers), dateMarks),
      destinations: routed,
      isPrivate,
      orderedFor: orderedFor(definition, routed, options.destinations),
    };
    return async () => {
      const completed = await validateEmitted(emitted, { dates, isChanged });
      if (completed === undefined) return storable;
      const { text, bytes } = toPayloadJson(completed, options.maxPayloadBytes);
      return { ...storable, payload: text, payloadBytes: bytes };
    };
  } catch (error) {
    // A validation failure is the likely cause of any other error.
    return () => validateEvent(emitted).then(() => Promise.reject(error));
  }
}

function contentOf(
  event: object,
  definition: EventDefinition,
  options: ResolvedOptions,
  id: string,
): Omit<StorableEvent, 'headers' | 'destinations' | 'isPrivate'> {
  const aggregateId = aggregateIdOf(event, definition);
  requireLength('aggregateType', definition.aggregateType);
  requireLength('type', definition.type);
  const payload = toPayloadJson(event, options.maxPayloadBytes);
  const isDeclared = (key: string): boolean =>
    namesKey(definition.eventClass, key) || declaresKey(definition.schema, key, definition.parsed ? 'output' : 'input');
  refuseExcluded(fieldSourceOf(event), Object(payload.value), isDeclared);
  refuseWholeEntity(definition.eventClass, fieldSourceOf(event), Object(payload.value));
  return {
    id,
    type: definition.type,
    aggregateType: definition.aggregateType,
    aggregateId,
    payload: payload.text,
    payloadBytes: payload.bytes,
    version: definition.version,
    orderingKey: definition.ordered ? orderingKey(definition.aggregateType, aggregateId) : undefined,
  };
}

function idFor({ deliverAt, delayMs }: EmitOptions): string {
  if (deliverAt !== undefined) return newEventIdAt(Math.max(deliverAt.getTime(), wallClockMs()));
  return delayMs === undefined ? newEventId() : newEventIdAt(wallClockMs() + Math.max(0, delayMs));
}

function aggregateIdOf(event: object, definition: EventDefinition): string {
  const property = aggregateIdProperty(event.constructor as EventClass);
  if (property === undefined) {
    throw new InvalidEventError(
      `${definition.eventClass.name} has no aggregate id. Put @AggregateId() on the property that holds the id.`,
    );
  }
  const id: unknown = Reflect.get(event, property);
  if (id === undefined && definition.schema !== undefined && !(property in event)) {
    throw new InvalidEventError(
      `${definition.eventClass.name} has no key "${String(property)}", only ${Object.keys(event).join(', ')}. Supply it, or correct "aggregateId" in @OutboxEvent.`,
    );
  }
  const isUsable = (typeof id === 'string' && id !== '') || typeof id === 'bigint' || Number.isSafeInteger(id);
  if (!isUsable) {
    throw new InvalidEventError(
      `${definition.eventClass.name}.${String(property)} has @AggregateId() and is ${id === '' ? 'empty' : String(id)}. Use a non-empty string, a safe integer or a bigint.${id === undefined ? ` ${REMOVE_ADVICE}` : ''}`,
    );
  }
  const text = String(id);
  requireLength('aggregateId', text);
  if (text.includes('\u0000') || !text.isWellFormed()) {
    throw new InvalidEventError(
      `${definition.eventClass.name}.${String(property)} contains NUL or a lone surrogate, which PostgreSQL cannot store.`,
    );
  }
  // A user can be called "null". A missing key of an entity is undefined.
  if (text !== 'null' && !(INHERITS_AGGREGATE in definition.eventClass))
    requirePresent(`${definition.eventClass.name}.${String(property)}`, text);
  return text;
}

const MAX_HEADER_BYTES = 16_384;

/** Merges an event's headers. Those of the call override those of the module, which override the automatic ones. */
export function headersJson(
  event: object,
  emit: EmitOptions,
  options: ResolvedOptions,
  trace: EventHeaders | undefined,
): string {
  let headers = emit.headers ?? {};
  let json = toCheckedJson(headers);
  if (options.headers !== undefined && emit.moduleHeaders !== false) {
    headers = { ...moduleHeaders(event, options.headers), ...headers };
    json = toCheckedJson(headers);
  }
  // Automatic headers are omitted if they do not fit, so that they never fail an emit.
  for (const automatic of [trace && !carriesTrace(headers) ? trace : undefined, causationHeaders()]) {
    if (automatic === undefined) continue;
    const extended = automatic === trace ? { ...headers, ...trace } : { ...automatic, ...headers };
    const { text, bytes } = toPayloadJson(extended, Number.MAX_SAFE_INTEGER, 'headers');
    if (bytes <= MAX_HEADER_BYTES) [headers, json] = [extended, text];
  }
  return json;
}

function moduleHeaders(event: object, headersOf: NonNullable<ResolvedOptions['headers']>): EventHeaders {
  const name = 'The "headers" function of OutboxModule';
  const headers = runCallback(name, () => headersOf(event)) ?? {};
  if (typeof headers !== 'object' || Symbol.iterator in headers) {
    throw new InvalidEventError(`${name} must return a plain object or undefined. Nothing was stored.`);
  }
  return Object.fromEntries(Object.entries(headers).filter((entry): entry is [string, string] => entry[1] != null));
}

function toCheckedJson(headers: EventHeaders): string {
  for (const [name, value] of Object.entries(headers)) {
    if (typeof value !== 'string')
      throw new InvalidEventError(`header "${name}" is not a string. Header values must be strings.`);
  }
  return toHeadersJson(headers, MAX_HEADER_BYTES).text;
}

/**
 * Returns the routes that accept an event.
 *
 * @throws InvalidEventError unless each `when` returns a boolean, so that a missing `return` cannot drop events.
 */
function matchRoutes(routes: readonly RouteOptions[], event: object, headers: EventHeaders): RouteOptions[] {
  return routes.filter((route) => {
    if (route.when === undefined) return true;
    const name = `The "when" function of the route from ${event.constructor.name} to ${JSON.stringify(route.to)}`;
    const result = runCallback(name, () => route.when?.(event, headers));
    if (typeof result === 'boolean') return result;
    throw new InvalidEventError(`${name} returned ${typeof result}, so nothing was stored. Return true or false.`);
  });
}

export function adviseOnRoute({ listenerDefaults }: ResolvedOptions): string {
  const routes =
    listenerDefaults === undefined
      ? 'Add it to "routes" of OutboxModule. For a listener, set the "listeners" option instead, and add the class to "listeners.classes" if it runs in another process, or to "providers" if it runs in this one.'
      : 'If its listener runs in another process, add that class to "listeners.classes" of OutboxModule. Otherwise, add the listener to "providers", or the event to "routes".';
  return `${routes} A route with "to: []" only stores the event: no destination gets it, and no listener in another process.`;
}
