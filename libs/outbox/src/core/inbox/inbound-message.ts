import { isNativeError } from 'node:util/types';
import type { Observable } from 'rxjs';
import type { EntityManager } from 'typeorm';
import { describeUnknownType, type ReceivedEvent } from '../event/envelope.js';
import type { HandlerAttempt } from '../event/handlers.js';
import { isObject } from '../event/json.js';
import {
  ConfigurationError,
  DeliveryError,
  InboxRefusedError,
  RetryLaterError,
  TransactionNotCommittedError,
} from '../support/errors.js';
import { describeError } from '../support/log-text.js';
import { commitCheckOf, isTestTransaction, rollbackCheckOf, rollbackOf } from '../transaction/outer-transaction.js';
import {
  type ApplyEvent,
  applyInTransaction,
  DEPLOYMENT_RETRY_MS,
  failUnlessDuplicate,
  type HandlerInput,
} from './apply-event.js';
import { DatabaseOutageError, type HandlerFailure, logFailure, type Retry } from './failure.js';
import type { GuardedHandler, InboxServices } from './guarded-handler.js';
import type { InboxResult } from './inbox-message.js';
import { declaredTypeOf, type InboxSource, isRealType } from './inbox-source.js';
import { MethodCalls } from './method-calls.js';
import 'reflect-metadata';
import type { ExecutionContext } from '@nestjs/common';

/** How a message ended for its handler, unless it failed. */
export type Outcome = 'processed' | 'duplicate' | 'ignored';

/** For a protocol in which a handler can report a failure through its response, without throwing. */
export interface ResponseWatch {
  handlerBegins(message: InboundMessage, manager: EntityManager): void;
  /** Called when the handler has returned. True rolls its transaction back. */
  reportsFailure(message: InboundMessage): boolean;
}

/** What a message needs from the protocol that brought it. Each adapter provides one. */
export interface Sender {
  /** Whether an event of a type that the handler does not take is rejected. Otherwise it is ignored. */
  readonly rejectsOtherTypes?: boolean;
  /** Whether the sender has its own timeout, so that a slow handler does not concern the health check. */
  readonly hasTimeout?: boolean;
  /** Whether the sender is told of a rejection with an HTTP status. */
  readonly isHttp?: boolean;
  /** Whether the message stands for several events, of which `read` returns the first. */
  readonly isBatch?: boolean;
  /** Replaces the transaction of one event: for a batch, a listener without a transaction, or a background route. */
  readonly apply?: ApplyEvent | undefined;
  readonly watch?: ResponseWatch;

  /**
   * Authenticates and parses the message. Returns a promise only if the source verifies asynchronously.
   *
   * @throws InboxRefusedError if it can never be taken, InboxUnavailableError if it cannot be taken now.
   */
  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent>;

  /** Throws the rejection from the guard. Set only if the protocol can respond before the interceptors run. */
  rejectInGuard?(failure: HandlerFailure): never;

  /** Resolves when the transaction may begin, or with a retry if it must not. */
  waitForTurn?(event: ReceivedEvent): Promise<Retry | undefined>;

  /** The value of `@InboxAttempt()`. */
  attemptOf(handler: GuardedHandler, event: ReceivedEvent, manager: () => EntityManager): Promise<HandlerAttempt>;

  /** Called after the commit, or for an ignored event. */
  succeed?(outcome: Outcome): void | Promise<void>;

  /** Throws so that the sender keeps the event, or resolves with a retry, or parks the message and resolves without one. */
  fail(failure: HandlerFailure, inbox: InboxServices): Promise<Retry | undefined>;
}

type MessageState =
  | 'arrived'
  | 'verifying'
  | 'looking up'
  | 'admitted'
  | 'ignored'
  | 'rejected'
  | 'processing'
  | 'waiting'
  | 'declined'
  | 'settled';

/**
 * One message on its way to one handler, whichever protocol brought it. It is settled only after the commit, or when there
 * is nothing to commit.
 *
 * arrived:    an adapter has created it. The application's guards are running; InboxGuard then calls `admit()`.
 * verifying:  its source is checking the signature asynchronously.
 * looking up: it is an event that would be rejected, and the inbox is reading whether it is a duplicate.
 * admitted:   it is an authentic event that the handler takes, or a duplicate.
 * ignored:    it is an event of another type.
 * rejected:   it cannot be read or is not authentic.
 * processing: `process()` has been called in one of the five previous states. An admitted event runs in its transaction.
 * waiting:    it failed, and a broker's RetryLoop has it. `arriveAgain()` starts the next attempt.
 * declined:   its handler has set an error status, and was rolled back.
 * settled:    it was processed, recognized as a duplicate, ignored or parked.
 *
 * A failure that is thrown to a waiting caller leads back to the state before `processing`, so an interceptor can retry.
 */
