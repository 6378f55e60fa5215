import { waitFor } from './wait.js';

/** Work that no caller awaits, kept so that shutdown can wait for it. */
export class UnfinishedWork {
  private readonly running = new Set<Promise<unknown>>();

  /** Ignores the result, including a rejection. */
  add(work: Promise<unknown>): void {
    const forget = (): void => void this.running.delete(ended);
    const ended: Promise<void> = work.then(forget, forget);
    this.running.add(ended);
  }

  /**
   * Waits for all work, including what is added meanwhile. Work that outlasts the timeout is not waited for again.
   *
   * @returns how many pieces of work outlasted it.
   */
  async finish(timeoutMs: number): Promise<number> {
    if (this.running.size === 0) return 0;
    const finished = new AbortController();
    void this.untilEmpty().then(() => finished.abort());
    await waitFor(timeoutMs, finished.signal);
    const abandoned = this.running.size;
    this.running.clear();
    return abandoned;
  }

  private async untilEmpty(): Promise<void> {
    while (this.running.size > 0) await Promise.all(this.running);
  }
}
