import { AsyncLocalStorage } from 'node:async_hooks';
import type { OnModuleInit, Type } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { filter, type Subject } from 'rxjs';
import { eventSubclassesOf, findEventDefinition } from '../../event/definition.js';
import { isMock } from '../../inbox/discovery/lost-declarations.js';
import type { ProviderWrapper } from '../../inbox/discovery/overridden-class.js';
import { isClassNamed } from '../../support/class-name.js';
import { ConfigurationError } from '../../support/errors.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { busIdOf, isDurable, namedEvents } from './handler-metadata.js';

interface EventBus {
  readonly subject$: Subject<object>;
  readonly publisher?: object;
  readonly publish: object;
  readonly publishAll: object;
}

/** The instances that an outbox has stored. All outboxes of an application share its EventBus. */
const stored = new WeakSet<object>();
/** The event to which the running saga, command or subscriber reacts. */
const announced = new AsyncLocalStorage<object>();

/**
 * Gives an outbox event one path to each of its receivers in `@nestjs/cqrs`: the dispatcher calls its handlers, and its sagas
 * get it after the commit. It does nothing in an application without an EventBus.
 */
export class EventBusBridge implements OnModuleInit {
  /** By the EventBus id of an event class: the name of a handler that lacks `@DurableHandler`. */
  private readonly plainHandlers = new Map<unknown, string>();
  /** The buses that have registered their sagas. */
  private readonly readyBuses = new Set<EventBus>();
  /** The events that have committed during the startup. Undefined once every bus is ready. */
  private early: object[] | undefined = [];
  private readonly providers: readonly ProviderWrapper[];

  constructor(
    modules: ModulesContainer,
    outbox: { observe(observer: EventBusBridge): void },
    private readonly isRouted: (type: string) => boolean,
  ) {
    this.providers = [...modules.values()].flatMap(({ providers }) => [...providers.values()]);
    // Observe now, because another module's hook can emit before `onModuleInit`.
    if (this.providers.some(({ token }) => isClassNamed(token, 'EventBus'))) outbox.observe(this);
  }

  /** Runs before the EventBus binds its handlers. @throws ConfigurationError if a handler would miss an outbox event. */
  onModuleInit(): void {
    const wrappers = this.providers.filter(({ token }) => isClassNamed(token, 'EventBus'));
    const buses = new Set(wrappers.map(({ instance }): unknown => instance).filter(isRealBus));
    if (buses.size === 0) {
      this.early = undefined;
      return;
    }
    const classes = this.providers.flatMap(({ instance, metatype }): Type[] =>
      [Object.getPrototypeOf(instance ?? {})?.constructor, metatype].filter((one) => typeof one === 'function'),
    );
    for (const handler of classes) {
      for (const named of namedEvents(handler))
        if (!isDurable(handler)) this.plainHandlers.set(busIdOf(named), handler.name);
    }
    const handled = classes.flatMap(namedEvents).flatMap((named) => [named, ...eventSubclassesOf(named)]);
    for (const eventClass of handled) if (this.isOutboxEvent(eventClass)) this.refusePlainHandler(eventClass);
    for (const bus of buses) this.connect(bus, buses.size);
  }

  onEmit(event: object): void {
    this.refusePlainHandler(event.constructor);
    if (event !== announced.getStore()) return;
    throw new ConfigurationError(
      `${event.constructor.name} is already stored. The EventBus got it after its commit, so this emit would repeat it endlessly. Remove this emit.`,
    );
  }

  onStored(event: object): void {
    stored.add(event);
  }

  onCommit(event: object): void {
    this.early?.push(event);
    for (const bus of this.readyBuses) announce(bus, event);
  }

  private connect(bus: EventBus, busCount: number): void {
    wrapMethod(bus, 'bind', (bind, self, args) => {
      const subject$ = self.subject$.pipe(filter((event) => !stored.has(event)));
      return bind.apply(Object.create(self, { subject$: { value: subject$ } }), args);
    });
    wrapMethod(bus, 'registerSagas', (register, self, args) => {
      register.apply(self, args);
      for (const event of this.early ?? []) announce(bus, event);
      if (this.readyBuses.add(bus).size === busCount) this.early = undefined;
    });
    // A wrapper would hide the spy of a test.
    if (isMock(bus.publish) || isMock(bus.publishAll)) return;
    wrapMethod(bus, 'publish', (publish, self, args) =>
      this.admit(self, args[0]) ? publish.apply(self, args) : undefined,
    );
    wrapMethod(bus, 'publishAll', (publishAll, self, [events, ...context]) =>
      publishAll.call(
        self,
        Array.isArray(events) ? events.filter((event) => this.admit(self, event)) : events,
        ...context,
      ),
    );
  }

  /** False for a stored instance, which already has its path. @throws ConfigurationError for any other outbox event. */
  private admit({ publisher }: EventBus, event: unknown): boolean {
    // A custom publisher, such as one for a broker, would miss the event in silence.
    if (stored.has(Object(event)) && isClassNamed(publisher?.constructor, 'DefaultPubSub')) return false;
    const eventClass: Type = Object(event).constructor;
    if (!this.isOutboxEvent(eventClass)) return true;
    throw new ConfigurationError(
      `${eventClass.name} is an outbox event, and cannot be published on the EventBus. If you already emit it, remove this call, and add a route for any broker that a custom eventPublisher serves; otherwise, replace it with outbox.emit() or OutboxEventPublisher.commit(). A saga gets no scheduled event, and none that a listener forwards: delete such a saga, and execute its command in a listener.`,
    );
  }

  /** False for a class that only describes the events of another service. */
  private isOutboxEvent(eventClass: object): boolean {
    const type = findEventDefinition(eventClass)?.type;
    return type !== undefined && this.isRouted(type);
  }

  private refusePlainHandler(eventClass: { readonly name: string }): void {
    const handler = this.plainHandlers.get(busIdOf(eventClass));
    if (handler === undefined) return;
    throw new ConfigurationError(
      `${handler} would miss ${eventClass.name}, which is an outbox event. Add @DurableHandler('name') above its @EventsHandler.`,
    );
  }
}

/** A mock has no subject, or does not inherit from the class. */
function isRealBus(instance: unknown): instance is EventBus {
  return Object(instance).subject$ !== undefined && 'registerSagas' in (Object.getPrototypeOf(instance) ?? {});
}

function announce({ subject$ }: EventBus, event: object): void {
  announced.run(event, () => subject$.next(event));
}
