import assert from 'node:assert/strict';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
import { dead, finalization, idsOf, mustClaim, rescheduled, type StoreUnderTest } from './store-under-test.js';

export function outcomeCases(store: () => StoreUnderTest): readonly ContractCase[] {
  const list = new CaseList();
  list.describe('a finalize', () => {
    list.it('ends every lease of the claim, whatever became of its deliveries', async () => {
      const [one = '', two = '', three = '', four = ''] = await store().emit(
        { aggregate: 'a' },
        { aggregate: 'a' },
        {},
        {},
      );
      const claim = await mustClaim(store());
      const outcomes = { delivered: [three], released: [two], dead: dead(four).dead, rescheduled: [] };
      assert.equal(
        await store().deliveries.finalize(claim, { ...outcomes, rescheduled: rescheduled(one, 250).rescheduled }),
        0,
      );
      const { deliveries, lanes } = await store().state();
      assertSame(
        deliveries.map(({ id, status, leaseUntil }) => [id, status, leaseUntil]),
        [
          [one, 'pending', undefined],
          [two, 'pending', undefined],
          [four, 'dead', undefined],
        ],
      );
      assertSame(
        lanes.map(({ leaseUntil }) => leaseUntil),
        claim.lane === undefined ? [] : [undefined],
      );
    });

    list.it('keeps the attempt of a retry, and refunds that of a deferral or a release', async () => {
      const [retried = '', deferred = '', released = ''] = await store().emit({}, {}, {});
      const claim = await mustClaim(store());
      await store().deliveries.finalize(claim, {
        ...finalization({ released: [released] }),
        rescheduled: [
          { id: retried, delayMs: 100, refundAttempt: false, error: 'busy' },
          { id: deferred, delayMs: 200, refundAttempt: true, error: 'not yet' },
        ],
      });
      const now = store().now();
      assertHas((await store().state()).deliveries, [
        { id: retried, attempts: 1, availableAt: now + 100, error: 'busy' },
        { id: deferred, attempts: 0, availableAt: now + 200, error: 'not yet' },
        { id: released, attempts: 0, availableAt: now, error: undefined },
      ]);
    });

    list.it('that is written twice refunds once, changes nothing more, and reports the missed rows', async () => {
      const [one = '', two = '', three = ''] = await store().emit({ aggregate: 'a' }, {}, {});
      const claim = await mustClaim(store());
      const outcomes = { ...rescheduled(one, 100, { refund: true }), ...{ released: [two], delivered: [three] } };
      assert.equal(await store().deliveries.finalize(claim, outcomes), 0);
      const written = await store().state();
      await store().passTime(10);
      assert.equal(await store().deliveries.finalize(claim, outcomes), 3);
      assertSame(await store().state(), written);
    });

    list.it('of an empty claim releases the lane', async () => {
      await store().emit({ aggregate: 'a' });
      await mustClaim(store(), { leaseMs: 10, maxAttempts: 1 });
      await store().passTime(11);
      const reaping = await mustClaim(store(), { maxAttempts: 1 });
      assert.equal(await store().deliveries.finalize(reaping, finalization({})), 0);
      assert.equal((await store().state()).lanes[0]?.leaseUntil, undefined);
    });
  });

  list.describe('a renewal', () => {
    list.it('extends the lease of the given deliveries and of the lane, from now', async () => {
      const [one = '', two = ''] = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(600);
      assert.equal(await store().deliveries.renew(claim, [one], 1000), 1);
      await store().passTime(401);
      assertSame(idsOf(await mustClaim(store())), [two]);
      assert.equal(
        (await store().state()).lanes[0]?.leaseUntil,
        claim.lane === undefined ? undefined : store().now() - 401 + 1000,
      );
    });

    list.it('revives an expired lease unless another claim has taken over', async () => {
      const ids = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(2000);
      assert.equal(await store().deliveries.renew(claim, ids, 1000), 2);
      assertSame(
        (await store().state()).deliveries.map(({ leaseUntil }) => leaseUntil),
        [store().now() + 1000, store().now() + 1000],
      );
    });

    list.it('that comes after the finalize leases nothing again', async () => {
      const ids = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store());
      await store().deliveries.finalize(claim, finalization({ released: ids }));
      const written = await store().state();
      assert.equal(await store().deliveries.renew(claim, ids, 1000), 0);
      assertSame(await store().state(), written);
    });
  });
  return list.cases;
}
