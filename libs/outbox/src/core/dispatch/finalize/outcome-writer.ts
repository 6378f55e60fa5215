import { isListener } from '../../config/resolve-destination.js';
import { isRejectedData } from '../../database/sql-state.js';
import { DeliveryError } from '../../support/errors.js';
import { fullJitterMs, monotonicMs, waitFor } from '../../support/timing.js';
import { type Chain, type HeldClaim, keysOf } from '../claim/held-claim.js';
import { LAGGING_AFTER_MS } from '../diagnostics/held-back.js';
import type { DispatchParts } from '../dispatch-parts.js';
import { type DispatchSummary, nothingDispatched } from '../dispatch-summary.js';
import type { RunParts } from '../run-parts.js';
import {
  type Claim,
  type ClaimAnswer,
  type ClaimedDelivery,
  type ClaimOutcomes,
  deliveryIdsOf,
  type Finalization,
  type WindowRequest,
} from '../store/delivery-store.js';
import { gapMs } from '../wake-up/wake-up.js';
import { deliveryReport, failureReport, type Published, settleOutcomes } from './settle-outcomes.js';

/** How long an outcome waits for others, to be written with them. */
const LINGER_MS = 10;
/** The same for an outcome that nothing depends on. See `mayWaitLong`. */
const LONG_LINGER_MS = 100;
const RETRY_BASE_MS = 50;
const RETRY_CAP_MS = 2000;
const REAPED = 'the lease of the last attempt expired without an outcome';

export const NO_OUTCOMES = { writeAt: Number.POSITIVE_INFINITY, endsChain: false, isMidChain: true } as const;

/** The outcomes of one claim that are written together. */
export interface Group extends ClaimOutcomes {
  readonly held: HeldClaim;
  readonly results: readonly Published[];
  /** Whether the write lets a claim take an aggregate's next deliveries. */
  readonly endsChain: boolean;
}

/** The deliveries of a group whose outcome was not stored, by id. */
interface Unstored {
  /** They were no longer held. */
  readonly missed: readonly string[];
  /** The database has rejected their outcome, or that of an earlier event of their aggregate. */
  readonly rejected?: readonly string[];
}

/**
 * Holds claims until their outcomes are written, in groups and without waiting for slow deliveries. If the process dies
 * first, they are sent again after the lease, with the same event ids.
 */
export class OutcomeWriter {
  private readonly claims = new Set<HeldClaim>();
  private unwritten = 0;
  private writes = 0;
  private retries = 0;
  /** Monotonic time of the last round trip. */
  private collectedAt = 0;

  constructor(
    private readonly parts: RunParts,
    private readonly onWritten: (summary: DispatchSummary) => void,
  ) {}

  get isEmpty(): boolean {
    return this.claims.size === 0;
  }

