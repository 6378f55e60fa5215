import { beforeAll, beforeEach, describe } from 'vitest';
import { DESTINATION, OTHER_DESTINATION, type StoreUnderTest } from '../../../support/store-under-test.js';
import { claimCases, orderCases } from './delivery-store-contract-claims.js';
import { defaultOrderCases } from './delivery-store-contract-default-order.js';
import { breakerCases, fencingCases, outcomeCases } from './delivery-store-contract-outcomes.js';

/** Registers the cases of the store contract. `open` is called once. */
export function testDeliveryStore(title: string, open: () => StoreUnderTest | Promise<StoreUnderTest>): void {
  describe(title, () => {
    let store: StoreUnderTest;
    beforeAll(async () => {
      store = await open();
      return () => store.close();
    });
    beforeEach(async () => {
      await store.reset();
      await store.deliveries.prepare(DESTINATION);
      await store.deliveries.prepare(OTHER_DESTINATION);
    });

    for (const register of [claimCases, orderCases, defaultOrderCases, outcomeCases, fencingCases, breakerCases])
      register(() => store);
  });
}
