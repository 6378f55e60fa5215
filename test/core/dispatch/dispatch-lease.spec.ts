import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import {
  finalization,
  idsOf,
  mustClaim,
  type OutboxQueue,
  type QueueStore,
  startOutboxQueue,
  tryClaim,
} from '../../support/outbox-queue.js';

describe('a dispatcher that crashed after its claim', () => {
  let queue: OutboxQueue;
  let crashed: QueueStore;
  let successor: QueueStore;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    [crashed, successor] = [queue.openStore(), queue.openStore()];
  });
  afterEach(() => queue.close());

  it('cannot finalize or renew its delivery after the lease has expired and another dispatcher has claimed it', async () => {
    await queue.emitUnordered(1);
    const stale = await mustClaim(crashed, { leaseMs: 4000 });
    expect(await tryClaim(successor)).toBeUndefined();

    const current = await eventually(() => mustClaim(successor));
    expect(idsOf(current)).toEqual(idsOf(stale));
    expect(BigInt(current.token)).toBeGreaterThan(BigInt(stale.token));
    expect(current.deliveries[0]?.attempts).toBe(2);

    const before = await queue.database.query('select * from outbox_delivery');
    const [id = ''] = idsOf(stale);
    expect(await crashed.finalize(stale, finalization({ delivered: [id] }))).toBe(1);
    expect(await crashed.finalize(stale, finalization({ dead: [{ id, error: 'late', blocksKey: true }] }))).toBe(1);
    expect(await crashed.finalize(stale, finalization({ released: [id] }))).toBe(1);
    const rescheduled = [{ id, delayMs: 1, refundAttempt: true, error: 'late' }];
    expect(await crashed.finalize(stale, finalization({ rescheduled }))).toBe(1);
    expect(await crashed.renewHeld(stale, [id], 60_000)).toHaveLength(0);
    expect(await queue.database.query('select * from outbox_delivery')).toEqual(before);

    expect(await successor.finalize(current, finalization({ delivered: [id] }))).toBe(0);
    expect(await queue.deliveries()).toEqual([]);
  });

  it('loses its ordered aggregate to another dispatcher, and its late outcomes do not advance the aggregate', async () => {
    await queue.emitOrdered(randomUUID(), 3);
    const stale = await mustClaim(crashed);
    expect(await tryClaim(successor)).toBeUndefined();
    await queue.expireLeases();
    const current = await mustClaim(successor);
    const [first = '', second = '', third = ''] = idsOf(stale);
    expect(idsOf(current)).toEqual([first, second, third]);

    const before = await queue.database.query('select * from outbox_delivery order by id');
    const late = finalization({
      rescheduled: [{ id: second, delayMs: 60_000, refundAttempt: false, error: 'late' }],
      dead: [{ id: third, error: 'late', blocksKey: true }],
      released: [first],
    });
    expect(await crashed.finalize(stale, late)).toBe(3);
    expect(await crashed.renewHeld(stale, idsOf(stale), 60_000)).toHaveLength(0);
    expect(await queue.database.query('select * from outbox_delivery order by id')).toEqual(before);
  });

  it('can still finalize after its lease has expired if no other dispatcher took over', async () => {
    await queue.emitUnordered(1);
    await queue.emitOrdered(randomUUID(), 1);
    const claim = await mustClaim(crashed);
    await queue.expireLeases();
    expect(await crashed.finalize(claim, finalization({ delivered: idsOf(claim) }))).toBe(0);
    expect(await queue.deliveries()).toEqual([]);
  });

  it('turns a delivery into a dead letter by crashing in all three attempts, and no later claim takes that delivery', async () => {
    await queue.emitUnordered(1);
    for (let attempt = 1; attempt <= 3; attempt += 1) {
      expect((await mustClaim(crashed)).deliveries).toMatchObject([{ attempts: attempt }]);
      await queue.expireLeases();
    }
    const reaping = await mustClaim(successor);
    expect(reaping.deliveries).toEqual([]);
    expect(reaping.reaped).toMatchObject([{ attempts: 3 }]);
    expect(await queue.deliveries()).toMatchObject([{ status: 1, attempts: 3, hasLease: false }]);
    expect(await tryClaim(successor)).toBeUndefined();
  });

  it("can still finalize a delivery as delivered after lease expiry dead-lettered it, but only with the last attempt's token", async () => {
    await queue.emitUnordered(1);
    const first = await mustClaim(crashed, { maxAttempts: 2 });
    await queue.expireLeases();
    const last = await mustClaim(crashed, { maxAttempts: 2 });
    await queue.expireLeases();
    await mustClaim(successor, { maxAttempts: 2 });
    expect(await queue.deliveries()).toMatchObject([{ status: 1 }]);

    expect(await crashed.finalize(first, finalization({ delivered: idsOf(first) }))).toBe(1);
    expect(await queue.deliveries()).toMatchObject([{ status: 1 }]);
    expect(await crashed.finalize(last, finalization({ delivered: idsOf(last) }))).toBe(0);
    expect(await queue.deliveries()).toEqual([]);
  });
});

describe('a repeated finalize or renewal', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
  });
  afterEach(() => queue.close());

  it('refunds an attempt only once if the response to the first finalize was lost', async () => {
    await queue.emitUnordered(1);
    await queue.emitOrdered(randomUUID(), 1);
    const claim = await mustClaim(store);
    const outcomes = finalization({
      rescheduled: idsOf(claim).map((id) => ({ id, delayMs: 60_000, refundAttempt: true, error: 'not yet' })),
    });
    await store.finalize(claim, outcomes);
    await store.finalize(claim, outcomes);
    expect(await queue.deliveries()).toMatchObject([{ attempts: 0 }, { attempts: 0 }]);
  });

  it("a renewal after the finalize does not block the claim of the aggregate's next event", async () => {
    await queue.emitOrdered(randomUUID(), 2);
    const claim = await mustClaim(store, { batchSize: 1 });
    await store.finalize(claim, finalization({ delivered: idsOf(claim) }));
    await store.renewHeld(claim, idsOf(claim), 60_000);
    expect((await mustClaim(store)).deliveries).toHaveLength(1);
  });

  it('renews an expired lease that no other claim has taken', async () => {
    await queue.emitUnordered(1);
    await queue.emitOrdered(randomUUID(), 1);
    const claim = await mustClaim(store);
    await queue.expireLeases();
    expect(await store.renewHeld(claim, idsOf(claim), 60_000)).toHaveLength(2);
    expect(await tryClaim(queue.openStore())).toBeUndefined();
  });
});
