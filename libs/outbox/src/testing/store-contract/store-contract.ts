import type { ContractCase } from '../transport-contract/index.js';
import { breakerCases } from './breaker-cases.js';
import { claimCases } from './claim-cases.js';
import { fencingCases } from './fencing-cases.js';
import { orderCases } from './order-cases.js';
import { outcomeCases } from './outcome-cases.js';
import { DESTINATION, OTHER_DESTINATION, type StoreUnderTest } from './store-under-test.js';

/**
 * What every DeliveryStore with its BreakerStore and DeadLetterStore promises, as cases for your test runner:
 *
 * `for (const { title, run } of storeContract(() => store)) it(title, run);`
 *
 * In short: a claim takes what is due, oldest first, leases it under one token and counts its attempt; of ordered deliveries it takes
 * none without those before it in its aggregate, whether it leases whole lanes or single aggregates; a write under a token that was taken over changes nothing, and says so; a
 * lease that ends spends its attempt, and the last one makes a dead letter; a destination that could not be reached is left alone by all, and
 * probed by one. The outbox itself always uses its PostgreSQL stores: the contract is for those who simulate it, or port it.
 *
 * @param store which is open when the cases run; each empties it first. They must not run side by side.
 */
export function storeContract(store: () => StoreUnderTest): readonly ContractCase[] {
  const cases = [claimCases, orderCases, outcomeCases, fencingCases, breakerCases].flatMap((of) => of(store));
  return cases.map(({ title, run }) => ({
    title,
    run: async () => {
      await store().reset();
      await store().deliveries.prepare(DESTINATION);
      await store().deliveries.prepare(OTHER_DESTINATION);
      await run();
    },
  }));
}
