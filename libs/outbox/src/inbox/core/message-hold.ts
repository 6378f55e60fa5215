import { setMaxListeners } from 'node:events';
import { waitFor } from '../../runtime/index.js';
import type { ConsumerHealth } from './consumer-health.js';
import type { GuardedHandler } from './guarded-handler.js';
import { type MessageSource, reservationOf } from './message-source.js';
import { AggregateQueues } from './order/aggregate-queues.js';
import type { Position } from './order/position.js';

/** Returned by an attempt that left its message unsettled in order to be repeated. */
export class TryAgain {
  constructor(
    /** Resolves with true when the next attempt is due, or with false if there will be none. */
    readonly due: Promise<boolean>,
    /** Returns the message to its broker. */
    readonly release: () => Promise<unknown>,
  ) {}
}

interface Waiting {
  readonly position: Position;
  readonly signal: AbortSignal;
  idle?(wait: Promise<void>): Promise<void> | undefined;
  /** Returns the message to its broker after the signal has aborted. */
  release(): Promise<unknown>;
}

/**
 * Retries a message inside this process. Brokers count every redelivery and drop or dead-letter a message at a limit,
 * so a message that is not at fault stays unacknowledged here instead. After a crash the broker delivers it again.
 */
export class MessageHold {
  private readonly queues = new AggregateQueues();
  private readonly combined = new WeakMap<AbortSignal, AbortSignal>();

  /** @param stopping aborts when the application's shutdown begins. */
  constructor(
    private readonly health: ConsumerHealth,
    private readonly stopping: AbortSignal,
  ) {}

  /** Repeats the attempt until it returns something other than TryAgain. The time between attempts is not a stall. */
  async repeat(handler: GuardedHandler, attempt: () => Promise<unknown>): Promise<unknown> {
    for (;;) {
      const answer = await this.health.timed(handler.where, attempt);
      if (!(answer instanceof TryAgain)) return answer;
      if (!(await answer.due)) return answer.release();
    }
  }

  /** Like `repeat`, for an ordered event that its server could not queue: one of golevelup, or of a custom source. */
  async repeatInOrder(
    handler: GuardedHandler,
    attempt: () => Promise<unknown>,
    { position, signal, idle, release }: Waiting,
  ): Promise<unknown> {
    const place = this.queues.join({ ...position, aggregate: `${position.aggregate}${handler.consumer}` });
    try {
      for (;;) {
        const turn = place.takeTurn();
        if (turn !== undefined) await (idle?.(turn) ?? turn);
        if (signal.aborted) break;
        const answer = await this.health.timed(handler.where, attempt);
        if (!(answer instanceof TryAgain)) return answer;
        place.pause();
        await answer.due;
      }
    } finally {
      place.leave();
    }
    return release();
  }

  /** Resolves with true after the delay, or with false as soon as the application or the server closes. */
  async wait(delayMs: number, closing?: AbortSignal): Promise<boolean> {
    const signal = this.signal(closing);
    await waitFor(delayMs, signal);
    return !signal.aborted;
  }

  /** Like `wait`, but other messages can use the message's concurrency slot meanwhile. */
  async idle(delayMs: number, source: MessageSource, message: object): Promise<boolean> {
    const signal = this.signalOf(source, message);
    const wait = waitFor(delayMs, signal);
    await (source.idle?.(message, wait) ?? wait);
    return !signal.aborted;
  }

  /** Aborts when this process should stop working on the message. */
  signalOf(source: MessageSource, message: object): AbortSignal {
    return this.signal(reservationOf(source, message));
  }

  /** Aborts with `closing`, or when the application closes. */
  signal(closing?: AbortSignal): AbortSignal {
    if (closing === undefined) return this.stopping;
    const signal = this.combined.get(closing) ?? AbortSignal.any([this.stopping, closing]);
    setMaxListeners(0, signal);
    this.combined.set(closing, signal);
    return signal;
  }
}
