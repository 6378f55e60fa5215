import { setMaxListeners } from 'node:events';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import type { ConsumingChannel, PrefetchWindow } from './prefetch-window.js';

/** The members of an amqplib channel that are used here. */
export interface Channel extends ConsumingChannel {
  checkQueue(queue: string): Promise<unknown>;
}

/** For each channel. `closed` aborts when it closes, which returns its messages to the queue. */
const PREPARED = new WeakMap<object, { closed: AbortSignal; window: PrefetchWindow | undefined }>();
/** The messages of inbox handlers. After a withheld acknowledgement, the application cannot reject the message either. */
const RESERVED = new WeakMap<object, { seemsAcknowledged?: boolean; isAllowed(): boolean }>();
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
  readonly redelivers = true;
  readonly canWait = true;
  readonly revoked: AbortSignal | undefined;
  private readonly message: AmqpMessage;
  private readonly channel: Channel;
  private readonly window: PrefetchWindow | undefined;
  private isDeferred = false;
  private wasAckWithheld = false;

  constructor(context: RabbitmqContext) {
    this.message = context.getMessage();
    this.channel = context.getChannelRef();
    const prepared = PREPARED.get(this.channel);
    this.revoked = prepared?.closed;
    this.window = prepared?.window;
  }

  get mayHaveRunBefore(): boolean {
    return this.message.fields.redelivered === true;
  }

  get isNearDeliveryLimit(): boolean {
    return isNearDeliveryLimit(this.message);
  }

  get wouldBeOvertaken(): boolean {
    return this.window?.hasOnlySurplus === true;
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

  reserveAcknowledgement(isAllowed: () => boolean): void {
    RESERVED.set(this.message, {
      isAllowed: () => {
        if (isAllowed()) return true;
        this.wasAckWithheld = true;
        this.setDeferred(this.isDeferred);
        return false;
      },
    });
  }

  idle(wait: Promise<unknown>, reason: 'retry' | 'turn'): Promise<void> | undefined {
    this.window?.beginWait(this.message, wait, reason);
    return this.window && wait.then(() => this.window?.slots.take(this.message, 'retries'));
  }

  /**
   * An application that acknowledges a deferred message expects the next one, which may be the event that it waits for.
   * Any other message keeps its place, because a service may rely on `prefetchCount` to apply events in order.
   */
  setDeferred(isDeferred: boolean): void {
    this.isDeferred = isDeferred;
    this.window?.setUncounted(this.message, isDeferred && this.wasAckWithheld);
  }

  accept(): void {
    // If the application has settled the message, a retry has taken another slot.
    this.window?.slots.release(this.message);
    RESERVED.delete(this.message);
    this.channel.ack(this.message);
  }

  /** RabbitMQ redelivers at once, so the message waits here first. It counts toward the prefetch limit meanwhile. */
  deliverAgain(delayMs: number): void {
    const delay = new Promise((resolve) => setTimeout(resolve, delayMs).unref());
    this.window?.beginWait(this.message, delay, 'redelivery');
    void delay.then(() => {
      RESERVED.delete(this.message);
      try {
        this.channel.nack(this.message, false, true);
      } catch {
        // The channel is closed, which has returned the message to its queue.
      }
    });
  }

  /** Leaves the message to be requeued when the channel closes. An earlier nack would redeliver it to this process. */
  handOver(delayMs: number): void {
    this.window?.slots.release(this.message);
    // The channel of a custom server may stay open.
    if (this.revoked === undefined) this.deliverAgain(delayMs);
  }
}

/** Prepares a new channel for the inbox's messages. Returns a signal that aborts when it closes. */
export function prepareChannel(channel: Channel, window: PrefetchWindow | undefined): AbortSignal {
  settleOnce(channel);
  const closed = new AbortController();
  setMaxListeners(0, closed.signal);
  PREPARED.set(channel, { closed: closed.signal, window });
  channel.on('close', () => closed.abort());
  return closed.signal;
}

/** Ignores a second ack or nack, which would close the channel. A guard may settle a message before the inbox. */
function settleOnce(channel: Channel): void {
  const settled = new WeakSet<object>();
  for (const method of ['ack', 'nack', 'reject'] as const) {
    wrapRequiredMethod(channel, method, (settle) => (message, ...flags) => {
      const reservation = RESERVED.get(message);
      // With `allUpTo`, the handler's earlier messages depend on this call.
      const [allUpTo] = flags;
      if (reservation && method === 'ack') reservation.seemsAcknowledged = !allUpTo && !reservation.isAllowed();
      if (settled.has(message) || reservation?.seemsAcknowledged) return undefined;
      const result = settle(message, ...flags);
      settled.add(message);
      return result;
    });
  }
}
