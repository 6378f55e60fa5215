import { setMaxListeners } from 'node:events';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import { ConsumerRotation, type ConsumingChannel } from './consumer-rotation.js';
import { StallWatch } from './diagnostics/stall-watch.js';

/** The members of an amqplib channel that are used here. */
export interface Channel extends ConsumingChannel {
  on(event: 'error' | 'close' | 'cancel', listener: (detail: unknown) => void): unknown;
}

/** For each channel. `closed` aborts when it closes, which returns its messages to the queue. */
const PREPARED = new WeakMap<object, { closed: AbortSignal; rotation?: ConsumerRotation; stalls?: StallWatch }>();
/** The messages of inbox handlers. After a withheld acknowledgement, the application cannot reject the message either. */
const RESERVED = new WeakMap<object, { seemsAcknowledged?: boolean; isDeferred?: boolean; isAllowed(): boolean }>();
const SETTLED = new WeakSet<object>();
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

  constructor(context: RabbitmqContext) {
    this.message = context.getMessage();
    this.channel = context.getChannelRef();
    this.revoked = PREPARED.get(this.channel)?.closed;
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

  reserveAcknowledgement(isAllowed: () => boolean): void {
    RESERVED.set(this.message, { isAllowed });
  }

  idle(wait: Promise<unknown>): undefined {
    PREPARED.get(this.channel)?.stalls?.noteWait(this.message, wait);
  }

  runInSlot<T>(round: () => Promise<T>, stopping: AbortSignal): Promise<T> | undefined {
    return PREPARED.get(this.channel)?.rotation?.runInSlot(this.message, round, stopping);
  }

  setDeferred(isDeferred: boolean): void {
    Object.assign(RESERVED.get(this.message) ?? {}, { isDeferred });
    reportDeferral(this.channel, this.message);
  }

  accept(): void {
    RESERVED.delete(this.message);
    this.channel.ack(this.message);
  }

  /** RabbitMQ redelivers at once, so the message waits here first. It counts toward the prefetch limit meanwhile. */
  deliverAgain(delayMs: number): void {
    const delay = new Promise((resolve) => setTimeout(resolve, delayMs).unref());
    this.idle(delay);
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
    // The channel of a custom server may stay open.
    if (this.revoked === undefined) this.deliverAgain(delayMs);
  }
}

/** Prepares a new channel for the inbox's messages. Returns a signal that aborts when it closes. */
export function prepareChannel(channel: Channel, server: { readonly queue: string }, limit: number): AbortSignal {
  settleOnce(channel);
  const closed = new AbortController();
  setMaxListeners(0, closed.signal);
  const rotation = limit > 0 ? new ConsumerRotation(channel, limit, closed.signal) : undefined;
  const limited = rotation && { rotation, stalls: new StallWatch(server, limit, rotation) };
  PREPARED.set(channel, { closed: closed.signal, ...limited });
  channel.on('close', () => closed.abort());
  return closed.signal;
}

/** Ignores a second ack or nack, which would close the channel. A guard may settle a message before the inbox. */
function settleOnce(channel: Channel): void {
  for (const method of ['ack', 'nack', 'reject'] as const) {
    wrapRequiredMethod(channel, method, (settle) => (message, ...flags) => {
      const reservation = RESERVED.get(message);
      const { rotation } = PREPARED.get(channel) ?? {};
      if (method !== 'reject' && rotation?.onlyMessage) flags[0] = false;
      // With `allUpTo`, the handler's earlier messages depend on this call.
      const [allUpTo] = flags;
      if (reservation && method === 'ack') reservation.seemsAcknowledged = !allUpTo && !reservation.isAllowed();
      reportDeferral(channel, message);
      if (SETTLED.has(message) || reservation?.seemsAcknowledged) return undefined;
      const send = (): unknown => settle(message, ...flags);
      const result = rotation ? rotation.settle(message, send) : send();
      SETTLED.add(message);
      return result;
    });
  }
}

/** A deferred message may be overtaken only if the application has tried to acknowledge it, which would have made room. */
function reportDeferral(channel: Channel, message: AmqpMessage): void {
  const { isDeferred, seemsAcknowledged = false } = RESERVED.get(message) ?? {};
  if (isDeferred === undefined || SETTLED.has(message)) return;
  PREPARED.get(channel)?.rotation?.setDeferred(message, isDeferred && seemsAcknowledged);
}
