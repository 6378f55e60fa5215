import type { Evidence, FailureNote } from '../../libs/outbox/src/store/destinations/index.js';
import type { Claim, Finalization } from '../../libs/outbox/src/store/queue/index.js';
import type { Effect } from './check-claim.js';
import type { Ledger } from './ledger.js';
import type { Scenario } from './scenario.js';

/** No outage of a run lasts this long. */
const LONG_OUTAGE_MS = 100_000;

/**
 * An outage spends no attempt. A failure that an outage can cause may spend one only if the destination has really taken
 * another event in since that event last failed, or if it was alone with an explicit `maxAttempts`. Call it with the
 * outcomes that were applied.
 */
export function checkOutageCharges(
  ledger: Ledger,
  { destination, faults }: Scenario,
  claim: Claim,
  { rescheduled, dead }: Pick<Finalization, 'rescheduled' | 'dead'>,
  complain: Effect['complain'],
): void {
  const { outageFailures, acceptances } = ledger.claim(claim.token);
  for (const outcome of [...rescheduled, ...dead]) {
    const entry = ledger.entry(outcome.id);
    const failure = outageFailures.get(entry.id);
    const { acceptancesAtFailure = Number.POSITIVE_INFINITY } = entry;
    // A timeout is such a failure too, which only the dispatcher knows of.
    if ('receiver' in outcome && outcome.receiver !== undefined) entry.acceptancesAtFailure = acceptances;
    if (failure === undefined) continue;
    const isFree = 'refundAttempt' in outcome && outcome.refundAttempt;
    ledger.counts[isFree ? 'freeFailures' : 'chargedFailures'] += 1;
    // A step of the database's clock can put an acceptance after a failure that followed it.
    const hasAcceptedSince = ledger.acceptances > acceptancesAtFailure;
    const isExplained = hasAcceptedSince || faults.clockSteps.length > 0;
    const isLone = entry.wasAlone && destination.maxAttempts !== undefined;
    const mayBeCharged = destination.maxOutageMs < LONG_OUTAGE_MS || (!failure.isCertain && (isExplained || isLone));
    if (!isFree && !mayBeCharged) complain(`delivery ${entry.id} spent an attempt in an outage`);
  }
}

/** A delivery is alone only if nothing of another aggregate is pending. */
export function checkEvidence(
  ledger: Ledger,
  { only }: FailureNote,
  evidence: Evidence | undefined,
  complain: Effect['complain'],
): void {
  if (only === undefined || !evidence?.isAlone) return;
  const other = [...ledger.entries.values()].find(
    ({ id, state, orderingKey }) =>
      state === 'pending' && id !== only.id && (orderingKey === undefined || orderingKey !== only.orderingKey),
  );
  if (other !== undefined) complain(`delivery ${only.id} is called alone although ${other.id} waits`);
  ledger.entry(only.id).wasAlone = true;
}
