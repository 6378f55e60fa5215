import assert from 'node:assert/strict';
import type { Claim, Finalization } from '../../core/dispatch/queue/delivery-store.js';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
import { byHand, dead, finalization, idsOf, mustClaim, rescheduled, type StoreUnderTest } from './store-under-test.js';

const EVERY_OUTCOME: readonly [string, (id: string) => Finalization][] = [
  ['success', (id) => finalization({ delivered: [id] })],
  ['retry', (id) => rescheduled(id, 100)],
  ['deferral', (id) => rescheduled(id, 100, { refund: true })],
  ['dead letter', (id) => dead(id)],
  ['release', (id) => finalization({ released: [id] })],
];

const ORDERS = ['unordered', 'ordered'];

export function fencingCases(store: () => StoreUnderTest): readonly ContractCase[] {
  const list = new CaseList();
  for (const order of ORDERS)
    list.describe(`a dispatcher whose ${order} delivery was taken over`, () => {
      let stale: Claim;
      let current: Claim;
      let id: string;
      list.beforeEach(async () => {
        const [emitted = ''] = await store().emit(order === 'ordered' ? { aggregate: 'a' } : {});
        id = emitted;
        stale = await mustClaim(store(), { leaseMs: 1000 });
        await store().passTime(1001);
        current = await mustClaim(store());
      });

      for (const [name, outcome] of EVERY_OUTCOME)
        list.it(`changes nothing with its ${name}`, async () => {
          const before = await store().state();
          assert.equal(await store().deliveries.finalize(stale, outcome(id)), 1);
          assertSame(await store().state(), before);
        });

      list.it('changes nothing with its renewal, which reports the lost lease', async () => {
        const before = await store().state();
        assert.equal(await store().deliveries.renew(stale, [id], 9000), 0);
        assertSame(await store().state(), before);
      });

      list.it('does not keep its successor from finishing', async () => {
        await store().deliveries.finalize(stale, finalization({ delivered: [id] }));
        assert.equal(await store().deliveries.finalize(current, finalization({ delivered: [id] })), 0);
        assertSame((await store().state()).deliveries, []);
      });

      list.it('changes nothing after its successor has rescheduled or released it either', async () => {
        await store().deliveries.finalize(current, rescheduled(id, 100));
        const before = await store().state();
        for (const [, outcome] of EVERY_OUTCOME) {
          assert.equal(await store().deliveries.finalize(stale, outcome(id)), 1);
        }
        assertSame(await store().state(), before);
      });
    });

  for (const order of ORDERS)
    list.describe(`a dispatcher whose lease of an ${order} delivery ended`, () => {
      for (const [name, outcome] of EVERY_OUTCOME)
        list.it(`may still write its ${name} while nobody has taken over`, async () => {
          const [id = ''] = await store().emit(order === 'ordered' ? { aggregate: 'a' } : {});
          const claim = await mustClaim(store(), { leaseMs: 1000 });
          await store().passTime(5000);
          assert.equal(await store().deliveries.finalize(claim, outcome(id)), 0);
          const { deliveries, lanes } = await store().state();
          assertSame([...deliveries, ...lanes].map(({ leaseUntil }) => leaseUntil).filter(Boolean), []);
        });
    });

  list.describe('a dispatcher that lost the head of an aggregate', () => {
    let stale: Claim;
    let first: string;
    let second: string;
    list.beforeEach(async () => {
      [first = '', second = ''] = await store().emit({ aggregate: 'a' }, { aggregate: 'a' });
      stale = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(1001);
      assertSame(idsOf(await mustClaim(store(), { batchSize: 1 })), [first]);
    });

    for (const [name, outcome] of EVERY_OUTCOME.filter(([name]) => name !== 'success')) {
      list.it(`moves nothing that its successor holds with its ${name}`, async () => {
        const before = await store().state();
        // A successor that leases the lane also holds the deliveries that it did not take.
        const ownsLane = stale.lane !== undefined;
        assert.equal(await store().deliveries.finalize(stale, outcome(ownsLane ? second : first)), 1);
        assert.equal(await store().deliveries.renew(stale, ownsLane ? [first, second] : [first], 9000), 0);
        assertSame(await store().state(), before);
      });
    }

    list.it('can still finalize as delivered the events that were not taken over', async () => {
      assert.equal(await store().deliveries.finalize(stale, finalization({ delivered: [first, second] })), 1);
      assertSame(
        (await store().state()).deliveries.map(({ id }) => id),
        [first],
      );
    });
  });

  list.describe('a dead letter that was redriven', () => {
    list.it('ignores every outcome of an earlier claim except a success', async () => {
      const [id = ''] = await store().emit({});
      const stale = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      assertHas(await store().deadLetters.redrive({ ids: [id] }, byHand), { count: 1 });
      const redriven = await store().state();
      for (const [name, outcome] of EVERY_OUTCOME) {
        if (name !== 'success') assert.equal(await store().deliveries.finalize(stale, outcome(id)), 1);
      }
      assertSame(await store().state(), redriven);
      assert.equal(await store().deliveries.finalize(stale, finalization({ delivered: [id] })), 0);
      assertSame((await store().state()).deliveries, []);
    });
  });
  return list.cases;
}
