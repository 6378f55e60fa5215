import { monotonicMs } from '../runtime/index.js';
import type { ClaimAnswer, ClaimedDelivery, Finalization, WindowRequest } from '../store/queue/index.js';
import type { DispatchParts } from './dispatch-parts.js';
import { LowWater, type Reach } from './low-water.js';
import type { OutageWatch } from './outage-watch.js';
import { rateOf } from './rate-limit.js';

/** How much one claim may take. Without a bound, `batchSize` applies. */
export type Room = Pick<WindowRequest, 'maxChains' | 'maxFollowers' | 'mayNarrow'>;

export interface PlannedClaim {
  readonly request: WindowRequest;
  readonly reach: Reach;
  /** Monotonic time from before it was sent. */
  readonly askedAt: number;
  /** The breaker's count of trips at that time. */
  readonly trips: number;
}

/** Builds claim requests, and remembers what their answers say about the queue. */
export class ClaimPlanner {
  private readonly lowWater = new LowWater();
  /** Monotonic time of the next retry: Infinity if nothing waits, undefined if the database must be asked. */
  private nextDueAt: number | undefined;
  /** An isolated delivery is held, or a claim that may return one is under way. */
  private isIsolating = false;

  constructor(
    private readonly parts: DispatchParts,
    private readonly outages: OutageWatch,
  ) {}

  /** Milliseconds until the end of a pause or the next retry; undefined if unknown. */
  dueInMs(): number | undefined {
    const pausedMs = this.parts.breaker.remainingMs();
    if (pausedMs > 0) return pausedMs;
    const { nextDueAt = Number.POSITIVE_INFINITY } = this;
    return Number.isFinite(nextDueAt) ? Math.max(0, nextDueAt - monotonicMs()) : undefined;
  }

  /** Every plan must be followed by `answered`. */
  async plan(room: Room): Promise<PlannedClaim> {
    const { destination, owner, breaker } = this.parts;
    const { name, batchSize, batchBytes, leaseMs, maxAttempts } = destination;
    // A time that has passed would wake the loop without a pause while PostgreSQL is unavailable.
    if ((this.nextDueAt ?? 0) <= monotonicMs()) this.nextDueAt = undefined;
    const mayIsolate = !this.isIsolating;
    this.isIsolating = true;
    const reach = this.lowWater.next();
    const fromUs = breaker.isOpen ? await this.outages.probeFromUs() : reach.fromUs;
    const limits = { batchSize, batchBytes, ...room, rate: rateOf(destination) };
    const request = { destination: name, owner, leaseMs, maxAttempts, fromUs, mayIsolate, ...limits };
    return { request, reach, askedAt: monotonicMs(), trips: breaker.trips };
  }

  /**
   * @param answer undefined if the claim failed.
   * @returns whether another claim may find more at once.
   */
  async answered({ request, reach, askedAt }: PlannedClaim, answer: ClaimAnswer | undefined): Promise<boolean> {
    const { breaker } = this.parts;
    const claim = answer?.kind === 'claimed' ? answer.claim : undefined;
    if (request.mayIsolate && !claim?.deliveries.some(({ isIsolated }) => isIsolated)) this.isIsolating = false;
    if (answer === undefined) return false;
    breaker.notePausedByHand(answer.kind === 'paused-by-hand');
    switch (answer.kind) {
      case 'claimed': {
        const { isProbe, lastUs, deliveries, reaped } = answer.claim;
        this.lowWater.note(reach, isProbe ? undefined : lastUs);
        if (isProbe && deliveries.length === 0) await breaker.giveProbeBack();
        if (isProbe) return false;
        this.outages.noteClosed(askedAt);
        return (
          lastUs !== undefined || request.fromUs !== undefined || this.nextDueAt === undefined || reaped.length > 0
        );
      }
      case 'nothing':
        if (answer.throttledMs !== undefined) return false;
        this.lowWater.note(reach, undefined);
        this.expectWorkIn(answer.nextDueMs ?? Number.POSITIVE_INFINITY);
        if (answer.isProbe) await breaker.giveProbeBack();
        else this.outages.noteClosed(askedAt);
        return request.fromUs !== undefined;
      case 'paused':
        if (!breaker.hasReachedSince(askedAt)) breaker.noteResume(answer.resumeMs);
        return true;
      case 'contended':
        return answer.madeProgress === true;
      case 'paused-by-hand':
        return false;
    }
  }

  /** These outcomes are about to be written. What they make due can lie before the low-water mark. */
  finalizing(outcomes: Finalization, { hasFollowers }: { readonly hasFollowers: boolean }): void {
    if (hasFollowers || outcomes.released.length > 0) this.lowWater.reset();
  }

  /** These deliveries are no longer held. */
  finalized(deliveries: readonly ClaimedDelivery[], { rescheduled }: Finalization): void {
    if (this.nextDueAt !== undefined) for (const { delayMs } of rescheduled) this.expectWorkIn(delayMs);
    if (!deliveries.some(({ isIsolated }) => isIsolated)) return;
    this.isIsolating = false;
    this.lowWater.reset();
  }

  /** Answers can arrive out of order, so a later time never replaces an earlier one. */
  private expectWorkIn(ms: number): void {
    this.nextDueAt = Math.min(this.nextDueAt ?? Number.POSITIVE_INFINITY, monotonicMs() + ms);
  }
}
