import assert from 'node:assert/strict';
import type { Claim, Finalization } from '../../core/dispatch/store/delivery-store.js';
import type { TripRequest } from '../../core/dispatch/store/receiver-store.js';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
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
} from './store-under-test.js';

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
        list.it(`may still write its ${name} until another dispatcher takes over`, async () => {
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

export function breakerCases(store: () => StoreUnderTest): readonly ContractCase[] {
  const list = new CaseList();
  list.describe('a destination that could not be reached', () => {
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

    list.it('yields no claim until the pause is over, unlike other destinations', async () => {
      await store().emit({}, { aggregate: 'a' }, { destination: OTHER_DESTINATION });
      assert.equal(await trip(), 100);
      await store().passTime(30);
      assertSame(await store().deliveries.claim(claimRequest()), { kind: 'paused', resumeMs: 70 });
      assert.equal((await mustClaim(store(), { destination: OTHER_DESTINATION })).isProbe, false);
    });

    list.it(
      'is probed with one delivery by one claim, while all others wait for its outcome or its lease',
      async () => {
        const [id] = await store().emit({}, { aggregate: 'a' }, {});
        await trip();
        await store().passTime(100);
        const probe = await mustClaim(store(), { leaseMs: 1000 });
        assert.equal(probe.isProbe, true);
        assertSame(idsOf(probe), [id]);
        assert.equal(probe.lane, undefined);
        assertSame(await store().deliveries.claim(claimRequest()), { kind: 'paused', resumeMs: 1000 });
        await store().passTime(1000);
        assert.equal((await mustClaim(store())).isProbe, true);
      },
    );

    list.it('is probed with an ordered delivery when there are no others', async () => {
      const [id] = await store().emit({ aggregate: 'a' }, { aggregate: 'a' });
      await trip();
      await store().passTime(100);
      const probe = await mustClaim(store());
      assertSame(idsOf(probe), [id]);
      assert.equal(probe.isProbe, true);
    });

    list.it('closes its circuit breaker after a successful probe', async () => {
      const ids = await store().emit({}, {});
      await trip();
      await store().passTime(100);
      const probe = await mustClaim(store());
      await store().breakers.close(DESTINATION);
      await store().deliveries.finalize(probe, finalization({ released: idsOf(probe) }));
      const claim = await mustClaim(store());
      assert.equal(claim.isProbe, false);
      assertSame(idsOf(claim), ids);
      assert.equal((await store().state()).breakers[0]?.failures, 0);
    });

    list.it('is paused twice as long after each failed probe, up to the cap, times the jitter', async () => {
      assert.equal(await trip(), 100);
      assert.equal(await trip({ isProbe: true }), 200);
      assert.equal(await trip({ isProbe: true, jitter: 0.5 }), 200);
      assert.equal(await trip({ isProbe: true }), 800);
      assert.equal(await trip({ isProbe: true }), 1000);
    });

    list.it('is not paused longer by batches that were in flight when the outage began', async () => {
      await trip();
      await store().passTime(40);
      assert.equal(await trip(), 60);
      assert.equal((await store().state()).breakers[0]?.failures, 1);
    });

    list.it('returns the normal pause to a batch that fails late, not the lease of the running probe', async () => {
      await store().emit({});
      await trip();
      await store().passTime(100);
      await mustClaim(store(), { leaseMs: 60_000 });
      assert.equal(await trip(), 200);
      assertSame(await store().deliveries.claim(claimRequest()), { kind: 'paused', resumeMs: 60_000 });
    });

    list.it('is probed by the next claim if the previous probe found nothing and was released', async () => {
      await trip();
      await store().passTime(100);
      assertSame(await store().deliveries.claim(claimRequest()), { kind: 'nothing', isProbe: true });
      await store().emit({});
      assertHas(await store().deliveries.claim(claimRequest()), { kind: 'paused' });
      await store().breakers.giveProbeBack(DESTINATION);
      assert.equal((await mustClaim(store())).isProbe, true);
    });

    list.it('ignores circuit breaker calls if it was never prepared', async () => {
      assert.equal(await trip({ destination: 'unknown' }), 0);
      await store().breakers.close('unknown');
      await store().breakers.giveProbeBack('unknown');
      assertSame(await store().deliveries.claim(claimRequest({ destination: 'unknown' })), nothing);
    });

    list.it('ignores a late probe outcome after it has recovered', async () => {
      await store().breakers.close(DESTINATION);
      await store().breakers.giveProbeBack(DESTINATION);
      await store().emit({});
      assert.equal((await mustClaim(store())).isProbe, false);
    });
  });
  return list.cases;
}
