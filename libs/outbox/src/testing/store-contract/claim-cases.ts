import assert from 'node:assert/strict';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
import {
  claimRequest,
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
