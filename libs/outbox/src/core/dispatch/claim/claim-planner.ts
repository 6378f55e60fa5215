import { busyMs, monotonicMs } from '../../support/timing.js';
import type { DispatchParts } from '../dispatch-parts.js';
import type { Breakers } from '../retry/breakers.js';
import { EarlyRetrier } from '../retry/early-retrier.js';
import type { EndpointGate } from '../retry/endpoint-gate.js';
import type { ClaimAnswer, ClaimedDelivery, Finalization, WindowRequest } from '../store/delivery-store.js';
import { destinationReceiver } from '../store/receiver-store.js';
import { CatchUp } from './catch-up.js';
import { type NextClaim, nextClaim, WHEN_WOKEN } from './claim-state.js';
import { LowWater, type ScanStart } from './low-water.js';
import { rateOf } from './rate-limit.js';

/** A claim that meets the locks of another dispatcher is tried this many times in a row. */
const CONTENTION_ROUNDS = 20;
/** While deliveries are postponed, a sweep runs every `pauseBaseMs`, clamped to these bounds. */
const SHORTEST_SWEEP_MS = 50;
const LONGEST_SWEEP_MS = 1000;
/** While a destination fails with a backlog, a claim starts at its newest untried event this often. */
const SKIP_AHEAD_EVERY_MS = 1000;

/** How much one claim may take. Without a bound, `batchSize` applies. */
export type ClaimCapacity = Pick<
  WindowRequest,
  'maxChains' | 'maxFollowers' | 'followersPerChain' | 'runningKeys' | 'mayNarrow'
>;

export interface PlannedClaim {
  readonly request: WindowRequest;
  /** Undefined for a claim that skips a backlog to take recent events. */
  readonly scanStart: ScanStart | undefined;
  /** Whether further early retries become due before the next claim. */
  readonly hasMoreRetries: boolean;
  /** Monotonic time just before the claim was sent. */
  readonly requestedAt: number;
  /** The value of `busyMs()` at that time. */
  readonly busyAt: number;
  /** `Breakers.openings` and `Breakers.closings` when the claim was planned, to detect an outdated result. */
  readonly openings: number;
  readonly closings: number;
}

/**
 * Builds claim requests, and remembers what their results show about the queue. `nextClaim` decides when to claim
 * again.
 *
 * Some claims are preceded by a sweep, which resumes deliveries that a claim cannot see: postponed ones, and heads that
 * are wrongly marked as waiting. A sweep runs on each poll, and regularly while deliveries are postponed.
 *
 * A claim starts its scan of the queue at the first of these places that applies:
 *
 * Recent events:    on their turn, from the end of an incident until its backlog is gone (CatchUp).
 * An untried event: for a probe, until a claim finds the circuit breaker closed (`expectsProbe`). Also once a second from a
 *                   full claim of a failing destination until any other claim (`isBacklogFailing`).
 * The last claim:   while claims are full, except once a second (LowWater).
 * The front:        otherwise.
 */
