import { randomUUID } from 'node:crypto';
import { DestinationService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import {
  clearOutbox,
  drain,
  FaultyTransport,
  makeRetriesDue,
  rollBackAfter,
} from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../support/by-hand.js';
import { noted, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';

const DAY_MS = 24 * 3_600_000;
const retry = { kind: 'retry', error: 'not today' } as const;

describe('the drain of the testing kit', () => {
  const memory = new MemoryTransport();
  const shipping = new FaultyTransport(memory);
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startOutboxApp({
      outbox: {
        destinations: { memory: { transport: shipping, maxAttempts: 3, retryBaseMs: DAY_MS, retryCapMs: DAY_MS } },
      },
    });
  });
  beforeEach(async () => {
    shipping.clearFaults();
    await clearOutbox(app.module);
    memory.clear();
  });
  afterAll(() => app.close());
  const emit = (...events: object[]): Promise<string[]> => app.outbox.transaction(() => app.outbox.emit(events));

  it('delivers committed events, and reports their outcomes and an empty queue', async () => {
    const ids = await emit(noted(randomUUID()), noted(randomUUID()));
    const { claimed, delivered, left } = await drain(app.module);
    expect({ claimed, delivered, left }).toEqual({ claimed: 2, delivered: 2, left: [] });
    expect(memory.accepted.map(({ envelope }) => envelope.id).toSorted()).toEqual(ids.toSorted());
  });

  it('leaves an event that is due in a day, and reports the reason', async () => {
    const [eventId] = await emit(noted(randomUUID()));
    shipping.answerNext(1, { kind: 'defer', reason: 'closed', delayMs: DAY_MS });
    const { left } = await drain(app.module);
    expect(left).toMatchObject([
      { eventId, destination: 'memory', type: 'order.noted', state: 'waiting', attempts: 0, error: 'deferred: closed' },
    ]);
    expect(left[0]?.dueInMs).toBeGreaterThan(DAY_MS - 60_000);
    expect((await drain(app.module)).claimed).toBe(0);
  });

  it('sends a future retry once it is made due, and preserves its attempt count', async () => {
    await emit(noted(randomUUID()));
    shipping.answerNext(1, { kind: 'defer', reason: 'closed', delayMs: DAY_MS });
    await drain(app.module);
    expect(await makeRetriesDue(app.module)).toBe(1);
    expect((await drain(app.module)).delivered).toBe(1);
    expect(memory.received.map(({ attempt }) => attempt)).toEqual([1]);
    expect(await makeRetriesDue(app.module)).toBe(0);
  });

  it("retries a failed event until it is delivered, with retries: 'now'", async () => {
    await emit(noted(randomUUID()));
    shipping.answerNext(2, retry);
    const { claimed, retried, delivered, left } = await drain(app.module, { retries: 'now' });
    expect({ claimed, retried, delivered, left }).toEqual({ claimed: 3, retried: 2, delivered: 1, left: [] });
  });

  it('reports a dead letter and the events that it blocks when the attempts are used up', async () => {
    const id = randomUUID();
    await emit(step(id, 1), step(id, 2));
    shipping.answerNext(3, retry);
    const { dead, left } = await drain(app.module, { retries: 'now' });
    expect(dead).toBe(1);
    expect(left.map(({ state, attempts, error }) => [state, attempts, error])).toEqual([
      ['dead', 3, 'retries exhausted after 3: not today'],
      ['blocked', 0, undefined],
    ]);
    expect(memory.received).toEqual([]);
  });

  it("retries a destination that was unreachable, with retries: 'now'", async () => {
    await emit(noted(randomUUID()), noted(randomUUID()));
    shipping.answerNext(2, { kind: 'unreachable', error: 'connection refused' });
    expect(await drain(app.module, { retries: 'now' })).toMatchObject({ delivered: 2, left: [] });
  });

  it('reports the remaining events and the reasons when it times out', async () => {
    await emit(noted(randomUUID()));
    shipping.answerNext(1000, { kind: 'defer', reason: 'closed for ever', delayMs: DAY_MS });
    await expect(drain(app.module, { retries: 'now', timeoutMs: 200 })).rejects.toThrow(
      /^drain\(\) did not finish within 200 ms\. Remaining deliveries \(1\):\n {2}order\.noted to memory, \w+, \d attempts: deferred: closed for ever$/,
    );
    shipping.clearFaults();
    await drain(app.module, { retries: 'now' });

    await emit(noted(randomUUID()));
    const hang = shipping.hangNext();
    const draining = expect(drain(app.module, { timeoutMs: 200 })).rejects.toThrow(
      'order.noted to memory, processing, 1 attempts',
    );
    await hang.reached;
    await draining;
    hang.release();
    await memory.waitForCount(2, 5000);
  });

  it('is refused inside a transaction, whose events it could not see', async () => {
    await rollBackAfter(app.module, async () => {
      await app.outbox.emit(noted(randomUUID()));
      await expect(drain(app.module)).rejects.toThrow('drain() was called inside a transaction');
    });
  });

  it('finds nothing in a cleared outbox, and delivers later events in order', async () => {
    const id = randomUUID();
    await emit(step(id, 1), noted(id));
    shipping.answerNext(1, { kind: 'dead', error: 'refused' });
    await drain(app.module);
    expect(await clearOutbox(app.module)).toBe(2);
    memory.clear();
    expect(await drain(app.module)).toMatchObject({ claimed: 0, left: [] });
    await emit(step(id, 1), step(id, 2));
    await drain(app.module);
    expect(memory.accepted.map(({ envelope }) => envelope.sequence)).toEqual([1n, 2n]);
  });

  it('leaves the events of a paused destination, and reports the pause', async () => {
    const destinations = app.module.get(DestinationService);
    await destinations.pause('memory', byHand);
    await emit(noted(randomUUID()));
    expect((await drain(app.module, { retries: 'now' })).left).toMatchObject([{ state: 'paused', attempts: 0 }]);
    await destinations.resume('memory', byHand);
  });
});
