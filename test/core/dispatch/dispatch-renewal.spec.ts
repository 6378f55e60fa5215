import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import type { OutgoingEvent } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { delivered } from '../../../libs/outbox/src/core/transport/publish-outcome.js';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { gate } from '../../support/gate.js';
import { noted } from '../../support/outbox-app.js';
import { type OutboxQueue, type QueueStore, startOutboxQueue } from '../../support/outbox-queue.js';

/** Longer than a test may run, so that only skipped time ends a lease, and a stalled machine does not. */
const LEASE_MS = 600_000;
const RENEWAL_MS = LEASE_MS / 3;
const LIMITS = { leaseMs: LEASE_MS, publishTimeoutMs: LEASE_MS - 1 };
const ONE_BY_ONE = { batch: false, keepsOrderPerKey: false, deduplicates: false };

/** The same store, with some of its methods replaced. */
function replacing(store: QueueStore, methods: Partial<QueueStore>): QueueStore {
  return Object.assign(Object.create(store), methods);
}

describe('while a publish runs,', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  let skippedMs: number;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
    skippedMs = 0;
    const now = performance.now.bind(performance);
    vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    return queue.close();
  });

  /** Lets time pass for the stored leases, the dispatcher's clock and its renewal timer. */
  async function skip(ms: number): Promise<void> {
    // The table lock prevents a deadlock with a finalize, which locks the rows in another order.
    await queue.database.query(
      `lock outbox_delivery; update outbox_delivery set lease_until = lease_until - interval '${ms} ms'`,
    );
    skippedMs += ms;
    vi.advanceTimersByTime(ms);
  }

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
    const onlooker = new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), ...LIMITS });
    let takenOver = 0;
    const memory = new MemoryTransport({
      respond: async () => {
        // Three renewals a lease, one for each of the sixteen events: more than five leases.
        await Promise.all([once(renewed, 'once'), skip(RENEWAL_MS)]);
        takenOver += (await onlooker.drain()).claimed;
        return delivered;
      },
    });
    const transport = { capabilities: ONE_BY_ONE, publish: memory.publish.bind(memory) };
    const summary = await new BareDispatcher({ store: counting, transport, ...LIMITS }).drain();
    expect(takenOver).toBe(0);
    expect(summary).toMatchObject({ delivered: 16, leaseLost: 0 });
    expect(memory.received).toHaveLength(16);
  });

  it('the finalize waits for a renewal in progress, so that the two never deadlock', async () => {
    await queue.emitUnordered(3);
    const steps: string[] = [];
    const watched = replacing(store, {
      renewHeld: async (...args) => {
        await wait(50);
        const renewed = await store.renewHeld(...args);
        steps.push('renewal ends');
        return renewed;
      },
      finalizeMany: (...args) => {
        steps.push('finalize starts');
        return store.finalizeMany(...args);
      },
    });
    let skipping: Promise<void> | undefined;
    const transport = new MemoryTransport({
      respond: () => {
        skipping ??= skip(RENEWAL_MS);
        return skipping.then(() => delivered);
      },
    });
    const dispatcher = new BareDispatcher({ store: watched, transport, ...LIMITS });
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 3, leaseLost: 0 });
    expect(steps).toEqual(['renewal ends', 'finalize starts']);
  });

  it('a renewal that hangs delays the outcomes no longer than the lease', async () => {
    await queue.emitUnordered(1);
    const renewing = gate();
    const hanging = replacing(store, {
      renewHeld: () => {
        renewing.open();
        return new Promise(() => undefined);
      },
    });
    const transport = new MemoryTransport({ respond: () => skip(RENEWAL_MS).then(() => delivered) });
    const dispatching = new BareDispatcher({ store: hanging, transport, ...LIMITS }).dispatchOnce();
    await renewing.opened;
    await skip(LEASE_MS - RENEWAL_MS);
    expect(await dispatching).toMatchObject({ delivered: 1, leaseLost: 0 });
    expect(await queue.deliveries()).toEqual([]);
  });

  it('an event of the same claim that is erased before its turn is not sent once a renewal has missed it', async () => {
    const [kept, erased] = [randomUUID(), randomUUID()];
    await queue.emit(noted(kept), noted(erased));
    const renewed = gate();
    const watched = replacing(store, { renewHeld: (...args) => store.renewHeld(...args).finally(renewed.open) });
    const [publishing, acknowledged] = [gate(), gate()];
    const started: unknown[] = [];
    const transport = {
      capabilities: ONE_BY_ONE,
      publish: async (batch: readonly OutgoingEvent[]) => {
        started.push(...batch.map(({ envelope }) => envelope.aggregateId));
        publishing.open();
        await acknowledged.opened;
        return batch.map(() => delivered);
      },
    };
    const dispatching = new BareDispatcher({ store: watched, transport, concurrency: 1, ...LIMITS }).dispatchOnce();
    await publishing.opened;

    await queue.outbox.erase({ aggregateType: 'order', aggregateId: erased });
    await skip(RENEWAL_MS);
    await renewed.opened;
    expect(await queue.deliveries()).toMatchObject([{ isLeased: true }]);
    acknowledged.open();
    const summary = await dispatching;

    expect(started).toEqual([kept]);
    expect(summary).toMatchObject({ claimed: 2, delivered: 1 });
    expect(await queue.deliveries()).toEqual([]);
  });

  it('losing the lease aborts the publish signal, and the rest of the batch is not started', async () => {
    await queue.emitUnordered(3);
    const started: string[] = [];
    let interrupted = 0;
    const transport = {
      capabilities: ONE_BY_ONE,
      publish: async (batch: readonly OutgoingEvent[], signal: AbortSignal) => {
        started.push(...batch.map(({ envelope }) => envelope.id));
        await queue.expireLeases();
        await new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport() }).drain();
        await Promise.all([once(signal, 'abort'), skip(RENEWAL_MS)]);
        interrupted += 1;
        return batch.map(() => delivered);
      },
    };
    const stale = new BareDispatcher({ store, transport, concurrency: 1, ...LIMITS });
    expect(await stale.dispatchOnce()).toMatchObject({ leaseLost: 3 });
    expect([started.length, interrupted]).toEqual([1, 1]);
    expect(stale.logger.countLostLeases()).toBe(3);
  });
});