export class ClaimPlanner {
  /** How long the last claim took. */
  claimMs = 0;
  readonly earlyRetrier: EarlyRetrier;
  private readonly lowWater = new LowWater();
  private readonly catchUp = new CatchUp();
  /** Monotonic time of the next retry: Infinity if nothing waits, undefined if the database must be asked. */
  private nextDueAt: number | undefined;
  /** Monotonic time from which a sweep precedes the next claim. */
  private sweepAt = Number.POSITIVE_INFINITY;
  /** True while this process holds, or may be claiming, a delivery that is suspected of crashing a process. */
  private isIsolating = false;
  /** True until a claim has found the circuit breaker closed. */
  private expectsProbe = true;
  private isBacklogFailing = false;
  /** The last claim had to leave due deliveries, so a startup makes no further retries due before the next. */
  private skipsPass = false;
  /** Monotonic times. */
  private skippedAheadAt = Number.NEGATIVE_INFINITY;
  private refundedAt = Number.NEGATIVE_INFINITY;
  private contentions = 0;

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
    private readonly endpoints: EndpointGate | undefined,
  ) {
    this.earlyRetrier = new EarlyRetrier(parts);
  }

  /** Monotonic time of the next retry or sweep; infinite if none is known. */
  get dueAt(): number {
    return Math.min(this.nextDueAt ?? Number.POSITIVE_INFINITY, this.sweepAt);
  }

  requestSweep(): void {
    this.sweepAt = monotonicMs();
  }

  /** Every plan must be followed by `recordResult`. */
  async plan(capacity: ClaimCapacity, batchBytes: number): Promise<PlannedClaim> {
    const { destination, owner, suspectScheduler } = this.parts;
    const { name, batchSize, leaseMs, maxAttempts } = destination;
    // Forget a retry time that has passed, or the loop would spin while PostgreSQL is unavailable.
    if ((this.nextDueAt ?? 0) <= monotonicMs()) this.nextDueAt = undefined;
    if (this.earlyRetrier.hasWork) this.nextDueAt = undefined;
    if (this.sweepAt <= monotonicMs()) await this.sweep(capacity);
    const hasMoreRetries = this.earlyRetrier.hasWork && (await this.earlyRetrier.makePass(this.expectedRoom(capacity)));
    const mayIsolate = !this.isIsolating;
    this.isIsolating = true;
    if (this.expectsProbe) this.lowWater.reset();
    const recentFromUs = this.expectsProbe ? undefined : this.catchUp.takeTurn();
    const scanStart = recentFromUs === undefined ? this.lowWater.next() : undefined;
    const { openings, closings } = this.breakers;
    const fromUs = recentFromUs ?? (this.maySkipAhead() ? await this.skipAhead() : undefined) ?? scanStart?.fromUs;
    const limits = { batchSize, batchBytes, ...capacity, rate: rateOf(destination) };
    const isolation = { mayIsolate, defersBlame: suspectScheduler !== undefined };
    const resumes = this.endpoints?.takeResumes();
    const request = { destination: name, owner, leaseMs, maxAttempts, fromUs, resumes, ...isolation, ...limits };
    return { request, scanStart, hasMoreRetries, requestedAt: monotonicMs(), busyAt: busyMs(), openings, closings };
  }

  /**
   * Remembers what the result shows about the queue, and returns when to claim next.
   *
   * @param result undefined if the claim failed.
   */
  async recordResult(planned: PlannedClaim, result: ClaimAnswer | undefined): Promise<NextClaim> {
    const { request } = planned;
    const claim = result?.kind === 'claimed' ? result.claim : undefined;
    if (request.mayIsolate && !claim?.deliveries.some(({ isIsolated }) => isIsolated)) this.isIsolating = false;
    if (result === undefined) return WHEN_WOKEN;
    this.remember(planned, result);
    if (hasUnusedProbe(result)) await this.giveProbeBack();
    const next = nextClaim(result, {
      wasFullScan: request.fromUs === undefined,
      knowsNextRetry: this.nextDueAt !== undefined,
      wasRateRefunded: planned.requestedAt <= this.refundedAt,
      hasProbeEnded: planned.closings !== this.breakers.closings,
      contentionJitter: this.contentions > 0 ? this.parts.random() : undefined,
    });
    if (planned.hasMoreRetries && request.rate !== undefined && claim !== undefined) {
      // Until the rate limit allows the next claim, a retry that is due could go to another process.
      return { kind: 'back-off', ms: claim.deliveries.length * request.rate.spacingMs };
    }
    const leavesBacklog = planned.hasMoreRetries || planned.scanStart === undefined;
    return leavesBacklog && (next.kind === 'when-woken' || next.kind === 'at-once') ? { kind: 'backlog' } : next;
  }

  /** Called when this process has opened the destination's circuit breaker. */
  expectProbe(): void {
    this.expectsProbe = true;
  }

  /** Called when a receiver has accepted an event after an outage. @param atMs by the database's clock. */
  noteRecovery(receiver: string, atMs: number | undefined): void {
    this.earlyRetrier.noteRecovery(receiver, atMs);
    this.catchUp.begin(atMs);
  }

  /** Gives back the share of the rate limit that a claim took for deliveries that were not sent. */
  async refundRate(count: number): Promise<void> {
    const { store, destination, log } = this.parts;
    const ms = count * (rateOf(destination)?.spacingMs ?? 0);
    // A failed refund is ignored: it only leaves part of the rate limit unused.
    await log.withAvailability('claim', () => store.refundRate(destination.name, ms)).catch(() => undefined);
    this.refundedAt = monotonicMs();
  }

  /** Called before outcomes are written. Forces a full scan if they can free deliveries that LowWater would skip. */
  finalizing(outcomes: Finalization, { endsLongChain }: { readonly endsLongChain: boolean }): void {
    if (endsLongChain || outcomes.released.length > 0) this.lowWater.reset();
  }

  /** Called when this process no longer holds the deliveries. Plans the claims and sweeps for their retries. */
  finalized(deliveries: readonly ClaimedDelivery[], { rescheduled }: Finalization): void {
    if (this.nextDueAt !== undefined) for (const { delayMs } of rescheduled) this.expectWorkIn(delayMs);
    if (rescheduled.some(({ isPostponed }) => isPostponed)) this.planSweep();
    if (!deliveries.some(({ isIsolated }) => isIsolated)) return;
    this.isIsolating = false;
    this.lowWater.reset();
  }

  private remember(planned: PlannedClaim, result: ClaimAnswer): void {
    const { request, scanStart } = planned;
    this.claimMs = monotonicMs() - planned.requestedAt;
    this.parts.log.notePausedByOperator(result.kind === 'paused-by-hand');
    // New events that use the whole rate limit must not starve the early retries, so every second claim makes room.
    this.skipsPass = isHeldBack(request, result) && !(result.kind === 'claimed' && this.skipsPass);
    const isStuck = result.kind === 'contended' && !result.madeProgress;
    this.contentions = isStuck ? (this.contentions + 1) % CONTENTION_ROUNDS : 0;
    if (scanStart === undefined) this.catchUp.noteRecentClaim(result);
    else this.catchUp.noteOrdinaryClaim(result, { wasFullScan: request.fromUs === undefined });
    if (result.kind === 'claimed') {
      const { isProbe, isFailing, lastUs } = result.claim;
      const hasSkippedAhead = request.fromUs !== scanStart?.fromUs;
      if (scanStart) this.lowWater.note(scanStart, isProbe || hasSkippedAhead ? undefined : lastUs);
      this.isBacklogFailing = isFailing === true && lastUs !== undefined;
      this.noteBreaker(planned, result.claim);
    } else if (result.kind === 'nothing') {
      this.noteBreaker(planned, result);
      if (result.throttledMs !== undefined) return;
      if (scanStart) this.lowWater.note(scanStart, undefined);
      this.expectWorkIn(result.nextDueMs ?? Number.POSITIVE_INFINITY);
    } else if (result.kind === 'breaker-open' && planned.closings === this.breakers.closings) {
      this.expectsProbe = true;
    }
  }

  /**
   * Resumes one postponed delivery per receiver; publishing that delivery resumes more. For `dispatchOnce()`, which
   * claims only once, it resumes a whole batch.
   */
  private async sweep({ maxChains }: ClaimCapacity): Promise<void> {
    const { store, destination, log } = this.parts;
    this.sweepAt = Number.POSITIVE_INFINITY;
    const perReceiver = maxChains === undefined ? destination.batchSize : 1;
    const isUnordered = destination.ordered === false;
    // If the sweep fails, the next poll repeats it.
    const hasMore = await log
      .withAvailability('claim', () => store.sweep(destination.name, perReceiver, { isUnordered }))
      .catch(() => false);
    if (hasMore) this.planSweep();
  }

  private planSweep(): void {
    const intervalMs = Math.min(LONGEST_SWEEP_MS, Math.max(SHORTEST_SWEEP_MS, this.parts.destination.pauseBaseMs));
    this.sweepAt = Math.min(this.sweepAt, monotonicMs() + intervalMs);
  }

  /** How many further due deliveries the next claim can be expected to take. */
  private expectedRoom({ maxChains }: ClaimCapacity): number {
    if (this.skipsPass) return 0;
    const { destination } = this.parts;
    const rate = rateOf(destination);
    const burst = rate === undefined ? destination.batchSize : 1 + Math.floor(rate.burstMs / rate.spacingMs);
    return Math.min(destination.batchSize, maxChains ?? burst, burst);
  }

  private maySkipAhead(): boolean {
    return this.expectsProbe || (this.isBacklogFailing && monotonicMs() - this.skippedAheadAt >= SKIP_AHEAD_EVERY_MS);
  }

  /** Finds the due time of the newest untried event, because failing events collect at the front of the queue. */
  private skipAhead(): Promise<number | undefined> {
    const { store, destination, log } = this.parts;
    this.skippedAheadAt = monotonicMs();
    return log.withAvailability('claim', () => store.findUntried(destination.name)).catch(() => undefined);
  }

  private noteBreaker(planned: PlannedClaim, found: { isProbe: boolean; isFailing?: true | undefined }): void {
    if (planned.openings !== this.breakers.openings) return;
    this.expectsProbe = found.isProbe;
    if (!found.isProbe && !found.isFailing) this.breakers.reportDestinationUp();
  }

  private giveProbeBack(): Promise<void> {
    const receiver = destinationReceiver(this.parts.destination.name);
    return this.breakers.giveProbeBack({ receiver, endpoint: undefined, isProbe: true, isFailing: true });
  }

  /** Results can arrive out of order, so a later time never replaces an earlier one. */
  private expectWorkIn(ms: number): void {
    this.nextDueAt = Math.min(this.nextDueAt ?? Number.POSITIVE_INFINITY, monotonicMs() + ms);
  }
}

/** Whether a pause, the circuit breaker or the rate limit kept the claim from taking all that was due. */
function isHeldBack({ rate }: WindowRequest, result: ClaimAnswer): boolean {
  if (result.kind === 'claimed') return rate !== undefined && result.claim.lastUs !== undefined;
  if (result.kind === 'nothing') return result.throttledMs !== undefined;
  return result.kind !== 'contended';
}

/** Whether the claim leased the probe of an open circuit breaker, but got no delivery to send. */
function hasUnusedProbe(result: ClaimAnswer): boolean {
  if (result.kind === 'claimed') return result.claim.isProbe && result.claim.deliveries.length === 0;
  return result.kind === 'nothing' && result.isProbe && result.throttledMs === undefined;
}
