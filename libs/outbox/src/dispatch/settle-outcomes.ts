import type { DeliveryReport, FailureReport, ResolvedDestination } from '../config/index.js';
import { DeliveryError, describeError, storableText } from '../errors/index.js';
import type { OnDead } from '../event/index.js';
import { fullJitterMs, type Random, runIsolated } from '../runtime/index.js';
import type { ClaimedDelivery, DeadLettered, Finalization, Rescheduled } from '../store/queue/index.js';
import type { CallOutcome } from './publish-call.js';

const LONGEST_BACKOFF_MS = 30 * 86_400_000;

/** A delivery with its outcome. */
export interface Published extends CallOutcome {
  readonly delivery: ClaimedDelivery;
  /** Set if the failure is the destination's: the delivery waits this long and spends no attempt. */
  pauseMs?: number;
}

/** The attempts that count towards `maxAttempts`, including the current one. */
export function attemptsSpent({ attempts, expiries = 0 }: ClaimedDelivery): number {
  return attempts - expiries;
}

export function deliveryReport(destination: string, delivery: ClaimedDelivery): DeliveryReport {
  const { envelope, eventId = '' } = delivery;
  return { destination, eventId: envelope?.id ?? eventId, envelope, attempt: attemptsSpent(delivery) };
}

export function failureReport(destination: string, { delivery, outcome }: Published, text: string): FailureReport {
  return {
    ...deliveryReport(destination, delivery),
    error: ('cause' in outcome && outcome.cause) || new DeliveryError(text),
  };
}

/** What the decision needs to know beside the outcome. */
export interface SettlementRules {
  readonly destination: ResolvedDestination;
  readonly onDead: (type: string | undefined) => OnDead;
  readonly random: Random;
}

/** Turns the outcomes of a batch into what is written: the one place where attempts, ages and policies decide. */
export function settleOutcomes(results: readonly Published[], rules: SettlementRules): Finalization {
  const delivered: string[] = [];
  const rescheduled: Rescheduled[] = [];
  const dead: DeadLettered[] = [];
  const released: string[] = [];
  const bury = (delivery: ClaimedDelivery, error: string): void => {
    const blocksKey = rules.onDead(delivery.envelope?.type) === 'block';
    dead.push({ id: delivery.id, error: storableText(error), blocksKey });
  };
  const reschedule = (delivery: ClaimedDelivery, delayMs: number, refundAttempt: boolean, error: string): void => {
    rescheduled.push({ id: delivery.id, delayMs, refundAttempt, error: storableText(error) });
  };

  for (const result of results) {
    const { delivery, outcome, pauseMs } = result;
    const attempts = attemptsSpent(delivery);
    const { maxAttempts, maxDeferAgeMs, retryBaseMs } = rules.destination;
    switch (outcome.kind) {
      case 'delivered':
        delivered.push(delivery.id);
        break;
      case 'retry':
        if (pauseMs !== undefined) reschedule(delivery, pauseMs, true, `destination unreachable: ${outcome.error}`);
        else if (attempts >= maxAttempts) bury(delivery, `retries exhausted after ${attempts}: ${outcome.error}`);
        else {
          const { delayMs, error } = backOff(result, outcome.error, rules);
          reschedule(delivery, delayMs, false, error);
        }
        break;
      case 'defer':
        if (delivery.ageMs >= maxDeferAgeMs)
          bury(delivery, `deferred for longer than ${maxDeferAgeMs} ms: ${outcome.reason}`);
        else
          reschedule(
            delivery,
            boundedDelay(outcome.delayMs, retryBaseMs, maxDeferAgeMs),
            true,
            `deferred: ${outcome.reason}`,
          );
        break;
      case 'dead':
        bury(delivery, outcome.error);
        break;
      case 'unreachable':
        reschedule(delivery, pauseMs ?? retryBaseMs, true, `destination unreachable: ${outcome.error}`);
        break;
      case 'held':
        released.push(delivery.id);
        break;
    }
  }
  return { delivered, rescheduled, dead, released };
}

/**
 * A delay that a transport made up, for example of a header, must be a time that PostgreSQL can add, and none at all
 * would go round without end.
 */
function boundedDelay(delayMs: number, fallbackMs: number, maxMs: number): number {
  return delayMs > 0 ? Math.min(delayMs, maxMs) : fallbackMs;
}

/** An unusable `backoff` function gets the default delay, and its problem is stored with the error. */
function backOff(
  result: Published,
  error: string,
  { destination, random }: SettlementRules,
): { delayMs: number; error: string } {
  const { name, backoff, retryBaseMs, retryCapMs } = destination;
  const delayMs = fullJitterMs(attemptsSpent(result.delivery), retryBaseMs, retryCapMs, random);
  try {
    const chosen = runIsolated(() => backoff?.(failureReport(name, result, error))) ?? delayMs;
    if (typeof chosen === 'number' && chosen >= 0 && chosen <= LONGEST_BACKOFF_MS) return { delayMs: chosen, error };
    // An async function can also reject.
    Promise.resolve(chosen).catch(() => undefined);
    return { delayMs, error: `${error} ("backoff" must return a number from 0 to ${LONGEST_BACKOFF_MS}.)` };
  } catch (thrown) {
    return { delayMs, error: `${error} ("backoff" threw: ${describeError(thrown)})` };
  }
}
