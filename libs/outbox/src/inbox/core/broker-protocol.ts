import { type ExecutionContext, Logger } from '@nestjs/common';
import { ConfigurationError, describeError, RetryLaterError } from '../../errors/index.js';
import type { HandlerAttempt, ReceivedEvent } from '../../event/index.js';
import { logLine } from '../../runtime/index.js';
import { inProcessSource } from '../adapters/in-process/in-process-context.js';
import { turnOf } from '../nest/servers/ordered-server.js';
import { closeRequest, noteRequestError } from '../nest/servers/request-replies.js';
import type { InboxSource } from '../sources/inbox-source.js';
import { readMessage } from '../sources/read-message.js';
import { readWithSource } from '../sources/read-with-source.js';
import type { ConsumerHealth } from './consumer-health.js';
import type { GuardedHandler } from './guarded-handler.js';
import type { Arrival, HandlerCall, InboundProtocol } from './inbound-protocol.js';
import type { InboxResult } from './inbox-message.js';
import type { InboxShutdown } from './inbox-shutdown.js';
import { type MessageHold, TryAgain } from './message-hold.js';
import { type MessageSource, reservationOf } from './message-source.js';
import { positionOf } from './order/position.js';
import type { FailedMessages } from './parking/failed-messages.js';
import { keepsPlace, type Refusal } from './refusal.js';

/** The longest redelivery delay of a message that a closing process leaves to another one. */
const HANDOVER_MS = 5000;
/** For a message that returns to its broker when the channel closes. An earlier return would bring it back here. */
const UNTIL_CLOSED_MS = 3_600_000;

/** A message that several handlers take is settled when the last of them has decided. */
interface Settling {
  undecided: number;
  /** How many handlers do not take its type. */
  ignoredBy: number;
  againMs: number | undefined;
}

/**
 * Events from the brokers of Nest's microservices. A message is accepted after the commit of the last handler that takes
 * it; one that failed comes again, or is parked and accepted. The guard lets every message in, because a broker takes a
 * refusal for a failure and delivers a broken message without end.
 */
export class BrokerProtocol implements InboundProtocol {
  readonly refusesAtTheDoor = false;
  private readonly logger = new Logger('Inbox');
  private readonly settling = new WeakMap<object, Settling>();

  constructor(
    private readonly sources: readonly MessageSource[],
    private readonly failures: FailedMessages,
    private readonly health: ConsumerHealth,
    private readonly held: MessageHold,
    private readonly shutdown: InboxShutdown,
  ) {}

  read(context: ExecutionContext, format?: InboxSource): ReceivedEvent | Promise<ReceivedEvent> {
    const rpc = context.switchToRpc();
    const message = rpc.getContext<object>();
    const source = this.sourceOf(message);
    if (source.event !== undefined) return source.event(message);
    const raw = source.raw(message, rpc.getData());
    return format === undefined ? readMessage(raw) : readWithSource(format, raw);
  }

  async attempt(context: ExecutionContext, call: HandlerCall): Promise<HandlerAttempt> {
    const message = context.switchToRpc().getContext<object>();
    const source = this.sourceOf(message);
    if (source.attempt !== undefined) return source.attempt(message);
    const number = call.handler.answersRequests ? undefined : await this.failures.attemptNumber(call);
    return { number, signal: this.held.signalOf(source, message) };
  }

  repeat(handler: GuardedHandler, callHandler: () => Promise<unknown>, arrival?: Arrival): Promise<unknown> {
    if (arrival === undefined || handler.answersRequests) return this.held.repeat(handler, callHandler);
    const message = arrival.context.switchToRpc().getContext<object>();
    const source = this.sourceOf(message);
    const attempt = (): Promise<unknown> => {
      if (!source.redelivers || !this.shutdown.signal.aborted) return this.shutdown.track(callHandler());
      return this.decide(arrival.context, handler, source.revoked?.(message) ? UNTIL_CLOSED_MS : HANDOVER_MS);
    };
    const position = positionOf(arrival.event);
    if (position === undefined || !needsQueue(source, message)) return this.held.repeat(handler, attempt);
    return this.held.repeatInOrder(handler, attempt, {
      position,
      signal: this.held.signalOf(source, message),
      idle: (wait) => source.idle?.(message, wait),
      release: () => this.decide(arrival.context, handler, HANDOVER_MS),
    });
  }

