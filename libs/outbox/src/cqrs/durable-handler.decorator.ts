import 'reflect-metadata';
import type { Type } from '@nestjs/common';
import { ConfigurationError } from '../errors/index.js';
import { type EventClass, findEventDefinition } from '../event/index.js';
import { InboxEvent, OnOutboxEvent } from '../inbox/index.js';

/** Set by `@EventsHandler`; `@nestjs/cqrs` does not export the key. */
const EVENTS_HANDLER_METADATA = '__eventsHandler__';
const LISTENER = 'handleOutboxEvent';

/**
 * Delivers outbox events to an `@EventsHandler` class. `handle()` runs in an inbox transaction and is retried if it fails.
 *
 * @param consumer Names the handler's destination and inbox records. Keep it stable.
 * @throws ConfigurationError unless it is placed above an `@EventsHandler` that names an `@OutboxEvent` class.
 */
export function DurableHandler(consumer: string): (target: Type<{ handle(event: object): unknown }>) => void {
  return (target) => {
    const [first, ...others] = handledEvents(target).filter((event) => findEventDefinition(event) !== undefined);
    if (first === undefined) {
      throw new ConfigurationError(
        `@DurableHandler on ${target.name} must be placed above an @EventsHandler that names at least one @OutboxEvent class.`,
      );
    }
    // A separate method, because handle() may be inherited and shared with other consumers.
    const descriptor: PropertyDescriptor = {
      configurable: true,
      writable: true,
      value: function handleOutboxEvent(this: InstanceType<typeof target>, event: object): unknown {
        return this.handle(event);
      },
    };
    Object.defineProperty(target.prototype, LISTENER, descriptor);
    InboxEvent(first, ...others)(target.prototype, LISTENER, 0);
    OnOutboxEvent(consumer, first, ...others)(target.prototype, LISTENER, descriptor);
  };
}

export function handledEvents(provider: Type): readonly EventClass[] {
  return Reflect.getMetadata(EVENTS_HANDLER_METADATA, provider) ?? [];
}

export function isDurable(provider: Type): boolean {
  return Object.hasOwn(provider.prototype, LISTENER);
}
