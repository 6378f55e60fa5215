import assert from 'node:assert/strict';
import type { TripRequest } from '../../core/dispatch/retry/breaker-store.js';
import type { ContractCase } from '../transport-contract/index.js';
import { assertHas, assertSame } from './assertions.js';
import { CaseList } from './case-list.js';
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

    list.it('is left alone until the pause is over, and others are not', async () => {
      await store().emit({}, { aggregate: 'a' }, { destination: OTHER_DESTINATION });
      assert.equal(await trip(), 100);
      await store().passTime(30);
      assertSame(await store().deliveries.claim(claimRequest()), { kind: 'paused', resumeMs: 70 });
      assert.equal((await mustClaim(store(), { destination: OTHER_DESTINATION })).isProbe, false);
    });

    list.it(
      'is probed with one delivery by one claim, while all others wait for its verdict or its lease',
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

    list.it('is open to all again when a probe reached it', async () => {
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

    list.it('is left alone twice as long after each failed probe, up to the cap, times the jitter', async () => {
      assert.equal(await trip(), 100);
      assert.equal(await trip({ isProbe: true }), 200);
      assert.equal(await trip({ isProbe: true, jitter: 0.5 }), 200);
      assert.equal(await trip({ isProbe: true }), 800);
      assert.equal(await trip({ isProbe: true }), 1000);
    });

    list.it('is not left alone longer because of batches that were under way when it began', async () => {
      await trip();
      await store().passTime(40);
      assert.equal(await trip(), 60);
      assert.equal((await store().state()).breakers[0]?.failures, 1);
    });

    list.it(
      'tells a batch that was under way the pause of a failure, not the lease of the probe that is out',
      async () => {
        await store().emit({});
        await trip();
        await store().passTime(100);
        await mustClaim(store(), { leaseMs: 60_000 });
        assert.equal(await trip(), 200);
        assertSame(await store().deliveries.claim(claimRequest()), { kind: 'paused', resumeMs: 60_000 });
      },
    );

    list.it('gets its probe from the next claim when the last one found nothing to try and gave it back', async () => {
      await trip();
      await store().passTime(100);
      assertSame(await store().deliveries.claim(claimRequest()), { kind: 'nothing', isProbe: true });
      await store().emit({});
      assertHas(await store().deliveries.claim(claimRequest()), { kind: 'paused' });
      await store().breakers.giveProbeBack(DESTINATION);
      assert.equal((await mustClaim(store())).isProbe, true);
    });

    list.it('is unknown to a close, a trip and a probe given back when it never was prepared', async () => {
      assert.equal(await trip({ destination: 'unknown' }), 0);
      await store().breakers.close('unknown');
      await store().breakers.giveProbeBack('unknown');
      assertSame(await store().deliveries.claim(claimRequest({ destination: 'unknown' })), nothing);
    });

    list.it('that was reached anyway keeps nothing of a verdict that comes late', async () => {
      await store().breakers.close(DESTINATION);
      await store().breakers.giveProbeBack(DESTINATION);
      await store().emit({});
      assert.equal((await mustClaim(store())).isProbe, false);
    });
  });
  return list.cases;
}
