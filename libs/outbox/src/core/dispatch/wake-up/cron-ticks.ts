import type { Logger } from '@nestjs/common';
import type { ScheduledEvents } from '../../scheduled/scheduled-events.js';
import type { Signal } from '../../support/background.js';
import { monotonicMs } from '../../support/timing.js';
import type { DispatcherEngine } from '../dispatcher-engine.js';
import { FOLLOW_UP_MS, MOST_FOLLOW_UP_ROUNDS } from '../drain.js';

/** How many further rounds of follow-ups may start, and until which monotonic time. */
interface FollowUpLimit {
  readonly rounds: number;
  readonly until: number;
}

/** The time limit begins with the first follow-up. */
const FULL_LIMIT: FollowUpLimit = { rounds: MOST_FOLLOW_UP_ROUNDS, until: Number.POSITIVE_INFINITY };

/**
 * Dispatches at the ticks of a cron schedule. A tick is the loop's poll and waits for no run, so slow work does not delay
 * the next tick. Unlike the loop, a run ends when nothing is due.
 *
 * A finished run starts follow-ups for the events that this process has queued meanwhile, such as those that its listener
 * has emitted. They are limited, because a chain of events can be endless.
 */
export class CronTicks {
  /** By destination: the limit of its latest run. */
  private readonly limits = new Map<string, FollowUpLimit>();
  /** Stays aborted after the shutdown has begun, although the engine then accepts `drain()` again. */
  private readonly ending: AbortSignal;

  constructor(
    private readonly engine: DispatcherEngine,
    private readonly scheduled: ScheduledEvents,
    private readonly emitted: Signal<string>,
    private readonly logger: Logger,
  ) {
    this.ending = engine.ending;
  }

  async tick(): Promise<void> {
    void this.dispatchScheduled(FULL_LIMIT);
    // The next tick may be a day away, so each destination looks for itself if the poll fails.
    const destinations = (await this.engine.findBusy()) ?? this.engine.destinations;
    for (const destination of destinations) void this.dispatch(destination, FULL_LIMIT);
  }

  private async dispatch(destination: string, limit: FollowUpLimit): Promise<void> {
    if (this.ending.aborted) return;
    if (this.engine.pollRun(destination)) {
      // The run now also does the caller's work, so it gets the wider limit.
      const { rounds, until } = this.limits.get(destination) ?? limit;
      this.limits.set(destination, { rounds: Math.max(rounds, limit.rounds), until: Math.max(until, limit.until) });
      return;
    }
    this.limits.set(destination, limit);
    const queuedFor = await this.findQueuedDuring(async () => (await this.engine.runUntilIdle(destination)).claimed);
    const { rounds, until } = this.limits.get(destination) ?? limit;
    if (queuedFor === undefined || rounds === 0 || until <= monotonicMs()) return;
    const next = { rounds: rounds - 1, until: Math.min(until, monotonicMs() + FOLLOW_UP_MS) };
    for (const followUp of queuedFor) void this.dispatch(followUp, next);
    void this.dispatchScheduled(next);
  }

  private async dispatchScheduled(limit: FollowUpLimit): Promise<void> {
    if (this.ending.aborted) return;
    // The second step takes the events whose aggregates were locked in the first.
    for (const promote of [() => this.scheduled.promoteBatches(), () => this.scheduled.finishLockWaits()]) {
      for (const destination of (await this.findQueuedDuring(promote)) ?? []) void this.dispatch(destination, limit);
    }
  }

  /**
   * @param work resolves to the number of events that it has handled.
   * @returns the destinations for which this process has queued events meanwhile; undefined if `work` did nothing or failed.
   */
  private async findQueuedDuring(work: () => Promise<number>): Promise<ReadonlySet<string> | undefined> {
    const destinations = new Set<string>();
    const unsubscribe = this.emitted.subscribe((destination) => destinations.add(destination));
    try {
      return (await work()) > 0 ? destinations : undefined;
    } catch (error) {
      this.logger.error('scheduled dispatch failed', error);
      return undefined;
    } finally {
      unsubscribe();
    }
  }
}
