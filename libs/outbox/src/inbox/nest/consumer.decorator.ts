import { requireStalePolicy } from '../core/order/stale-events.js';
import 'reflect-metadata';
import { applyDecorators, type InjectionToken, UseGuards } from '@nestjs/common';
import { ConfigurationError } from '../../errors/index.js';
import type { EventClass } from '../../event/index.js';
import { MAX_CONSUMER_CHARACTERS } from '../core/processed-entry.js';
import type { InboxSource, InboxSourceFactory } from '../sources/inbox-source.js';
import { InboxGuard } from './inbox.guard.js';

/** Which events a consumer accepts, and how it processes them. */
export interface InboxConsumerOptions {
  /** Stores the handler's result, at most 1 MiB of JSON, and returns it for duplicates. Default false. */
  readonly keepResult?: boolean;
  /** How messages are verified and read, for example `stripeSource({ secret })`; default CloudEvents. */
  readonly source?: InboxSource | InboxSourceFactory;
  /** What to do with an ordered event that is older than one already applied with this option. Default: apply it. */
  readonly onStale?: 'skip' | 'park';
  /** Accepted event classes or type names. Default: those of `@InboxEvent`, or all types without it. */
  readonly events?: readonly (EventClass | string)[];
  /** Injection token of the inbox's DataSource. Required only if there are several inboxes. */
  readonly dataSource?: InjectionToken;
}

export interface ConsumerDeclaration extends InboxConsumerOptions {
  readonly consumer: string;
}

const CONSUMER = Symbol('nestjs-transactional-outbox:inbox-consumer');

/**
 * Names the consumer for which a handler, or all guarded handlers of a controller, process events. Events are
 * deduplicated by this name, so a renamed consumer processes redelivered events again.
 *
 * @throws ConfigurationError at class definition unless the name has 1 to 100 characters.
 */
export function InboxConsumer(consumer: string, options: InboxConsumerOptions = {}): MethodDecorator & ClassDecorator {
  return (target: object, member?: string | symbol, descriptor?: PropertyDescriptor) => {
    const where = member === undefined ? (target as { name?: string }).name : String(member);
    if (typeof consumer !== 'string' || consumer.trim() === '' || consumer.length > MAX_CONSUMER_CHARACTERS) {
      throw new ConfigurationError(
        `@InboxConsumer on ${where}: the name is ${JSON.stringify(consumer)}; it must have 1 to ${MAX_CONSUMER_CHARACTERS} characters.`,
      );
    }
    requireStalePolicy(consumer, options.onStale);
    const declaration: ConsumerDeclaration = { ...options, consumer };
    Reflect.defineMetadata(CONSUMER, declaration, (descriptor?.value as object | undefined) ?? target);
  };
}

/** Combines `@UseGuards(InboxGuard)` and `@InboxConsumer`. */
export function Inbox(consumer: string, options?: InboxConsumerOptions): MethodDecorator & ClassDecorator {
  return applyDecorators(UseGuards(InboxGuard), InboxConsumer(consumer, options));
}

/** What `@InboxConsumer` said of this very method or class (or a class that it extends). */
export function findConsumer(target: object): ConsumerDeclaration | undefined {
  return Reflect.getMetadata(CONSUMER, target) as ConsumerDeclaration | undefined;
}
