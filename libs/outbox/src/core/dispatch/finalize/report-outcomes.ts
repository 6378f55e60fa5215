import { DeliveryError } from '../../support/errors/runtime-errors.js';
import type { DispatchParts } from '../dispatch-parts.js';
import { type DispatchSummary, nothingDispatched } from '../dispatch-summary.js';
import type { Claim } from '../queue/delivery-store.js';
import type { ClaimOutcomes } from '../queue/dispatch-store.js';
import { deliveryReport, failureReport, type Published } from './settle-outcomes.js';

/** Logs and counts outcomes after their write. */
export function reportOutcomes(
  { hooks, log, telemetry, onDelivered }: DispatchParts,
  { claim, outcomes: { delivered, rescheduled, dead, released } }: ClaimOutcomes,
  results: readonly Published[],
  leaseLost: number,
): DispatchSummary {
  if (leaseLost > 0) log.leaseLost(claim, leaseLost);
  const deadErrors = new Map(dead.map(({ id, error }) => [id, error]));
  let duplicates = 0;
  let unclassified = 0;
  for (const result of results) {
    const { delivery, outcome, isUnclassified, failure } = result;
    const eventId = delivery.envelope?.id;
    const deadError = deadErrors.get(delivery.id);
    if (deadError !== undefined) log.dead(eventId, delivery.attempts, deadError);
    else if (outcome.kind === 'defer') telemetry.attempted('defer', 1);
    else if ('error' in outcome) telemetry.attempted(failure?.freeDelayMs === undefined ? 'retry' : 'unreachable', 1);
    if (outcome.kind === 'delivered' && outcome.duplicate === true) {
      duplicates += 1;
      log.duplicate(eventId);
    }
    if (leaseLost < results.length) {
      if (deadError !== undefined) hooks?.onDeadLettered?.(failureReport(claim.destination, result, deadError));
      else if (outcome.kind === 'delivered') hooks?.onDelivered?.(deliveryReport(claim.destination, result));
      else if ('error' in outcome) hooks?.onFailed?.(failureReport(claim.destination, result, outcome.error));
    }
    if (isUnclassified) {
      unclassified += 1;
      log.unclassified(eventId ?? '', delivery.attempts, 'error' in outcome ? outcome.error : outcome.kind);
    }
  }
  telemetry.attempted('delivered', delivered.length);
  telemetry.attempted('dead', dead.length);
  telemetry.leaseLost(leaseLost);
  telemetry.unclassified(unclassified);
  onDelivered(delivered.length);
  const refunded = rescheduled.filter(({ refundAttempt }) => refundAttempt).length;
  const postponed = rescheduled.filter(({ isPostponed }) => isPostponed).length;
  return {
    claimed: results.length,
    delivered: delivered.length,
    duplicates,
    retried: rescheduled.length - refunded,
    deferred: refunded - postponed,
    dead: dead.length,
    released: released.length + postponed,
    leaseLost,
    unclassified,
  };
}

/** Logs and counts the dead letters that a claim made, refunds their followers and applies `onDead: 'skip'`. */
export async function reportReaped(
  { hooks, log, telemetry, onDead, store }: DispatchParts,
  { destination, reaped }: Claim,
): Promise<DispatchSummary> {
  for (const { eventId, attempts } of reaped) {
    const error = new DeliveryError('the lease of the last attempt expired without an outcome');
    log.dead(eventId, attempts, error.message);
    hooks?.onDeadLettered?.({ destination, eventId, envelope: undefined, attempt: attempts, error });
  }
  telemetry.attempted('dead', reaped.length);
  const keys = reaped.flatMap(({ orderingKey }) => orderingKey ?? []);
  // After a failure the followers are refunded with their next outcome.
  if (keys.length > 0)
    await log.withAvailability('claim', () => store.refundFollowers(destination, keys)).catch(() => undefined);
  const skipped = reaped.filter(({ orderingKey, type }) => orderingKey !== undefined && onDead(type) === 'skip');
  if (skipped.length > 0) {
    // After a failure the aggregates stay blocked, which is safe, and an operator can release them.
    await log.withAvailability('claim', () => store.unblock(skipped.map(({ id }) => id))).catch(() => undefined);
  }
  return { ...nothingDispatched, claimed: reaped.length, dead: reaped.length };
}
