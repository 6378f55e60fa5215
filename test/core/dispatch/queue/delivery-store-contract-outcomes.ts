import { beforeEach, describe, expect, it } from 'vitest';
import type { Claim, Finalization } from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { TripRequest } from '../../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import {
  byHand,
  claimRequest,
  DESTINATION,
  dead,
  finalization,
  idsOf,
  mustClaim,
  nothing,
  OTHER_DESTINATION,
  rescheduled,
  type StoreUnderTest,
} from '../../../support/store-under-test.js';

export function outcomeCases(store: () => StoreUnderTest): void {
  describe('a finalize', () => {
    it('ends every lease of the claim, whatever became of its deliveries', async () => {
      const [one = '', two = '', three = '', four = ''] = await store().emit(
        { aggregate: 'a' },
        { aggregate: 'a' },
        {},
        {},
      );
      const claim = await mustClaim(store());
      const outcomes = { delivered: [three], released: [two], dead: dead(four).dead, rescheduled: [] };
      expect(
        await store().deliveries.finalize(claim, { ...outcomes, rescheduled: rescheduled(one, 250).rescheduled }),
      ).toBe(0);
      const { deliveries } = await store().state();
      expect(deliveries.map(({ id, status, leaseUntil }) => [id, status, leaseUntil])).toEqual([
        [one, 'pending', undefined],
        [two, 'pending', undefined],
        [four, 'dead', undefined],
      ]);
    });

    it('keeps the attempt of a retry, and refunds that of a deferral or a release', async () => {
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
      expect((await store().state()).deliveries).toMatchObject([
        { id: retried, attempts: 1, availableAt: now + 100, error: 'busy' },
        { id: deferred, attempts: 0, availableAt: now + 200, error: 'not yet' },
        { id: released, attempts: 0, availableAt: now, error: undefined },
      ]);
    });

    it('that is written twice refunds once, changes nothing more, and reports the missed rows', async () => {
      const [one = '', two = '', three = ''] = await store().emit({ aggregate: 'a' }, {}, {});
      const claim = await mustClaim(store());
      const outcomes = { ...rescheduled(one, 100, { refund: true }), ...{ released: [two], delivered: [three] } };
      expect(await store().deliveries.finalize(claim, outcomes)).toBe(0);
      const written = await store().state();
      await store().passTime(10);
      expect(await store().deliveries.finalize(claim, outcomes)).toBe(3);
      expect(await store().state()).toEqual(written);
    });

    it('of a claim that has only reaped misses nothing', async () => {
      await store().emit({ aggregate: 'a' });
      await mustClaim(store(), { leaseMs: 10, maxAttempts: 1 });
      await store().passTime(11);
      const reaping = await mustClaim(store(), { maxAttempts: 1 });
      expect(await store().deliveries.finalize(reaping, finalization({}))).toBe(0);
    });
  });

  describe('a renewal', () => {
    it('extends the lease of the given deliveries, from now', async () => {
      const [one = '', two = ''] = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(600);
      expect(await store().deliveries.renew(claim, [one], 1000)).toBe(1);
      await store().passTime(401);
      expect(idsOf(await mustClaim(store()))).toEqual([two]);
    });

    it('revives an expired lease unless another claim has taken over', async () => {
      const ids = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(2000);
      expect(await store().deliveries.renew(claim, ids, 1000)).toBe(2);
      expect((await store().state()).deliveries.map(({ leaseUntil }) => leaseUntil)).toEqual([
        store().now() + 1000,
        store().now() + 1000,
      ]);
    });

    it('that comes after the finalize leases nothing again', async () => {
      const ids = await store().emit({ aggregate: 'a' }, {});
      const claim = await mustClaim(store());
      await store().deliveries.finalize(claim, finalization({ released: ids }));
      const written = await store().state();
      expect(await store().deliveries.renew(claim, ids, 1000)).toBe(0);
      expect(await store().state()).toEqual(written);
    });
  });
}

const EVERY_OUTCOME: readonly [string, (id: string) => Finalization][] = [
  ['success', (id) => finalization({ delivered: [id] })],
  ['retry', (id) => rescheduled(id, 100)],
  ['deferral', (id) => rescheduled(id, 100, { refund: true })],
  ['dead letter', (id) => dead(id)],
  ['release', (id) => finalization({ released: [id] })],
];

const ORDERS = ['unordered', 'ordered'];

