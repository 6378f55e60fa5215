import { performance } from 'node:perf_hooks';
import { monotonicMs } from '../../support/timing.js';

/** A timer that is late by less than this fraction of its interval is on time. */
const TOLERANCE = 0.1;

/** Finds out from the delays of a periodic timer how long the event loop was blocked. It needs no timer of its own. */
export class EventLoopWatch {
  /** The longest time for which the timer was held up, over consecutive ticks. */
  longestBlockMs = 0;
  private currentBlockMs = 0;
  private checkedAtMs = monotonicMs();
  private activeMs = performance.eventLoopUtilization().active;

  constructor(private readonly intervalMs: number) {}

  /** Call it at each tick, and before reading the result, because a tick may be overdue. */
  check(): void {
    const [nowMs, { active }] = [monotonicMs(), performance.eventLoopUtilization()];
    const lateMs = nowMs - this.checkedAtMs - this.intervalMs;
    // The delay omits the part of a block before the tick was due. The active time omits a stop of the whole process.
    const blockedMs = Math.max(lateMs, active - this.activeMs);
    this.currentBlockMs = lateMs > TOLERANCE * this.intervalMs ? this.currentBlockMs + blockedMs : 0;
    this.longestBlockMs = Math.max(this.longestBlockMs, this.currentBlockMs);
    this.checkedAtMs = nowMs;
    this.activeMs = active;
  }
}
