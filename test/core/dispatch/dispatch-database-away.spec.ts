import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { eventually } from '../../support/eventually.js';
import { type OutboxQueue, type QueueStore, startOutboxQueue } from '../../support/outbox-queue.js';

class ConnectionLost extends Error {
  readonly code = 'ECONNREFUSED';
}

describe('a dispatcher whose database is unavailable', () => {
  let queue: OutboxQueue;
  let failures: number;
  let store: QueueStore;
  let transport: MemoryTransport;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    failures = 0;
    const real = queue.openStore();
    const failing = <Args extends unknown[], Result>(method: (...args: Args) => Promise<Result>) => {
      return async (...args: Args): Promise<Result> => {
        if (failures > 0) {
          failures -= 1;
          throw new ConnectionLost('the database is away');
        }
        return method(...args);
      };
    };
    store = {
      breakers: real.breakers,
      prepare: failing((destination) => real.prepare(destination)),
      claim: failing((request) => real.claim(request)),
      renewHeld: failing((claim, ids, leaseMs) => real.renewHeld(claim, ids, leaseMs)),
      finalize: failing((claim, outcomes) => real.finalize(claim, outcomes)),
      finalizeMany: failing((groups, request) => real.finalizeMany(groups, request)),
      sweep: failing((destination, perReceiver) => real.sweep(destination, perReceiver)),
      refundFollowers: failing((destination, keys) => real.refundFollowers(destination, keys)),
      findUntried: failing((destination) => real.findUntried(destination)),
      countWaitingRetries: failing((destination, times) => real.countWaitingRetries(destination, times)),
      markIsolated: failing((claim, id) => real.markIsolated(claim, id)),
      retryEarly: failing((request) => real.retryEarly(request)),
      refundRate: failing((destination, ms) => real.refundRate(destination, ms)),
      unblock: failing((ids) => real.unblock(ids)),
    };
    transport = new MemoryTransport();
    await queue.emitUnordered(3);
  });
  afterEach(() => queue.close());

  const said = (dispatcher: BareDispatcher, phrase: string): number =>
    dispatcher.logger.lines.filter((line) => line.includes(phrase)).length;

  it('logs the outage once, however many queries fail, and logs the recovery once', async () => {
    const dispatcher = new BareDispatcher({ store, transport });
    failures = 50;
    while (failures > 0) expect(await dispatcher.dispatchOnce()).toBeUndefined();
    expect(said(dispatcher, 'outbox database unavailable')).toBe(1);
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 3 });
    expect(said(dispatcher, 'outbox database available again')).toBe(1);

    await queue.emitUnordered(1);
    failures = Number.POSITIVE_INFINITY;
    expect(await dispatcher.dispatchOnce()).toBeUndefined();
    expect(said(dispatcher, 'outbox database unavailable')).toBe(2);
  });

  it('does not poll in a busy loop if the outage begins when a retry is due', async () => {
    const later = new MemoryTransport({ respond: () => ({ kind: 'defer', reason: 'later', delayMs: 20 }) });
    const dispatcher = new BareDispatcher({ store, transport: later });
    await dispatcher.drain();
    await eventually(() => expect(dispatcher.dueInMs()).toBe(0));
    failures = Number.POSITIVE_INFINITY;
    expect(await dispatcher.dispatchOnce()).toBeUndefined();
    expect(dispatcher.dueInMs()).toBeUndefined();
  });

  it('writes its outcomes after the database recovers, and publishes nothing twice', async () => {
    const dispatcher = new BareDispatcher({ store, transport });
    await dispatcher.dispatchOnce();
    await queue.emitUnordered(2);
    const failOnce = new MemoryTransport({
      respond: () => {
        failures = 3;
        return { kind: 'delivered' };
      },
    });
    const summary = await new BareDispatcher({ store, transport: failOnce, batchSize: 1 }).drain();
    expect(summary).toMatchObject({ delivered: 2, leaseLost: 0 });
    expect(failOnce.received).toHaveLength(2);
    expect(await queue.deliveries()).toEqual([]);
  });

  it('drops its outcomes when its lease expires, and the events are delivered again', async () => {
    const dispatcher = new BareDispatcher({ store, transport });
    await dispatcher.dispatchOnce();
    await queue.emitUnordered(1);
    const cutOff = new MemoryTransport({
      respond: () => {
        failures = Number.POSITIVE_INFINITY;
        return { kind: 'delivered' };
      },
    });
    const losing = new BareDispatcher({ store, transport: cutOff, leaseMs: 1000, publishTimeoutMs: 900 });
    expect(await losing.dispatchOnce()).toMatchObject({ leaseLost: 1 });
    expect(said(losing, 'lease lost')).toBe(1);
    failures = 0;
    await queue.expireLeases();
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 1, leaseLost: 0 });
  });
});
