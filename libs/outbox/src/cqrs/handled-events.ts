import 'reflect-metadata';
import type { Type } from '@nestjs/common';
import {
  aggregateIdProperty,
  type EventClass,
  eventSubclassesOf,
  findEventDefinition,
} from '../core/event/event-definition.js';

/** Set by `@EventsHandler` on the handler and on each event class; `@nestjs/cqrs` does not export the keys. */
const EVENTS_HANDLER_METADATA = '__eventsHandler__';
const EVENT_METADATA = '__event__';

/** The classes that `@EventsHandler` names. */
export function namedEvents(handler: Type): readonly EventClass[] {
  return Reflect.getMetadata(EVENTS_HANDLER_METADATA, handler) ?? [];
}

/**
 * The outbox events that the EventBus would give to a handler. A subclass inherits the id of its base class, unless
 * some `@EventsHandler` names the subclass. So the result is final only when every class is defined.
 */
export function handledEvents(handler: Type): readonly EventClass[] {
  const named = namedEvents(handler);
  // Another version of a named type is received as the named class.
  const namedTypes = new Set(named.map((event) => findEventDefinition(event)?.type));
  const inheriting = named
    .flatMap((base) => eventSubclassesOf(base).filter((subclass) => busIdOf(subclass) === busIdOf(base)))
    .filter((subclass) => aggregateIdProperty(subclass) !== undefined)
    .filter((subclass) => !namedTypes.has(findEventDefinition(subclass)?.type));
  return [...named.filter((event) => findEventDefinition(event) !== undefined), ...inheriting];
}

/** The id by which the EventBus matches events to handlers; undefined if no handler takes the class. */
export function busIdOf(eventClass: object): string | undefined {
  return Reflect.getMetadata(EVENT_METADATA, eventClass)?.id;
}
