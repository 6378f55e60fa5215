import 'reflect-metadata';
import { applyDecorators, type InjectionToken, UseGuards } from '@nestjs/common';
import type { ListenerForm } from '../../config/module-options.js';
import { adviceFor } from '../../config/option-names.js';
import type { EventClass } from '../../event/definition.js';
import { ConfigurationError } from '../../support/errors.js';
import { checkOptions, type OptionNames, wholeNumber } from '../../support/options.js';
import { MAX_CONSUMER_CHARACTERS, type StalePolicy } from '../inbox-message.js';
import type { InboxSource, InboxSourceFactory } from '../inbox-source.js';
import { requireStalePolicy } from '../stale-events.js';
import { InboxGuard } from './inbox.guard.js';
import { BACKGROUND_OPTION_NAMES, type BackgroundOptions, toListenerForm } from './listener-options.js';

/** Which events a consumer accepts, and how it processes them. */
export interface InboxConsumerOptions {
  /** Stores the handler's result, at most 1 MiB of JSON, and returns it for duplicates. Default false. */
  readonly keepResult?: boolean;
  /** How messages are verified and read, for example `stripeSource({ secret })`; default CloudEvents. */
  readonly source?: InboxSource | InboxSourceFactory;
  /** What to do with a numbered event that is older than an applied one. Default: keep it for an operator. */
  readonly onStale?: StalePolicy;
  /**
   * False lets a broker's event run while an earlier one of its aggregate runs or waits for a retry. Default true. A queue that
   * keeps no order across processes needs false or `'arrival-per-process'`, which runs events in the order in which each process receives them.
   */
  readonly ordered?: boolean | 'arrival-per-process';
  /** Accepted event classes or type names. Default: those of `@InboxEvent`, or all types without it. */
  readonly events?: readonly (EventClass | string)[];
  /**
   * For an HTTP route: stores the event in the outbox, responds, and leaves the method to the dispatcher, with its retries and
   * dead letters. It needs the `listeners` option of OutboxModule. Default false.
   */
  readonly background?: boolean | BackgroundOptions;
  /** Largest HTTP body of this route; 1 to 32 MiB. Default: `maxBodyBytes` of InboxModule, at most 32 MiB in the background. */
  readonly maxBodyBytes?: number;
  /** Injection token of the inbox's DataSource. Required only if there are several inboxes. */
  readonly dataSource?: InjectionToken;
}

const OPTION_NAMES: OptionNames<InboxConsumerOptions> = {
  keepResult: 'boolean',
  source: 'opaque',
  onStale: true,
  ordered: true,
  events: 'opaque',
  background: BACKGROUND_OPTION_NAMES,
  maxBodyBytes: true,
  dataSource: true,
};

export interface ConsumerDeclaration extends InboxConsumerOptions {
  readonly consumer: string;
  /** Set if the dispatcher calls the method. */
  readonly form?: ListenerForm | undefined;
}

/** One decorator on a member of a class, as it was written. */
export interface MemberDeclaration extends Pick<ConsumerDeclaration, 'consumer' | 'events' | 'source' | 'background'> {
  readonly decorator: '@Inbox' | '@OnOutboxEvent' | '@DurableHandler';
  readonly member: string | symbol;
}

/** Above GitHub's 25 MB. A background route stores such a body in one row, and holds several copies in memory. */
export const MAX_ROUTE_BYTES = 32 * 1_048_576;
const MISPLACED = {
  ...adviceFor(OPTION_NAMES, 'It belongs beside "background".'),
  ...adviceFor(BACKGROUND_OPTION_NAMES, 'It belongs inside "background".'),
};
const CONSUMER = Symbol('nestjs-transactional-outbox:inbox-consumer');
const MEMBERS = Symbol('nestjs-transactional-outbox:declared-members');