export function fencingCases(store: () => StoreUnderTest): void {
  for (const order of ORDERS)
    describe(`a dispatcher whose ${order} delivery was taken over`, () => {
      let stale: Claim;
      let current: Claim;
      let id: string;
      beforeEach(async () => {
        const [emitted = ''] = await store().emit(order === 'ordered' ? { aggregate: 'a' } : {});
        id = emitted;
        stale = await mustClaim(store(), { leaseMs: 1000 });
        await store().passTime(1001);
        current = await mustClaim(store());
      });

      for (const [name, outcome] of EVERY_OUTCOME)
        it(`changes nothing with its ${name}`, async () => {
          const before = await store().state();
          expect(await store().deliveries.finalize(stale, outcome(id))).toBe(1);
          expect(await store().state()).toEqual(before);
        });

      it('changes nothing with its renewal, which reports the lost lease', async () => {
        const before = await store().state();
        expect(await store().deliveries.renew(stale, [id], 9000)).toBe(0);
        expect(await store().state()).toEqual(before);
      });

      it('does not keep its successor from finishing', async () => {
        await store().deliveries.finalize(stale, finalization({ delivered: [id] }));
        expect(await store().deliveries.finalize(current, finalization({ delivered: [id] }))).toBe(0);
        expect((await store().state()).deliveries).toEqual([]);
      });

      it('changes nothing after its successor has rescheduled or released it either', async () => {
        await store().deliveries.finalize(current, rescheduled(id, 100));
        const before = await store().state();
        for (const [, outcome] of EVERY_OUTCOME) {
          expect(await store().deliveries.finalize(stale, outcome(id))).toBe(1);
        }
        expect(await store().state()).toEqual(before);
      });
    });

  for (const order of ORDERS)
    describe(`a dispatcher whose lease of an ${order} delivery ended`, () => {
      for (const [name, outcome] of EVERY_OUTCOME)
        it(`may still write its ${name} until another dispatcher takes over`, async () => {
          const [id = ''] = await store().emit(order === 'ordered' ? { aggregate: 'a' } : {});
          const claim = await mustClaim(store(), { leaseMs: 1000 });
          await store().passTime(5000);
          expect(await store().deliveries.finalize(claim, outcome(id))).toBe(0);
          const { deliveries } = await store().state();
          expect(deliveries.map(({ leaseUntil }) => leaseUntil).filter(Boolean)).toEqual([]);
        });
    });

  describe('a dispatcher that lost the head of an aggregate', () => {
    let stale: Claim;
    let first: string;
    let second: string;
    beforeEach(async () => {
      [first = '', second = ''] = await store().emit({ aggregate: 'a' }, { aggregate: 'a' });
      stale = await mustClaim(store(), { leaseMs: 1000 });
      await store().passTime(1001);
      expect(idsOf(await mustClaim(store(), { batchSize: 1 }))).toEqual([first]);
    });

    for (const [name, outcome] of EVERY_OUTCOME.filter(([name]) => name !== 'success')) {
      it(`moves nothing that its successor holds with its ${name}`, async () => {
        const before = await store().state();
        expect(await store().deliveries.finalize(stale, outcome(first))).toBe(1);
        expect(await store().deliveries.renew(stale, [first], 9000)).toBe(0);
        expect(await store().state()).toEqual(before);
      });
    }

    it('can still finalize as delivered the events that were not taken over', async () => {
      expect(await store().deliveries.finalize(stale, finalization({ delivered: [first, second] }))).toBe(1);
      expect((await store().state()).deliveries.map(({ id }) => id)).toEqual([first]);
    });
  });

  describe('a dead letter that was redriven', () => {
    it('ignores every outcome of an earlier claim except a success', async () => {
      const [id = ''] = await store().emit({});
      const stale = await mustClaim(store(), { leaseMs: 1000, maxAttempts: 1 });
      await store().passTime(1001);
      await mustClaim(store(), { maxAttempts: 1 });
      expect(await store().deadLetters.redrive({ ids: [id] }, byHand)).toMatchObject({ count: 1 });
      const redriven = await store().state();
      for (const [name, outcome] of EVERY_OUTCOME) {
        if (name !== 'success') expect(await store().deliveries.finalize(stale, outcome(id))).toBe(1);
      }
      expect(await store().state()).toEqual(redriven);
      expect(await store().deliveries.finalize(stale, finalization({ delivered: [id] }))).toBe(0);
      expect((await store().state()).deliveries).toEqual([]);
    });
  });
}

