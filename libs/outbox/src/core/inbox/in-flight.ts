import { monotonicMs } from '../support/runtime/clock.js';
import { waitFor } from '../support/runtime/wait.js';

/**
 * Lets the deliveries of one event through one at a time, inside this process. The database would do it as well, but
 * each waiting delivery would hold a connection, and the first one may need another to finish.
 */
export class InFlight {
  /** For each key that is held, the deliveries that wait for it. */
  private readonly waiting = new Map<string, AbortController[]>();

  /** @returns a function that lets the next one through; undefined if the key is held. */
  tryEnter(key: string): (() => void) | undefined {
    if (this.waiting.has(key)) return undefined;
    const waiting: AbortController[] = [];
    this.waiting.set(key, waiting);
    return () => {
      this.waiting.delete(key);
      for (const wait of waiting) wait.abort();
    };
  }

  /** Like `tryEnter`, but waits for the key until `deadlineMs` of the monotonic clock. */
  async enter(key: string, deadlineMs: number): Promise<(() => void) | undefined> {
    for (let others = this.waiting.get(key); others !== undefined; others = this.waiting.get(key)) {
      const remainingMs = deadlineMs - monotonicMs();
      if (remainingMs <= 0) return undefined;
      const wait = new AbortController();
      others.push(wait);
      await waitFor(remainingMs, wait.signal);
    }
    return this.tryEnter(key);
  }
}
