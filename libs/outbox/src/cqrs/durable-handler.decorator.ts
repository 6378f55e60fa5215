import type { Type } from '@nestjs/common';
import {
  aggregateIdProperty,
  type EventClass,
  eventSubclassesOf,
  findEventDefinition,
} from '../core/event/definition.js';
import type { OnOutboxEventOptions } from '../core/inbox/nest/listener-options.js';
import { Listener } from '../core/inbox/nest/on-outbox-event.decorator.js';
import { InboxEventOf } from '../core/inbox/nest/parameter.decorators.js';
import { busIdOf, LISTENER, namedEvents } from '../core/listeners/event-bus/handler-metadata.js';
import { ConfigurationError } from '../core/support/errors.js';

/**
 * Delivers outbox events to an `@EventsHandler` class. `handle()` is retried if it fails, and by default runs in an inbox transaction.
 * Subclasses of the named events are delivered as the EventBus would deliver them.
 *
 * @param consumer Names the handler's destination and inbox records. Keep it stable.
 * @param options Those of `@OnOutboxEvent`, except `batch`.
 * @throws ConfigurationError for invalid options, or unless it is placed above an `@EventsHandler`; at startup if none of its events has `@OutboxEvent`.
 */
export function DurableHandler(
  consumer: string,
  options?: Omit<OnOutboxEventOptions, 'batch'>,
): (target: Type<{ handle(event: object): unknown }>) => void {
  return (target) => {
    if (namedEvents(target).length === 0) {
      throw new ConfigurationError(
        `@DurableHandler on ${target.name} must be placed above an @EventsHandler that names at least one @OutboxEvent class.`,
      );
    }
    if (Object(options).batch !== undefined) {
      throw new ConfigurationError(
        `@DurableHandler on ${target.name} has "batch", but handle() takes one event. Remove the option, or use @OnOutboxEvent.`,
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
    InboxEventOf(() => requireEvents(target))(target.prototype, LISTENER, 0);
    Listener(consumer, options)(target.prototype, LISTENER, descriptor);
  };
}

function requireEvents(handler: Type): readonly EventClass[] {
  const events = handledEvents(handler);
  if (events.length > 0) return events;
  throw new ConfigurationError(
    `@DurableHandler on ${handler.name} would receive no events. Add @OutboxEvent to a class that its @EventsHandler names, or to a subclass.`,
  );
}

/**
 * The outbox events that the EventBus would give to a handler. A subclass inherits the id of its base class, unless
 * some `@EventsHandler` names the subclass. So the result is final only when every class is defined.
 */
function handledEvents(handler: Type): readonly EventClass[] {
  const named = namedEvents(handler);
  // Another version of a named type is received as the named class.
  const namedTypes = new Set(named.map((event) => findEventDefinition(event)?.type));
  const inheriting = named
    .flatMap((base) => eventSubclassesOf(base).filter((subclass) => busIdOf(subclass) === busIdOf(base)))
    .filter((subclass) => aggregateIdProperty(subclass) !== undefined)
    .filter((subclass) => !namedTypes.has(findEventDefinition(subclass)?.type));
  return [...named.filter((event) => findEventDefinition(event) !== undefined), ...inheriting];
}
