import type { RouteOptions } from '../config/module-options.js';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { causationHeaders } from '../event/causation.js';
import { type EventHeaders, newEventId, newEventIdAt } from '../event/envelope.js';
import {
  aggregateIdProperty,
  definitionOf,
  type EventClass,
  type EventDefinition,
  requireEventDefinition,
} from '../event/event-definition.js';
import { orderingKey } from '../event/ordering-key.js';
import { toPayloadJson } from '../event/payload-json.js';
import { withMarks } from '../event/sensitive/mask.js';
import { sensitivePaths } from '../event/sensitive/sensitive.decorator.js';
import { InvalidEventError, LimitExceededError, UnroutedEventError } from '../support/errors.js';
import { wallClockMs } from '../support/timing.js';
import { carriesTrace } from '../telemetry/instrumentation.js';
import { type EmitOptions, requireLength, runCallback } from './emit-options.js';
import type { StorableEvent } from './store/event-store.js';
import { readAsReceived, validateEvent } from './validate-event.js';

/**
 * Checks one event completely before any SQL is sent, so that the caller's transaction stays usable when it is refused.
 * The content is taken before the first await, because the caller may change the event afterwards.
 *
 * @param trace headers of the active span; trace headers from the caller take precedence.
 * @throws InvalidEventError, UnserializablePayloadError, LimitExceededError, UnroutedEventError
 */
export async function prepareEvent(
  event: object,
  emit: EmitOptions,
  options: ResolvedOptions,
  trace: EventHeaders | undefined,
): Promise<StorableEvent> {
  const definition = definitionOf(event);
  const destinations = options.routes.destinationsOf(definition.type);
  if (destinations === undefined) {
    throw new UnroutedEventError(
      `no route names the event type "${definition.type}" (${definition.eventClass.name}), so it would not be delivered. ${adviseOnRoute(definition.type, options)}`,
    );
  }
  const validation = validateEvent(event, definition.type);
  try {
    const content = contentOf(event, definition, options, idFor(emit));
    const { received, validate } = readAsReceived(event, content.payload, definition);
    const headers = headersJson(event, emit, options, trace);
    const conditional = options.routes.conditionalRoutesOf(definition.type);
    const storable = {
      ...content,
      headers: withMarks(headers, sensitivePaths(event, received)),
      destinations: conditional === undefined ? destinations : matchRoutes(conditional, event, JSON.parse(headers)),
    };
    await validation;
    await validate?.();
    return storable;
  } catch (error) {
    await validation; // a validation failure is the likely cause of any other error
    throw error;
  }
}

function contentOf(
  event: object,
  definition: EventDefinition,
  options: ResolvedOptions,
  id: string,
): Omit<StorableEvent, 'headers' | 'destinations'> {
  const aggregateId = aggregateIdOf(event, definition);
  requireLength('aggregateId', aggregateId);
  requireLength('aggregateType', definition.aggregateType);
  requireLength('type', definition.type);
  const payload = toPayloadJson(event, options.maxPayloadBytes);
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
  return delayMs === undefined ? newEventId() : newEventIdAt(wallClockMs() + delayMs);
}

function aggregateIdOf(event: object, definition: EventDefinition): string {
  const property = aggregateIdProperty(event.constructor as EventClass);
  if (property === undefined) {
    throw new InvalidEventError(
      `${definition.eventClass.name} has no aggregate id. Put @AggregateId() on the property that holds the id.`,
    );
  }
  const id: unknown = Reflect.get(event, property);
  const isUsable = (typeof id === 'string' && id !== '') || typeof id === 'bigint' || Number.isSafeInteger(id);
  if (!isUsable) {
    throw new InvalidEventError(
      `${definition.eventClass.name}.${String(property)} has @AggregateId() and is ${id === '' ? 'empty' : String(id)}. Use a non-empty string, a safe integer or a bigint.${id === undefined ? " TypeORM's remove() clears the key of an entity, so read it before." : ''}`,
    );
  }
  const text = String(id);
  if (text.includes('\u0000') || !text.isWellFormed()) {
    throw new InvalidEventError(
      `${definition.eventClass.name}.${String(property)} contains NUL or a lone surrogate, which PostgreSQL cannot store.`,
    );
  }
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
  if (options.headers !== undefined) {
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
  const { text, bytes } = toPayloadJson(headers, Number.MAX_SAFE_INTEGER, 'headers');
  if (bytes > MAX_HEADER_BYTES) throw new LimitExceededError('headers', bytes, MAX_HEADER_BYTES, 'bytes');
  return text;
}

/**
 * Returns the destinations of the routes that accept an event.
 *
 * @throws InvalidEventError unless each `when` returns a boolean, so that a missing `return` cannot drop events.
 */
function matchRoutes(routes: readonly RouteOptions[], event: object, headers: EventHeaders): string[] {
  const matching = routes.filter((route) => {
    if (route.when === undefined) return true;
    const name = `The "when" function of the route from ${event.constructor.name} to ${JSON.stringify(route.to)}`;
    const result = runCallback(name, () => route.when?.(event, headers));
    if (typeof result === 'boolean') return result;
    throw new InvalidEventError(`${name} returned ${typeof result}, so nothing was stored. Return true or false.`);
  });
  return [...new Set(matching.flatMap(({ to }) => to))];
}

export function adviseOnRoute(type: string, { unroutedListeners }: ResolvedOptions): string {
  const listener = unroutedListeners.find(({ events }) =>
    events.some((event) => requireEventDefinition(event).type === type),
  );
  if (listener === undefined) return 'Add it to "routes" of OutboxModule, or add its listener to "providers".';
  return `${listener.where} listens to it, but OutboxModule has no "listeners" option. Add listeners: { transport: new InProcessTransport() }.`;
}
