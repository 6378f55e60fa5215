import assert from 'node:assert/strict';
import type { TripRequest } from '../../core/dispatch/retry/receiver-store.js';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame, CaseList } from './case-list.js';
import {
  claimRequest,
  DESTINATION,
  finalization,
  idsOf,
  mustClaim,
  nothing,
  OTHER_DESTINATION,
  type StoreUnderTest,
} from './store-under-test.js';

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
