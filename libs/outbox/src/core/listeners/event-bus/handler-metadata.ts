import 'reflect-metadata';
import type { Type } from '@nestjs/common';
import type { EventClass } from '../../event/definition.js';

/** The listener method that `@DurableHandler` adds to its class. */
export const LISTENER = 'handleOutboxEvent';

/** Set by `@EventsHandler` on the handler and on each event class; `@nestjs/cqrs` does not export the keys. */
const EVENTS_HANDLER_METADATA = '__eventsHandler__';
const EVENT_METADATA = '__event__';

/** The classes that `@EventsHandler` names. */
export function namedEvents(handler: Type): readonly EventClass[] {
  return Reflect.getMetadata(EVENTS_HANDLER_METADATA, handler) ?? [];
}

/** A subclass is durable like its base class, unless it names other events. */
export function isDurable(handler: Type): boolean {
  if (Object.hasOwn(handler.prototype, LISTENER)) return true;
  return !Reflect.hasOwnMetadata(EVENTS_HANDLER_METADATA, handler) && isDurable(Object.getPrototypeOf(handler));
}

/** The id by which the EventBus matches events to handlers; undefined if no handler takes the class. */
export function busIdOf(eventClass: object): string | undefined {
  return Reflect.getMetadata(EVENT_METADATA, eventClass)?.id;
}
