import type { OnModuleInit, Type } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { filter, Subject } from 'rxjs';
import { eventSubclassesOf, findEventDefinition } from '../../event/definition.js';
import { isClassNamed } from '../../support/class-name.js';
import { ConfigurationError } from '../../support/errors.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { busIdOf, isDurable, namedEvents } from './handler-metadata.js';

/** The instances that were given to an outbox. All outboxes of an application share its EventBus. */
const emitted = new WeakSet<object>();

/**
 * Gives an outbox event one path to each of its receivers in `@nestjs/cqrs`: the dispatcher calls its handlers, and its sagas
 * get it after the commit. It does nothing in an application without an EventBus.
 */
export class EventBusBridge implements OnModuleInit {
  /** By the EventBus id of an event class: the name of a handler that lacks `@DurableHandler`. */
  private readonly plainHandlers = new Map<unknown, string>();
  private readonly durableIds = new Set<unknown>();
  private subjects: readonly Subject<unknown>[] = [];

  constructor(
    private readonly modules: ModulesContainer,
    private readonly outbox: { observe(observer: EventBusBridge): void },
    private readonly isRouted: (type: string) => boolean,
  ) {}

  /** Runs before the EventBus binds its handlers. @throws ConfigurationError if a handler would miss an outbox event. */
  onModuleInit(): void {
    const providers = [...this.modules.values()].flatMap(({ providers }) => [...providers.values()]);
    const buses = providers.filter(({ token }) => isClassNamed(token, 'EventBus'));
    // A mock of the bus has no subject.
    this.subjects = [...new Set(buses.map(({ instance }) => Object(instance).subject$))].filter(
      (subject) => typeof subject?.pipe === 'function',
    );
    if (this.subjects.length === 0) return;
    const classes = providers.flatMap(({ instance, metatype }): Type[] =>
      [Object.getPrototypeOf(instance ?? {})?.constructor, metatype].filter((one) => typeof one === 'function'),
    );
    for (const handler of classes) {
      for (const id of namedEvents(handler).map(busIdOf)) {
        if (isDurable(handler)) this.durableIds.add(id);
        else this.plainHandlers.set(id, handler.name);
      }
    }
    const handled = classes.flatMap(namedEvents).flatMap((named) => [named, ...eventSubclassesOf(named)]);
    for (const eventClass of handled) if (this.isOutboxEvent(eventClass)) this.refusePlainHandler(eventClass);
    for (const subject of this.subjects) this.connect(subject);
    this.outbox.observe(this);
  }

  onEmit(events: readonly object[]): void {
    for (const event of events) this.refusePlainHandler(event.constructor);
    for (const event of events) emitted.add(event);
  }

  onCommit(events: readonly object[]): void {
    // The method of the prototype, because `connect` has replaced that of the instance.
    for (const event of events) for (const subject of this.subjects) Subject.prototype.next.call(subject, event);
  }

  private connect(subject: Subject<unknown>): void {
    // The bus binds each handler with `pipe()` of its subject. Sagas subscribe to the bus itself.
    const isForHandlers = filter((event) => !emitted.has(Object(event)));
    wrapMethod(subject, 'pipe', (pipe, self, operators) => pipe.call(self, isForHandlers, ...operators));
    wrapMethod(subject, 'next', (next, self, [event]) => {
      if (emitted.has(Object(event))) return undefined;
      const eventClass: Type = Object(event).constructor;
      if (!this.isOutboxEvent(eventClass)) return next.call(self, event);
      throw new ConfigurationError(
        `${eventClass.name} is an outbox event, and cannot be published on the EventBus. Store it with outbox.emit() or OutboxEventPublisher.commit() instead, which also reaches its handlers and sagas.`,
      );
    });
  }

  /** False for a class that only describes the events of another service. */
  private isOutboxEvent(eventClass: object): boolean {
    const type = findEventDefinition(eventClass)?.type;
    return type !== undefined && (this.isRouted(type) || this.durableIds.has(busIdOf(eventClass)));
  }

  private refusePlainHandler(eventClass: { readonly name: string }): void {
    const handler = this.plainHandlers.get(busIdOf(eventClass));
    if (handler === undefined) return;
    throw new ConfigurationError(
      `${handler} would miss ${eventClass.name}, which is an outbox event. Add @DurableHandler('name') above its @EventsHandler.`,
    );
  }
}
