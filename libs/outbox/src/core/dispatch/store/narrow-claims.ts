import type { ClaimFacts } from './claim-rows.js';
import type { ClaimAnswer, WindowRequest } from './delivery-store.js';

const CHAIN_LENGTH = 8;
const SHORTEST_MEAN_LENGTH = 6;
const MOST_CLAIMS_BETWEEN_TRIES = 63;

/**
 * Decides when the claims of one destination take long chains of few aggregates instead of the oldest deliveries.
 * Otherwise, enough batches in flight hold every aggregate of a backlog, and each further delivery must be set aside and
 * resumed (docs/contributing/decisions/0001).
 */
export class NarrowClaims {
  private isNarrow = false;
  /** Narrowing is retried with exponential backoff, because short chains waste a publish on a small batch. */
  private claimsBetweenTries = 0;
  private claimsUntilTry = 0;

  /** The most chains that the claim should take; undefined for an ordinary claim. */
  chainsFor(request: WindowRequest): number | undefined {
    return request.mayNarrow && this.isNarrow ? fewChains(request) : undefined;
  }

  /** Narrowing starts when a claim is blocked by many aggregates. */
  noteOrdinary(request: WindowRequest, { blocked }: ClaimFacts): void {
    if (this.claimsUntilTry > 0) this.claimsUntilTry -= 1;
    else if (blocked && new Set(blocked.keys).size > fewChains(request)) this.isNarrow = true;
  }

  /** Narrowing ends with the backlog, or when its chains are too short to fill a batch. */
  noteNarrow(result: ClaimAnswer): void {
    if (result.kind === 'contended') return;
    const deliveries = result.kind === 'claimed' ? result.claim.deliveries : [];
    const chains = new Set(deliveries.map((delivery) => delivery.orderingKey ?? delivery)).size;
    this.isNarrow = chains > 0 && deliveries.length >= chains * SHORTEST_MEAN_LENGTH;
    this.claimsUntilTry = this.claimsBetweenTries;
    this.claimsBetweenTries = this.isNarrow ? 0 : Math.min(MOST_CLAIMS_BETWEEN_TRIES, 2 * this.claimsBetweenTries + 1);
  }
}

function fewChains({ batchSize }: WindowRequest): number {
  return Math.ceil(batchSize / CHAIN_LENGTH);
}
