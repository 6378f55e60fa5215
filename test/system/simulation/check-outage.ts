import type { Claim, Finalization } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { Effect } from './check-claim.js';
import type { Ledger } from './ledger.js';
import type { Scenario } from './scenario.js';

/** No outage of a run lasts this long. */
const LONG_OUTAGE_MS = 100_000;

/**
 * A call that may have reached the destination spends an attempt, and one that did nothing spends none before `maxOutageMs`.
 * Call it with the outcomes that were applied.
 */
export function checkOutageCharges(
  ledger: Ledger,
  { destination }: Scenario,
  claim: Claim,
  { rescheduled, dead }: Pick<Finalization, 'rescheduled' | 'dead'>,
  complain: Effect['complain'],
): void {
  const { failures } = ledger.claim(claim.token);
  for (const outcome of [...rescheduled, ...dead]) {
    const failure = failures.get(outcome.id);
    if (failure === undefined) continue;
    const isFree = 'refundAttempt' in outcome && outcome.refundAttempt;
    ledger.counts[isFree ? 'freeFailures' : 'chargedFailures'] += 1;
    if (isFree && !failure.didNothing) complain(`delivery ${outcome.id} may have arrived, and spent no attempt`);
    if (!isFree && failure.didNothing && destination.maxOutageMs >= LONG_OUTAGE_MS)
      complain(`delivery ${outcome.id} spent an attempt in an outage`);
  }
}
