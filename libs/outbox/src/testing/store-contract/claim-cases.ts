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
  OTHER_DESTINATION,
  rescheduled,
  type StoreUnderTest,
} from './store-under-test.js';

export function claimCases(store: () => StoreUnderTest): readonly ContractCase[] {
  const list = new CaseList();
  list.describe('a claim', () => {
    list.it('finds nothing in an empty queue, nor for a destination that was not prepared', async () => {
      await store().emit({ destination: 'unknown' });
      assertSame(await store().deliveries.claim(claimRequest()), nothing);
      assertSame(await store().deliveries.claim(claimRequest({ destination: 'unknown' })), nothing);
    });

    list.it('takes what is due, oldest first, with its event, its age and one more attempt', async () => {
      const ids = await store().emit({}, { aggregate: 'a' }, {});
      await store().passTime(50);
      const claim = await mustClaim(store());
      assertSame(idsOf(claim), ids);
      assertSame(
        claim.deliveries.map(({ attempts }) => attempts),
        [1, 1, 1],
      );
      assertSame(
        claim.deliveries.map(({ ageMs }) => ageMs),
        [50, 50, 50],
      );
      assertSame(
        claim.deliveries.map(({ orderingKey }) => orderingKey === undefined),
        [true, false, true],
      );
      assertSame(
        claim.deliveries.map(({ envelope }) => envelope?.type),
        ['tested', 'tested', 'tested'],
      );
      assertSame(claim.reaped, []);
      assert.equal(claim.isProbe, false);
    });

    list.it('leases all its deliveries under one token, with an expiry by the clock of the store', async () => {
      await store().emit({}, { aggregate: 'a' });
      const { token, lane } = await mustClaim(store(), { leaseMs: 1000 });
      const { deliveries, lanes } = await store().state();
      const leaseUntil = store().now() + 1000;
      assertHas(deliveries, [
        { status: 'pending', token, leaseUntil },
        { status: 'pending', token, leaseUntil },
      ]);
      assertHas(lanes, lane === undefined ? [] : [{ lane, token, leaseUntil }]);
    });

    list.it('takes nothing that is leased, up to the last moment of the lease', async () => {
      const ids = await store().emit({}, { aggregate: 'a' });
      const first = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(1000);
      assertSame(await store().deliveries.claim(claimRequest()), nothing);
      await store().passTime(1);
      const second = await mustClaim(store());
      assertSame(idsOf(second), ids);
      assertSame(
        second.deliveries.map(({ attempts }) => attempts),
        [2, 2],
      );
      assert.ok(BigInt(second.token) > BigInt(first.token));
    });

    list.it('takes no more than batchSize of ordered and of unordered ones each', async () => {
      const ids = await store().emit({}, {}, {}, { aggregate: 'a' }, { aggregate: 'a' }, { aggregate: 'a' });
      const claim = await mustClaim(store(), { batchSize: 2 });
      assertSame(idsOf(claim), [ids[0], ids[1], ids[3], ids[4]]);
    });

    list.it('takes no more than batchBytes of each kind, but always the first delivery', async () => {
      const large = { bytes: 5000 };
      const ids = await store().emit(
        large,
        { bytes: 1 },
        { bytes: 40, aggregate: 'a' },
        { bytes: 70, aggregate: 'a' },
        {
          bytes: 1,
          aggregate: 'a',
        },
      );
      assertSame(idsOf(await mustClaim(store(), { batchBytes: 100 })), [ids[0], ids[2], ids[3]]);
    });

    list.it('prefers what has been due for longest among unordered ones', async () => {
      const [first = '', second = ''] = await store().emit({}, {});
      const claim = await mustClaim(store(), { batchSize: 1 });
      assertSame(idsOf(claim), [first]);
      await store().deliveries.finalize(claim, rescheduled(first, 5));
      await store().passTime(5);
      assertSame(idsOf(await mustClaim(store(), { batchSize: 1 })), [second]);
    });

    list.it('returns a low-water mark if it left unordered deliveries that are due', async () => {
      const emittedAtUs = store().now() * 1000;
      await store().emit({ bytes: 90 }, { bytes: 90 }, { bytes: 90 });
      const limited = await mustClaim(store(), { batchSize: 1 });
      assert.equal(limited.lastUs, emittedAtUs);
      await store().passTime(3);
      await store().emit({ bytes: 90 });
      const short = await mustClaim(store(), { batchBytes: 100 });
      assertSame([idsOf(short).length, short.lastUs], [2, emittedAtUs]);
      assert.equal((await mustClaim(store())).lastUs, undefined);
    });

    list.it('skips unordered deliveries that are older than the given low-water mark', async () => {
      await store().emit({});
      await store().passTime(2);
      const ordered = await store().emit({ aggregate: 'a' });
      const later = await store().emit({});
      assertSame(idsOf(await mustClaim(store(), { fromUs: store().now() * 1000 })), [...ordered, ...later]);
    });

    list.it('that finds nothing reports when the next retry is due, of ordered and unordered ones', async () => {
      const [unordered = '', ordered = ''] = await store().emit({}, { aggregate: 'a' });
      const claim = await mustClaim(store());
      const outcomes = [
        { id: unordered, delayMs: 700, refundAttempt: false, error: 'failed' },
        { id: ordered, delayMs: 400, refundAttempt: false, error: 'failed' },
      ];
      await store().deliveries.finalize(claim, finalization({ rescheduled: outcomes }));
      await store().passTime(100);
      assertSame(await store().deliveries.claim(claimRequest()), { ...nothing, nextDueMs: 300 });
      await store().passTime(300);
      assertSame(idsOf(await mustClaim(store())), [ordered]);
      assertSame(await store().deliveries.claim(claimRequest()), { ...nothing, nextDueMs: 300 });
    });

    list.it('takes deliveries of its own destination only', async () => {
      const [own = '', others = ''] = await store().emit({}, { destination: OTHER_DESTINATION });
      assertSame(idsOf(await mustClaim(store())), [own]);
      assertSame(idsOf(await mustClaim(store(), { destination: OTHER_DESTINATION })), [others]);
    });
  });

  list.describe('a delivery whose last lease ended without an outcome', () => {
    const lose = async (claims: number): Promise<void> => {
      for (let count = 0; count < claims; count += 1) {
        await mustClaim(store(), { leaseMs: 1000, maxAttempts: 2 });
        await store().passTime(1001);
      }
    };

    list.it('becomes a dead letter at the next claim, and spends no attempt more', async () => {
      const [id] = await store().emit({});
      await lose(2);
      const { reaped, deliveries } = await mustClaim(store(), { maxAttempts: 2 });
      assertHas(reaped, [{ id, attempts: 2, type: 'tested', orderingKey: undefined }]);
      assertSame(deliveries, []);
      assertHas((await store().state()).deliveries, [{ status: 'dead', attempts: 2, holdsKey: false }]);
    });

    list.it('holds its followers, which are not taken with it, until it is unblocked', async () => {
      const [first = '', second] = await store().emit({ aggregate: 'a' });
      await lose(2);
      assert.equal(second, undefined);
      const [follower] = await store().emit({ aggregate: 'a' });
      const claim = await mustClaim(store(), { maxAttempts: 2 });
      assertSame(
        claim.reaped.map(({ id }) => id),
        [first],
      );
      assertSame(idsOf(claim), []);
      await store().deliveries.finalize(claim, finalization({}));
      assertSame(await store().deliveries.claim(claimRequest()), nothing);
      await store().deliveries.unblock([first]);
      assertSame(idsOf(await mustClaim(store())), [follower]);
    });

    list.it('is done after all when the success of its last claim comes late', async () => {
      const [id = ''] = await store().emit({ aggregate: 'a' });
      const last = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      assert.equal(await store().deliveries.finalize(last, finalization({ delivered: [id] })), 0);
      assertSame((await store().state()).deliveries, []);
    });

    list.it('stays dead after any late outcome other than a success', async () => {
      const [id = ''] = await store().emit({});
      const last = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      const before = await store().state();
      assert.equal(await store().deliveries.finalize(last, rescheduled(id, 10, { refund: true })), 1);
      assert.equal(await store().deliveries.finalize(last, finalization({ released: [id] })), 1);
      assert.equal(await store().deliveries.renew(last, [id], 1000), 0);
      assertSame(await store().state(), before);
    });
  });
  return list.cases;
}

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
