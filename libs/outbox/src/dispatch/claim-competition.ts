import type { Claim, ClaimAnswer } from '../store/queue/index.js';
import type { PublishWindow } from './publish-window.js';

/** Busy aggregates come in bursts, so competition is expected for this many full claims after it was seen. */
const CAUTIOUS_CLAIMS = 16;

/**
 * Predicts whether another claim would find only deliveries behind those that the run already holds. Such a claim sets
 * them aside, at one update each, which pays off only if their aggregate is slow.
 */
export class ClaimCompetition {
  private cautiousClaims = 0;

  /** Must see every answer. */
  isLikelyAfter(answer: ClaimAnswer | undefined, window: Pick<PublishWindow, 'isClaiming' | 'takesBatches'>): boolean {
    if (!window.takesBatches) return false;
    if (answer?.kind === 'contended' && window.isClaiming) {
      this.cautiousClaims = CAUTIOUS_CLAIMS;
      return true;
    }
    if (answer?.kind !== 'claimed' || answer.claim.lastUs === undefined || answer.claim.isProbe) return false;
    this.cautiousClaims = hasBusyAggregates(answer.claim) ? CAUTIOUS_CLAIMS : Math.max(0, this.cautiousClaims - 1);
    return this.cautiousClaims > 0;
  }
}

/** Whether a quarter of the second half continues aggregates of the first half. The next batch is likely to do so too. */
function hasBusyAggregates({ deliveries }: Claim): boolean {
  const keys = deliveries.map(({ orderingKey }) => orderingKey);
  const early = new Set(keys.splice(0, keys.length / 2));
  early.delete(undefined);
  return 4 * keys.filter((key) => early.has(key)).length > keys.length;
}
