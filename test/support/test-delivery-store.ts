import type {
  Claim,
  ClaimAnswer,
  ClaimRequest,
  Finalization,
} from '../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { PostgresDeliveryStore } from '../../libs/outbox/src/core/dispatch/store/postgres-delivery-store.js';
import type { DeliveryStore } from './store-under-test.js';

/** Adds the single-claim methods of the store contract. Each calls the method that the dispatcher uses. */
export class TestDeliveryStore extends PostgresDeliveryStore implements DeliveryStore {
  async renew(claim: Claim, ids: readonly string[], leaseMs: number): Promise<number> {
    return (await this.renewHeld(claim, ids, leaseMs)).length;
  }

  async finalize(claim: Claim, outcomes: Finalization): Promise<number> {
    return (await this.finalizeMany([{ claim, outcomes }], undefined)).missed.flat().length;
  }

  async finalizeAndClaim(
    claim: Claim,
    outcomes: Finalization,
    request: ClaimRequest,
  ): Promise<{ missed: number; answer: ClaimAnswer }> {
    const { missed, answer } = await this.finalizeMany([{ claim, outcomes }], request);
    if (answer === undefined) throw new Error('finalizeMany() ignored the claim request');
    return { missed: missed.flat().length, answer };
  }
}
