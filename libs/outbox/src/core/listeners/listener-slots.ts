import type { HandlerSlots } from '../event/handlers.js';
import { runDetached } from '../support/background.js';
import { LongRunLimiter, type SlotRelease } from '../support/long-run-limiter.js';
import { monotonicMs, onAbort } from '../support/timing.js';

/** A call that has run this long no longer keeps another consumer from starting. */
const SLOW_MS = 50;

export interface SlotLimits {
  /** How many listeners run at once. */
  readonly limit: number;
  /** How many may run while some of them are slow. */
  readonly ceiling: number;
}

interface ConsumerState {
  running: number;
  readonly waiting: Set<() => void>;
}

/**
 * Limits how many listeners and broker handlers run at once, because each holds a connection of the application's pool.
 *
 * - A free slot goes to the consumer that has the fewest, and one of several consumers never takes all of them.
 * - If slow calls fill the slots, there are extra ones up to the ceiling, for consumers that have less than an equal share.
 * - Calls that have timed out again and again take turns, which leave one slot to the others.
 */
export class ListenerSlots implements HandlerSlots {
  /** Least recently served first. */
  private readonly consumers = new Map<string, ConsumerState>();
  /** Oldest first. */
  private readonly calls = new Set<{ readonly slowAtMs: number }>();
  private consumerCount = 1;
  private readonly longRunLimiter: LongRunLimiter;
  private recheck: NodeJS.Timeout | undefined;

  constructor(private readonly limits: SlotLimits) {
    this.longRunLimiter = new LongRunLimiter(Math.max(1, limits.ceiling - 1));
  }

  shareAmong(consumerCount: number): void {
    this.consumerCount = Math.max(1, consumerCount);
  }

  acquire(consumer: string, signal: AbortSignal): Promise<(() => void) | undefined> {
    if (signal.aborted) return Promise.resolve(undefined);
    const { waiting } = this.stateOf(consumer);
    return new Promise((resolve) => {
      const leave = (): void => {
        waiting.delete(leave);
        stopListening();
        resolve(signal.aborted ? undefined : this.occupy(consumer));
      };
      const stopListening = onAbort(signal, leave);
      waiting.add(leave);
      this.admit();
    });
  }

  occupy(consumer: string): SlotRelease {
    const state = this.stateOf(consumer);
    this.consumers.delete(consumer);
    this.consumers.set(consumer, state);
    const call = { slowAtMs: monotonicMs() + SLOW_MS };
    state.running += 1;
    this.calls.add(call);
    const release = (): void => {
      state.running -= 1;
      this.calls.delete(call);
      this.admit();
    };
    release.turns = this.longRunLimiter;
    return release;
  }

  private get limitPerConsumer(): number {
    return this.consumerCount > 1 ? Math.max(1, this.limits.limit - 1) : this.limits.limit;
  }

  private admit(): void {
    for (let next = this.nextConsumer(); next !== undefined && this.hasSlotFor(next); next = this.nextConsumer()) {
      const [start] = next.waiting;
      start?.();
    }
  }

  private nextConsumer(): ConsumerState | undefined {
    let next: ConsumerState | undefined;
    for (const state of this.consumers.values()) {
      if (state.waiting.size > 0 && state.running < (next?.running ?? this.limitPerConsumer)) next = state;
    }
    return next;
  }

  private hasSlotFor({ running }: ConsumerState): boolean {
    const { limit, ceiling } = this.limits;
    if (this.calls.size < limit) return true;
    const equalShare = Math.max(1, Math.floor(ceiling / this.consumerCount));
    if (running >= equalShare || this.calls.size >= ceiling) return false;
    // The time until fewer than `limit` of the running calls are younger than SLOW_MS.
    const waitMs = ([...this.calls].at(-limit)?.slowAtMs ?? 0) - monotonicMs();
    if (waitMs > 0) this.recheckIn(waitMs);
    return waitMs <= 0;
  }

  private recheckIn(ms: number): void {
    const recheck = (): void => {
      this.recheck = undefined;
      this.admit();
    };
    this.recheck ??= runDetached(() => setTimeout(recheck, Math.ceil(ms)).unref());
  }

  private stateOf(consumer: string): ConsumerState {
    const state = this.consumers.get(consumer) ?? { running: 0, waiting: new Set() };
    this.consumers.set(consumer, state);
    return state;
  }
}
