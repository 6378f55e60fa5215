import type { ResolvedDestination } from '../config/index.js';
import { storableText } from '../errors/index.js';
import type { OnDead } from '../event/index.js';
import { fullJitterMs, type Random } from '../runtime/index.js';
import type { ClaimedDelivery, DeadLettered, Finalization, Rescheduled } from '../store/queue/index.js';
import type { CallOutcome } from './publish-call.js';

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

  for (const { delivery, outcome, pauseMs } of results) {
    const attempts = attemptsSpent(delivery);
    const { maxAttempts, maxDeferAgeMs, retryBaseMs, retryCapMs } = rules.destination;
    switch (outcome.kind) {
      case 'delivered':
        delivered.push(delivery.id);
        break;
      case 'retry':
        if (pauseMs !== undefined) reschedule(delivery, pauseMs, true, `destination unreachable: ${outcome.error}`);
        else if (attempts >= maxAttempts) bury(delivery, `retries exhausted after ${attempts}: ${outcome.error}`);
        else reschedule(delivery, fullJitterMs(attempts, retryBaseMs, retryCapMs, rules.random), false, outcome.error);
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
