import { describe, expect, it } from 'vitest';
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
} from '../../../support/store-under-test.js';

export function claimCases(store: () => StoreUnderTest): void {
  describe('a claim', () => {
    it('finds nothing in an empty queue, nor for a destination that was not prepared', async () => {
      await store().emit({ destination: 'unknown' });
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);
      expect(await store().deliveries.claim(claimRequest({ destination: 'unknown' }))).toEqual(nothing);
    });

    it('takes what is due, oldest first, with its event, its age and one more attempt', async () => {
      const ids = await store().emit({}, { aggregate: 'a' }, {});
      await store().passTime(50);
      const claim = await mustClaim(store());
      expect(idsOf(claim)).toEqual(ids);
      expect(claim.deliveries.map(({ attempts }) => attempts)).toEqual([1, 1, 1]);
      expect(claim.deliveries.map(({ ageMs }) => ageMs)).toEqual([50, 50, 50]);
      expect(claim.deliveries.map(({ orderingKey }) => orderingKey === undefined)).toEqual([true, false, true]);
      expect(claim.deliveries.map(({ envelope }) => envelope?.type)).toEqual(['tested', 'tested', 'tested']);
      expect(claim.reaped).toEqual([]);
      expect(claim.isProbe).toBe(false);
    });

    it('leases all its deliveries under one token, with an expiry by the clock of the store', async () => {
      await store().emit({}, { aggregate: 'a' });
      const { token } = await mustClaim(store(), { leaseMs: 1000 });
      const { deliveries } = await store().state();
      const leaseUntil = store().now() + 1000;
      expect(deliveries).toMatchObject([
        { status: 'pending', token, leaseUntil },
        { status: 'pending', token, leaseUntil },
      ]);
    });

    it('takes nothing that is leased, up to the last moment of the lease', async () => {
      const ids = await store().emit({}, { aggregate: 'a' });
      const first = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(1000);
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);
      await store().passTime(1);
      const second = await mustClaim(store());
      expect(idsOf(second)).toEqual(ids);
      expect(second.deliveries.map(({ attempts }) => attempts)).toEqual([2, 2]);
      expect(BigInt(second.token)).toBeGreaterThan(BigInt(first.token));
    });

    it('takes no more than batchSize of ordered and of unordered ones each', async () => {
      const ids = await store().emit({}, {}, {}, { aggregate: 'a' }, { aggregate: 'a' }, { aggregate: 'a' });
      const claim = await mustClaim(store(), { batchSize: 2 });
      expect(idsOf(claim)).toEqual([ids[0], ids[1], ids[3], ids[4]]);
    });

    it('takes no more than batchBytes of each kind, but always the first delivery', async () => {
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
      expect(idsOf(await mustClaim(store(), { batchBytes: 100 }))).toEqual([ids[0], ids[2], ids[3]]);
    });

    it('prefers what has been due for longest among unordered ones', async () => {
      const [first = '', second = ''] = await store().emit({}, {});
      const claim = await mustClaim(store(), { batchSize: 1 });
      expect(idsOf(claim)).toEqual([first]);
      await store().deliveries.finalize(claim, rescheduled(first, 5));
      await store().passTime(5);
      expect(idsOf(await mustClaim(store(), { batchSize: 1 }))).toEqual([second]);
    });

    it('returns a low-water mark if it left unordered deliveries that are due', async () => {
      const emittedAtUs = store().now() * 1000;
      await store().emit({ bytes: 90 }, { bytes: 90 }, { bytes: 90 });
      const limited = await mustClaim(store(), { batchSize: 1 });
      expect(limited.lastUs).toBe(emittedAtUs);
      await store().passTime(3);
      await store().emit({ bytes: 90 });
      const short = await mustClaim(store(), { batchBytes: 100 });
      expect([idsOf(short).length, short.lastUs]).toEqual([2, emittedAtUs]);
      expect((await mustClaim(store())).lastUs).toBe(undefined);
    });

    it('skips unordered deliveries that are older than the given low-water mark', async () => {
      await store().emit({});
      await store().passTime(2);
      const ordered = await store().emit({ aggregate: 'a' });
      const later = await store().emit({});
      expect(idsOf(await mustClaim(store(), { fromUs: store().now() * 1000 }))).toEqual([...ordered, ...later]);
    });

    it('that finds nothing reports when the next retry is due, of ordered and unordered ones', async () => {
      const [unordered = '', ordered = ''] = await store().emit({}, { aggregate: 'a' });
      const claim = await mustClaim(store());
      const outcomes = [
        { id: unordered, delayMs: 700, refundAttempt: false, error: 'failed' },
        { id: ordered, delayMs: 400, refundAttempt: false, error: 'failed' },
      ];
      await store().deliveries.finalize(claim, finalization({ rescheduled: outcomes }));
      await store().passTime(100);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ ...nothing, nextDueMs: 300 });
      await store().passTime(300);
      expect(idsOf(await mustClaim(store()))).toEqual([ordered]);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ ...nothing, nextDueMs: 300 });
    });

    it('takes deliveries of its own destination only', async () => {
      const [own = '', others = ''] = await store().emit({}, { destination: OTHER_DESTINATION });
      expect(idsOf(await mustClaim(store()))).toEqual([own]);
      expect(idsOf(await mustClaim(store(), { destination: OTHER_DESTINATION }))).toEqual([others]);
    });
  });

  describe('a delivery whose last lease ended without an outcome', () => {
    const lose = async (claims: number): Promise<void> => {
      for (let count = 0; count < claims; count += 1) {
        await mustClaim(store(), { leaseMs: 1000, maxAttempts: 2 });
        await store().passTime(1001);
      }
    };

    it('becomes a dead letter at the next claim, and spends no attempt more', async () => {
      const [id] = await store().emit({});
      await lose(2);
      const { reaped, deliveries } = await mustClaim(store(), { maxAttempts: 2 });
      expect(reaped).toMatchObject([{ id, attempts: 2, type: 'tested', orderingKey: undefined }]);
      expect(deliveries).toEqual([]);
      expect((await store().state()).deliveries).toMatchObject([{ status: 'dead', attempts: 2, holdsKey: false }]);
    });

    it('holds its followers, which are not taken with it, until it is unblocked', async () => {
      const [first = '', second] = await store().emit({ aggregate: 'a' });
      await lose(2);
      expect(second).toBe(undefined);
      const [follower] = await store().emit({ aggregate: 'a' });
      const claim = await mustClaim(store(), { maxAttempts: 2 });
      expect(claim.reaped.map(({ id }) => id)).toEqual([first]);
      expect(idsOf(claim)).toEqual([]);
      await store().deliveries.finalize(claim, finalization({}));
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);
      await store().deliveries.unblock([first]);
      expect(idsOf(await mustClaim(store()))).toEqual([follower]);
    });

    it('is done after all when the success of its last claim comes late', async () => {
      const [id = ''] = await store().emit({ aggregate: 'a' });
      const last = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      expect(await store().deliveries.finalize(last, finalization({ delivered: [id] }))).toBe(0);
      expect((await store().state()).deliveries).toEqual([]);
    });

    it('stays dead after any late outcome other than a success', async () => {
      const [id = ''] = await store().emit({});
      const last = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      const before = await store().state();
      expect(await store().deliveries.finalize(last, rescheduled(id, 10, { refund: true }))).toBe(1);
      expect(await store().deliveries.finalize(last, finalization({ released: [id] }))).toBe(1);
      expect(await store().deliveries.renew(last, [id], 1000)).toBe(0);
      expect(await store().state()).toEqual(before);
    });
  });
}

