/** Limits waiting messages, to bound memory and renewals. Further waiting messages count toward the concurrency. */
const MAX_IDLE = 256;

/** Frees the caller's slot until `wait` resolves, then waits for a slot again. */
export type Idle = (wait: Promise<unknown>) => Promise<void>;

/** Counts the messages that a server has received and not finished, and limits how many of them run at once. */
export class Workload {
  private readonly unfinished = new Set<Promise<unknown>>();
  private readonly waitingToRun: (() => void)[] = [];
  private readonly waitingForCapacity: (() => void)[] = [];
  private running = 0;
  private idle = 0;
  private behindPredecessor = 0;

  constructor(private readonly concurrency: number) {}

  get isEmpty(): boolean {
    return this.unfinished.size === 0;
  }

  get isRunning(): boolean {
    return this.running > 0;
  }

  /** Runs `work` after `predecessor`, as soon as a slot is free. Slots are granted in the order of the requests. */
  add<T>(work: (idle: Idle) => Promise<T>, predecessor?: Promise<unknown>): Promise<T> {
    const result = this.runInTurn(work, predecessor).finally(() => {
      this.unfinished.delete(result);
      this.announceCapacity();
    });
    this.unfinished.add(result);
    return result;
  }

  /** Waits until more messages may be received, and returns how many. */
  async capacity(): Promise<number> {
    for (;;) {
      const exempt = this.idle === 0 ? 0 : Math.min(MAX_IDLE, this.idle + this.behindPredecessor);
      const capacity = this.concurrency + exempt - this.unfinished.size;
      if (capacity > 0) return capacity;
      await new Promise<void>((resolve) => this.waitingForCapacity.push(resolve));
    }
  }

  async untilEmpty(): Promise<void> {
    while (!this.isEmpty) await Promise.allSettled(this.unfinished);
  }

  private async runInTurn<T>(work: (idle: Idle) => Promise<T>, predecessor: Promise<unknown> | undefined): Promise<T> {
    if (predecessor !== undefined) {
      this.behindPredecessor += 1;
      await predecessor;
      this.behindPredecessor -= 1;
    }
    await this.acquire();
    let resumed: Promise<void> | undefined;
    let isFinished = false;
    // The handlers of one message share its slot, which stays free while any of them waits.
    const idle: Idle = async (wait) => {
      const waited = Promise.allSettled([wait]).then(() => true);
      while (resumed !== undefined) if (await Promise.race([waited, resumed])) return;
      if (isFinished) return void (await waited);
      resumed = this.idleDuring(waited).then(() => {
        resumed = undefined;
      });
      await resumed;
    };
    try {
      return await work(idle);
    } finally {
      isFinished = true;
      if (resumed !== undefined) await resumed;
      this.release();
    }
  }

  private async idleDuring(wait: Promise<unknown>): Promise<void> {
    this.idle += 1;
    this.release();
    this.announceCapacity();
    await wait;
    this.idle -= 1;
    await this.acquire();
  }

  private acquire(): Promise<void> {
    if (this.running >= this.concurrency) return new Promise((resolve) => this.waitingToRun.push(resolve));
    this.running += 1;
    return Promise.resolve();
  }

  private release(): void {
    const next = this.waitingToRun.shift();
    if (next === undefined) this.running -= 1;
    else next(); // it inherits the slot
  }

  private announceCapacity(): void {
    for (const wake of this.waitingForCapacity.splice(0)) wake();
  }
}