export function breakerCases(store: () => StoreUnderTest): void {
  describe('a destination that could not be reached', () => {
    const trip = (overrides: Partial<TripRequest> = {}): Promise<number> =>
      store().breakers.trip({
        destination: DESTINATION,
        isProbe: false,
        baseMs: 100,
        capMs: 1000,
        jitter: 1,
        error: 'refused',
        ...overrides,
      });

    it('yields no claim until the pause is over, unlike other destinations', async () => {
      await store().emit({}, { aggregate: 'a' }, { destination: OTHER_DESTINATION });
      expect(await trip()).toBe(100);
      await store().passTime(30);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ kind: 'breaker-open', resumeMs: 70 });
      expect((await mustClaim(store(), { destination: OTHER_DESTINATION })).isProbe).toBe(false);
    });

    it('is probed with one delivery by one claim, while all others wait for its outcome or its lease', async () => {
      const [id] = await store().emit({}, { aggregate: 'a' }, {});
      await trip();
      await store().passTime(100);
      const probe = await mustClaim(store(), { leaseMs: 1000 });
      expect(probe.isProbe).toBe(true);
      expect(idsOf(probe)).toEqual([id]);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ kind: 'breaker-open', resumeMs: 1000 });
      await store().passTime(1000);
      expect((await mustClaim(store())).isProbe).toBe(true);
    });

    it('is probed with an ordered delivery when there are no others', async () => {
      const [id] = await store().emit({ aggregate: 'a' }, { aggregate: 'a' });
      await trip();
      await store().passTime(100);
      const probe = await mustClaim(store());
      expect(idsOf(probe)).toEqual([id]);
      expect(probe.isProbe).toBe(true);
    });

    it('closes its circuit breaker after a successful probe', async () => {
      const ids = await store().emit({}, {});
      await trip();
      await store().passTime(100);
      const probe = await mustClaim(store());
      await store().breakers.close(DESTINATION);
      await store().deliveries.finalize(probe, finalization({ released: idsOf(probe) }));
      const claim = await mustClaim(store());
      expect(claim.isProbe).toBe(false);
      expect(idsOf(claim)).toEqual(ids);
      expect((await store().state()).breakers[0]?.failures).toBe(0);
    });

    it('is paused twice as long after each failed probe, up to the cap, times the jitter', async () => {
      expect(await trip()).toBe(100);
      expect(await trip({ isProbe: true })).toBe(200);
      expect(await trip({ isProbe: true, jitter: 0.5 })).toBe(200);
      expect(await trip({ isProbe: true })).toBe(800);
      expect(await trip({ isProbe: true })).toBe(1000);
    });

    it('is not paused longer by batches that were in flight when the outage began', async () => {
      await trip();
      await store().passTime(40);
      expect(await trip()).toBe(60);
      expect((await store().state()).breakers[0]?.failures).toBe(1);
    });

    it('returns the normal pause to a batch that fails late, not the lease of the running probe', async () => {
      await store().emit({});
      await trip();
      await store().passTime(100);
      await mustClaim(store(), { leaseMs: 60_000 });
      expect(await trip()).toBe(200);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ kind: 'breaker-open', resumeMs: 60_000 });
    });

    it('is probed by the next claim if the previous probe found nothing and was released', async () => {
      await trip();
      await store().passTime(100);
      expect(await store().deliveries.claim(claimRequest())).toEqual({ kind: 'nothing', isProbe: true });
      await store().emit({});
      expect(await store().deliveries.claim(claimRequest())).toMatchObject({ kind: 'breaker-open' });
      await store().breakers.giveProbeBack(DESTINATION);
      expect((await mustClaim(store())).isProbe).toBe(true);
    });

    it('ignores circuit breaker calls if it was never prepared', async () => {
      expect(await trip({ destination: 'unknown' })).toBe(0);
      await store().breakers.close('unknown');
      await store().breakers.giveProbeBack('unknown');
      expect(await store().deliveries.claim(claimRequest({ destination: 'unknown' }))).toEqual(nothing);
    });

    it('ignores a late probe outcome after it has recovered', async () => {
      await store().breakers.close(DESTINATION);
      await store().breakers.giveProbeBack(DESTINATION);
      await store().emit({});
      expect((await mustClaim(store())).isProbe).toBe(false);
    });
  });
}
