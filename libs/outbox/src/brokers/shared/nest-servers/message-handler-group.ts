import { AsyncLocalStorage } from 'node:async_hooks';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import { catchError, defaultIfEmpty, finalize, from, map, mergeAll, type Observable, of, throwError } from 'rxjs';
import type { ReceivedEvent } from '../../../core/event/envelope.js';
import type { HandlerAttempt } from '../../../core/event/handlers.js';
import { staleReasonOf } from '../../../core/event/out-of-order.js';
import type { ApplyEvent } from '../../../core/inbox/apply-event.js';
import type { HandlerFailure } from '../../../core/inbox/failure.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { attachMessages, InboundMessage, type Outcome, type Sender } from '../../../core/inbox/inbound-message.js';
import type { InboxSource } from '../../../core/inbox/inbox-source.js';
import { noteOutsideError, valuesOf } from '../../../core/inbox/nest/inbox.interceptor.js';
import { runIsolated } from '../../../core/support/background.js';
import { NonRetryableError, RetryLaterError } from '../../../core/support/errors.js';
import { describeError } from '../../../core/support/log-text.js';
import { isObservable } from '../../../core/transaction/refuse-lazy-result.js';
import { withExactNumbers } from '../../../formats/message.js';
import type { AggregateQueues } from '../aggregate-queues.js';
import { AttemptWatch } from '../attempt-watch.js';
import { type BrokerMessage, HANDOVER_MS, readBrokerMessage, trySettle } from '../broker-message.js';
import { type NoteSkip, RetryLoop } from '../retry-loop.js';

/** A handler with its guards, interceptors and filters. Nest links the event handlers of one pattern through `next`. */
export type NestHandler = ((...args: unknown[]) => Promise<unknown>) & { next?: unknown };

export interface GroupMember {
  readonly call: NestHandler;
  /** False for `@MessagePattern`. */
  readonly isEvent: boolean;
  /** Empty for a handler without the inbox. An inherited method lists all its subclasses, which look alike here. */
  readonly guarded: readonly GuardedHandler[];
}

type Values = readonly unknown[];

/** For a message with several handlers: the one whose guards, interceptors or method are running. */
const CALLED_MEMBER = new AsyncLocalStorage<GroupMember>();

/**
 * The handlers of one message, at least one of which uses the inbox. They are called one by one instead of through Nest's
 * chain, so that a handler without the inbox runs once for each delivery, and cannot delay or fail the others.
 */
export class MessageHandlerGroup {
  private readonly handlers: readonly [GuardedHandler, ...GuardedHandler[]];

  constructor(
    private readonly members: readonly GroupMember[],
    private readonly queues: AggregateQueues,
    private readonly noteSkip: NoteSkip,
  ) {
    const handlers = new Set(members.flatMap(({ guarded }) => guarded));
    this.handlers = [...handlers] as [GuardedHandler, ...GuardedHandler[]]; // at least one member is guarded
    for (const { call } of members) call.next = undefined;
  }

  /** Handles a `@MessagePattern` request. Unlike an event, a request has only one handler. */
  reply(broker: BrokerMessage, call: NestHandler, [data, context, ...others]: Values): Promise<unknown> {
    const handler = this.handlers.at(-1) ?? this.handlers[0];
    const request = new BrokerRequest(broker, handler, this.noteSkip);
    attachMessages(Object(context), [request.message]);
    const input = handler.source ? withExactNumbers(data, broker.raw().body) : data;
    return request.reply(() => runIsolated(() => call(input, context, ...others)));
  }

  /** Emits the results of the handlers after the message is settled. */
  receiveEvent(broker: BrokerMessage, [data, context, ...others]: Values): Observable<unknown> {
    const unguarded = broker.isOnlyForInbox ? [] : this.members.filter(({ guarded }) => guarded.length === 0);
    const isShared = this.members.length > 1;
    // A call from an unknown async context may belong to any handler.
    const callers = (): readonly GuardedHandler[] => (isShared && CALLED_MEMBER.getStore()?.guarded) || this.handlers;
    const noteSkip = unguarded.length > 0 ? undefined : this.noteSkip;
    const loop = new RetryLoop(broker, this.handlers, this.queues, noteSkip, callers);
    attachMessages(Object(context), loop.messages);
    const call = (member: GroupMember, args: Values): Promise<Values> =>
      isShared ? CALLED_MEMBER.run(member, callWithEvent, member, loop, args) : callWithEvent(member, loop, args);
    const callAll = (members: readonly GroupMember[], input: unknown): Promise<Values> =>
      valuesOfAll(members.map((member) => call(member, [input, context, ...others])));

    let unguardedValues: Promise<Values> | undefined;
    const guardedValues = loop.run(data, (input) => {
      unguardedValues ??= handledLater(callAll(unguarded, input).finally(() => loop.others.end()));
      const due = this.members.filter(({ guarded }) => guarded.some((handler) => loop.isDue(handler)));
      return callAll(due, input);
    });
    const values = guardedValues.then(async (first = []) => [...first, ...((await unguardedValues) ?? [])]);
    return from(handledLater(values)).pipe(mergeAll(), defaultIfEmpty(undefined));
  }
}

