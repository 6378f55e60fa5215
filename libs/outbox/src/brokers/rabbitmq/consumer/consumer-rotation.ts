import { AsyncLocalStorage } from 'node:async_hooks';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { waitFor } from '../../../core/support/timing.js';
import type { AmqpMessage } from '../../../formats/message.js';
import { Workload } from '../../shared/workload.js';

const MAX_HELD = 1000;
const BACKLOG_POLL_MS = 500;
/** How long a new consumer may take to receive a message that is ready. */
const FIRST_MESSAGE_MS = 2000;
/** How long a new message may hold back the retries. Its handler may throw and never settle it. */
const LONGEST_SLOT_MS = 10_000;
/** Has a message while the round to which the calling code belongs is running. */
const ROUND = new AsyncLocalStorage<Round>();

type Round = { readonly channel: ConsumingChannel; message: AmqpMessage | undefined };
type Subscription = [queue: string, onMessage: (message: AmqpMessage | null) => unknown, options?: object];

/** The members of an amqplib channel that control what RabbitMQ delivers. */
export interface ConsumingChannel
  extends Record<'ack' | 'nack' | 'reject', (message: AmqpMessage, ...flags: unknown[]) => unknown>,
    Record<'ackAll' | 'nackAll', (...flags: unknown[]) => unknown> {
  consume(...subscription: Subscription): Promise<{ readonly consumerTag: string }>;
  cancel(consumerTag: string): Promise<unknown>;
  checkQueue(queue: string): Promise<{ readonly messageCount: number }>;
}

/**
 * Replaces the server's consumer when deferred messages fill its prefetch limit and others are ready. The messages of a
 * canceled consumer stay unacknowledged on the channel, so a crash does not lose them, but they no longer count.
 *
 * To keep the order of delivery, only one consumer has room at a time, and none is canceled while a message can be on its
 * way to it. A quorum queue would put that message behind later ones.
 *
 * A call to the channel fails only if it has closed. That returns its messages to the queue, and `keepSubscribed` reports it.
 */
export class ConsumerRotation {
  /** That of the server, which is the channel's first. The application may start others. */
  private subscription: Subscription | undefined;
  private firstTag: string | undefined;
  private currentTag: string | undefined;
  private started = 0;
  private mayReplace = true;
  private isWatching = false;
  private replaced: Promise<unknown> = Promise.resolve();
  /** The unsettled messages that have been deferred, and whether their last round was. */
  private readonly held = new Map<AmqpMessage, boolean>();
  /** Those that have left `held`, and whose acknowledgement or rejection has not been sent yet. */
  private unsent = 0;
  /** The newest message that a replacement has passed to the server. It starts as the newest deferred message. */
  private lastMessage: AmqpMessage | undefined;
  /** Frees the slot that `lastMessage` or an earlier message has taken on its arrival, if any. */
  private leaveSlot: (() => void) | undefined;
  /** Aborts when no more retries begin. */
  private stopping: AbortSignal | undefined;
  private readonly rounds: Workload;
  private readonly retries: Workload;
  private readonly cancel: ConsumingChannel['cancel'];

  constructor(
    private readonly channel: ConsumingChannel,
    private readonly limit: number,
    private readonly closed: AbortSignal,
  ) {
    this.rounds = new Workload(limit);
    this.retries = new Workload(limit);
    this.cancel = channel.cancel.bind(channel);
    wrapRequiredMethod(channel, 'consume', (consume) => async (...subscription) => {
      this.subscription ??= subscription;
      const reply = await consume(...subscription);
      if (this.subscription === subscription) this.firstTag = this.currentTag = reply.consumerTag;
      return reply;
    });
    // A graceful shutdown cancels the first consumer.
    wrapRequiredMethod(channel, 'cancel', (cancel) => (consumerTag) => {
      if (consumerTag !== this.firstTag && consumerTag !== this.currentTag) return cancel(consumerTag);
      this.mayReplace = false;
      return this.started === 0
        ? cancel(consumerTag)
        : this.replaced.then(() => cancel(this.currentTag ?? consumerTag));
    });
  }

  /** The message to which `allUpTo`, `ackAll()` and `nackAll()` are restricted, so that they settle no deferred one. */
  get onlyMessage(): AmqpMessage | undefined {
    if (this.limit > 1 || this.held.size + this.unsent === 0) return undefined;
    const round = ROUND.getStore();
    return round?.message && round.channel === this.channel ? round.message : this.lastMessage;
  }

  countsTowardLimit(message: AmqpMessage): boolean {
    return !this.held.has(message) || message.fields.consumerTag === this.currentTag;
  }