export class InboundMessage {
  state: MessageState = 'arrived';
  /** Set once the message is `admitted`. */
  event: ReceivedEvent | undefined;
  /** Set when the message is `ignored`. */
  ignoredType: string | undefined;
  /** Set when the message is `rejected`. */
  rejection: HandlerFailure | undefined;
  /** Set when the message is `waiting`. */
  retry: Retry | undefined;
  /** Set when the message is `settled`, unless it was parked. */
  outcome: Outcome | undefined;
  /** What a guard or interceptor of the application threw before `process()`. */
  stoppedBy: unknown;
  /** Whether the handler ran in a transaction of the application, such as an interceptor's, which commits later. */
  isJoined = false;
  /** False once an outer interceptor, such as a timeout, no longer waits for the handler. */
  isAwaited = true;
  /** Whether the application's global guards and interceptors apply to its handler. Known only for a broker's message. */
  hasMetGlobalEnhancers = false;

  /** Resolves when the message is no longer `verifying` or `looking up`. It never rejects. */
  classification: Promise<void> | undefined;

  /** Those of the latest attempt. */
  private methodCalls: MethodCalls | undefined;
  private rollback: ReturnType<typeof rollbackOf> | undefined;
  private checkRollback: ReturnType<typeof rollbackCheckOf> | undefined;
  private isSettledForRedrive: (() => boolean) | undefined;
  private isVerified = false;
  private processing: Promise<unknown> | undefined;
  private applyEvent: ApplyEvent;
  /** Set while the handler runs. */
  private input: HandlerInput | undefined;

  constructor(
    readonly handler: GuardedHandler,
    readonly sender: Sender,
  ) {
    this.applyEvent = sender.apply ?? applyInTransaction;
  }

  /** Whether `process()` has been called for the current attempt. */
  get hasReachedInbox(): boolean {
    return this.processing !== undefined;
  }

  /** Reads the message. It never throws: the result is in `state`. */
  admit(): void {
    if (this.state !== 'arrived') return;
    try {
      const event = this.sender.read(this.source());
      if (event instanceof Promise) {
        this.state = 'verifying';
        this.classification = event.then(
          (verified) => this.classify(verified),
          (error: unknown) => this.classifyUnreadable(error),
        );
      } else {
        this.classification = this.classify(event);
      }
    } catch (error) {
      this.classifyUnreadable(error);
    }
  }

  /** Rejects the message, unless it is a duplicate. @param event what is known of it, if it could be read. */
  refuse(error: Error, event: ReceivedEvent | undefined): void {
    if (event === undefined) this.reject(error);
    else this.classification = this.rejectUnlessDuplicate(error, event, event);
  }

  /**
   * Records an admitted event and calls the handler in one transaction, then tells the sender. A second call joins the first.
   *
   * @returns the handler's result, or the kept result of a duplicate.
   * @throws the error that `Sender.fail` throws for a failure.
   */
  process(callHandler: () => Promise<unknown>): Promise<unknown> {
    this.processing ??= this.processOnce(callHandler);
    return this.processing;
  }

  /** Like `process()`, but an event that is not a duplicate fails with this error, before its upcast and validation. */
  abandon(error: Error): Promise<unknown> {
    this.applyEvent = failUnlessDuplicate(error);
    return this.process(() => Promise.reject(error));
  }

  /**
   * Call it after the interceptors. Fails a processed message whose joined transaction was rolled back after all.
   *
   * @param options.isRedrive a test may have called it, with fake timers or inside its own transaction. Only another open one is then waited for.
   */
  async confirmCommit({ isRedrive = false } = {}): Promise<void> {
    if (this.outcome !== 'processed') return;
    const undone = isRedrive ? this.checkRollback?.() : undefined;
    const rollback = undone ?? (isRedrive && this.isSettledForRedrive?.() ? undefined : await this.rollback);
    if (rollback === undefined) return;
    const { handler, event } = this;
    const error = new TransactionNotCommittedError(
      `${handler.where} ran in the transaction of an interceptor, which was rolled back.`,
      rollback.cause,
    );
    this.outcome = undefined;
    await this.fail({ error, handler, event });
  }

  /** Observes the method behind its interceptors, so that they cannot hide its failure. */
  trackMethod(method: Observable<unknown>): Observable<unknown> {
    return this.methodCalls?.track(method) ?? method;
  }

  arriveAgain(): void {
    this.state = 'arrived';
    this.event = undefined;
    this.rejection = undefined;
    this.retry = undefined;
    this.stoppedBy = undefined;
    this.processing = undefined;
  }

