import { waitFor } from './wait.js';

/** Work that no caller awaits, kept so that shutdown can wait for it. */
export class UnfinishedWork {
  private readonly running = new Set<() => void>();
  private readonly waiting = new Set<AbortController>();

  /** Returns the function that marks the work as finished. It creates no promise, because hooks call it for every event. */
  begin(): () => void {
    const end = (): void => {
      this.running.delete(end);
      if (this.running.size > 0) return;
      for (const finished of this.waiting) finished.abort();
    };
    this.running.add(end);
    return end;
  }

  /** Ignores the result, including a rejection. */
  add(work: Promise<unknown>): void {
    const end = this.begin();
    work.then(end, end);
  }

  /**
   * Waits for all work, including what begins meanwhile. Work that outlasts the timeout is not waited for again.
   *
   * @returns how many pieces of work outlasted it.
   */
  async finish(timeoutMs: number): Promise<number> {
    if (this.running.size === 0) return 0;
    const finished = new AbortController();
    this.waiting.add(finished);
    await waitFor(timeoutMs, finished.signal);
    this.waiting.delete(finished);
    if (finished.signal.aborted) return 0;
    const abandoned = this.running.size;
    this.running.clear();
    return abandoned;
  }
}
