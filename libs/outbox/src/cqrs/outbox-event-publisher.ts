import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { OutboxService } from '../core/emit/outbox.service.js';
import type { EmitOptions } from '../core/emit/prepare-event.js';
import { findEventDefinition } from '../core/event/definition.js';
import { ConfigurationError, InvalidEventError } from '../core/support/errors.js';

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
export class OutboxEventPublisher {
  constructor(@Inject(OutboxService) private readonly outbox: OutboxService) {}

  /**
   * Stores the uncommitted events in the transaction. If it rejects, the aggregate keeps them.
   *
   * @returns the event ids, in order.
   * @throws the errors of `emit()`; ConfigurationError for `autoCommit`.
   */
  async commit(aggregate: CommittableAggregate, { manager, ...options }: CommitOptions = {}): Promise<string[]> {
    if (aggregate.autoCommit) {
      throw new ConfigurationError(
        `${aggregate.constructor.name} has autoCommit enabled, so its events bypass the outbox. Disable it.`,
      );
    }
    const events = [...aggregate.getUncommittedEvents()];
    const plain = events.find((event) => findEventDefinition(event.constructor) === undefined);
    if (plain !== undefined) {
      throw new InvalidEventError(
        `${plain.constructor.name} has no @OutboxEvent, so nothing was stored. Add the decorator.`,
      );
    }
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
}
