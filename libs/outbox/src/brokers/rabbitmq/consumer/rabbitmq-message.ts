import type { ConsumerHealth } from '../../../core/inbox/consumer-health.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import type { BrokerMessage, Reservation } from '../../shared/broker-message.js';
import { deferCancel } from './defer-cancel.js';
import { type Channel, InboxChannel, SETTLED } from './inbox-channel.js';

interface ChannelEnd {
  /** Aborts when a shutdown has left the end of the consumer to the close of the channel. */
  readonly closing: AbortSignal;
  /** Also aborts when the channel closes, which returns its messages to the queue. */
  readonly revoked: AbortSignal;
}

/** For each channel of Nest's server. */
const ENDS = new WeakMap<Channel, ChannelEnd>();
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
  readonly closing: AbortSignal | undefined;
  readonly revoked: AbortSignal | undefined;
  private readonly message: AmqpMessage;
  private readonly channel: Channel;
  private reservedOn: InboxChannel | undefined;

  constructor(context: RabbitmqContext) {
    this.message = context.getMessage();
    this.channel = context.getChannelRef();
    this.redelivers = !SETTLED.has(this.message.fields);
    const end = ENDS.get(this.channel);
    this.closing = end?.closing;
    this.revoked = end?.revoked;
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

/**
 * Prepares a new channel for the inbox's messages. Returns a signal that aborts when it closes, or is about to.
 *
 * @param defersCancel whether a cancel of the queue's consumer is left to the close of the channel.
 */
export function prepareChannel(
  channel: Channel,
  health: ConsumerHealth,
  prefetchCount: number,
  defersCancel: (queue: string) => boolean,
): AbortSignal {
  InboxChannel.of(channel, health, prefetchCount);
  const [closing, revoked] = [new AbortController(), new AbortController()];
  ENDS.set(channel, { closing: closing.signal, revoked: revoked.signal });
  channel.on('close', () => revoked.abort());
  deferCancel(channel, (queue) => {
    if (!defersCancel(queue)) return false;
    // A standalone microservice closes its server before the inbox stops, and no further handler may start.
    closing.abort();
    revoked.abort();
    return true;
  });
  return revoked.signal;
}
