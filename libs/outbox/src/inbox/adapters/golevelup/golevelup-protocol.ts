import { type ExecutionContext, Logger } from '@nestjs/common';
import { DeliveryError } from '../../../errors/index.js';
import type { HandlerAttempt, ReceivedEvent } from '../../../event/index.js';
import { logLine, pause } from '../../../runtime/index.js';
import type { ConsumerHealth } from '../../core/consumer-health.js';
import type { GuardedHandler } from '../../core/guarded-handler.js';
import type { Arrival, HandlerCall, InboundProtocol } from '../../core/inbound-protocol.js';
import type { InboxResult } from '../../core/inbox-message.js';
import type { InboxShutdown } from '../../core/inbox-shutdown.js';
import { type MessageHold, TryAgain } from '../../core/message-hold.js';
import { positionOf } from '../../core/order/position.js';
import type { FailedMessages } from '../../core/parking/failed-messages.js';
import { keepsPlace, type Refusal } from '../../core/refusal.js';
import { type AmqpMessage, isNearDeliveryLimit, toRawMessage } from '../../formats/amqp-message.js';
import type { InboxSource } from '../../sources/inbox-source.js';
import { readMessage } from '../../sources/read-message.js';
import { readWithSource } from '../../sources/read-with-source.js';

/** How long a message that has to come again is held at most while the application stops: its end waits for it. */
const HOLD_WHILE_STOPPING_MS = 1000;

/** The `Nack` of golevelup, with which a handler says that it has not processed the message. */
interface Nack {
  readonly requeue: boolean;
}

/** Undoes what the handler did. */
class HandedBack extends DeliveryError {
  constructor(readonly nack: Nack) {
    super('the handler returned a Nack');
  }
}

/**
 * Messages of `@RabbitSubscribe` handlers of `@golevelup/nestjs-rabbitmq`, which settles them by itself: it acknowledges
 * when the handler's promise resolves, that is after the commit, and gives a message back as soon as the promise rejects.
 * So a message that has to come again later is held here until then. The guard lets every message in, because a refusal
 * would be delivered without end.
 */
export class GolevelupProtocol implements InboundProtocol {
  readonly refusesAtTheDoor = false;
  private readonly logger = new Logger('Inbox');

  constructor(
    private readonly failures: FailedMessages,
    private readonly health: ConsumerHealth,
    private readonly held: MessageHold,
    private readonly shutdown: InboxShutdown,
  ) {}

  read(context: ExecutionContext, format?: InboxSource): ReceivedEvent | Promise<ReceivedEvent> {
    const raw = toRawMessage(messageOf(context));
    return format === undefined ? readMessage(raw) : readWithSource(format, raw);
  }

  async attempt(_: ExecutionContext, call: HandlerCall): Promise<HandlerAttempt> {
    return { number: await this.failures.attemptNumber(call), signal: this.held.signal() };
  }

  requireDone(answer: unknown): void {
    if (isNack(answer)) throw new HandedBack(answer);
  }

  repeat(handler: GuardedHandler, callHandler: () => Promise<unknown>, arrival?: Arrival): Promise<unknown> {
    const release = async (): Promise<never> => {
      // Until the consumer is cancelled, a returned message comes back here, and each return counts as a delivery.
      await this.shutdown.untilModulesAreDestroyed();
      await pause(HOLD_WHILE_STOPPING_MS);
      throw new DeliveryError('The application is closing, so the message returns to its queue.');
    };
    const attempt = (): Promise<unknown> =>
      this.shutdown.signal.aborted ? release() : this.shutdown.track(callHandler());
    const position = positionOf(arrival?.event);
    if (position === undefined) return this.held.repeat(handler, attempt);
    return this.held.repeatInOrder(handler, attempt, { position, signal: this.held.signal(), release });
  }

  ignore(): void {
    this.health.countIgnored();
  }

  settle(_: ExecutionContext, { consumer }: GuardedHandler, { result }: InboxResult<unknown>): unknown {
    this.health.databaseResponded(consumer);
    return result;
  }

  /** @throws the error itself when the message has to come again. */
  async refuse(context: ExecutionContext, refusal: Refusal): Promise<unknown> {
    const { error, handler, event } = refusal;
    if (error instanceof HandedBack && !error.nack.requeue) {
      this.logger.warn(logLine('message rejected by its handler', { consumer: handler.consumer, message: event?.id }));
      return error.nack;
    }
    const verdict = await this.failures.decide(this.shutdown.excuse(refusal), toRawMessage(messageOf(context)), true);
    if (verdict.kind === 'parked') return undefined;
    const release = async (): Promise<never> => {
      // What is given back while the application stops may be delivered to it once more, and must not spin then.
      await pause(Math.min(verdict.delayMs, HOLD_WHILE_STOPPING_MS));
      throw error;
    };
    const due = this.held.wait(verdict.delayMs);
    if (keepsPlace(refusal) || verdict.reason !== 'failure' || isNearDeliveryLimit(messageOf(context)))
      return new TryAgain(due, release);
    if (await due) throw error;
    return release();
  }
}

/** Handlers are called with the body, the message and its headers. */
function messageOf(context: ExecutionContext): AmqpMessage {
  return context.getArgByIndex<AmqpMessage>(1);
}

function isNack(answer: unknown): answer is Nack {
  return typeof answer === 'object' && answer?.constructor?.name === 'Nack' && 'requeue' in answer;
}
