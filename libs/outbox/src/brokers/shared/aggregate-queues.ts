export interface Place {
  /** Asks to run. Returns undefined if the message may run now, and otherwise a promise that resolves when it may. */
  takeTurn(): Promise<void> | undefined;
  /** Ends the turn until a retry. Only an older event can run meanwhile. */
  pause(): void;
  leave(): void;
}

interface Entry {
  readonly sequence: bigint | undefined;
  start?: (() => void) | undefined;
}

interface Queue {
  /** By arrival, except that an event passes those with a higher sequence that are directly before it. */
  readonly entries: Entry[];
  running?: Entry | undefined;
}

/** Runs the messages of each aggregate one at a time, in order. It does not wait for missing numbers. */
export class AggregateQueues {
  private readonly queues = new Map<string, Queue>();
  private line: string | undefined;

  /** Messages with a source wait for a slot under one consumer's name, because their order is known only after they are read. */
  sharedLine(consumer: string): string {
    this.line ??= consumer;
    return this.line;
  }

  join({ aggregate, sequence }: { readonly aggregate: string; readonly sequence: bigint | undefined }): Place {
    const queue = this.queues.get(aggregate) ?? { entries: [] };
    this.queues.set(aggregate, queue);
    const { entries } = queue;
    const entry: Entry = { sequence };
    const staysAhead = (other: Entry): boolean =>
      sequence === undefined || other.sequence === undefined || other.sequence <= sequence;
    entries.splice(entries.findLastIndex(staysAhead) + 1, 0, entry);
    const pause = (): void => {
      if (queue.running === entry) queue.running = undefined;
      startNext(queue);
    };
    return {
      takeTurn() {
        const turn = new Promise<void>((resolve) => {
          entry.start = resolve;
        });
        startNext(queue);
        return queue.running === entry ? undefined : turn;
      },
      pause,
      leave: () => {
        entries.splice(entries.indexOf(entry), 1);
        if (entries.length === 0) this.queues.delete(aggregate);
        pause();
      },
    };
  }
}

function startNext(queue: Queue): void {
  const [first] = queue.entries;
  if (queue.running !== undefined || first?.start === undefined) return;
  queue.running = first;
  first.start();
  first.start = undefined;
}