const A = 'a';
const B = 'b';

export function orderCases(store: () => StoreUnderTest): void {
  describe('ordered deliveries', () => {
    it('are taken together, in order', async () => {
      const ids = await store().emit({ aggregate: A }, { aggregate: B }, { aggregate: A });
      expect(idsOf(await mustClaim(store()))).toEqual(ids);
    });

    it('wait while their aggregate is leased', async () => {
      await store().emit({ aggregate: A });
      await mustClaim(store());
      const [, other] = await store().emit({ aggregate: A }, { aggregate: B });
      expect(idsOf(await mustClaim(store()))).toEqual([other]);
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);
    });

    it('can be taken as soon as the one before them is delivered', async () => {
      const [first = ''] = await store().emit({ aggregate: A });
      const claim = await mustClaim(store());
      await store().passTime(1);
      const later = await store().emit({ aggregate: A }, { aggregate: B });
      await store().deliveries.finalize(claim, finalization({ delivered: [first] }));
      expect(idsOf(await mustClaim(store()))).toEqual(later);
    });

    it('wait behind a rescheduled event of their aggregate, and follow it when it is due', async () => {
      const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store());
      const [other] = await store().emit({ aggregate: B });
      await store().deliveries.finalize(claim, {
        ...rescheduled(first, 500),
        released: [second],
      });
      const meanwhile = await mustClaim(store());
      expect(idsOf(meanwhile)).toEqual([other]);
      await store().deliveries.finalize(meanwhile, finalization({ delivered: idsOf(meanwhile) }));
      await store().passTime(499);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ ...nothing, nextDueMs: 1 });
      await store().passTime(1);
      expect(idsOf(await mustClaim(store()))).toEqual([first, second]);
    });

    it('wait behind an event that a finalize reschedules, even in the accompanying claim', async () => {
      const [first = '', , other] = await store().emit({ aggregate: A }, { aggregate: A }, { aggregate: B });
      const claim = await mustClaim(store(), { batchSize: 1 });
      const { missed, answer } = await store().deliveries.finalizeAndClaim(
        claim,
        rescheduled(first, 500),
        claimRequest(),
      );
      expect(missed).toBe(0);
      expect(idsOf(claimIn(answer))).toEqual([other]);
    });

    it('are claimed with the finalize of the one before them', async () => {
      const ids = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store(), { batchSize: 1 });
      const { answer } = await store().deliveries.finalizeAndClaim(
        claim,
        finalization({ delivered: idsOf(claim) }),
        claimRequest(),
      );
      expect(idsOf(claimIn(answer))).toEqual(ids.slice(1));
    });

    it('stay behind a dead letter of their key that blocks it, until it is unblocked, redriven or discarded', async () => {
      const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store(), { batchSize: 1 });
      await store().deliveries.finalize(claim, dead(first));
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);

      await store().deadLetters.redrive({ ids: [first] }, byHand);
      const again = await mustClaim(store());
      expect(idsOf(again)).toEqual([first, second]);
      expect(again.deliveries[0]?.attempts).toBe(1);
      await store().deliveries.finalize(again, { ...dead(first), released: [second] });
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);

      await store().deliveries.unblock([first, second]);
      const past = await mustClaim(store());
      expect(idsOf(past)).toEqual([second]);
      await store().deliveries.finalize(past, dead(second));

      const [third] = await store().emit({ aggregate: A });
      expect(await store().deliveries.claim(claimRequest())).toEqual(nothing);
      expect(await store().deadLetters.discard({ ids: [second] }, byHand)).toMatchObject({ count: 1 });
      expect(idsOf(await mustClaim(store()))).toEqual([third]);
    });

    it('are not overtaken by one that is written after the clock went back', async () => {
      const [first] = await store().emit({ aggregate: A });
      await store().passTime(-500);
      const [second] = await store().emit({ aggregate: A });
      expect(idsOf(await mustClaim(store()))).toEqual([first, second]);
    });

    it('pass a dead letter of their key that does not block it', async () => {
      const [first = '', second = ''] = await store().emit({ aggregate: A }, { aggregate: A });
      const claim = await mustClaim(store(), { batchSize: 1 });
      await store().deliveries.finalize(claim, dead(first, { blocks: false }));
      expect(idsOf(await mustClaim(store()))).toEqual([second]);
    });
  });

  describe('unordered deliveries', () => {
    it('are not blocked by a retrying event or a dead letter', async () => {
      const [first = '', second = '', third] = await store().emit({}, {}, {});
      const claim = await mustClaim(store(), { batchSize: 2 });
      await store().deliveries.finalize(claim, {
        ...dead(first),
        ...{ rescheduled: rescheduled(second, 500).rescheduled },
      });
      expect(idsOf(await mustClaim(store()))).toEqual([third]);
      expect((await store().state()).deliveries.map(({ holdsKey }) => holdsKey)).toEqual([false, false, false]);
    });
  });
}
