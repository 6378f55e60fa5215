import type { ScheduledEvents } from '../../scheduled/scheduled-events.js';
import type { LocalNotifier } from '../../support/background.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from '../dispatch-summary.js';
import type { DispatcherEngine } from '../dispatcher-engine.js';

export const MOST_FOLLOW_UP_ROUNDS = 20;
export const FOLLOW_UP_MS = 10_000;

/**
 * One call of `drain()`, in two steps:
 *
 * 1. Every destination dispatches until nothing is due for it.
 * 2. A destination may have finished before a delivery of another one emitted an event for it. So further rounds dispatch
 *    those for which this process has queued something meanwhile. Rounds and time are limited, because a chain of events
 *    can be endless, and other code can keep emitting.
 */
export class Drain {
  /** The outcomes of the rounds that have ended. */
  summary: DispatchSummary = nothingDispatched;
  isFollowingUp = false;
  private readonly queuedFor = new Set<string>();
  private readonly followUps = new AbortController();

  constructor(
    private readonly engine: DispatcherEngine,
    private readonly scheduled: ScheduledEvents | undefined,
    private readonly emitted: LocalNotifier<string>,
  ) {}

  /** @param followUpMs for how long step 2 starts calls. */
  async run(followUpMs: number = FOLLOW_UP_MS): Promise<DispatchSummary> {
    const { ending } = this.engine;
    const unsubscribe = this.emitted.subscribe((destination) => this.queuedFor.add(destination));
    try {
      await this.dispatchDue(ending);
      if (this.summary.claimed > 0 && !ending.aborted) await this.dispatchFollowUps(followUpMs, ending);
      return this.summary;
    } finally {
      unsubscribe();
    }
  }

  /** Step 2 starts no further call. */
  stopFollowUps(): void {
    this.followUps.abort();
  }

  private async dispatchDue(ending: AbortSignal): Promise<void> {
    await this.scheduled?.promoteAll();
    while (!ending.aborted) {
      this.queuedFor.clear();
      this.summary = addSummaries(this.summary, await this.engine.drain());
      if (!(await this.scheduled?.promoteAll())) break;
    }
  }

  private async dispatchFollowUps(timeoutMs: number, ending: AbortSignal): Promise<void> {
    const { signal } = this.followUps;
    const stop = (): void => this.stopFollowUps();
    const timer = setTimeout(stop, timeoutMs);
    ending.addEventListener('abort', stop);
    this.isFollowingUp = true;
    try {
      for (let round = 0; round < MOST_FOLLOW_UP_ROUNDS && this.queuedFor.size > 0 && !signal.aborted; round += 1) {
        const destinations = new Set(this.queuedFor);
        this.queuedFor.clear();
        this.summary = addSummaries(this.summary, await this.engine.drain(destinations, signal));
        if (!signal.aborted) await this.scheduled?.promoteAll();
      }
    } finally {
      clearTimeout(timer);
      ending.removeEventListener('abort', stop);
    }
  }
}
