import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import type { OutgoingEvent } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { delivered } from '../../../libs/outbox/src/core/transport/publish-outcome.js';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { DESTINATION, type OutboxQueue, type QueueStore, startOutboxQueue } from '../../support/outbox-queue.js';

const LEASE_MS = 900;
const ONE_BY_ONE = { batch: false, keepsOrderPerKey: false, deduplicates: false };

/** The same store, with some of its methods replaced. */
function replacing(store: QueueStore, methods: Partial<QueueStore>): QueueStore {
  return Object.assign(Object.create(store), methods);
}

describe('while a publish runs,', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
  });
  afterEach(() => queue.close());

  it('its lease is renewed, so a batch that lasts five leases is sent once although another dispatcher polls', async () => {
    await queue.emitOrdered(randomUUID(), 16);
    const renewed = new EventEmitter();
    const counting = replacing(store, {
      renewHeld: async (...args) => {
        const held = await store.renewHeld(...args);
        renewed.emit('once');
        return held;
      },
    });
    const started = new EventEmitter();
    const memory = new MemoryTransport({
      respond: async () => {
        started.emit('once');
        // Three renewals a lease, one for each of the sixteen events: more than five leases.
        await once(renewed, 'once');
        return delivered;
      },
    });
    const transport = { capabilities: ONE_BY_ONE, publish: memory.publish.bind(memory) };
    const options = { leaseMs: LEASE_MS, publishTimeoutMs: LEASE_MS - 1 };
    const sending = once(started, 'once');
    const holding = new BareDispatcher({ store: counting, transport, ...options }).drain();
    await sending;

    const onlooker = new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), ...options });
    let isOver = false;
    const watching = (async () => {
      let claimed = 0;
      while (!isOver) claimed += (await onlooker.drain()).claimed;
      return claimed;
    })();
    const summary = await holding;
    isOver = true;
    expect(await watching).toBe(0);
    expect(summary).toMatchObject({ delivered: 16, leaseLost: 0 });
    expect(memory.received).toHaveLength(16);
  });

  it('the finalize waits for a renewal in progress, so that the two never deadlock', async () => {
    await queue.emitUnordered(3);
    let renewing = 0;
    const events = new EventEmitter();
    const isRenewing = once(events, 'renewing');
    const renewingAtFinalize: number[] = [];
    const watched = replacing(store, {
      renewHeld: async (...args) => {
        renewing += 1;
        events.emit('renewing');
        await wait(50);
        const renewed = await store.renewHeld(...args);
        renewing -= 1;
        return renewed;
      },
      finalizeMany: (...args) => {
        renewingAtFinalize.push(renewing);
        return store.finalizeMany(...args);
      },
    });
    const transport = new MemoryTransport({ respond: () => isRenewing.then(() => delivered) });
    const dispatcher = new BareDispatcher({
      store: watched,
      transport,
      leaseMs: LEASE_MS,
      publishTimeoutMs: LEASE_MS - 1,
    });
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 3, leaseLost: 0 });
    expect(renewingAtFinalize).toEqual([0]);
  });

  it('a renewal that hangs delays the outcomes no longer than the lease', async () => {
    await queue.emitUnordered(1);
    const events = new EventEmitter();
    const isRenewing = once(events, 'renewing');
    const hanging = replacing(store, {
      renewHeld: () => {
        events.emit('renewing');
        return new Promise(() => undefined);
      },
    });
    const transport = new MemoryTransport({ respond: () => isRenewing.then(() => delivered) });
    const dispatcher = new BareDispatcher({
      store: hanging,
      transport,
      leaseMs: LEASE_MS,
      publishTimeoutMs: LEASE_MS - 1,
    });
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 1, leaseLost: 0 });
    expect(await queue.deliveries()).toEqual([]);
  });

  it('losing the lease aborts the publish signal, and the rest of the batch is not started', async () => {
    await queue.emitUnordered(3);
    const successor = queue.openStore();
    await successor.prepare(DESTINATION); // connected, so that it comes before the next renewal
    const started: string[] = [];
    let interrupted = 0;
    const transport = {
      capabilities: ONE_BY_ONE,
      publish: async (batch: readonly OutgoingEvent[], signal: AbortSignal) => {
        started.push(...batch.map(({ envelope }) => envelope.id));
        await queue.expireLeases();
        await new BareDispatcher({ store: successor, transport: new MemoryTransport() }).drain();
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
        interrupted += 1;
        return batch.map(() => delivered);
      },
    };
    const stale = new BareDispatcher({
      store,
      transport,
      concurrency: 1,
      leaseMs: LEASE_MS,
      publishTimeoutMs: LEASE_MS - 1,
    });
    expect(await stale.dispatchOnce()).toMatchObject({ leaseLost: 3 });
    expect([started.length, interrupted]).toEqual([1, 1]);
    expect(stale.logger.lines.filter((line) => line.startsWith('warn lease lost'))).toHaveLength(1);
  });
});
