import type { ResolvedDestination } from '../../config/resolve-destination.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';

// The retry rule (docs/guides/dispatching.md):
//
// 1. A call that may have reached the receiver spends an attempt, and the next one waits for the backoff.
// 2. A call that certainly did nothing spends none, for up to `maxOutageMs`.
// 3. The circuit breaker only slows calls down. It never decides whether an attempt is spent.

/** The failure of a call, as the transport has classified it. */
export interface Failure {
  /** The receiver certainly did nothing with the event. */
  readonly didNothing: boolean;
  /** Whether it concerns every event of the receiver. */
  readonly isOutage: 'yes' | 'maybe' | 'no';
  /** Without endpoints, both mean the destination. */
  readonly scope: 'endpoint' | 'host';
  readonly error: string;
  readonly cause?: unknown;
  /** The pause that the receiver asked for. */
  readonly requestedMs?: number;
}

/** Undefined for a delivery, a rejection, an event that was not sent, or the deferral of one event. */
export function failureOf(outcome: PublishOutcome): Failure | undefined {
  if (outcome.kind === 'retry') {
    const { error, cause, mayBeOutage } = outcome;
    return { didNothing: false, isOutage: mayBeOutage ? 'maybe' : 'no', scope: 'endpoint', error, cause };
  }
  if (outcome.kind === 'unreachable') {
    const { error, cause, scope = 'endpoint', mayBeEvent } = outcome;
    return { didNothing: true, isOutage: mayBeEvent ? 'maybe' : 'yes', scope, error, cause };
  }
  if (outcome.kind === 'defer' && outcome.scope !== undefined) {
    const { scope, reason, delayMs } = outcome;
    return { didNothing: true, isOutage: 'yes', scope, error: reason, requestedMs: delayMs };
  }
  return undefined;
}

/** @param failingMs for how long the receiver or the event has been failing, whichever is longer. */
export function spendsAttempt(failure: Failure, failingMs: number, { maxOutageMs }: ResolvedDestination): boolean {
  return !failure.didNothing || failingMs >= maxOutageMs;
}

/** Limits a delay that a transport has chosen. One of zero would repeat the call without a pause. */
export function deferralMs(delayMs: number, { retryBaseMs, maxDeferAgeMs }: ResolvedDestination): number {
  return delayMs > 0 ? Math.min(delayMs, maxDeferAgeMs) : retryBaseMs;
}
