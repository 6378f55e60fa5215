import type { ContractCase } from '../transport-contract/index.js';
import { claimCases, orderCases } from './claim-cases.js';
import { breakerCases, fencingCases, outcomeCases } from './outcome-cases.js';
import { DESTINATION, OTHER_DESTINATION, type StoreUnderTest } from './store-under-test.js';

/**
 * Deprecated: returns the contract tests for a DeliveryStore with its BreakerStore and DeadLetterStore.
 *
 * `for (const { title, run } of storeContract(() => store)) it(title, run);`
 *
 * They cover claims, ordering, leases, fencing tokens, dead letters and the circuit breaker.
 *
 * @param store returns the open store. Each case empties it, so the cases must not run concurrently.
 * @deprecated The outbox always uses its PostgreSQL stores, so no other store can be plugged in. There is no replacement.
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