/**
 * Names the consumer for which a handler, or all guarded handlers of a controller, process events. Events are
 * deduplicated by this name, so a renamed consumer processes redelivered events again.
 *
 * @throws ConfigurationError at class definition unless the name has 1 to 100 characters.
 */
export function InboxConsumer(consumer: string, options: InboxConsumerOptions = {}): MethodDecorator & ClassDecorator {
  checkOptions(`@Inbox('${consumer}')`, options, OPTION_NAMES, MISPLACED);
  if (![undefined, true, false, 'arrival-per-process'].includes(options.ordered)) {
    throw new ConfigurationError(`@Inbox('${consumer}'): "ordered" must be true, false or 'arrival-per-process'.`);
  }
  return DeclareConsumer('@Inbox', consumer, options);
}

/** `@InboxConsumer` for options that another decorator has already checked for unknown names. */
export function DeclareConsumer(
  decorator: MemberDeclaration['decorator'],
  consumer: string,
  options: InboxConsumerOptions,
): MethodDecorator & ClassDecorator {
  return (target: object, member?: string | symbol, descriptor?: PropertyDescriptor) => {
    const where = member === undefined ? (target as { name?: string }).name : String(member);
    if (typeof consumer !== 'string' || consumer.trim() === '' || consumer.length > MAX_CONSUMER_CHARACTERS) {
      throw new ConfigurationError(
        `@InboxConsumer on ${where}: the name is ${JSON.stringify(consumer)}; it must have 1 to ${MAX_CONSUMER_CHARACTERS} characters.`,
      );
    }
    requireStalePolicy(consumer, options.onStale);
    wholeNumber(`@Inbox('${consumer}'): maxBodyBytes`, options.maxBodyBytes, 1, 1, MAX_ROUTE_BYTES);
    const method = descriptor?.value as object | undefined;
    // A listener keeps its options if it is declared again, for example as a route.
    const form = backgroundForm(consumer, options) ?? (method && findConsumer(method)?.form);
    Reflect.defineMetadata(CONSUMER, { form, ...options, consumer } satisfies ConsumerDeclaration, method ?? target);
    if (member === undefined) return;
    const declared: MemberDeclaration = { ...options, decorator, member, consumer };
    Reflect.defineMetadata(MEMBERS, [...memberDeclarationsOf(target), declared], target);
  };
}

/** Combines `@UseGuards(InboxGuard)` and `@InboxConsumer`. */
export function Inbox(consumer: string, options?: InboxConsumerOptions): MethodDecorator & ClassDecorator {
  return applyDecorators(UseGuards(InboxGuard), InboxConsumer(consumer, options));
}

/** The `@InboxConsumer` declaration of this method or class, including one that the class inherits. */
export function findConsumer(target: object): ConsumerDeclaration | undefined {
  return Reflect.getMetadata(CONSUMER, target) as ConsumerDeclaration | undefined;
}

/**
 * The declarations on the own members of a prototype, or on the static members of a class, from the lowest decorator up.
 * Unlike the metadata of a method, they remain when other code replaces the method.
 */
export function memberDeclarationsOf(target: object): readonly MemberDeclaration[] {
  return Reflect.getOwnMetadata(MEMBERS, target) ?? [];
}

function backgroundForm(consumer: string, options: InboxConsumerOptions): ListenerForm | undefined {
  const { background, keepResult, onStale } = options;
  if (background === undefined || background === false) return undefined;
  const where = `@Inbox('${consumer}')`;
  if (background !== true && (typeof background !== 'object' || background === null)) {
    throw new ConfigurationError(
      `${where}: "background" must be true, or an object with "transaction" and settings of a destination.`,
    );
  }
  if (options.ordered !== undefined) throw new ConfigurationError(`${where}: "ordered" belongs inside "background".`);
  if (keepResult) {
    throw new ConfigurationError(
      `${where}: "keepResult" cannot be combined with "background", which responds before the method runs.`,
    );
  }
  return toListenerForm(where, { ...(background === true ? {} : background), onStale });
}