  /** Monotonic time of the next write; infinite if no outcome waits. */
  get flushAt(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const { writeAt } of this.claims) earliest = Math.min(earliest, writeAt);
    return earliest;
  }

  /** Whether waiting for more outcomes would gain little: time is up, a claim is complete, or there is a full batch. */
  get shouldFlush(): boolean {
    if (this.unwritten === 0) return false;
    if (this.flushAt <= monotonicMs()) return true;
    let complete = 0;
    for (const { finished, lease, endsChain } of this.claims) {
      if (finished.length !== lease.claim.deliveries.length) continue;
      if (!endsChain) return true;
      complete += 1;
    }
    return complete === this.claims.size || this.unwritten >= this.parts.destination.batchSize;
  }

  /** False while too many outcomes are unwritten, which limits the duplicates after a crash. */
  get acceptsClaims(): boolean {
    const { batchSize, batchesInFlight } = this.parts.destination;
    const isBehind =
      this.writes >= batchesInFlight ? this.unwritten >= batchSize : this.unwritten > batchSize * batchesInFlight;
    return this.retries === 0 && !isBehind;
  }

  hold(claim: HeldClaim): void {
    this.claims.add(claim);
    this.parts.memory.add(this.parts.destination, 'held', bytesOf(claim.lease.claim.deliveries));
  }

  /** @param rest the chains of the results, with the deliveries that are still to be published. */
  add(claim: HeldClaim, results: readonly Published[], rest: readonly Chain[] = []): void {
    if (results.length === 0) return;
    const running = new Set<string | undefined>(keysOf(rest));
    const keys = results.map(({ delivery }) => delivery.orderingKey);
    const endsChain = keys.some((key) => key !== undefined && !running.has(key));
    const waitsLong = results.every((result) => this.mayWaitLong(claim, result));
    claim.writeAt = Math.min(claim.writeAt, monotonicMs() + (waitsLong ? LONG_LINGER_MS : LINGER_MS));
    // The aggregate's next event may wait for this write, which is followed by a claim. So it is paced like a wake-up.
    if (endsChain) claim.writeAt = Math.min(claim.writeAt, this.collectedAt + gapMs(1, this.parts.planner.claimMs));
    claim.endsChain ||= endsChain;
    claim.isMidChain &&= waitsLong && !endsChain && !keys.includes(undefined);
    claim.finished.push(...results);
    this.unwritten += results.length;
  }

  /** Takes the outcomes that can be written now. They must be passed to `write`. */
  collect(): Group[] {
    const groups: Group[] = [];
    const canWrite = this.writes < this.parts.destination.batchesInFlight;
    const now = monotonicMs();
    this.collectedAt = now;
    const takesAll = this.unwritten >= this.parts.destination.batchSize;
    for (const held of this.claims) {
      // A chain that is written in parts costs a statement and an update of its next delivery for each part.
      const isWanted = held.finished.length > 0 && (takesAll || !held.isMidChain || held.writeAt <= now);
      if (!isWanted || !canWrite || held.state === 'writing' || !held.lease.suspend()) {
        if (held.writeAt <= now) held.writeAt = now + LINGER_MS;
        continue;
      }
      const { endsChain } = held;
      const results = held.finished.splice(0);
      Object.assign(held, NO_OUTCOMES);
      this.unwritten -= results.length;
      const outcomes = settleOutcomes(results, this.parts);
      const group = { held, results, endsChain, claim: held.lease.claim, outcomes };
      if (held.state === 'abandoned') {
        this.close(group, { missed: deliveryIdsOf(group.outcomes) });
        continue;
      }
      held.state = 'writing';
      this.parts.planner.finalizing(outcomes, { endsLongChain: endsChain && held.hasFollowers });
      groups.push(group);
    }
    if (groups.length > 0) this.writes += 1;
    return groups;
  }

  /** Writes the groups together with a claim. Returns undefined if that fails; the outcomes are then written alone. */
  async write(groups: readonly Group[], request: WindowRequest | undefined): Promise<ClaimAnswer | undefined> {
    const { log, store } = this.parts;
    try {
      const written = await log
        .withAvailability('finalize', () => store.finalizeMany(groups, request))
        .catch(() => undefined);
      if (written === undefined) await Promise.all(groups.map((group) => this.retry(group)));
      else for (const [index, group] of groups.entries()) this.close(group, { missed: written.missed[index] ?? [] });
      return written?.answer;
    } finally {
      this.writes -= 1;
    }
  }

  /**
   * True if no probe, suspect or hook waits for the outcome, and losing it in a crash is harmless: the event has an
   * attempt left, which the inbox recognizes as a duplicate.
   */
  private mayWaitLong({ visit }: HeldClaim, { delivery, outcome }: Published): boolean {
    const { destination, hooks } = this.parts;
    if (!destination.recordsInInbox || outcome.kind !== 'delivered' || hooks?.onDelivered !== undefined) return false;
    const holdsUpOthers = visit.isProbe || Boolean(delivery.expiries);
    return !holdsUpOthers && delivery.attempts < destination.maxAttempts;
  }

  /** Repeats a write while the lease lasts. That is harmless: a delivery that has its outcome is no longer leased. */
  private async retry(group: Group): Promise<void> {
    const { log, random } = this.parts;
    const { lease } = group.held;
    let unstored: Unstored | undefined;
    this.retries += 1;
    for (let attempt = 0; unstored === undefined && lease.isHeld(); attempt += 1) {
      await waitFor(fullJitterMs(attempt, RETRY_BASE_MS, RETRY_CAP_MS, random), lease.signal);
      unstored = await log.withAvailability('finalize', () => this.writeSeparately(group)).catch(() => undefined);
    }
    this.retries -= 1;
    if (unstored === undefined) group.held.state = 'abandoned';
    this.close(group, unstored ?? { missed: deliveryIdsOf(group.outcomes) });
  }

  /** If the database rejects an outcome's data, writes the others one by one, except later ones of its aggregate. */
  private async writeSeparately(group: Group): Promise<Unstored> {
    try {
      return { missed: await this.writeAgain(group, group.outcomes) };
    } catch (error) {
      if (!isRejectedData(error)) throw error;
    }
    const missed: string[] = [];
    const rejected: string[] = [];
    const stopped = new Set<string | undefined>();
    for (const { delivery } of group.results) {
      if (stopped.has(delivery.orderingKey)) {
        rejected.push(delivery.id);
        continue;
      }
      try {
        missed.push(
          ...(await this.writeAgain(
            group,
            only(group.outcomes, (id) => id === delivery.id),
          )),
        );
      } catch (error) {
        if (!isRejectedData(error)) throw error;
        rejected.push(delivery.id);
        this.parts.log.outcomeRejected(delivery.envelope?.id, error);
        if (delivery.orderingKey !== undefined) stopped.add(delivery.orderingKey);
      }
    }
    return { missed, rejected };
  }

  /**
   * Returns the ids that neither this write nor an earlier one has stored. An earlier try may have committed without a
   * response. A dead letter can be looked up. Any other outcome counts as stored while the lease lasts, because no other
   * dispatcher can have changed the row.
   */
  private async writeAgain({ claim, held, results }: Group, outcomes: Finalization): Promise<readonly string[]> {
    const { missed } = await this.parts.store.finalizeMany([{ claim, outcomes, isRepeated: true }], undefined);
    const leased = new Set(results.flatMap(({ delivery }) => (held.lease.covers(delivery) ? delivery.id : [])));
    for (const { id } of outcomes.dead) leased.delete(id);
    return missed.flat().filter((id) => !leased.has(id));
  }

  private close(group: Group, unstored: Unstored): void {
    const { held, results, outcomes, claim } = group;
    const leaseLost = unstored.missed.length;
    const deliveries = results.map(({ delivery }) => delivery);
    this.parts.memory.add(this.parts.destination, 'held', -bytesOf(deliveries));
    if (held.state === 'writing') held.state = 'open';
    held.lease.resumeWithout(deliveries, leaseLost);
    if (held.lease.claim.deliveries.length === 0) this.claims.delete(held);
    this.parts.suspectScheduler?.leave(deliveries);
    this.parts.planner.finalized(deliveries, outcomes);
    for (const { postponement } of results) if (postponement) this.parts.endpoints?.noteWritten(postponement);
    const stored = storedPart(group, unstored);
    if (isListener(this.parts.destination)) logRetries(this.parts, deliveries, stored.outcomes);
    if (leaseLost > 0) this.parts.log.leaseLost(claim, leaseLost, held.lease.blockedMs());
    this.parts.telemetry.leaseLost(leaseLost);
    reportOutcomes(this.parts, stored);
    logHolders(this.parts, stored);
    this.onWritten(summarize(group, stored.outcomes, leaseLost));
  }
}

