import { afterAll, beforeAll, describe, it } from 'vitest';
import { type StoreUnderTest, storeContract } from '../../../../libs/outbox/src/testing/store-contract/index.js';

/** Registers the cases of the store contract. `open` is called once. */
export function testDeliveryStore(title: string, open: () => StoreUnderTest | Promise<StoreUnderTest>): void {
  describe(title, () => {
    let opened: StoreUnderTest | undefined;
    beforeAll(async () => {
      opened = await open();
    });
    afterAll(() => opened?.close());

    const store = (): StoreUnderTest => {
      if (opened === undefined) throw new Error('the store is not open');
      return opened;
    };
    for (const { title: promise, run } of storeContract(store)) it(promise, run);
  });
}
