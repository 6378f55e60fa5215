import type { Completion } from '../../../libs/outbox/src/core/config/module-options.js';
import type {
  Claim,
  DeadLettered,
  Finalization,
  Rescheduled,
} from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { InMemoryDelivery, InMemoryQueue } from './in-memory-queue.js';

/**
 * Writes the outcomes of one claim under its token. A success counts for every delivery that
 * carries the token; everything else needs a lease too, ended or not.
 *
 * @returns how many deliveries changed.
 */
export function writeOutcomes(
  queue: InMemoryQueue,
  claim: Claim,
  outcomes: Finalization,
  completion: Completion,
): number {
  const token = Number(claim.token);
  const underToken = (id: string): InMemoryDelivery[] => {
    const delivery = queue.deliveries.get(id);
    return delivery?.token === token ? [delivery] : [];
  };
  const underLease = (id: string): InMemoryDelivery[] =>
    underToken(id).filter((one) => one.status === 'pending' && one.leaseUntil !== undefined);

  const delivered = outcomes.delivered.flatMap(underToken).filter((one) => one.status !== 'done');
  for (const delivery of delivered) complete(queue, delivery, completion);
  let changed = delivered.length;
  const writeEach = <Outcome extends { readonly id: string }>(
    given: readonly Outcome[],
    write: (delivery: InMemoryDelivery, outcome: Outcome) => void,
  ): void => {
    for (const outcome of given) {
      for (const delivery of underLease(outcome.id)) {
        delivery.leaseUntil = undefined;
        write(delivery, outcome);
        changed += 1;
      }
    }
  };
  writeEach(outcomes.rescheduled, (delivery, outcome) => reschedule(delivery, outcome, queue.clock()));
  writeEach(outcomes.dead, bury);
  writeEach(
    outcomes.released.map((id) => ({ id })),
    refund,
  );
  return changed;
}

function complete(queue: InMemoryQueue, delivery: InMemoryDelivery, completion: Completion): void {
  if (completion !== 'keep') queue.deliveries.delete(delivery.id);
  if (completion === 'archive') queue.archive.push(delivery);
  delivery.status = 'done';
  delivery.holdsKey = false;
  delivery.leaseUntil = undefined;
  delivery.lastError = undefined;
}

function reschedule(delivery: InMemoryDelivery, outcome: Rescheduled, now: number): void {
  delivery.availableAt = now + outcome.delayMs;
  delivery.holdsKey = delivery.orderingKey !== undefined;
  delivery.lastError = outcome.error;
  delivery.awaitsReceiver = outcome.receiver !== undefined;
  if (delivery.awaitsReceiver) delivery.failedAt ??= now;
  delivery.attempts -= delivery.expiries + (outcome.refundAttempt ? 1 : 0);
}

function bury(delivery: InMemoryDelivery, outcome: DeadLettered): void {
  delivery.status = 'dead';
  delivery.awaitsReceiver = false;
  delivery.holdsKey = delivery.orderingKey !== undefined && outcome.blocksKey;
  delivery.lastError = outcome.error;
}

function refund(delivery: InMemoryDelivery): void {
  delivery.attempts -= delivery.expiries + 1;
}