  /** What the parameter decorators provide. @throws ConfigurationError outside the handler. */
  requireInput<Name extends keyof HandlerInput>(name: Name): NonNullable<HandlerInput[Name]> {
    return this.input?.[name] ?? this.throwNotRunning();
  }

  /** The value of `@InboxAttempt()`. @throws ConfigurationError outside the handler. */
  requireAttempt(): Promise<HandlerAttempt> {
    return this.sender.attemptOf(this.handler, this.event ?? this.throwNotRunning(), () =>
      this.requireInput('manager'),
    );
  }

  /** A retry parses again, because the handler may have changed the event. It skips `verify`: signatures expire. */
  private source(): InboxSource | undefined {
    const source = this.handler.source?.();
    return source && this.isVerified ? { read: (message) => source.read(message) } : source;
  }

  /** Returns a promise only for an event that the handler neither takes nor ignores. */
  private classify(event: ReceivedEvent): Promise<void> | undefined {
    this.isVerified = true;
    const { types, consumer } = this.handler;
    if (types === undefined || types.has(event.type)) {
      this.state = 'admitted';
      this.event = event;
    } else if (this.sender.rejectsOtherTypes && this.sender.isHttp) {
      const error = new RetryLaterError(describeUnknownType(event), DEPLOYMENT_RETRY_MS);
      return this.rejectUnlessDuplicate(error, event, event);
    } else if (this.sender.rejectsOtherTypes) {
      // A broker's message is parked without this type, for which a redrive would find no handler.
      return this.rejectUnlessDuplicate(otherTypeError(consumer, event.type), event);
    } else if (isRealType(event.type)) {
      this.ignore(event.type);
    } else {
      return this.rejectUnlessDuplicate(noTypeError(), event, event);
    }
    return undefined;
  }

  /** An event that has a record is a duplicate, whatever its type. @param shown see `reject()`. */
  private async rejectUnlessDuplicate(error: Error, event: ReceivedEvent, shown?: ReceivedEvent): Promise<void> {
    const { inbox, consumer } = this.handler;
    this.state = 'looking up';
    if (!(await inbox.service.hasProcessed({ consumer, event }))) return this.reject(error, shown);
    this.state = 'admitted';
    this.event = event;
    this.applyEvent = failUnlessDuplicate(error);
  }

  /** @param event for the log and the parked row. */
  private reject(error: unknown, event?: ReceivedEvent): void {
    this.state = 'rejected';
    this.rejection = { error, handler: this.handler, event };
    logFailure(this.rejection, { isHttp: this.sender.isHttp });
    this.handler.inbox.telemetry.refused(this.handler.consumer, error);
  }

  /** Rejects an unreadable message, or ignores it if it declares a type that the handler does not accept. */
  private classifyUnreadable(error: unknown): void {
    const type = declaredTypeOf(error);
    if (isRealType(type) && this.handler.types?.has(type) === false) this.ignore(type);
    else this.reject(error);
  }

  private ignore(type: string): void {
    this.state = 'ignored';
    this.ignoredType = type;
  }

  private async processOnce(callHandler: () => Promise<unknown>): Promise<unknown> {
    this.admit();
    await this.classification;
    const { state, event, rejection } = this;
    this.state = 'processing';
    try {
      if (rejection !== undefined) return await this.fail(rejection);
      if (event === undefined) return await this.succeed('ignored');
      const retry = this.sender.waitForTurn && (await this.sender.waitForTurn(event));
      if (retry !== undefined) return this.endAttempt(retry);
      return await this.apply(event, callHandler);
    } catch (error) {
      this.state = state;
      this.processing = undefined;
      throw error;
    }
  }

  private async apply(event: ReceivedEvent, callHandler: () => Promise<unknown>): Promise<unknown> {
    const { inbox, where, consumer } = this.handler;
    const endWatch = this.sender.hasTimeout ? undefined : inbox.health.watchForStall(where);
    this.isJoined = inbox.service.currentManager() !== undefined;
    let handlerError: unknown;
    let declined: { readonly result: unknown } | undefined;
    let events = [event];
    let applied: InboxResult<unknown>;
    try {
      applied = await this.applyEvent(this.handler, event, async (input) => {
        this.input = input;
        const calls = new MethodCalls();
        this.methodCalls = calls;
        const joined = this.isJoined ? input.manager : undefined;
        this.rollback = joined && rollbackOf(joined);
        this.checkRollback = joined && rollbackCheckOf(joined);
        this.isSettledForRedrive = joined && (isTestTransaction(joined) ? () => true : commitCheckOf(joined));
        events = [input.envelope].flat();
        if (input.manager) this.sender.watch?.handlerBegins(this, input.manager);
        try {
          const result = await callHandler();
          if (this.sender.watch?.reportsFailure(this)) {
            declined = { result };
            throw new DeliveryError(`${where} set an error status.`);
          }
          this.handler.checkResult?.(result);
          if (result instanceof Error || isNativeError(result)) throw result;
          calls.requireSuccess(where, { hasTransaction: input.manager !== undefined });
          refuseGenerator(where, result);
          return result;
        } catch (error) {
          handlerError = error;
          throw error;
        } finally {
          this.input = undefined;
        }
      });
    } catch (error) {
      if (declined !== undefined) {
        // An error would reach Nest's exception filters, which would replace the handler's response.
        this.state = 'declined';
        inbox.health.handlerReached(consumer);
        return declined.result;
      }
      const failure = { error, handler: this.handler, event, isFromHandler: error === handlerError };
      const { isBatch, isHttp } = this.sender;
      logFailure(isBatch ? { ...failure, event: undefined } : failure, { events, isHttp });
      this.reportToHealth(failure);
      return await this.fail(failure);
    } finally {
      endWatch?.();
    }
    inbox.health.databaseResponded(consumer);
    await this.succeed(applied.outcome);
    return applied.result;
  }