  async ignore(context: ExecutionContext, handler: GuardedHandler): Promise<void> {
    const message = context.switchToRpc().getContext<object>();
    const settling = this.settlingOf(message, handler);
    closeRequest(message);
    settling.ignoredBy += 1;
    if (settling.ignoredBy === handler.takersOfItsPattern) this.health.countIgnored();
    await this.decide(context, handler, undefined);
  }

  async settle(context: ExecutionContext, handler: GuardedHandler, result: InboxResult<unknown>): Promise<unknown> {
    const message = context.switchToRpc().getContext<object>();
    closeRequest(message);
    this.health.databaseResponded(handler.consumer);
    this.sourceOf(message).settled?.(message, result.outcome);
    await this.decide(context, handler, undefined);
    return result.result;
  }

  /** @throws the error itself where somebody waits for an answer: he tries again, if he wants to. */
  async refuse(context: ExecutionContext, refusal: Refusal): Promise<unknown> {
    const { error, handler } = refusal;
    const rpc = context.switchToRpc();
    const message = rpc.getContext<object>();
    if (handler.answersRequests) {
      noteRequestError(message, this.replyError(message, refusal));
      await this.decide(context, handler, undefined);
      throw error;
    }
    const source = this.sourceOf(message);
    const failure = source.redelivers ? this.shutdown.excuse(refusal, source.closing?.(message)) : refusal;
    const verdict = await this.failures.decide(failure, source.raw(message, rpc.getData()), source.redelivers);
    if (verdict.kind === 'parked') return this.decide(context, handler, undefined);
    const { reason, delayMs } = verdict;
    const release = (): Promise<void> => this.decide(context, handler, delayMs);
    if (!source.holds?.(message, reason) && !(keepsPlace(refusal) && needsQueue(source, message))) return release();
    // During an outage the slot stays taken, because other messages would fail too.
    if (reason === 'outage') return new TryAgain(this.held.wait(delayMs, source.closing?.(message)), release);
    if (turnOf(message) !== undefined) return release();
    return new TryAgain(this.held.idle(delayMs, source, message), () =>
      this.decide(context, handler, Math.min(delayMs, HANDOVER_MS)),
    );
  }

  /** The dispatcher decides about the failure of a listener. Any other sender is asked to retry one that shutdown caused. */
  private replyError(message: object, refusal: Refusal): unknown {
    if (inProcessSource.isSourceOf(message)) return refusal.error;
    const { error } = this.shutdown.excuse(refusal);
    return error === refusal.error ? error : new RetryLaterError(describeError(error), HANDOVER_MS);
  }

  /** @param againMs undefined when the handler is through with the message. */
  private async decide(context: ExecutionContext, handler: GuardedHandler, againMs: number | undefined): Promise<void> {
    const message = context.switchToRpc().getContext<object>();
    const settling = this.settlingOf(message, handler);
    settling.undecided -= 1;
    if (againMs !== undefined) settling.againMs = Math.max(againMs, settling.againMs ?? 0);
    if (settling.undecided > 0) return;
    const turn = turnOf(message);
    if (turn !== undefined && settling.againMs !== undefined) {
      turn.retryInMs = settling.againMs;
      this.settling.delete(message);
      return;
    }
    const source = this.sourceOf(message);
    try {
      if (settling.againMs === undefined) await source.accept?.(message);
      else await source.deliverAgain?.(message, settling.againMs);
    } catch (error) {
      // Everything is committed; the message comes again, and will be known then.
      this.logger.warn(
        logLine('acknowledgement failed, the message will be redelivered', {
          source: source.name,
          error: describeError(error),
        }),
      );
    }
  }

  private settlingOf(message: object, { takersOfItsPattern }: GuardedHandler): Settling {
    const settling = this.settling.get(message) ?? { undecided: takersOfItsPattern, ignoredBy: 0, againMs: undefined };
    this.settling.set(message, settling);
    return settling;
  }

  private sourceOf(context: object): MessageSource {
    const source = this.sources.find((one) => one.isSourceOf(context));
    if (source !== undefined) return source;
    throw new ConfigurationError(
      `InboxGuard does not support the context ${context.constructor.name}. It supports ${this.sources.map(({ name }) => name).join(', ')}.`,
    );
  }
}

/** Whether an ordered message can wait in this process, and its server has not queued it already. */
function needsQueue(source: MessageSource, message: object): boolean {
  return turnOf(message) === undefined && reservationOf(source, message) !== undefined;
}
