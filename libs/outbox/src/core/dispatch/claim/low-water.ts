import { monotonicMs } from '../../support/timing.js';

/** A full scan runs at least this often, to find late commits, expired leases and retries that became due. */
const FULL_SCAN_INTERVAL_MS = 1000;

/** Where one claim starts to scan the queue. */
export interface ScanStart {
  /** µs since 1970; undefined for a full scan. */
  readonly fromUs: number | undefined;
  /** Increases with each full scan and each reset. */
  readonly generation: number;
}

/**
 * Lets a claim start where the previous one ended. The queue's index keeps delivered rows until it is vacuumed, which a
 * long transaction can delay for hours. The mark is only a hint: a full scan follows every claim that was not full, and
 * runs once a second.
 */
export class LowWater {
  private markUs: number | undefined;
  private generation = 0;
  private fullScanAt = Number.NEGATIVE_INFINITY;

  /** Returns where the next claim starts. Several claims may be in flight. */
  next(): ScanStart {
    const isDue = monotonicMs() - this.fullScanAt >= FULL_SCAN_INTERVAL_MS;
    if (this.markUs !== undefined && !isDue) return { fromUs: this.markUs, generation: this.generation };
    this.fullScanAt = monotonicMs();
    this.generation += 1;
    return { fromUs: undefined, generation: this.generation };
  }

  /** Makes the next claim a full scan. */
  reset(): void {
    this.markUs = undefined;
    this.generation += 1;
  }

  /** @param lastUs the due time that a full claim reached; undefined for any other claim. */
  note({ fromUs, generation }: ScanStart, lastUs: number | undefined): void {
    // Ignore a claim that started before the latest full scan or reset.
    if (generation !== this.generation) return;
    if (lastUs === undefined) this.markUs = undefined;
    else this.markUs = fromUs === undefined ? lastUs : Math.max(this.markUs ?? lastUs, lastUs);
  }
}
