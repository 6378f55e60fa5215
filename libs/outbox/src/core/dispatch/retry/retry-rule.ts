import { type ResolvedDestination, retryDelayMs } from '../../config/resolve-destination.js';
import { FAILURES_IN_A_ROW } from '../../database/fragments.sql.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';

// To follow one failing call through the source, read these files of core in order:
//
// 1. listeners/transport/in-process-transport.ts, or any other transport, turns the error into a PublishOutcome.
// 2. dispatch/publish/publish-chains.ts makes the call, and passes its outcome to the monitor.
// 3. dispatch/retry/receiver-monitor.ts records the failure of the receiver, and asks for the decision.
// 4. This file decides, with the schedule in config/resolve-destination.ts.
// 5. dispatch/retry/breakers.ts opens the circuit breaker, if the decision says so.
// 6. dispatch/finalize/settle-outcomes.ts turns the decision into a retry or a dead letter.
// 7. dispatch/finalize/outcome-writer.ts writes that with finalize.sql.ts, and calls the hooks.

/** Extra delay for an event that keeps failing, long enough for a sweep to pick another delivery as the probe. */
const PROBE_HEAD_START_MS = 2000;
/** The longest delay of an event that its receiver refuses while it accepts others. */
const LONGEST_SINGLED_OUT_DELAY_MS = 15 * 60_000;

/** The failure of a call, as the transport has classified it. */
export interface CallFailure {
  /** The receiver certainly did nothing with the event. */
  readonly didNothing: boolean;
  /** Whether the failure concerns every event of the receiver. */
  readonly isOutage: 'yes' | 'maybe' | 'no';
  /** If the transport has no endpoints, either value means the destination. */
  readonly scope: 'endpoint' | 'host';
  readonly error: string;
  readonly cause?: unknown;
  /** The sender is at fault. This affects health, but not the retry. */
  readonly isOwnFault?: boolean | undefined;
  /** The receiver asked to get no event for this long. */
  readonly requestedPauseMs?: number;
  /** The receiver asked not to get this event again for this long. */
  readonly retryAfterMs?: number | undefined;
}

/** What is known about the event and its receiver when a call fails. */
export interface Circumstances {
  /** The number of this attempt, from 1. */
  readonly attempt: number;
  /** The time since the event's first failure; undefined if this is the first. */
  readonly eventFailingMs: number | undefined;
  /** For how long the receiver has been seen to refuse this event while it accepted others. */
  readonly singledOutMs: number;
  /** The receiver's failures since it last accepted an event, including this one. */
  readonly streak: { readonly failingMs: number; readonly failedCount: number };
  readonly isProbe: boolean;
  /** Whether the receiver is one of the destination's several endpoints or hosts. */
  readonly hasEndpoint: boolean;
  /** From 0, for the shortest delay, to 1. */
  readonly jitter: number;
}

export interface RetryDecision {
  readonly spendsAttempt: boolean;
  /** No attempt is left, so the event becomes a dead letter. */
  readonly isExhausted: boolean;
  /** `report` tells the log and the hooks that the receiver is down. `open` also stops the calls to it. */
  readonly breaker: 'leave' | 'report' | 'open';
  /** How long the event waits. After a spent attempt, the `backoff` option can replace this. */
  readonly delayMs: number;
  /** The part of the delay that the receiver asked for. Neither `backoff` nor an early retry shortens it. */
  readonly retryAfterMs?: number | undefined;
}

/**
 * The retry rule (docs/guides/failures.md):
 *
 * 1. A call that may have reached the receiver spends an attempt, and the next one waits for the backoff.
 * 2. A call that certainly did nothing spends none, for up to `maxOutageMs`.
 * 3. The circuit breaker only slows calls down. It never decides whether an attempt is spent.
 *
 * Other files of core make these exceptions:
 *
 * - A listener's error after its signal has aborted arrives as an ordinary failure, unless it is a NonRetryableError
 *   (listeners/transport/in-process-transport.ts).
 * - A listener whose inbox tables are inaccessible arrives as an outage (listeners/listener.ts).
 * - The attempts that crashes interrupted are refunded with the next outcome (dispatch/store/finalize.sql.ts), and
 *   `attempt` does not count them (dispatch/finalize/settle-outcomes.ts).
 * - A startup or a recovery can shorten the delay afterwards (dispatch/retry/early-retrier.ts).
 */
