import { monotonicMs } from '../../core/support/runtime/clock.js';
import type { BacklogStore, DestinationBacklog } from './backlog-store.js';

interface Reading {
  readonly startedAt: number;
  readonly answer: Promise<readonly DestinationBacklog[]>;
}

/**
 * Reports queue depth by state, the age of the oldest event, expired leases, attempts and dead letters. See
 * docs/operations/monitoring.md.
 */
export class BacklogService {
  private last: Reading | undefined;

  constructor(private readonly store: BacklogStore) {}

  /**
   * Returns a consistent snapshot with one entry for each destination that has undelivered events or dead letters. It
   * scans the queue, so its cost grows with the backlog.
   *
   * @param options.maxAgeMs maximum age of a cached result, which lets callers share one scan; default 0.
   */
  read(options: { readonly maxAgeMs?: number } = {}): Promise<readonly DestinationBacklog[]> {
    const { maxAgeMs = 0 } = options;
    const { last } = this;
    if (last !== undefined && monotonicMs() - last.startedAt < maxAgeMs) return last.answer;
    return this.readNow();
  }

  private readNow(): Promise<readonly DestinationBacklog[]> {
    const reading: Reading = {
      startedAt: monotonicMs(),
      answer: this.store.read().then(({ destinations }) => destinations),
    };
    this.last = reading;
    reading.answer.catch(() => {
      // Whoever asked is told; the next one asks anew.
      if (this.last === reading) this.last = undefined;
    });
    return reading.answer;
  }
}
