/** Counts the messages that a server has received and not finished, and limits how many of them run at once. */
export class Workload {
  private readonly unfinished = new Set<Promise<unknown>>();
  private readonly waitingToRun: (() => void)[] = [];
  private readonly waitingForCapacity: (() => void)[] = [];
  private running = 0;

  constructor(private readonly concurrency: number) {}

  get isEmpty(): boolean {
    return this.unfinished.size === 0;
  }

  /** Runs `work` after `predecessor`, as soon as a slot is free. Slots are granted in the order of the requests. */
  add<T>(work: () => Promise<T>, predecessor?: Promise<unknown>): Promise<T> {
    const result = this.runInTurn(work, predecessor).finally(() => {
      this.unfinished.delete(result);
      for (const wake of this.waitingForCapacity.splice(0)) wake();
    });
    this.unfinished.add(result);
    return result;
  }

  /** Waits until more messages may be received, and returns how many. */
  async capacity(): Promise<number> {
    while (this.unfinished.size >= this.concurrency) {
      await new Promise<void>((resolve) => this.waitingForCapacity.push(resolve));
    }
    return this.concurrency - this.unfinished.size;
  }

  async untilEmpty(): Promise<void> {
    while (!this.isEmpty) await Promise.allSettled(this.unfinished);
  }

  private async runInTurn<T>(work: () => Promise<T>, predecessor: Promise<unknown> | undefined): Promise<T> {
    await predecessor;
    if (this.running < this.concurrency) this.running += 1;
    else await new Promise<void>((resolve) => this.waitingToRun.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.waitingToRun.shift();
      if (next === undefined) this.running -= 1;
      else next(); // it inherits the slot
    }
  }
}
