import type { Logger } from '@nestjs/common';
import type { ScheduledEvents } from '../../scheduled/scheduled-events.js';
import type { LocalNotifier } from '../../support/background.js';
import { withStack } from '../../support/log-text.js';
import { monotonicMs } from '../../support/timing.js';
import type { DispatcherEngine } from '../dispatcher-engine.js';
import { FOLLOW_UP_MS, MOST_FOLLOW_UP_ROUNDS } from './drain.js';

/** How many further rounds of follow-ups may start, and the monotonic time until which they may claim. */
interface FollowUpLimit {
  rounds: number;
  until: number;
}

/** The limit of a tick's own runs. The time begins with the first follow-up. */
const FULL_LIMIT: Readonly<FollowUpLimit> = { rounds: MOST_FOLLOW_UP_ROUNDS, until: Number.POSITIVE_INFINITY };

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
  private isPolling = false;

  constructor(
    private readonly engine: DispatcherEngine,
    private readonly scheduled: ScheduledEvents,
    private readonly emitted: LocalNotifier<string>,
    private readonly logger: Logger,
  ) {
    this.ending = engine.ending;
  }

  /** Does nothing while the previous poll waits for the database, so that ticks do not pile up in an outage. */
  async tick(): Promise<void> {
    if (this.isPolling) return;
    this.isPolling = true;
    // Only one batch, so that a backlog of scheduled events does not delay the poll.
    await this.scheduled.promoteBatch();
    await this.dispatchScheduled(FULL_LIMIT, async () => {
      // The next tick may be a day away, so each destination looks for itself if the poll fails.
      const destinations = (await this.engine.findBusy()) ?? this.engine.destinations;
      this.isPolling = false;
      for (const destination of destinations) void this.dispatch(destination, FULL_LIMIT);
    });
  }

  private async dispatch(destination: string, given: FollowUpLimit): Promise<void> {
    if (this.ending.aborted) return;
    // A run in progress takes over the caller's work, and gets the wider of both limits.
    const running = this.limits.get(destination);
    if (running !== undefined) {
      running.rounds = Math.max(running.rounds, given.rounds);
      running.until = Math.max(running.until, given.until);
      if (this.engine.pollRun(destination)) return;
    }

    const limit = { ...given };
    this.limits.set(destination, limit);
    const hasTime = (): boolean => monotonicMs() < limit.until;
    const run = async (): Promise<number> => (await this.engine.runUntilIdle(destination, hasTime)).claimed;
    const followUps = await this.findQueuedDuring(run);
    if (followUps === undefined || limit.rounds === 0 || !hasTime()) return;

    const next = { rounds: limit.rounds - 1, until: Math.min(limit.until, monotonicMs() + FOLLOW_UP_MS) };
    for (const followUp of followUps) void this.dispatch(followUp, next);
    // What has become due during a tick's own run belongs to that tick, as in `drain()`.
    await this.dispatchScheduled(limit.rounds === FULL_LIMIT.rounds ? FULL_LIMIT : next);
  }

  /** @param first runs before the promotion. Events that get their aggregate's lock meanwhile are dispatched too. */
  private async dispatchScheduled(limit: FollowUpLimit, first?: () => Promise<void>): Promise<void> {
    if (this.ending.aborted) return;
    const destinations = await this.findQueuedDuring(async () => {
      await first?.();
      return this.ending.aborted ? 0 : this.scheduled.promoteAll();
    });
    for (const destination of destinations ?? []) void this.dispatch(destination, limit);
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
      this.logger.error(...withStack('scheduled dispatch failed', error));
      return undefined;
    } finally {
      unsubscribe();
    }
  }
}