  private reportToHealth({ error, isFromHandler }: HandlerFailure): void {
    const { inbox, consumer } = this.handler;
    if (error instanceof DatabaseOutageError) {
      inbox.health.databaseRefused(consumer, describeError(error.cause), error.retryAfterSeconds * 1000);
    } else if (isFromHandler) {
      inbox.health.handlerReached(consumer);
    }
  }

  private succeed(outcome: Outcome): void | Promise<void> {
    this.state = 'settled';
    this.outcome = outcome;
    return this.sender.succeed?.(outcome);
  }

  private async fail(failure: HandlerFailure): Promise<void> {
    this.endAttempt(await this.sender.fail(failure, this.handler.inbox));
  }

  private endAttempt(retry: Retry | undefined): void {
    this.state = retry === undefined ? 'settled' : 'waiting';
    this.retry = retry;
  }

  private throwNotRunning(): never {
    throw new ConfigurationError(
      `${this.handler.where} was called without an inbox transaction and was not run. InboxModule must be imported at startup, not loaded lazily.`,
    );
  }
}

/** The startup cannot recognize a generator that a decorator wraps, or that is compiled for a target before ES2018. */
function refuseGenerator(where: string, result: unknown): void {
  if (!isObject(result) || !('next' in result && 'throw' in result)) return;
  throw new ConfigurationError(`${where} returned a generator, which nothing iterates. Use an ordinary async method.`);
}

function noTypeError(): InboxRefusedError {
  return new InboxRefusedError(
    'the message has no event type, and the handler accepts only certain types. With a source, return "type" from "map" or "read". For Debezium, add "type:header:eventType" to "table.fields.additional.placement".',
    400,
  );
}

function otherTypeError(consumer: string, type: string): InboxRefusedError {
  return new InboxRefusedError(
    `consumer "${consumer}" does not accept events of type ${JSON.stringify(type)} in this handler.`,
    422,
  );
}

const METHOD = Symbol('nestjs-transactional-outbox:method');

/**
 * Nest creates a new ExecutionContext for each guard, interceptor and parameter. They have one argument in common, the
 * carrier: the HTTP request, the `@Ctx()` value, or golevelup's AMQP message. It has one message for each of its handlers.
 */
const MESSAGES = new WeakMap<object, readonly InboundMessage[]>();

/** The carrier's position among the handler's arguments, for each type of ExecutionContext. */
const CARRIER_ARGUMENT: Readonly<Record<string, number>> = { http: 0, rpc: 1, rmq: 1 };

export function attachMessages(carrier: object, messages: readonly InboundMessage[]): void {
  MESSAGES.set(carrier, messages);
}

export function messagesOf(carrier: unknown): readonly InboundMessage[] {
  return MESSAGES.get(carrier as object) ?? []; // a WeakMap has no entry for a value that is not an object
}

/** The message for the handler that Nest is calling. Undefined if that handler is not guarded. */
export function messageOf(context: ExecutionContext): InboundMessage | undefined {
  const index = CARRIER_ARGUMENT[context.getType()];
  const messages = index === undefined ? [] : messagesOf(context.getArgByIndex(index));
  const controller = context.getClass();
  const method = context.getHandler();
  return messages.find(
    ({ handler }) =>
      handler.controller === controller && (handler.method === method || handler.method === methodOf(method)),
  );
}

/** Marks a method, so that `methodOf` can find it from a wrapper that has copied its metadata. */
export function rememberMethod(method: object): void {
  Reflect.defineMetadata(METHOD, method, method);
}

/** The method behind a handler. golevelup, for example, binds a method to its instance and copies its metadata. */
export function methodOf(handler: object): unknown {
  return Reflect.getMetadata(METHOD, handler) ?? handler;
}
