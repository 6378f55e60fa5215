import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import type { AmqpMessage } from '../../../formats/message.js';
import type { StallWatch } from './diagnostics/stall-watch.js';
import { MessageSlots } from './message-slots.js';

const MAX_EXTRA_CONSUMERS = 1000;
const EXTRA_TAG = 'inbox-extra-';

type Subscription = [queue: string, onMessage: (message: AmqpMessage | null) => unknown, options?: object];

/** The members of an amqplib channel that control what RabbitMQ delivers. */
export interface ConsumingChannel
  extends Record<'ack' | 'nack' | 'reject', (message: AmqpMessage, ...flags: unknown[]) => unknown>,
    Record<'ackAll' | 'nackAll', (...flags: unknown[]) => unknown> {
  on(event: 'error' | 'close' | 'cancel', listener: (detail: unknown) => void): unknown;
  consume(...subscription: Subscription): Promise<{ readonly consumerTag: string }>;
  cancel(consumerTag: string): Promise<unknown>;
  prefetch(count: number): Promise<unknown>;
  close(): Promise<unknown>;
}

/**
 * Makes room on one channel for the messages behind one that waits unacknowledged. RabbitMQ cannot change the prefetch
 * limit of a running consumer, so room for one more message is one more consumer with a limit of 1.
 *
 * A surplus consumer is canceled just before its next message is settled, when nothing can be on its way to it. A quorum
 * queue would put such a message behind later ones, which breaks the order of its aggregate.
 *
 * A call fails only if the channel has closed. That returns its messages to the queue, and `keepSubscribed` reports it.
 */
export class PrefetchWindow {
  /** The arguments of the server's own consumer, which is the channel's first. The application may start others. */
  private subscription: Subscription | undefined;
  /** Undefined once the server has canceled that consumer, or the channel has closed. */
  private ownTag: string | undefined;
  private readonly uncounted = new Set<AmqpMessage>();
  private readonly extraTags = new Set<string>();
  private extrasStarted = 0;
  /** Resolves when the calls that wait for a cancellation have been made. */
  private delayedCalls: Promise<unknown> | undefined;
  readonly slots: MessageSlots;

  constructor(
    private readonly channel: ConsumingChannel,
    private readonly limit: { readonly count: number; readonly isGlobal: boolean },
    private readonly stalls: StallWatch,
  ) {
    this.slots = new MessageSlots(limit.count, () => this.extraTags.size > 0);
    this.watchSubscription();
    this.watchSettling();
    channel.on('close', () => {
      this.ownTag = undefined;
      this.slots.lift();
    });
  }

  /** Says whether the message should stop counting toward the limit. */
  setUncounted(message: AmqpMessage, isUncounted: boolean): void {
    // Each consumer of a stream gets every message.
    if (this.limit.isGlobal || message.properties.headers?.['x-stream-offset'] !== undefined) return;
    if (isUncounted && !this.uncounted.has(message)) this.slots.release(message);
    if (isUncounted) this.uncounted.add(message);
    else this.uncounted.delete(message);
    if (this.extraTags.size < Math.min(this.uncounted.size, MAX_EXTRA_CONSUMERS)) this.startConsumer();
  }

  /** Whether an extra consumer could deliver a message although no deferred one needs the room. */
  get hasOnlySurplus(): boolean {
    return this.extraTags.size > 0 && this.uncounted.size === 0;
  }

  /** A failed message keeps its slot, unless it may have overtaken a deferred one that it needs. */
  beginWait(message: AmqpMessage, wait: Promise<unknown>, reason: 'retry' | 'turn' | 'redelivery'): void {
    const keepsSlot = reason === 'retry' && this.uncounted.size === 0;
    if (!keepsSlot) this.slots.release(message);
    if (keepsSlot || !message.fields.consumerTag?.startsWith(EXTRA_TAG)) this.stalls.noteWait(wait);
  }

  private watchSubscription(): void {
    wrapRequiredMethod(this.channel, 'consume', (consume) => async (queue, onMessage, options) => {
      if (this.subscription !== undefined) return consume(queue, onMessage, options);
      const receive = (message: AmqpMessage | null): unknown => {
        const slot = message && this.slots.take(message, 'arrivals');
        if (!slot) return onMessage(message);
        // A server that has stopped receiving would not wait for the message, which returns to the queue.
        return slot.then(() => (this.ownTag === undefined ? this.slots.release(message) : onMessage(message)));
      };
      this.subscription = [queue, receive, options];
      const reply = await consume(queue, receive, options);
      this.ownTag = reply.consumerTag;
      return reply;
    });
    wrapRequiredMethod(this.channel, 'cancel', (cancel) => (consumerTag) => {
      if (consumerTag !== this.ownTag) return cancel(consumerTag);
      // The server stops receiving, as in a graceful shutdown.
      this.ownTag = undefined;
      void Promise.allSettled([...this.extraTags].map((tag) => cancel(tag)));
      this.extraTags.clear();
      return cancel(consumerTag);
    });
  }

  private watchSettling(): void {
    const { channel, slots, uncounted, extraTags } = this;
    for (const method of ['ack', 'nack', 'reject'] as const) {
      wrapRequiredMethod(channel, method, (settle) => (message, ...flags) => {
        const [allUpTo] = flags;
        if (method !== 'reject' && allUpTo) slots.releaseUpTo(message);
        else slots.release(message);
        uncounted.delete(message);
        const { consumerTag = '' } = message.fields;
        if (extraTags.size > uncounted.size && extraTags.delete(consumerTag))
          this.delay(() => channel.cancel(consumerTag));
        return this.callInOrder(() => settle(message, ...flags));
      });
    }
    for (const method of ['ackAll', 'nackAll'] as const) {
      wrapRequiredMethod(channel, method, (settle) => (...flags) => {
        slots.releaseUpTo();
        return this.callInOrder(() => settle(...flags));
      });
    }
    wrapRequiredMethod(channel, 'close', (close) => () => this.delayedCalls?.then(close) ?? close());
  }

  /** A call that settles several messages must not overtake a delayed one. */
  private callInOrder(call: () => unknown): unknown {
    return this.delayedCalls === undefined ? call() : this.delay(call);
  }

  private delay(call: () => unknown): undefined {
    const done: Promise<unknown> = Promise.allSettled([Promise.resolve(this.delayedCalls).then(call)]).then(() => {
      if (this.delayedCalls === done) this.delayedCalls = undefined;
    });
    this.delayedCalls = done;
  }

  private startConsumer(): void {
    if (this.subscription === undefined || this.ownTag === undefined) return;
    const [queue, onMessage, options] = this.subscription;
    const consumerTag = `${EXTRA_TAG}${++this.extrasStarted}`;
    this.extraTags.add(consumerTag);
    const receive = (message: AmqpMessage | null): unknown => {
      this.stalls.notePassed();
      // If the broker cancels the consumers, the server's own one reports that.
      return message && onMessage(message);
    };
    // amqplib sends these in order, and a limit applies to the consumers that start after it.
    void Promise.allSettled([
      this.channel.prefetch(1),
      this.channel.consume(queue, receive, { ...options, consumerTag }),
      this.channel.prefetch(this.limit.count),
    ]);
  }
}
