import { Inject, Injectable, Logger, type OnModuleInit, type Type } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import type { EntityManager } from 'typeorm';
import { OutboxService } from '../core/emit/outbox.service.js';
import type { EmitOptions } from '../core/emit/prepare-event.js';
import { findEventDefinition } from '../core/event/definition.js';
import { ConfigurationError, InvalidEventError } from '../core/support/errors.js';
import { busIdOf, isDurable, namedEvents } from './durable-handler.decorator.js';

const SAGA_METADATA = '__saga__';

/** The sagas that each application has warned about, because several of its modules may provide the publisher. */
const reportedSagas = new WeakMap<ModulesContainer, Set<Type>>();

/** The members of an `AggregateRoot` that the publisher uses. */
export interface CommittableAggregate {
  /** Must be false. */
  readonly autoCommit: boolean;
  /** Returns the aggregate's own list of pending events. */
  getUncommittedEvents(): object[];
  /** Empties that list. */
  uncommit(): void;
}

/** The options of `emit()`, and the transaction to use. */
export interface CommitOptions extends EmitOptions {
  /** The manager of an open transaction; default: the ambient transaction. */
  readonly manager?: EntityManager;
}

/** Commits the events of a `@nestjs/cqrs` aggregate through the outbox. List it in a module's `providers`. */
@Injectable()
export class OutboxEventPublisher implements OnModuleInit {
  /** Maps the EventBus id of an event class to the name of a handler that lacks `@DurableHandler`. */
  private readonly busHandlers = new Map<unknown, string>();

  constructor(
    @Inject(OutboxService) private readonly outbox: OutboxService,
    @Inject(ModulesContainer) private readonly modules: ModulesContainer,
  ) {}

  /** Finds the handlers and sagas that committed events would bypass. */
  onModuleInit(): void {
    const reported = reportedSagas.get(this.modules) ?? new Set();
    reportedSagas.set(this.modules, reported);
    for (const { instance } of [...this.modules.values()].flatMap(({ providers }) => [...providers.values()])) {
      const provider: Type | undefined = Object.getPrototypeOf(instance ?? {})?.constructor;
      if (typeof provider !== 'function') continue;
      for (const event of isDurable(provider) ? [] : namedEvents(provider))
        this.busHandlers.set(busIdOf(event), provider.name);
      if (!Reflect.hasMetadata(SAGA_METADATA, provider) || reported.has(provider)) continue;
      reported.add(provider);
      new Logger('Outbox').warn(
        `The sagas of ${provider.name} do not receive events committed through the outbox. Execute their commands from a @DurableHandler.`,
      );
    }
  }

  /**
   * Stores the uncommitted events in the transaction. If it rejects, the aggregate keeps them.
   *
   * @returns the event ids, in order.
   * @throws the errors of `emit()`; ConfigurationError for `autoCommit`, or if a handler lacks `@DurableHandler`.
   */
  async commit(aggregate: CommittableAggregate, { manager, ...options }: CommitOptions = {}): Promise<string[]> {
    if (aggregate.autoCommit) {
      throw new ConfigurationError(
        `${aggregate.constructor.name} has autoCommit enabled, so its events bypass the outbox. Disable it.`,
      );
    }
    const events = [...aggregate.getUncommittedEvents()];
    for (const event of events) this.requireDeliverable(event);
    // Clear before the await, so that an overlapping commit neither repeats these events nor loses newer ones.
    aggregate.uncommit();
    try {
      return await (manager === undefined
        ? this.outbox.emit(events, options)
        : this.outbox.emit(manager, events, options));
    } catch (error) {
      aggregate.getUncommittedEvents().unshift(...events);
      throw error;
    }
  }

  private requireDeliverable({ constructor: eventClass }: object): void {
    if (findEventDefinition(eventClass) === undefined) {
      throw new InvalidEventError(`${eventClass.name} has no @OutboxEvent, so nothing was stored. Add the decorator.`);
    }
    const handler = this.busHandlers.get(busIdOf(eventClass));
    if (handler === undefined) return;
    throw new ConfigurationError(
      `${handler} would miss ${eventClass.name}, so nothing was stored. Add @DurableHandler('name') above its @EventsHandler.`,
    );
  }
}
