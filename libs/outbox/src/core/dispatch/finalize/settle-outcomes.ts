import type { DeliveryReport, FailureReport } from '../../config/module-options.js';
import { type ResolvedDestination, retryDelayMs } from '../../config/resolve-destination.js';
import type { OnDead } from '../../event/definition.js';
import { runIsolated } from '../../support/background.js';
import { DeliveryError, NonRetryableError } from '../../support/errors.js';
import { describeError, storableText } from '../../support/log-text.js';
import { halfJitterMs, type Random } from '../../support/timing.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';
import {
  type ClaimedDelivery,
  type DeadLettered,
  type Finalization,
  type Rescheduled,
  waitedMs,
} from '../queue/delivery-store.js';
import type { Postponement } from '../retry/endpoint-gate.js';
import { deferralMs } from '../retry/receiver-store.js';

const LONGEST_BACKOFF_MS = 30 * 86_400_000;
/** The delay of a postponed delivery. It only elapses if all dispatchers are of a release too old to resume it. */
const POSTPONED_FALLBACK_MS = 3_600_000;
/** Extra delay for an event that keeps failing, long enough for a sweep to pick another delivery as the probe. */
const PROBE_HEAD_START_MS = 2000;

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
  failure?: {
    readonly receiver: string;
    /** Set if the failure spends no attempt: how long the delivery waits. */
    readonly freeDelayMs: number | undefined;
  };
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
  readonly onDead: (type: string | undefined) => OnDead;
  readonly random: Random;
}

/** What is written for one delivery. */
type Settlement =
  | { readonly kind: 'delivered' }
  | { readonly kind: 'released' }
  | { readonly kind: 'dead'; readonly error: string }
  | { readonly kind: 'retry' | 'wait'; readonly error: string; readonly delayMs: number };

/** Decides what to write for each outcome. Attempt limits, age limits and `onDead` are applied only here. */
export function settleOutcomes(results: readonly Published[], rules: SettlementRules): Finalization {
  const delivered: string[] = [];
  const rescheduled: Rescheduled[] = [];
  const dead: DeadLettered[] = [];
  const released: string[] = [];
  for (const result of results) {
    const { delivery, endpoint, failure, postponement } = result;
    const { id } = delivery;
    const settlement = settle(result, rules);
    if (settlement.kind === 'delivered' || settlement.kind === 'released') {
      (settlement.kind === 'delivered' ? delivered : released).push(id);
      continue;
    }
    const error = storableText(endpoint === undefined ? settlement.error : `endpoint ${endpoint}: ${settlement.error}`);
    if (settlement.kind === 'dead') {
      dead.push({ id, error, endpoint, blocksKey: rules.onDead(delivery.envelope?.type) === 'block' });
      continue;
    }
    rescheduled.push({
      id,
      error,
      endpoint,
      delayMs: settlement.delayMs,
      refundAttempt: settlement.kind === 'wait',
      receiver: postponement?.receiver.key ?? failure?.receiver,
      isPostponed: postponement !== undefined,
    });
  }
  return { delivered, rescheduled, dead, released };
}

function settle(result: Published, rules: SettlementRules): Settlement {
  const { delivery, outcome, failure, postponement } = result;
  const { destination, random } = rules;
  switch (outcome.kind) {
    case 'delivered':
    case 'dead':
      return outcome;
    case 'held':
      if (postponement === undefined) return { kind: 'released' };
      return { kind: 'wait', error: 'postponed', delayMs: halfJitterMs(POSTPONED_FALLBACK_MS, random) };
    case 'defer': {
      // Delay a repeatedly refused event beyond the pause, or it would be chosen for every probe of its endpoint.
      const yieldsProbe =
        outcome.scope === 'endpoint' && result.endpoint !== undefined && delivery.failedAtMs !== undefined;
      const delayMs = deferralMs(outcome.delayMs, destination) + (yieldsProbe ? PROBE_HEAD_START_MS : 0);
      const wait: Settlement = { kind: 'wait', error: `deferred: ${outcome.reason}`, delayMs };
      // A pause of the whole receiver is an outage, so `maxOutageMs` limits it instead of the event's age.
      if (failure !== undefined)
        return failure.freeDelayMs === undefined ? charge(result, outcome.reason, rules) : wait;
      if (waitedMs(delivery) < destination.maxDeferAgeMs) return wait;
      return { kind: 'dead', error: `deferred for longer than ${destination.maxDeferAgeMs} ms: ${outcome.reason}` };
    }
    case 'retry':
    case 'unreachable': {
      const isDestinationDown = outcome.kind === 'unreachable' && !outcome.mayBeEvent && result.endpoint === undefined;
      const error = isDestinationDown ? `destination unreachable: ${outcome.error}` : outcome.error;
      const delayMs = failure?.freeDelayMs;
      return delayMs === undefined ? charge(result, error, rules) : { kind: 'wait', error, delayMs };
    }
  }
}

function charge(result: Published, error: string, rules: SettlementRules): Settlement {
  const attempts = attemptsSpent(result.delivery);
  if (attempts < rules.destination.maxAttempts) return backOff(result, error, rules);
  return { kind: 'dead', error: `retries exhausted after ${attempts}: ${error}` };
}

/** An unusable `backoff` function gets the default delay, and its problem is stored with the error. */
function backOff(result: Published, error: string, { destination, random }: SettlementRules): Settlement {
  const { name, backoff } = destination;
  const delayMs = retryDelayMs(attemptsSpent(result.delivery), destination, random());
  try {
    const chosen = runIsolated(() => backoff?.(failureReport(name, result, error))) ?? delayMs;
    if (typeof chosen === 'number' && chosen >= 0 && chosen <= LONGEST_BACKOFF_MS) {
      return { kind: 'retry', delayMs: chosen, error };
    }
    // Prevent an unhandled rejection if `backoff` is an async function.
    Promise.resolve(chosen).catch(() => undefined);
    const problem = `"backoff" must return a number from 0 to ${LONGEST_BACKOFF_MS}.`;
    return { kind: 'retry', delayMs, error: `${error} (${problem})` };
  } catch (thrown) {
    const text = `${error} ("backoff" threw: ${describeError(thrown)})`;
    return thrown instanceof NonRetryableError
      ? { kind: 'dead', error: text }
      : { kind: 'retry', delayMs, error: text };
  }
}
