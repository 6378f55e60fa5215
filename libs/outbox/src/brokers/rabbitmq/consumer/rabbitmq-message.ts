import type { ConsumerHealth } from '../../../core/inbox/consumer-health.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import type { BrokerMessage, Reservation } from '../../shared/broker-message.js';
import { type Channel, InboxChannel, SETTLED } from './inbox-channel.js';

/** For each channel of Nest's server, a signal that aborts when it closes or is about to, which returns its messages to the queue. */
const CLOSED = new WeakMap<Channel, AbortSignal>();
/** The `fields` of the messages whose routing key selects another handler than their pattern. */
export const MISMATCHED = new WeakSet<object>();

/** The members of Nest's `RmqContext` that are used here. */
export interface RabbitmqContext {
  getMessage(): AmqpMessage;
  getChannelRef(): Channel;
}

/** A message of Nest's RabbitMQ server with `noAck: false`. It is reserved for this process until its channel closes. */
export class RabbitmqMessage implements BrokerMessage {
  readonly broker = 'RabbitMQ';
  /** False if a subclass of the server has acknowledged the message before it chose a handler. */
  readonly redelivers: boolean;
  readonly canWait = true;
  readonly revoked: AbortSignal | undefined;
  private readonly message: AmqpMessage;
  private readonly channel: Channel;
  private reservedOn: InboxChannel | undefined;

  constructor(context: RabbitmqContext) {
    this.message = context.getMessage();
    this.channel = context.getChannelRef();
    this.redelivers = !SETTLED.has(this.message.fields);
    this.revoked = CLOSED.get(this.channel);
  }

  get mayHaveRunBefore(): boolean {
    return this.message.fields.redelivered === true;
  }

  get isNearDeliveryLimit(): boolean {
    return isNearDeliveryLimit(this.message);
  }

  get hasNoCaller(): boolean {
    return !this.message.properties.replyTo;
  }

  get isOnlyForInbox(): boolean {
    return MISMATCHED.has(this.message.fields);
  }

  raw(): RawMessage {
    return toRawMessage(this.message);
  }

  extras(): object {
    return { properties: this.message.properties };
  }

  reserve(reservation: Reservation): void {
    this.reservedOn = InboxChannel.of(this.channel, reservation.health);
    this.reservedOn.reserve(this.message, reservation);
  }

  setWaiting(isWaiting: boolean): void {
    this.reservedOn?.setWaiting(this.message, isWaiting);
  }

  accept(): void {
    this.reservedOn?.release(this.message);
    this.channel.ack(this.message);
  }

  discard(): void {
    this.reservedOn?.release(this.message);
    this.channel.nack(this.message, false, false);
  }

  /** RabbitMQ redelivers at once, so the message waits here first. It counts toward the prefetch limit meanwhile. */
  deliverAgain(delayMs: number): void {
    setTimeout(() => {
      this.reservedOn?.release(this.message);
      try {
        this.channel.nack(this.message, false, true);
      } catch {
        // The channel is closed, which has returned the message to its queue.
      }
    }, delayMs).unref();
  }

  /** Leaves the message to be requeued when the channel closes. An earlier nack would redeliver it to this process. */
  handOver(delayMs: number): void {
    // The channel of a custom server may stay open.
    if (this.revoked === undefined) this.deliverAgain(delayMs);
  }
}

/** Prepares a new channel for the inbox's messages. Once the result aborts, as it does when the channel closes, none of them starts. */
export function prepareChannel(channel: Channel, health: ConsumerHealth, prefetchCount: number): AbortController {
  InboxChannel.of(channel, health, prefetchCount);
  const closed = new AbortController();
  CLOSED.set(channel, closed.signal);
  channel.on('close', () => closed.abort());
  return closed;
}