function storedPart(group: Group, { missed, rejected = [] }: Unstored): Group {
  if (missed.length + rejected.length === 0) return group;
  const unstored = new Set([...missed, ...rejected]);
  const results = group.results.filter(({ delivery }) => !unstored.has(delivery.id));
  return { ...group, results, outcomes: only(group.outcomes, (id) => !unstored.has(id)) };
}

function bytesOf(deliveries: readonly ClaimedDelivery[]): number {
  return deliveries.reduce((sum, { payloadBytes = 0 }) => sum + payloadBytes, 0);
}

function only({ delivered, rescheduled, dead, released }: Finalization, isKept: (id: string) => boolean): Finalization {
  return {
    delivered: delivered.filter(isKept),
    rescheduled: rescheduled.filter(({ id }) => isKept(id)),
    dead: dead.filter(({ id }) => isKept(id)),
    released: released.filter(isKept),
  };
}

/** A listener logs its own error, but only the dispatcher knows when the next attempt is due. */
function logRetries(
  { log }: DispatchParts,
  deliveries: readonly ClaimedDelivery[],
  { rescheduled }: Finalization,
): void {
  const retries = new Map(rescheduled.map((retry) => [retry.id, retry]));
  for (const delivery of deliveries) {
    const retry = retries.get(delivery.id);
    if (retry !== undefined && !retry.refundAttempt) log.retryScheduled(delivery, retry);
  }
}

/**
 * A dead letter is logged as a holder at once, and any other event only if the claim had a later one of its aggregate. A failure
 * must also have lasted long enough for its destination to lag, because most end with the next attempt.
 */
function logHolders({ log }: DispatchParts, { results, outcomes }: Group): void {
  if (outcomes.dead.length + outcomes.released.length === 0) return;
  const blocking = new Map(outcomes.dead.flatMap(({ id, blocksKey, error }) => (blocksKey ? [[id, error]] : [])));
  const retried = new Map(
    outcomes.rescheduled.flatMap(({ id, isPostponed, error }) => (isPostponed ? [] : [[id, error]])),
  );
  const released = new Set(outcomes.released);
  const waiting = new Set(results.flatMap(({ delivery }) => (released.has(delivery.id) ? delivery.orderingKey : [])));
  for (const { delivery, outcome } of results) {
    const { id, orderingKey, envelope, ageMs } = delivery;
    const error = blocking.get(id) ?? retried.get(id);
    if (orderingKey === undefined || error === undefined) continue;
    if (blocking.has(id)) log.holdsBack('dead', envelope?.id ?? delivery.eventId, error, envelope);
    else if (waiting.has(orderingKey) && (outcome.kind === 'defer' || ageMs >= LAGGING_AFTER_MS))
      log.holdsBack('retried', envelope?.id, error, envelope);
  }
}

