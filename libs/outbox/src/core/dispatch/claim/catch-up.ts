import type { Claim, ClaimAnswer } from '../store/delivery-store.js';

/** An event that became due within this time is recent. One that has been failing for longer belongs to an incident. */
const RECENT_MS = 60_000;
/** This many retries of an incident in consecutive full claims are a backlog. */
const RETRIES_OF_A_BACKLOG = 20;
/** While recent events are few, this many claims of the backlog come between two claims for them. */
const CLAIMS_BETWEEN = 3;

/**
 * Keeps recent events from waiting for the backlog that an incident has left. Claims take the oldest due deliveries, so
 * during a catch-up some of them start at a later due time. The backlog keeps at least every second claim.
 *
 * Off: a receiver's recovery leads to On. So do full claims that hold what an outage has left, or a run of old retries.
 * On:  a claim from the front of the queue that takes everything leads to Off.
 */
export class CatchUp {
  /** Set while On: the due time at which recent events begin, in µs since 1970. */
  private recentFromUs: number | undefined;
  /** The due time that the last full claim for recent events has reached. */
  private reachedUs: number | undefined;
  private claimsUntilTurn = 1;
  private retriesInARow = 0;

  /** @param atMs the end of the incident, by the database's clock. */
  begin(atMs = 0): void {
    this.recentFromUs ??= Math.floor(atMs - RECENT_MS) * 1000;
  }

  /** Returns where the next claim starts, if it is the turn of recent events. */
  takeTurn(): number | undefined {
    if (this.recentFromUs === undefined || this.claimsUntilTurn > 0) return undefined;
    this.claimsUntilTurn = CLAIMS_BETWEEN;
    return this.recentFromUs;
  }

  noteRecentClaim(result: ClaimAnswer): void {
    if (result.kind === 'nothing' && result.throttledMs !== undefined) this.claimsUntilTurn = 0;
    if (result.kind !== 'claimed' || result.claim.lastUs === undefined) return;
    this.claimsUntilTurn = 1;
    const { lastUs } = result.claim;
    if (lastUs === this.reachedUs && countOldRetries(result.claim) > 0) this.skipPast(lastUs);
    this.reachedUs = lastUs;
  }

  noteOrdinaryClaim(result: ClaimAnswer, { wasFullScan }: { readonly wasFullScan: boolean }): void {
    if (result.kind === 'claimed' && result.claim.lastUs !== undefined) {
      const retries = countOldRetries(result.claim);
      this.retriesInARow = retries === 0 ? 0 : this.retriesInARow + retries;
      if (result.claim.recoveredAtMs !== undefined) this.begin(result.claim.recoveredAtMs);
      if (this.retriesInARow >= RETRIES_OF_A_BACKLOG) this.begin(result.claim.atMs);
      this.claimsUntilTurn = Math.max(0, this.claimsUntilTurn - 1);
      this.skipPast(result.claim.lastUs);
      return;
    }
    const tookAll = result.kind === 'claimed' || (result.kind === 'nothing' && result.throttledMs === undefined);
    if (!tookAll || !wasFullScan) return;
    this.recentFromUs = undefined;
    this.retriesInARow = 0;
  }

  /** Retries that were made due together share one due time, so this skips all of them. */
  private skipPast(dueUs: number): void {
    if (this.recentFromUs !== undefined) this.recentFromUs = Math.max(this.recentFromUs, dueUs + 1);
  }
}

function countOldRetries({ deliveries, atMs = 0 }: Claim): number {
  return deliveries.filter(({ failedAtMs = atMs }) => atMs - failedAtMs >= RECENT_MS).length;
}
