import type { ResolvedOptions } from '../config/resolved-options.js';
import type { EventHeaders } from '../event/envelope.js';
import {
  aggregateIdProperty,
  type EventClass,
  type EventDefinition,
  findEventDefinition,
} from '../event/event-definition.js';
import { newEventId, newEventIdAt } from '../event/event-id.js';
import { orderingKey } from '../event/ordering-key.js';
import { toPayloadJson } from '../event/payload-json.js';
import { sensitivePaths } from '../event/sensitive/sensitive-paths.js';
import { withMarks } from '../event/sensitive/stored-marks.js';
import { InvalidEventError, LimitExceededError, UnroutedEventError } from '../support/errors/event-errors.js';
import { wallClockMs } from '../support/runtime/clock.js';
import { adviseOnRoute } from './advise-on-route.js';
import type { EmitOptions } from './emit-options.js';
import { headersJson } from './headers-json.js';
import { matchRoutes } from './match-routes.js';
import type { StorableEvent } from './store/event-store.js';
import { readAsReceived, validateEvent } from './validate-event.js';

const MAX_ID_CHARACTERS = 255;

/**
 * Checks one event completely before any SQL is sent, so that the caller's transaction stays usable when it is refused.
 * The content is taken before the first await, because the caller may change the event afterwards.
 *
 * @param trace headers of the active span; the caller's own go before.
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
    await validation; // a broken rule is the likely cause of any other error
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

export function definitionOf(event: object): EventDefinition {
  const definition = findEventDefinition(event.constructor);
  if (definition !== undefined) return definition;
  throw new InvalidEventError(
    `${event.constructor?.name ?? 'this value'} is not an outbox event. Emit an instance of a class decorated with @OutboxEvent.`,
  );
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

/** Counts as PostgreSQL does: an emoji is one character, although JavaScript stores it in two units. */
export function requireLength(field: string, value: string): void {
  if (value.length <= MAX_ID_CHARACTERS) return;
  const characters = [...value].length;
  if (characters > MAX_ID_CHARACTERS) throw new LimitExceededError(field, characters, MAX_ID_CHARACTERS, 'characters');
}