  setDeferred(message: AmqpMessage, isDeferred: boolean): void {
    // A new consumer of a stream would skip the backlog.
    if (message.properties.headers?.['x-stream-offset'] !== undefined) return;
    if (isDeferred || this.held.has(message)) this.held.set(message, isDeferred);
    if (isDeferred && !this.isWatching && this.subscription) {
      void Promise.allSettled([this.replaceWhileFull(this.subscription)]);
    }
  }

  /** Keeps the number of running rounds within the limit. A new message waits behind at most as many retries. */
  runInSlot<T>(message: AmqpMessage, round: () => Promise<T>, stopping: AbortSignal): Promise<T> | undefined {
    this.stopping = stopping;
    if (message === this.lastMessage) this.leaveSlot?.();
    if (this.held.size === 0) return undefined;
    const run = (): Promise<T> => this.rounds.add(() => runAs({ channel: this.channel, message }, round));
    return this.held.has(message) ? this.retries.add(run) : run();
  }

  /** Calls `send` as soon as that cannot give room to a second consumer. */
  settle(message: AmqpMessage, send: () => unknown): unknown {
    if (message === this.lastMessage) this.leaveSlot?.();
    if (!this.held.delete(message)) return send();
    this.unsent += 1;
    return void Promise.allSettled([this.replaced.then(send)]).then(() => this.unsent--);
  }

  /** With a limit of 1, the application may rely on its handlers not overlapping, so every new message takes the slot. */
  private admit(message: AmqpMessage, handle: () => unknown): unknown {
    if (this.limit > 1 || this.held.size === 0) {
      this.lastMessage = message;
      return handle();
    }
    return this.rounds.add(async () => {
      if (this.closed.aborted) return; // The message is back in the queue.
      const left = new AbortController();
      const leave = (): void => left.abort();
      this.lastMessage = message;
      this.leaveSlot = leave;
      handle();
      if (this.stopping?.aborted) return;
      this.stopping?.addEventListener('abort', leave);
      await waitFor(LONGEST_SLOT_MS, left.signal);
      this.stopping?.removeEventListener('abort', leave);
    });
  }

  private get needsReplacing(): boolean {
    const deferred = [...this.held].filter(([message, isDeferred]) => isDeferred && this.countsTowardLimit(message));
    return this.mayReplace && this.held.size < MAX_HELD && deferred.length >= this.limit;
  }

  private async replaceWhileFull(subscription: Subscription): Promise<void> {
    this.isWatching = true;
    while (this.needsReplacing) {
      if ((await this.hasBacklog(subscription)) && this.needsReplacing) {
        this.replaced = Promise.allSettled([this.replace(subscription)]);
        await this.replaced;
      } else await waitFor(BACKLOG_POLL_MS, this.closed);
    }
    this.isWatching = false;
  }

  /** The new consumer starts first, because a queue can be deleted with its last consumer. */
  private async replace(subscription: Subscription): Promise<void> {
    const [queue, onMessage, options] = subscription;
    const consumerTag = `${this.firstTag}.${++this.started}`;
    if (this.started === 1) this.narrowSettlingAll();
    this.lastMessage ??= [...this.held.keys()].at(-1);
    const received = new AbortController();
    const receive = (message: AmqpMessage | null): unknown => {
      received.abort();
      return message ? this.admit(message, () => onMessage(message)) : onMessage(message);
    };
    await this.channel.consume(queue, receive, { ...options, consumerTag });
    await waitFor(FIRST_MESSAGE_MS, received.signal);
    // It gets nothing beside a single active consumer or under a global limit, or if another process has been faster.
    const isPassedOver = !received.signal.aborted && (await this.hasBacklog(subscription));
    const { currentTag: fullTag = consumerTag } = this;
    if (received.signal.aborted) this.currentTag = consumerTag;
    else if (isPassedOver) this.mayReplace = false;
    await this.cancel(received.signal.aborted ? fullTag : consumerTag);
  }

  private narrowSettlingAll(): void {
    for (const method of ['ack', 'nack'] as const) {
      wrapRequiredMethod(this.channel, `${method}All`, (settleAll) => (...flags) => {
        const message = this.onlyMessage;
        return message ? this.channel[method](message, false, ...flags) : settleAll(...flags);
      });
    }
  }

  private async hasBacklog([queue]: Subscription): Promise<boolean> {
    return (await this.channel.checkQueue(queue)).messageCount > 0;
  }
}

function runAs<T>(round: Round, work: () => Promise<T>): Promise<T> {
  return ROUND.run(round, work).finally(() => {
    round.message = undefined;
  });
}
