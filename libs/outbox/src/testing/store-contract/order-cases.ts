import assert from 'node:assert/strict';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
import {
  byHand,
  claimIn,
  claimRequest,
  dead,
  finalization,
  idsOf,
  mustClaim,
  nothing,
  rescheduled,
  type StoreUnderTest,
} from './store-under-test.js';

/** Two aggregates in different lanes, and a third in the first one's lane. The lane depends on a hash of the key. */
const A = 'a';
const OTHER_LANE = 'b';
const SAME_LANE = 'a-22';

export function orderCases(store: () => StoreUnderTest): readonly ContractCase[] {
  const list = new CaseList();
  list.describe('ordered deliveries', () => {
    list.it('are taken in order: a lane at a time, or together if no lane is leased', async () => {
      const [first, second, third] = await store().emit({ aggregate: A }, { aggregate: OTHER_LANE }, { aggregate: A });
      const one = await mustClaim(store());
      if (one.lane === undefined) return assertSame(idsOf(one), [first, second, third]);
      const other = await mustClaim(store());
      assert.equal(new Set([one.lane, other.lane]).size, 2);
      assertSame([idsOf(one), idsOf(other)].toSorted(), [[first, third], [second]].toSorted());
    });

    list.it('wait while their aggregate or their lane is leased', async () => {
      await store().emit({ aggregate: A });
      const { lane } = await mustClaim(store());
      const [, other] = await store().emit({ aggregate: A }, { aggregate: SAME_LANE });
      if (lane === undefined) assertSame(idsOf(await mustClaim(store())), [other]);
      assertSame(await store().deliveries.claim(claimRequest()), nothing);
    });

    list.it('can be taken as soon as their lane was given back', async () => {
      const [first = ''] = await store().emit({ aggregate: A });
      const claim = await mustClaim(store());
      const later = await store().emit({ aggregate: A }, { aggregate: SAME_LANE });
      await store().deliveries.finalize(claim, finalization({ delivered: [first] }));
      const next = await mustClaim(store());
      assert.equal(next.lane, claim.lane);
      assertSame(idsOf(next), later);
    });

    list.it('of the lane that was claimed longest ago come first', async () => {
      const [first = ''] = await store().emit({ aggregate: A });
      const claim = await mustClaim(store());
      await store().passTime(1);
      const [second, other] = await store().emit({ aggregate: A }, { aggregate: OTHER_LANE });
      await store().deliveries.finalize(claim, finalization({ delivered: [first] }));
      const next = await mustClaim(store());
      if (next.lane === undefined) return assertSame(idsOf(next), [second, other]);
      assert.notEqual(next.lane, claim.lane);
      await store().passTime(1);
      assertSame(idsOf(await mustClaim(store())), [second]);
    });

    list.it('wait behind a rescheduled event of their aggregate, and follow it when it is due', async () => {
      const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store());
      const [other] = await store().emit({ aggregate: SAME_LANE });
      await store().deliveries.finalize(claim, {
        ...rescheduled(first, 500),
        released: [second],
      });
      const meanwhile = await mustClaim(store());
      assertSame(idsOf(meanwhile), [other]);
      await store().deliveries.finalize(meanwhile, finalization({ delivered: idsOf(meanwhile) }));
      await store().passTime(499);
      assertSame(await store().deliveries.claim(claimRequest()), { ...nothing, nextDueMs: 1 });
      await store().passTime(1);
      assertSame(idsOf(await mustClaim(store())), [first, second]);
    });

    list.it('wait behind an event that a finalize reschedules, even in the accompanying claim', async () => {
      const [first = '', , other] = await store().emit({ aggregate: A }, { aggregate: A }, { aggregate: SAME_LANE });
      const claim = await mustClaim(store(), { batchSize: 1 });
      const { missed, answer } = await store().deliveries.finalizeAndClaim(
        claim,
        rescheduled(first, 500),
        claimRequest(),
      );
      assert.equal(missed, 0);
      assertSame(idsOf(claimIn(answer)), [other]);
    });

    list.it('are claimed again with the finalize that gives their lane back', async () => {
      const ids = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store(), { batchSize: 1 });
      const { answer } = await store().deliveries.finalizeAndClaim(
        claim,
        finalization({ delivered: idsOf(claim) }),
        claimRequest(),
      );
      assertSame(idsOf(claimIn(answer)), ids.slice(1));
    });

    list.it(
      'stay behind a dead letter of their key that blocks it, until it is unblocked, redriven or discarded',
      async () => {
        const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
        const claim = await mustClaim(store(), { batchSize: 1 });
        await store().deliveries.finalize(claim, dead(first));
        assertSame(await store().deliveries.claim(claimRequest()), nothing);

        await store().deadLetters.redrive({ ids: [first] }, byHand);
        const again = await mustClaim(store());
        assertSame(idsOf(again), [first, second]);
        assert.equal(again.deliveries[0]?.attempts, 1);
        await store().deliveries.finalize(again, { ...dead(first), released: [second] });
        assertSame(await store().deliveries.claim(claimRequest()), nothing);

        await store().deliveries.unblock([first, second]);
        const past = await mustClaim(store());
        assertSame(idsOf(past), [second]);
        await store().deliveries.finalize(past, dead(second));

        const [third] = await store().emit({ aggregate: A });
        assertSame(await store().deliveries.claim(claimRequest()), nothing);
        assertHas(await store().deadLetters.discard({ ids: [second] }, byHand), { count: 1 });
        assertSame(idsOf(await mustClaim(store())), [third]);
      },
    );

    list.it('are not overtaken by one that is written after the clock went back', async () => {
      const [first] = await store().emit({ aggregate: A });
      await store().passTime(-500);
      const [second] = await store().emit({ aggregate: A });
      assertSame(idsOf(await mustClaim(store())), [first, second]);
    });

    list.it('pass a dead letter of their key that does not block it', async () => {
      const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store(), { batchSize: 1 });
      await store().deliveries.finalize(claim, dead(first, { blocks: false }));
      assertSame(idsOf(await mustClaim(store())), [second]);
    });
  });

  list.describe('unordered deliveries', () => {
    list.it('are not blocked by a retrying event or a dead letter', async () => {
      const [first = '', second = '', third] = await store().emit({}, {}, {});
      const claim = await mustClaim(store(), { batchSize: 2 });
      await store().deliveries.finalize(claim, {
        ...dead(first),
        ...{ rescheduled: rescheduled(second, 500).rescheduled },
      });
      assertSame(idsOf(await mustClaim(store())), [third]);
      assertSame(
        (await store().state()).deliveries.map(({ holdsKey }) => holdsKey),
        [false, false, false],
      );
    });
  });
  return list.cases;
}
