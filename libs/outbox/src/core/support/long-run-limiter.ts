import { monotonicMs } from './timing.js';

/** A waiting listener asks again every few seconds, unless its events have gone, as to another process. */
const KEPT_FOR_MS = 30_000;

/** Frees a listener's slot. It carries the limiter, which therefore also passes through a transport that wraps another. */
export type SlotRelease = (() => void) & { readonly turns?: LongRunLimiter };

/**
 * Limits how many listeners make their longest calls at once, so that these cannot fill the slots that they share.
 *
 * A listener that gets no turn waits, and asks again later. A free turn is kept for the listener that has waited longest.
 * If that one does not ask for 30 seconds, others may pass it, but it keeps its place.
 */
export class LongRunLimiter {
  private readonly running = new Set<string>();
  /** Oldest first, each with the monotonic time at which another listener was first refused in its favor. */
  private readonly waiting = new Map<string, number | undefined>();

  constructor(private readonly count: number) {}

  /** The listener must not have a turn already. */
  tryEnter(listener: string): boolean {
    const nowMs = monotonicMs();
    this.waiting.set(listener, undefined);
    const queue = [...this.waiting].filter(([, keptSinceMs = nowMs]) => nowMs - keptSinceMs < KEPT_FOR_MS);
    const first = queue.slice(0, this.count - this.running.size);
    if (first.some(([name]) => name === listener)) {
      this.waiting.delete(listener);
      this.running.add(listener);
      return true;
    }
    for (const [name, keptSinceMs = nowMs] of first) this.waiting.set(name, keptSinceMs);
    return false;
  }

  leave(listener: string): void {
    this.running.delete(listener);
  }
}
