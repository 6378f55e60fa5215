import type { DeliveryReport, FailureReport } from '../../config/module-options.js';
import type { OnDeadRule } from '../../config/order.js';
import { hasDefaultSchedule, type ResolvedDestination, retryScheduleMs } from '../../config/resolve-destination.js';
import { STALE_EVENT } from '../../event/out-of-order.js';
import { runIsolated } from '../../support/background.js';
import { DeliveryError, NonRetryableError } from '../../support/errors.js';
import { describeError, storableText } from '../../support/log-text.js';
import { halfJitterMs, type Random } from '../../support/timing.js';
import type { Dead, PublishOutcome } from '../../transport/publish-outcome.js';
import type { Postponement } from '../retry/endpoint-gate.js';
import { deferralMs, type RetryDecision } from '../retry/retry-rule.js';
import {
  type ClaimedDelivery,
  type DeadLettered,
  type Finalization,
  type Rescheduled,
  waitedMs,
} from '../store/delivery-store.js';

const LONGEST_BACKOFF_MS = 30 * 86_400_000;
/** The delay of a postponed delivery. It only elapses if all dispatchers are of a release too old to resume it. */
const POSTPONED_FALLBACK_MS = 3_600_000;

/** An outcome, and whether the transport classified it or just threw. */
export interface CallOutcome {
  readonly outcome: PublishOutcome;
  readonly isUnclassified: boolean;
}

export interface Published extends CallOutcome {
  readonly delivery: ClaimedDelivery;
  /** The label of the delivery's endpoint. */
  endpoint?: string;
  /** Set if the delivery was not sent because its endpoint is busy or down. The outcome is then `held`. */
  postponement?: Postponement;
  /** Set if the call has failed. A rejection and the deferral of one event are not failures. */
  readonly retry?: DecidedRetry | undefined;
}

export interface DecidedRetry extends RetryDecision {
  readonly error: string;
  /** The key of the receiver that has failed. */
  readonly receiver: string;
  /** For how long the call has opened the circuit breaker; 0 if it has not. */
  readonly breakerOpenMs: number;
}

/** The attempts that count towards `maxAttempts`, including the current one. */
export function attemptsSpent({ attempts, expiries = 0 }: ClaimedDelivery): number {
  return attempts - expiries;
}

export function deliveryReport(destination: string, { delivery, endpoint }: Published): DeliveryReport {
  const { envelope, eventId = '' } = delivery;
  const report = { destination, eventId: envelope?.id ?? eventId, envelope, attempt: attemptsSpent(delivery) };
  return endpoint === undefined ? report : { ...report, endpoint };
}

export function failureReport(destination: string, result: Published, text: string): FailureReport {
  const { outcome } = result;
  return {
    ...deliveryReport(destination, result),
    error: ('cause' in outcome && outcome.cause) || new DeliveryError(text),
  };
}

export interface SettlementRules {
  readonly destination: ResolvedDestination;
  readonly onDead: OnDeadRule;
  readonly random: Random;
}

/** What is written for one delivery. */
type Settlement =
  | { readonly kind: 'delivered' }
  | { readonly kind: 'released' }
  | Dead
  | { readonly kind: 'retry' | 'wait'; readonly error: string; readonly delayMs: number };

/** Turns each outcome into what is written. A delivery whose last attempt has no outcome is left to a later claim. */
export function settleOutcomes(results: readonly Published[], rules: SettlementRules): Finalization {
  const delivered: string[] = [];
  const rescheduled: Rescheduled[] = [];
  const dead: DeadLettered[] = [];
  const released: string[] = [];
  for (const result of results) {
    const { delivery, endpoint, retry, postponement } = result;
    const { id } = delivery;
    const settlement = settle(result, rules);
    if (settlement.kind === 'delivered' || settlement.kind === 'released') {
      (settlement.kind === 'delivered' ? delivered : released).push(id);
      continue;
    }
    const error = storableText(endpoint === undefined ? settlement.error : `endpoint ${endpoint}: ${settlement.error}`);
    if (settlement.kind === 'dead') {
      // A later event has passed a stale one, so there is no order left to keep.
      const blocksKey = rules.onDead(delivery.envelope) === 'block' && settlement.code !== STALE_EVENT;
      dead.push({ id, error, endpoint, blocksKey });
      continue;
    }
    rescheduled.push({
      id,
      error,
      endpoint,
      delayMs: settlement.delayMs,
      retryAfterMs: retry?.retryAfterMs,
      scheduleMs: scheduleSoFarMs(result, rules.destination),
      refundAttempt: settlement.kind === 'wait',
      receiver: postponement?.receiver.key ?? retry?.receiver,
      isPostponed: postponement !== undefined,
    });
  }
  return { delivered, rescheduled, dead, released };
}