/** A `@MessagePattern` handler has no BrokerErrorFilter, which would hide errors from callers, so this does its work. */
async function callWithEvent({ call, isEvent, guarded }: GroupMember, loop: RetryLoop, args: Values): Promise<Values> {
  try {
    return await valuesOf(await call(...args));
  } catch (error) {
    if (isEvent || guarded[0] === undefined) throw error;
    const messages = loop.messages.filter(({ handler }) => guarded.includes(handler));
    noteOutsideError(messages, guarded[0].where, error);
    return [];
  }
}

/** Waits for every call before it reports a failure. */
async function valuesOfAll(calls: readonly Promise<Values>[]): Promise<Values> {
  await Promise.allSettled(calls);
  return (await Promise.all(calls)).flat();
}

/** Prevents an unhandled rejection. The server receives the error when it subscribes. */
function handledLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}

const NOT_PROCESSED = {
  status: 'error',
  message: 'The event was not processed, and a filter or interceptor discarded the cause.',
};

/**
 * A request to a `@MessagePattern` handler. The caller decides whether to retry, so the message is always accepted and
 * never parked. The caller treats any normal reply as delivered, so an unprocessed event gets an error reply.
 */
class BrokerRequest implements Sender {
  readonly message: InboundMessage;
  readonly apply: ApplyEvent;
  private readonly attempts: AttemptWatch;
  private acknowledgement: Promise<void> | undefined;
  /** The reply for a NonRetryableError or RetryLaterError, which Nest would report as "Internal server error". */
  private errorReply: object | undefined;

  constructor(
    private readonly broker: BrokerMessage,
    private readonly handler: GuardedHandler,
    private readonly noteSkip: NoteSkip,
  ) {
    const attempts = new AttemptWatch(handler.inbox, broker);
    this.attempts = attempts;
    this.apply = (...args) => {
      // An interceptor can retry a failed run, whose signal has ended with the acknowledgement.
      if (this.acknowledgement !== undefined) attempts.begin();
      return attempts.apply(...args);
    };
    this.message = new InboundMessage(handler, this);
    broker.reserve?.({
      health: handler.inbox.health,
      noteRequest: (request) => attempts.reject(request === 'accept' ? [] : [handler]),
      takeSignal: () => attempts.takeSignal(),
    });
  }

  /** @param callHandler calls the handler with its guards, interceptors, pipes and filters. */
  async reply(callHandler: () => Promise<unknown>): Promise<unknown> {
    let reply: unknown;
    try {
      reply = await callHandler();
    } catch (error) {
      this.acceptIfStopped();
      throw error;
    }
    return (isObservable(reply) ? reply : of(reply)).pipe(
      defaultIfEmpty(undefined),
      map((value) => this.requireProcessed(value)),
      catchError((error: unknown) => throwError(() => this.errorReply ?? error)),
      finalize(() => this.acceptIfStopped()),
    );
  }

  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent> {
    return readBrokerMessage(this.broker.raw(), source);
  }

  async attemptOf(): Promise<HandlerAttempt> {
    return { number: undefined, signal: this.attempts.takeSignal() };
  }

  succeed(outcome: Outcome): Promise<void> {
    if (outcome === 'ignored') {
      this.handler.inbox.health.countIgnored();
      this.noteSkip(String(this.message.ignoredType), this.broker.raw().source);
    }
    return this.accept();
  }

  async fail(failure: HandlerFailure): Promise<never> {
    const excused = this.handler.inbox.shutdown.excuse(this.attempts.attribute(failure)).error;
    // The caller is asked to retry a failure that the shutdown caused.
    const error = excused === failure.error ? excused : new RetryLaterError(describeError(excused), HANDOVER_MS);
    if (error instanceof NonRetryableError || error instanceof RetryLaterError) {
      const delay = error instanceof RetryLaterError ? { delayMs: error.delayMs } : {};
      this.errorReply = {
        status: 'error',
        code: error.code,
        message: error.message,
        ...delay,
        ...staleReasonOf(error),
      };
    }
    await this.accept();
    throw failure.error;
  }

  /** Throws for an unprocessed event, unless the method has its own filter, which may report success on purpose. */
  private requireProcessed(reply: unknown): unknown {
    if (this.message.state === 'settled') return reply;
    if (Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, this.handler.method)) return reply;
    throw reply || NOT_PROCESSED;
  }

  /**
   * Accepts a message that never reached the inbox. If an interceptor replied before the handler finished, as on a
   * timeout, the message is accepted when the handler ends.
   */
  private acceptIfStopped(): void {
    if (!this.message.hasReachedInbox) void this.accept();
  }

  private accept(): Promise<void> {
    this.attempts.end();
    this.acknowledgement ??= trySettle(this.broker, () => this.broker.accept?.());
    return this.acknowledgement;
  }
}
