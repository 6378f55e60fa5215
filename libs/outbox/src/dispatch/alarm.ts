import { monotonicMs } from '../runtime/index.js';

/** Longer waits ring early, and the owner sets the alarm again. */
const LONGEST_MS = 60_000;

/** One timer that rings at the earliest time asked for. */
export class Alarm {
  private timer: NodeJS.Timeout | undefined;
  private ringsAt = 0;

  constructor(private readonly ring: () => void) {}

  get isSet(): boolean {
    return this.timer !== undefined;
  }

  within(ms: number): void {
    const delayMs = Math.ceil(Math.min(ms, LONGEST_MS));
    const ringsAt = monotonicMs() + delayMs;
    if (this.isSet && this.ringsAt <= ringsAt + 1) return;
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
