import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import type { AmqpMessage } from '../../../formats/message.js';
import type { StallWatch } from './diagnostics/stall-watch.js';

const MAX_EXTRA_CONSUMERS = 1000;
const EXTRA_TAG = 'inbox-extra-';

type Subscription = [queue: string, onMessage: (message: AmqpMessage | null) => unknown, options?: object];

/** The members of an amqplib channel that control what RabbitMQ delivers. */
export interface ConsumingChannel {
  consume(...subscription: Subscription): Promise<unknown>;
  cancel(consumerTag: string): Promise<unknown>;
  prefetch(count: number): Promise<unknown>;
}

/**
 * Makes room on one channel for the messages behind one that waits unacknowledged. RabbitMQ cannot change the prefetch
 * limit of a running consumer, so room for one more message is one more consumer with a limit of 1.
 * Those consumers can deliver more messages than the limit allows to run, so each message also needs one of its slots.
 *
 * A call fails only if the channel has closed. That returns its messages to the queue, and `keepSubscribed` reports it.
 */
export class PrefetchWindow {
  /** The arguments with which the server has subscribed. */
  private subscription: Subscription | undefined;
  private readonly uncounted = new Set<AmqpMessage>();
  private extraTags: string[] = [];
  private extrasStarted = 0;
  private readonly running = new Set<object>();
  private readonly awaitingSlot = new Map<object, () => void>();

  constructor(
    private readonly channel: ConsumingChannel,
    private readonly limit: { readonly count: number; readonly isGlobal: boolean },
    private readonly stalls: StallWatch,
  ) {
    wrapRequiredMethod(channel, 'consume', (consume) => (...args) => {
      this.subscription ??= args;
      return consume(...args);
    });
    wrapRequiredMethod(channel, 'cancel', (cancel) => (consumerTag) => {
      // The server stops receiving, as in a graceful shutdown.
      if (!consumerTag.startsWith(EXTRA_TAG)) {
        this.subscription = undefined;
        for (const tag of this.extraTags) this.cancelConsumer(tag);
      }
      return cancel(consumerTag);
    });
  }

  /** Says whether the message should stop counting toward the limit. */
  setUncounted(message: AmqpMessage, isUncounted: boolean): void {
    if (this.limit.isGlobal || this.uncounted.has(message) === isUncounted) return;
    // Each consumer of a stream gets every message.
    if (message.properties.headers?.['x-stream-offset'] !== undefined) return;
    if (isUncounted) this.uncounted.add(message);
    else this.uncounted.delete(message);
    const tags = [...this.uncounted].map(tagOf);
    // The message of a canceled consumer takes up no room.
    const needed = tags.filter((tag) => !tag.startsWith(EXTRA_TAG) || this.extraTags.includes(tag)).length;
    if (this.extraTags.length < Math.min(needed, MAX_EXTRA_CONSUMERS)) this.startConsumer();
    else if (this.extraTags.length > needed) this.cancelConsumer(this.extraTags.findLast((tag) => !tags.includes(tag)));
  }

  /** Returns undefined if the message may run now. Without extra consumers, RabbitMQ alone keeps to the limit. */
  takeSlot(message: object): Promise<void> | undefined {
    if (this.extrasStarted > 0 && this.running.size >= this.limit.count)
      return new Promise((resolve) => this.awaitingSlot.set(message, resolve));
    this.running.add(message);
    return undefined;
  }

  releaseSlot(message: object): void {
    this.running.delete(message);
    for (const [next, start] of this.awaitingSlot) {
      if (this.running.size >= this.limit.count) return;
      this.awaitingSlot.delete(next);
      this.running.add(next);
      start();
    }
  }

  /** Gives up the message's slot while it waits for a retry or for its turn. */
  beginWait(message: AmqpMessage, wait: Promise<unknown>): void {
    this.releaseSlot(message);
    if (!tagOf(message).startsWith(EXTRA_TAG)) this.stalls.noteWait(wait);
  }

  private startConsumer(): void {
    if (this.subscription === undefined) return;
    const [queue, onMessage, options] = this.subscription;
    const consumerTag = `${EXTRA_TAG}${++this.extrasStarted}`;
    this.extraTags.push(consumerTag);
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

  private cancelConsumer(consumerTag: string | undefined): void {
    this.extraTags = this.extraTags.filter((tag) => tag !== consumerTag);
    if (consumerTag !== undefined) void Promise.allSettled([this.channel.cancel(consumerTag)]);
  }
}

function tagOf({ fields }: AmqpMessage): string {
  return fields.consumerTag ?? '';
}
