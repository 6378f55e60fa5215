import type { ConsumerHealth } from '../../../core/inbox/consumer-health.js';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { asThrownRefusal } from '../../../core/transaction/scope/unhandled-rejections.js';
import type { AmqpMessage } from '../../../formats/message.js';
import type { Reservation } from '../../shared/broker-message.js';

/** The members of an amqplib channel that are used here. */
export interface Channel
  extends Record<'ack' | 'nack' | 'reject', (message: AmqpMessage, ...flags: unknown[]) => unknown>,
    Record<'ackAll' | 'nackAll', (...flags: unknown[]) => unknown> {
  on(event: 'error' | 'close' | 'cancel', listener: (detail: unknown) => void): unknown;
  checkQueue(queue: string): Promise<unknown>;
  consume(queue: string, ...others: unknown[]): Promise<{ readonly consumerTag: string }>;
  cancel(consumerTag: string, ...others: unknown[]): Promise<unknown>;
  registerConsumer(consumerTag: string, onMessage: () => void): void;
}

/** A consumer's messages that wait for a retry, or for an earlier event. */
interface Waiting {
  readonly messages: Set<AmqpMessage>;
  endReport?: (() => void) | undefined;
}

const CHANNELS = new WeakMap<Channel, InboxChannel>();
/** By the `fields` of a message, which a shallow copy shares. */
const RESERVED = new WeakMap<object, Reservation>();
export const SETTLED = new WeakSet<object>();

/**
 * A channel that carries messages of inbox handlers. Application code cannot settle those, and a second acknowledgement of
 * any message is ignored, because it would close the channel. Health reports a prefetch that is full of waiting events.
 */
export class InboxChannel {
  private readonly waitingByTag = new Map<string | undefined, Waiting>();
  private readonly onClose: (() => void)[] = [];
  private isClosed = false;
  private hasRefused = false;

  /** Wraps the channel on the first call. @param prefetchCount the limit of each consumer; 0 if none is known. */
  static of(channel: Channel, health: ConsumerHealth, prefetchCount = 0): InboxChannel {
    const known = CHANNELS.get(channel) ?? new InboxChannel(channel, health, prefetchCount);
    CHANNELS.set(channel, known);
    return known;
  }

  private constructor(
    channel: Channel,
    private readonly health: ConsumerHealth,
    private readonly prefetchCount: number,
  ) {
    // A custom server may pass a wrapper of amqp-connection-manager, which lacks `reject`.
    for (const method of (['ack', 'nack', 'reject'] as const).filter((name) => name in channel)) {
      wrapRequiredMethod(channel, method, (settle) => (message, ...flags) => {
        const [allUpTo, requeue] = method === 'reject' ? [false, ...flags] : flags;
        const reservation = RESERVED.get(message.fields);
        reservation?.noteRequest(method === 'ack' ? 'accept' : requeue === false ? 'discard' : 'deliver-again');
        if (allUpTo) this.refuse(`${method}() with "allUpTo"`);
        if (reservation !== undefined || SETTLED.has(message.fields)) return undefined;
        const result = settle(message, ...flags);
        SETTLED.add(message.fields);
        return result;
      });
    }
    for (const method of (['ackAll', 'nackAll'] as const).filter((name) => name in channel)) {
      wrapRequiredMethod(channel, method, () => () => this.refuse(`${method}()`));
    }
    channel.on('close', () => this.forget());
  }

  reserve(message: AmqpMessage, reservation: Reservation): void {
    RESERVED.set(message.fields, reservation);
  }

  /** Lets the next call that settles the message reach RabbitMQ. */
  release(message: AmqpMessage): void {
    RESERVED.delete(message.fields);
    this.setWaiting(message, false);
  }

  setWaiting(message: AmqpMessage, isWaiting: boolean): void {
    if (this.isClosed || !(this.prefetchCount > 0)) return;
    const { consumerTag } = message.fields;
    const waiting = this.waitingByTag.get(consumerTag) ?? { messages: new Set() };
    this.waitingByTag.set(consumerTag, waiting);
    if (isWaiting) waiting.messages.add(message);
    else waiting.messages.delete(message);
    if (waiting.messages.size >= this.prefetchCount) {
      waiting.endReport ??= this.health.reportBlocked(
        `waiting events fill "prefetchCount" (${this.prefetchCount}) of a RabbitMQ consumer, so it receives nothing. Raise "prefetchCount", or set "ordered: false" on a handler that needs no order`,
      );
    } else {
      waiting.endReport?.();
      waiting.endReport = undefined;
    }
  }

  /** The caller's own messages stay unacknowledged and can stop the queue, so health reports the call too. */
  private refuse(call: string): never {
    const problem = `${call} would also settle the RabbitMQ messages of inbox handlers. Settle each message by itself, as in ack(message)`;
    if (!this.hasRefused && !this.isClosed) this.onClose.push(this.health.reportBlocked(problem));
    this.hasRefused = true;
    throw asThrownRefusal(new ConfigurationError(`${problem}.`));
  }

  private forget(): void {
    this.isClosed = true;
    for (const { endReport } of this.waitingByTag.values()) endReport?.();
    for (const end of this.onClose) end();
  }
}
