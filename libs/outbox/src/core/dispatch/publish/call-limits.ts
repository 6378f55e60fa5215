import { capabilitiesOf, isListener, type ResolvedDestination } from '../../config/resolve-destination.js';
import { halfJitterMs, type Random } from '../../support/timing.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';
import { type ClaimedDelivery, TIMEOUT_PHRASE, waitedMs } from '../queue/delivery-store.js';

const HARD_LIMIT_FACTOR = 6;
/** The hard limits of an event after its first and second timeout, and after any further one. */
const LONGER_LIMITS_MS = [2 * 60_000, 5 * 60_000];
const LONGEST_LIMIT_MS = 15 * 60_000;
/** An event that waits for its turn is claimed again within this time. */
const TURN_DELAY_MS = 10_000;

interface TimeLimit {
  /** Counted from the start of the call. */
  readonly ms: number;
  /** Says what the limit was, and which option changes it. */
  readonly error: string;
}

export interface CallLimits {
  readonly kind: 'admitted';
  /** The call's signal aborts. */
  readonly timeout: TimeLimit;
  /** The call counts as failed, and a listener's transaction is rolled back. */
  readonly hardLimit: TimeLimit;
  /** Must be called when the call has ended. */
  readonly leave?: () => void;
}

/**
 * Chooses the time limits of the calls of one dispatcher.
 *
 * A listener that is slow cannot be told from one that hangs. Unless the application has chosen a timeout, the hard limit
 * of an event grows each time that it is reached. Slow work finishes in the end, and after a short outage the calls that
 * hang soon free their locks. Calls with the longest limit take turns, so that they hold at most one connection.
 */
export class CallLimiter {
  private isTurnTaken = false;

  /** Returns the limits of the delivery's call, or a deferral if it has to wait for its turn. */
  enter(destination: ResolvedDestination, delivery: ClaimedDelivery, random: Random): CallLimits | PublishOutcome {
    const { timeouts = 0 } = delivery;
    const usual = usualLimits(destination);
    if (timeouts === 0 || !hasGrowingLimit(destination)) return usual;

    const ms = LONGER_LIMITS_MS[timeouts - 1] ?? LONGEST_LIMIT_MS;
    const origin = ', the default limit of this retry. Set publishTimeoutMs to a sixth of the time to allow';
    const limits = { ...usual, hardLimit: limitOf(ms, origin) };
    // An event of this age does not wait for its turn, because a deferral would make it a dead letter.
    if (ms < LONGEST_LIMIT_MS || waitedMs(delivery) >= destination.maxDeferAgeMs) return limits;
    if (this.isTurnTaken) {
      const reason = 'events that keep timing out take turns. Set publishTimeoutMs to allow more time from the start';
      return { kind: 'defer', reason, delayMs: halfJitterMs(TURN_DELAY_MS, random) };
    }
    this.isTurnTaken = true;
    const leave = (): void => {
      this.isTurnTaken = false;
    };
    return { ...limits, leave };
  }
}

function usualLimits(destination: ResolvedDestination): CallLimits {
  const { publishTimeoutMs } = destination;
  const outlook = hasGrowingLimit(destination) ? '. A retry or redrive gets more time' : '';
  const origin = `, which is ${HARD_LIMIT_FACTOR} times publishTimeoutMs${outlook}`;
  return {
    kind: 'admitted',
    timeout: limitOf(publishTimeoutMs, isListener(destination) ? ', which is publishTimeoutMs' : ''),
    hardLimit: limitOf(HARD_LIMIT_FACTOR * publishTimeoutMs, origin),
  };
}

function hasGrowingLimit(destination: ResolvedDestination): boolean {
  return isListener(destination) && !destination.isChosen.publishTimeoutMs && !capabilitiesOf(destination).batch;
}

function limitOf(ms: number, origin: string): TimeLimit {
  return { ms, error: `${TIMEOUT_PHRASE} ${ms} ms${origin}` };
}