/** The longest that the default schedule takes to reach this attempt. */
function scheduleSoFarMs({ retry, delivery }: Published, destination: ResolvedDestination): number | undefined {
  if (!retry?.spendsAttempt || !hasDefaultSchedule(destination)) return undefined;
  return retryScheduleMs({ ...destination, maxAttempts: attemptsSpent(delivery) }, 1);
}

function settle(result: Published, { destination, random }: SettlementRules): Settlement {
  const { delivery, outcome, retry, postponement } = result;
  if (retry !== undefined) return settleFailure(result, retry, destination);
  if (outcome.kind === 'delivered' || outcome.kind === 'dead') return outcome;
  if (outcome.kind === 'defer') {
    if (waitedMs(delivery) >= destination.maxDeferAgeMs) {
      return { kind: 'dead', error: `deferred for longer than ${destination.maxDeferAgeMs} ms: ${outcome.reason}` };
    }
    return { kind: 'wait', error: `deferred: ${outcome.reason}`, delayMs: deferralMs(outcome.delayMs, destination) };
  }
  if (postponement === undefined) return { kind: 'released' };
  return { kind: 'wait', error: 'postponed', delayMs: halfJitterMs(POSTPONED_FALLBACK_MS, random) };
}

function settleFailure(result: Published, retry: DecidedRetry, destination: ResolvedDestination): Settlement {
  const error = describeFailure(result, retry);
  if (!retry.spendsAttempt) return { kind: 'wait', error, delayMs: Math.max(retry.delayMs, retry.breakerOpenMs) };
  if (!retry.isExhausted) return backOff(result, error, retry, destination);
  return { kind: 'dead', error: `retries exhausted after ${attemptsSpent(result.delivery)}: ${error}` };
}

function describeFailure({ outcome, endpoint }: Published, { error, spendsAttempt }: DecidedRetry): string {
  if (outcome.kind === 'defer' && !spendsAttempt) return `deferred: ${error}`;
  const isDestinationDown = outcome.kind === 'unreachable' && !outcome.mayBeEvent && endpoint === undefined;
  return isDestinationDown ? `destination unreachable: ${error}` : error;
}

/** Lets the `backoff` option choose the delay. If it is unusable, its problem is stored with the error. */
function backOff(
  result: Published,
  error: string,
  { delayMs, retryAfterMs = 0 }: RetryDecision,
  { name, backoff }: ResolvedDestination,
): Settlement {
  try {
    const chosen = runIsolated(() => backoff?.(failureReport(name, result, error))) ?? delayMs;
    if (Number.isFinite(chosen) && chosen <= LONGEST_BACKOFF_MS) {
      return { kind: 'retry', delayMs: Math.max(chosen, retryAfterMs, 0), error };
    }
    // Prevent an unhandled rejection if `backoff` is an async function.
    Promise.resolve(chosen).catch(() => undefined);
    const problem = `"backoff" must return a number up to ${LONGEST_BACKOFF_MS}.`;
    return { kind: 'retry', delayMs, error: `${error} (${problem})` };
  } catch (thrown) {
    const text = `${error} ("backoff" threw: ${describeError(thrown)})`;
    return thrown instanceof NonRetryableError
      ? { kind: 'dead', error: text }
      : { kind: 'retry', delayMs, error: text };
  }
}
