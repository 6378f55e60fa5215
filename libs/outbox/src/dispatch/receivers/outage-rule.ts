import type { ResolvedDestination } from '../../config/index.js';
import type { Evidence } from '../../store/destinations/index.js';
import type { ClaimedDelivery } from '../../store/queue/index.js';
import type { PublishOutcome } from '../../transports/index.js';

// The rule for failing receivers (docs/guides/dispatching.md). It reads only what the database holds, so every process comes
// to the same result, also after a restart.

/** This many failures with no acceptance in between open a circuit breaker. */
const FAILURES_TO_OPEN = 5;
/** The same shortly after a successful probe, so that the dispatcher gets past a run of bad events in large steps. */
const FAILURES_TO_REOPEN = 100;

/** A failure that the receiver, and not the event, can have caused. */
export interface ReceiverFailure {
  /** `down`: certainly the receiver's. `probably-down`: the event can also be the cause. `unclear`: either is as likely. */
  readonly certainty: 'down' | 'probably-down' | 'unclear';
  /** Without endpoints, both mean the destination. */
  readonly scope: 'endpoint' | 'host';
  readonly error: string;
  readonly cause?: unknown;
  /** The delivery that failed. */
  readonly deliveryId?: string;
  /** The pause that the receiver asked for. */
  readonly requestedMs?: number;
}

type Limits = Pick<ResolvedDestination, 'maxOutageMs' | 'hasExplicitMaxAttempts' | 'pauseBaseMs' | 'pauseCapMs'>;

/** Undefined for an outcome that concerns only its event. */
export function receiverFailureOf(outcome: PublishOutcome): ReceiverFailure | undefined {
  if (outcome.kind === 'unreachable') {
    const { error, cause, scope = 'endpoint', mayBeEvent } = outcome;
    return { certainty: mayBeEvent ? 'probably-down' : 'down', scope, error, cause };
  }
  if (outcome.kind === 'retry' && outcome.mayBeOutage) {
    return { certainty: 'unclear', scope: 'endpoint', error: outcome.error, cause: outcome.cause };
  }
  if (outcome.kind === 'defer' && outcome.scope !== undefined) {
    return { certainty: 'down', scope: outcome.scope, error: outcome.reason, requestedMs: outcome.delayMs };
  }
  return undefined;
}

/** Whether the failure counts toward `maxAttempts`. */
export function spendsAttempt(
  { certainty }: ReceiverFailure,
  delivery: ClaimedDelivery,
  evidence: Evidence,
  limits: Limits,
): boolean {
  if (hasFailedTooLong(evidence, limits) || isLone(certainty, evidence, limits)) return true;
  const { failedAtMs = Number.POSITIVE_INFINITY } = delivery;
  const hasAcceptedSince = evidence.acceptedAtMs !== null && evidence.acceptedAtMs > failedAtMs;
  if (evidence.isOpen || !hasAcceptedSince) return false;
  // An event that is always called an outage, while others are accepted, must end too.
  return certainty !== 'down' || waitedMs(delivery) >= limits.maxOutageMs;
}

/** From then on the circuit breaker stays closed, so that the waiting events can spend their attempts. */
function hasFailedTooLong({ nowMs, failingSinceMs }: Evidence, { maxOutageMs }: Limits): boolean {
  return nowMs - failingSinceMs >= maxOutageMs;
}

/** Whether the failure opens the circuit breaker, or keeps it open after a probe. */
export function opensBreaker(failure: ReceiverFailure, evidence: Evidence, limits: Limits): boolean {
  if (failure.requestedMs !== undefined) return true;
  if (hasFailedTooLong(evidence, limits)) return false;
  if (failure.certainty !== 'unclear' || evidence.isOpen) return true;
  const { nowMs, recoveredAtMs, failedCount } = evidence;
  const hasJustRecovered = recoveredAtMs !== null && nowMs - recoveredAtMs < limits.pauseCapMs;
  const threshold = hasJustRecovered ? FAILURES_TO_REOPEN : FAILURES_TO_OPEN;
  return failedCount >= threshold && !isLone(failure.certainty, evidence, limits);
}

function isLone(certainty: ReceiverFailure['certainty'], { isAlone }: Evidence, limits: Limits): boolean {
  return certainty === 'unclear' && isAlone && limits.hasExplicitMaxAttempts;
}

/** How long an event waits after an unclear failure that spent no attempt: as long as the receiver has been failing. */
export function unclearDelayMs({ nowMs, failingSinceMs }: Evidence, { pauseBaseMs, pauseCapMs }: Limits): number {
  return Math.min(pauseCapMs, Math.max(pauseBaseMs, nowMs - failingSinceMs));
}

/**
 * A delay that a transport made up, for example of a header, must be a time that PostgreSQL can add, and none at all
 * would go round without end.
 */
export function deferralMs(delayMs: number, { retryBaseMs, maxDeferAgeMs }: ResolvedDestination): number {
  return delayMs > 0 ? Math.min(delayMs, maxDeferAgeMs) : retryBaseMs;
}

/** The time from the queueing or the last redrive to the claim. */
export function waitedMs({ ageMs, redriveAgeMs }: ClaimedDelivery): number {
  return redriveAgeMs ?? ageMs;
}
