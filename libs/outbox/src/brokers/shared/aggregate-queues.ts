import type { Position } from '../../core/inbox/stale-events.js';

export interface Place {
  /** Takes the turn. Returns undefined if it is free now, and otherwise a promise that resolves when it is. */
  takeTurn(): Promise<void> | undefined;
  /** Ends the turn until a retry. Only an older event can run meanwhile. */
  pause(): void;
  leave(): void;
}

interface Entry {
  readonly sequence: bigint;
  start?: (() => void) | undefined;
}

interface Queue {
  /** By sequence, then by arrival. */
  readonly entries: Entry[];
  running?: Entry | undefined;
}

/** Runs the messages of each aggregate one at a time, lowest sequence first. It does not wait for missing numbers. */
export class AggregateQueues {
  private readonly queues = new Map<string, Queue>();

  join({ aggregate, sequence }: Position): Place {
    const queue = this.queues.get(aggregate) ?? { entries: [] };
    this.queues.set(aggregate, queue);
    const { entries } = queue;
    const entry: Entry = { sequence };
    entries.splice(entries.findLastIndex((other) => other.sequence <= sequence) + 1, 0, entry);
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
