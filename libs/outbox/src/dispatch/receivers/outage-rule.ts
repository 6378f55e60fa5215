import type { ResolvedDestination } from '../../config/index.js';
import type { Evidence } from '../../store/destinations/index.js';
import type { ClaimedDelivery } from '../../store/queue/index.js';
import type { PublishOutcome } from '../../transports/index.js';

// The rule for failing receivers (docs/guides/dispatching.md). It reads only what the database holds, so every process comes
// to the same result, also after a restart.

/** This many failures with no acceptance in between open a circuit breaker. */
const FAILURES_TO_OPEN = 5;

/** A failure that the receiver, and not the event, can have caused. */
export interface ReceiverFailure {
  /** `down`: certainly the receiver's. `probably-down`: the event can also be the cause. `unclear`: either is as likely. */
  readonly certainty: 'down' | 'probably-down' | 'unclear';
  /** Without endpoints, both mean the destination. */
  readonly scope: 'endpoint' | 'host';
  readonly error: string;
  readonly cause?: unknown;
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
  const { failedAtMs } = delivery;
  const hasWaitedTooLong = failedAtMs !== undefined && waitedMs(delivery) >= limits.maxOutageMs;
  if (hasWaitedTooLong || hasFailedTooLong(evidence, limits)) return true;
  if (certainty === 'down') return false;
  if (certainty === 'unclear' && evidence.isAlone && limits.hasExplicitMaxAttempts) return true;
  if (evidence.isOpen || failedAtMs === undefined || evidence.acceptedAtMs === null) return false;
  return evidence.acceptedAtMs > failedAtMs;
}

/** From then on the circuit breaker stays closed, so that the waiting events can spend their attempts. */
export function hasFailedTooLong({ nowMs, failingSinceMs }: Evidence, { maxOutageMs }: Limits): boolean {
  return nowMs - failingSinceMs >= maxOutageMs;
}

/**
 * Whether a failure that spent no attempt opens the circuit breaker. After a successful probe, unclear failures leave it
 * closed for a while, so that the dispatcher gets past a run of bad events at full speed.
 */
export function opensBreaker({ certainty }: ReceiverFailure, evidence: Evidence, { pauseCapMs }: Limits): boolean {
  const { nowMs, recoveredAtMs, failedCount } = evidence;
  const hasJustRecovered = recoveredAtMs !== null && nowMs - recoveredAtMs < pauseCapMs;
  return certainty !== 'unclear' || (failedCount >= FAILURES_TO_OPEN && !hasJustRecovered);
}

/** How long an event waits after an unclear failure that spent no attempt: as long as the receiver has been failing. */
export function unclearDelayMs({ nowMs, failingSinceMs }: Evidence, { pauseBaseMs, pauseCapMs }: Limits): number {
  return Math.min(pauseCapMs, Math.max(pauseBaseMs, nowMs - failingSinceMs));
}

/** The time from the queueing or the last redrive to the claim. */
export function waitedMs({ ageMs, redriveAgeMs }: ClaimedDelivery): number {
  return redriveAgeMs ?? ageMs;
}
