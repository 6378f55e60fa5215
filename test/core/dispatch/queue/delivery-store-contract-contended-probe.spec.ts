import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import {
  DESTINATION,
  mustClaim,
  type OutboxQueue,
  type QueueStore,
  startOutboxQueue,
} from '../../../support/outbox-queue.js';
import { claimRequest } from '../../../support/store-under-test.js';

describe('a probe whose only due delivery is locked by another dispatcher', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
  });
  afterEach(() => queue.close());

  it('claims nothing, and giveProbeBack() allows the next probe without waiting for the lease to expire', async () => {
    await queue.emitOrdered(randomUUID(), 1);
    const pause = { destination: DESTINATION, isProbe: false, baseMs: 0, capMs: 0, jitter: 1, error: 'refused' };
    await store.breakers.trip(pause);
    const request = claimRequest({ destination: DESTINATION, leaseMs: 600_000 });

    await queue.dataSource.transaction(async (manager) => {
      await manager.query('select from outbox_delivery for update');
      expect(await store.claim(request)).toEqual({ kind: 'nothing', isProbe: true });
    });

    await store.breakers.giveProbeBack(DESTINATION);
    expect((await mustClaim(store)).isProbe).toBe(true);
  });
});
