import type { OutgoingEvent, Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { DispatchRun } from '../../../libs/outbox/src/core/dispatch/dispatch-run.js';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { step } from '../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';

describe('the sliding window of a dispatcher', () => {
  let queue: OutboxQueue;
  let slow: ReturnType<typeof gate>;
  let started: OutgoingEvent[];
  let drains: Promise<unknown>[];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    slow = gate();
    started = [];
    drains = [];
  });
  afterEach(async () => {
    slow.open();
    await Promise.all(drains);
    await queue.close();
  });

  const drain = (isSlow: (event: OutgoingEvent) => boolean, options = {}) => {
    const transport: Transport = {
      capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
      async publish(batch) {
        started.push(...batch);
        if (batch.some(isSlow)) await slow.opened;
        return [{ kind: 'delivered' }];
      },
    };
    const settings = { store: queue.openStore(), transport, leaseMs: 120_000, publishTimeoutMs: 100_000, ...options };
    drains.push(new BareDispatcher(settings).drain());
    return drains.at(-1);
  };
  const left = async () => (await queue.deliveries()).map(({ eventId }) => eventId);
  const leased = async () => (await queue.deliveries()).filter(({ isLeased }) => isLeased);

  it('publishes and finalizes other events while slow ones run', async () => {
    const slowIds = (await queue.emitUnordered(500)).filter((_, index) => index % 50 === 0);
    void drain(({ envelope }) => slowIds.includes(envelope.id));
    await eventually(async () => expect(await left()).toEqual(slowIds));
  });

  it('lets a slow aggregate delay only its own events, however many it has', async () => {
    const own = [...(await queue.emitOrdered('slow-1', 400)), ...(await queue.emitOrdered('slow-2', 400))];
    await queue.emit(...Array.from({ length: 300 }, (_, index) => step(`o${index % 150}`, index)));
    const drained = drain(({ envelope }) => envelope.aggregateId.startsWith('slow'));
    await eventually(async () => expect(await left()).toEqual(own));
    slow.open();
    await drained;
    const ofFirst = started.filter(({ envelope }) => envelope.aggregateId === 'slow-1');
    expect(ofFirst.map(({ envelope }) => envelope.id)).toEqual(own.slice(0, 400));
    expect(await left()).toEqual([]);
  });

  it('takes at most concurrency × batchesInFlight slow events, and leaves the rest to other dispatchers', async () => {
    await queue.emitUnordered(100);
    void drain(() => true);
    await eventually(() => expect(started).toHaveLength(32));
    expect(await drain(() => false)).toMatchObject({ delivered: 68 });
  });

  it('releases the deliveries that it claimed in advance when the receiver stalls', async () => {
    await queue.emitUnordered(600);
    void drain(() => started.length > 200);
    await eventually(() => expect(started).toHaveLength(232));
    await eventually(async () => expect(await leased()).toHaveLength(32));
    expect((await queue.deliveries()).filter(({ attempts }) => attempts === 0)).toHaveLength(368);
  });

  it('needs fewer than 250 claim and finalize calls for 1,000 events', async () => {
    await queue.emitUnordered(1000);
    const store = queue.openStore();
    const spies = [vi.spyOn(store, 'claim'), vi.spyOn(store, 'finalizeMany')];
    expect(await drain(() => false, { store })).toMatchObject({ delivered: 1000 });
    expect(spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0)).toBeLessThan(250);
  });

  it('shares a backlog with a second dispatcher when claims are slow', async () => {
    const claimMs = vi.spyOn(DispatchRun.prototype, 'claimMs', 'get').mockReturnValue(1000);
    onTestFinished(() => claimMs.mockRestore());
    await queue.emitUnordered(400);
    void drain(() => started.length > 50);
    await eventually(() => expect(started).toHaveLength(50 + 32));
    // The first holds at most two batches.
    await drain(() => false);
    expect(started.length).toBeGreaterThanOrEqual(400 - 200 + 32);
  });

  it('causes no MaxListenersExceededWarning with 16 batches in flight', async () => {
    await queue.emitUnordered(300);
    const warn = vi.spyOn(process, 'emitWarning');
    void drain(() => true, { batchesInFlight: 16 });
    await eventually(() => expect(started).toHaveLength(256));
    expect(warn).not.toHaveBeenCalled();
    warn.mockRestore();
  });
});
