import { monotonicMs } from '../../support/runtime/clock.js';

/** Longer waits ring early, and the owner sets the alarm again. */
const LONGEST_MS = 60_000;

/** One timer that rings at the earliest time asked for. */
export class Alarm {
  private timer: NodeJS.Timeout | undefined;
  private ringsAt = 0;

  constructor(private readonly ring: () => void) {}

  /** @param time monotonic; infinite for never. */
  at(time: number): void {
    if (time === Number.POSITIVE_INFINITY || (this.timer !== undefined && this.ringsAt <= time + 1)) return;
    const delayMs = Math.ceil(Math.min(Math.max(time - monotonicMs(), 1), LONGEST_MS));
    const ringsAt = monotonicMs() + delayMs;
    if (this.timer !== undefined && this.ringsAt <= ringsAt) return;
    this.clear();
    this.ringsAt = ringsAt;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.ring();
    }, delayMs);
  }

  clear(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}
