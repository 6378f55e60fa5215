import { capabilitiesOf, isListener, type ResolvedDestination } from '../../config/resolve-destination.js';
import type { StatedLimit } from '../../support/abandonment.js';
import type { LongRunLimiter } from '../../support/long-run-limiter.js';
import { halfJitterMs, type Random } from '../../support/timing.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';
import { type ClaimedDelivery, TIMEOUT_PHRASE, waitedMs } from '../store/delivery-store.js';

const HARD_LIMIT_FACTOR = 6;
/** The hard limits of an event after its first and second timeout, and after any further one. */
const LONGER_LIMITS_MS = [2 * 60_000, 5 * 60_000];
const LONGEST_LIMIT_MS = 15 * 60_000;
/** An event that waits for its turn is claimed again within this time. */
const TURN_DELAY_MS = 10_000;
const ADVICE = '. Set timeoutMs to the time that the listener needs';

interface TimeLimit {
  /** Counted from the start of the call. */
  readonly ms: number;
  /** Says what the limit was, and which option changes it. */
  readonly error: string;
}

export interface PublishTimeLimits {
  readonly kind: 'admitted';
  /** The call's signal aborts. */
  readonly timeout: TimeLimit;
  /** The call counts as failed, and a listener's transaction is rolled back. */
  readonly hardLimit: TimeLimit;
  /** Set if the application has stated how long the call may take, with `timeoutMs`. */
  readonly stated?: StatedLimit;
  /** Must be called when the call has ended. */
  readonly leave?: (outcome: PublishOutcome | undefined) => void;
}

/**
 * Chooses the time limits of the calls of one dispatcher.
 *
 * A listener that is slow cannot be told from one that hangs. Unless the application has chosen a timeout, the hard limit
 * of an event grows each time that it is reached. Slow work finishes in the end, and after a short outage the calls that
 * hang soon free their locks.
 *
 * A listener's calls with the longest limit take turns, so that they hold one connection. The turns end when the call
 * that has the turn succeeds, and begin again with the listener's next timeout. Other successes prove nothing, because
 * only some events may hang. Listeners that share slots also need a turn from their LongRunLimiter.
 */
export class PublishTimeLimiter {
  /** The listeners that have a call in its turn. */
  private readonly turns = new Set<string>();
  /** The listeners whose turns have ended. */
  private readonly recovered = new Set<string>();

  /**
   * Returns the limits of the delivery's call, or a deferral if it has to wait for its turn.
   *
   * @param longRunLimiter the limiter of the call's slot, if the call has one.
   */
  enter(
    destination: ResolvedDestination,
    delivery: ClaimedDelivery,
    longRunLimiter: LongRunLimiter | undefined,
    random: Random,
  ): PublishTimeLimits | PublishOutcome {
    if (destination.timeoutMs !== undefined) return statedLimits(destination, destination.timeoutMs);
    if (!hasGrowingLimit(destination)) return usualLimits(destination);

    const { name, maxDeferAgeMs } = destination;
    const limits = grownLimits(destination, delivery);
    // An event of this age does not wait for its turn, because a deferral would make it a dead letter.
    if (limits.hardLimit.ms < LONGEST_LIMIT_MS || this.recovered.has(name) || waitedMs(delivery) >= maxDeferAgeMs) {
      return { ...limits, leave: (outcome) => this.noteTimeout(name, outcome) };
    }
    if (this.turns.has(name) || longRunLimiter?.tryEnter(name) === false) {
      const reason = 'events that keep timing out take turns. Set timeoutMs to allow more time from the start';
      return { kind: 'defer', reason, delayMs: halfJitterMs(TURN_DELAY_MS, random) };
    }
    this.turns.add(name);
    return { ...limits, leave: (outcome) => this.leaveTurn(name, longRunLimiter, outcome) };
  }

  private leaveTurn(
    listener: string,
    longRunLimiter: LongRunLimiter | undefined,
    outcome: PublishOutcome | undefined,
  ): void {
    this.turns.delete(listener);
    longRunLimiter?.leave(listener);
    // The listener is not called for a duplicate.
    if (outcome?.kind === 'delivered' && !outcome.duplicate) this.recovered.add(listener);
  }

  private noteTimeout(listener: string, outcome: PublishOutcome | undefined): void {
    if (outcome?.kind === 'retry' && outcome.error.startsWith(TIMEOUT_PHRASE)) this.recovered.delete(listener);
  }
}

function grownLimits(destination: ResolvedDestination, { timeouts = 0 }: ClaimedDelivery): PublishTimeLimits {
  if (timeouts === 0) return usualLimits(destination);
  const limit = limitOf(
    LONGER_LIMITS_MS[timeouts - 1] ?? LONGEST_LIMIT_MS,
    `, the default limit of this retry${ADVICE}`,
  );
  return { kind: 'admitted', timeout: limit, hardLimit: limit };
}

function statedLimits(destination: ResolvedDestination, timeoutMs: number): PublishTimeLimits {
  const timeout = limitOf(timeoutMs, ', which is timeoutMs');
  // A batch gives itself up when its signal aborts. It is awaited, because it then reports which events have committed.
  const hardLimit = capabilitiesOf(destination).batch ? { ...timeout, ms: HARD_LIMIT_FACTOR * timeoutMs } : timeout;
  return { kind: 'admitted', timeout, hardLimit, stated: { idleLimitMs: timeoutMs + destination.leaseMs } };
}

function usualLimits(destination: ResolvedDestination): PublishTimeLimits {
  const { publishTimeoutMs } = destination;
  const advice = isListener(destination) ? ADVICE : '';
  const origin = hasGrowingLimit(destination)
    ? ', the default limit. A retry or redrive gets more time'
    : `, which is ${HARD_LIMIT_FACTOR} times publishTimeoutMs`;
  const timeout = limitOf(publishTimeoutMs, advice && `, which is publishTimeoutMs${advice}`);
  const hardLimit = limitOf(HARD_LIMIT_FACTOR * publishTimeoutMs, origin + advice);
  return { kind: 'admitted', timeout: abortsBeforeHardLimit(destination) ? timeout : hardLimit, hardLimit };
}

/** A listener that stops on its signal has not finished, so its signal waits until the call no longer counts. */
function abortsBeforeHardLimit(destination: ResolvedDestination): boolean {
  if (!isListener(destination) || capabilitiesOf(destination).batch) return true;
  return destination.recordsInInbox === false && destination.isChosen.publishTimeoutMs;
}

function hasGrowingLimit(destination: ResolvedDestination): boolean {
  return isListener(destination) && !destination.isChosen.publishTimeoutMs && !capabilitiesOf(destination).batch;
}

function limitOf(ms: number, origin: string): TimeLimit {
  return { ms, error: `${TIMEOUT_PHRASE} ${ms} ms${origin}` };
}