/** Logs and counts outcomes that were stored, and calls their hooks. */
function reportOutcomes(
  { hooks, log, telemetry, onDelivered }: DispatchParts,
  { claim, results, outcomes: { delivered, dead } }: Group,
): void {
  const deadErrors = new Map(dead.map(({ id, error }) => [id, error]));
  let unclassified = 0;
  for (const result of results) {
    const { delivery, outcome, isUnclassified, retry } = result;
    const eventId = delivery.envelope?.id;
    const deadError = deadErrors.get(delivery.id);
    if (deadError !== undefined) log.dead(eventId, delivery.attempts, deadError, delivery.envelope);
    else if (outcome.kind === 'defer') telemetry.attempted('defer', 1);
    else if ('error' in outcome) telemetry.attempted(retry?.spendsAttempt ? 'retry' : 'unreachable', 1);
    if (isDuplicate(result)) log.duplicate(eventId);
    if (deadError !== undefined) hooks?.onDeadLettered?.(failureReport(claim.destination, result, deadError));
    else if (outcome.kind === 'delivered') hooks?.onDelivered?.(deliveryReport(claim.destination, result));
    else if ('error' in outcome) hooks?.onFailed?.(failureReport(claim.destination, result, outcome.error));
    if (isUnclassified) {
      unclassified += 1;
      log.unclassified(eventId ?? '', delivery.attempts, 'error' in outcome ? outcome.error : outcome.kind);
    }
  }
  telemetry.attempted('delivered', delivered.length);
  telemetry.attempted('dead', dead.length);
  telemetry.unclassified(unclassified);
  onDelivered(delivered.length);
}

function isDuplicate({ outcome }: Published): boolean {
  return outcome.kind === 'delivered' && outcome.duplicate === true;
}

/** An acknowledged event counts as delivered even if that was not stored. The other outcomes exist only in the queue. */
function summarize(
  { results, outcomes }: Group,
  { rescheduled, dead, released }: Finalization,
  leaseLost: number,
): DispatchSummary {
  const refunded = rescheduled.filter(({ refundAttempt }) => refundAttempt).length;
  const postponed = rescheduled.filter(({ isPostponed }) => isPostponed).length;
  return {
    claimed: results.length,
    delivered: outcomes.delivered.length,
    duplicates: results.filter(isDuplicate).length,
    retried: rescheduled.length - refunded,
    deferred: refunded - postponed,
    dead: dead.length,
    released: released.length + postponed,
    leaseLost,
    unclassified: results.filter(({ isUnclassified }) => isUnclassified).length,
  };
}

/** Logs and counts the dead letters that a claim made, refunds their followers and applies `onDead: 'skip'`. */
export async function reportReaped(
  { hooks, log, telemetry, onDead, store }: DispatchParts,
  { destination, reaped }: Claim,
): Promise<DispatchSummary> {
  for (const { eventId, attempts } of reaped) {
    const error = new DeliveryError(REAPED);
    log.dead(eventId, attempts, error.message);
    hooks?.onDeadLettered?.({ destination, eventId, envelope: undefined, attempt: attempts, error });
  }
  telemetry.attempted('dead', reaped.length);
  const keys = reaped.flatMap(({ orderingKey }) => orderingKey ?? []);
  // If this refund fails, the followers are refunded with their next outcome.
  if (keys.length > 0)
    await log.withAvailability('claim', () => store.refundFollowers(destination, keys)).catch(() => undefined);
  const ordered = reaped.filter(({ orderingKey }) => orderingKey !== undefined);
  for (const one of ordered) if (onDead(one) === 'block') log.holdsBack('dead', one.eventId, REAPED);
  const skipped = ordered.filter((one) => onDead(one) === 'skip');
  if (skipped.length > 0) {
    // If this write fails, the aggregates stay blocked, which is safe, and an operator can release them.
    await log.withAvailability('claim', () => store.unblock(skipped.map(({ id }) => id))).catch(() => undefined);
  }
  return { ...nothingDispatched, claimed: reaped.length, dead: reaped.length };
}
