import { describe, expect, it, onTestFinished } from 'vitest';
import type { Completion } from '../../../../libs/outbox/src/core/config/module-options.js';
import {
  claimIn,
  claimRequest,
  DESTINATION,
  finalization,
  idsOf,
  mustClaim,
} from '../../../support/store-under-test.js';
import { testDeliveryStore } from './delivery-store-contract.js';
import { openInMemoryStore } from './delivery-store-contract-memory.js';
import { openPostgresStore } from './delivery-store-contract-postgres.js';

testDeliveryStore('the PostgreSQL store', () => openPostgresStore());
testDeliveryStore('the in-memory store', () => openInMemoryStore());

describe.each([
  ['PostgreSQL', openPostgresStore],
  ['in-memory', openInMemoryStore],
])('a delivered event of the %s store', (_, open) => {
  const delivered = async (completion: Completion): Promise<{ rows: (string | undefined)[]; archive: number }> => {
    const store = await open(completion);
    await store.deliveries.prepare(DESTINATION);
    await store.emit({ aggregate: 'a' });
    const claim = await mustClaim(store);
    const outcomes = finalization({ delivered: idsOf(claim) });
    expect(await store.deliveries.finalize(claim, outcomes)).toBe(0);
    expect(await store.deliveries.finalize(claim, outcomes)).toBe(1);
    const { deliveries, archive } = await store.state();
    await store.close();
    return { rows: deliveries.map(({ status }) => status), archive: archive.length };
  };

  it('is gone with completion `delete`, marked with `keep`, and moved with `archive`', async () => {
    expect(await delivered('delete')).toEqual({ rows: [], archive: 0 });
    expect(await delivered('keep')).toEqual({ rows: ['done'], archive: 0 });
    expect(await delivered('archive')).toEqual({ rows: [], archive: 1 });
  });
});

it('finalizeMany() checks the fencing token of each claim, and reclaims released deliveries in the same call', async () => {
  const store = await openPostgresStore();
  onTestFinished(() => store.close());
  await store.deliveries.prepare(DESTINATION);
  const ids = await store.emit({}, {});
  const stale = await mustClaim(store, { leaseMs: 1000 });
  await store.passTime(1001);
  const current = await mustClaim(store);

  const groups = [
    { claim: stale, outcomes: finalization({ delivered: ids }) },
    { claim: current, outcomes: finalization({ released: ids }) },
  ];
  const { missed, answer } = await store.deliveries.finalizeMany(groups, claimRequest());

  expect(missed).toEqual([ids, []]);
  expect(answer && idsOf(claimIn(answer))).toEqual(ids);
});