export function decideRetry(
  failure: CallFailure,
  circumstances: Circumstances,
  destination: ResolvedDestination,
): RetryDecision {
  const { attempt, eventFailingMs = 0, streak, isProbe, hasEndpoint, jitter } = circumstances;
  const isOutageTooLong = Math.max(streak.failingMs, eventFailingMs) >= destination.maxOutageMs;
  const spendsAttempt = !failure.didNothing || isOutageTooLong;

  const isRepeated = streak.failedCount >= FAILURES_IN_A_ROW || (isProbe && failure.didNothing);
  const isDown = failure.isOutage === 'yes' || (failure.isOutage === 'maybe' && isRepeated);
  // Even with backoff, the retries of a failing endpoint would use up the other endpoints' share of a rate limit.
  const sharesRateLimit = hasEndpoint && destination.rateLimit !== undefined;
  const needsBreaker = !spendsAttempt || sharesRateLimit || failure.requestedPauseMs !== undefined;
  const breakerIfDown = needsBreaker ? 'open' : 'report';
  const breaker = isDown ? breakerIfDown : 'leave';

  if (!spendsAttempt) {
    const delayMs = refusalDelayMs(failure, circumstances, destination, breaker);
    return { spendsAttempt, isExhausted: false, breaker, delayMs };
  }
  const retryAfterMs = failure.retryAfterMs ? deferralMs(failure.retryAfterMs, destination) : undefined;
  const delayMs = Math.max(retryDelayMs(attempt, destination, jitter), retryAfterMs ?? 0);
  return { spendsAttempt, isExhausted: attempt >= destination.maxAttempts, breaker, delayMs, retryAfterMs };
}

/** The delay after a call that spends no attempt. The event also waits for as long as the circuit breaker is open. */
function refusalDelayMs(
  { requestedPauseMs, scope, isOutage }: CallFailure,
  { eventFailingMs, singledOutMs, hasEndpoint, jitter }: Circumstances,
  destination: ResolvedDestination,
  breaker: RetryDecision['breaker'],
): number {
  if (requestedPauseMs !== undefined) {
    // Delay a repeatedly refused event beyond the pause, or it would be chosen for every probe of its endpoint.
    const yieldsProbe = hasEndpoint && scope === 'endpoint' && eventFailingMs !== undefined;
    return deferralMs(requestedPauseMs, destination) + (yieldsProbe ? PROBE_HEAD_START_MS : 0);
  }
  const shortestMs = breaker === 'open' ? 0 : destination.pauseBaseMs;
  // The delay grows while an event fails, so that one refused event does not keep a healthy receiver's breaker open.
  const grownMs = Math.min(eventFailingMs ?? 0, destination.pauseCapMs);
  // It grows further only if the event itself seems to be the cause. In an outage, the event is needed as a probe.
  const singledOutDelayMs = isOutage === 'maybe' ? Math.min(singledOutMs / 2, LONGEST_SINGLED_OUT_DELAY_MS) : 0;
  return (Math.max(shortestMs, grownMs, singledOutDelayMs) * (1 + jitter)) / 2;
}

/** Undefined for a delivery, a rejection, an event that was not sent, or the deferral of one event. */
export function failureOf(outcome: PublishOutcome): CallFailure | undefined {
  if (outcome.kind === 'retry') {
    const { error, cause, mayBeOutage, retryAfterMs } = outcome;
    return { didNothing: false, isOutage: mayBeOutage ? 'maybe' : 'no', scope: 'endpoint', error, cause, retryAfterMs };
  }
  const scope = 'scope' in outcome && outcome.scope === 'host' ? 'host' : 'endpoint';
  if (outcome.kind === 'unreachable') {
    const { error, cause, mayBeEvent, isOwnFault } = outcome;
    return { didNothing: true, isOutage: mayBeEvent ? 'maybe' : 'yes', scope, error, cause, isOwnFault };
  }
  if (outcome.kind === 'defer' && outcome.scope !== undefined) {
    const { reason, delayMs } = outcome;
    return { didNothing: true, isOutage: 'yes', scope, error: reason, requestedPauseMs: delayMs };
  }
  return undefined;
}

/** Limits a delay that a transport has chosen. Zero becomes `retryBaseMs`, to prevent a busy loop. */
export function deferralMs(delayMs: number, { retryBaseMs, maxDeferAgeMs }: ResolvedDestination): number {
  return delayMs > 0 ? Math.min(delayMs, maxDeferAgeMs) : retryBaseMs;
}
