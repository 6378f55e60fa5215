import type { Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { eventually } from '../../../support/eventually.js';
import { step } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue, tryClaim } from '../../../support/outbox-queue.js';

const BATCH_SIZE = 32;

describe('dispatchers that compete for the aggregates of a backlog', () => {
  let queue: OutboxQueue;
  let batches: { id: string; aggregateId: string }[][];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    batches = [];
  });
  afterEach(() => queue.close());

  const emit = (count: number, aggregateOf: (index: number) => string) =>
    queue.emit(...Array.from({ length: count }, (_, index) => step(aggregateOf(index), index)));

  const holdElsewhere = (heads: number) => tryClaim(queue.openStore(), { batchSize: heads, leaseMs: 600_000 });

  const dispatcher = ({ keepsOrderPerKey = true, batchesInFlight = 1, failsOnce = new Set<string>() } = {}) => {
    const transport: Transport = {
      capabilities: { batch: true, keepsOrderPerKey, deduplicates: false },
      async publish(batch) {
        const events = batch.map(({ envelope }) => envelope);
        const failed = new Set(events.filter(({ id }) => failsOnce.delete(id)).map((event) => event.aggregateId));
        batches.push(events.filter(({ aggregateId }) => !failed.has(aggregateId)));
        return events.map(({ aggregateId }) =>
          failed.has(aggregateId) ? { kind: 'retry', error: 'try again' } : { kind: 'delivered' },
        );
      },
    };
    const store = queue.openStore();
    return new BareDispatcher({ store, transport, batchSize: BATCH_SIZE, batchesInFlight, retryBaseMs: 1 });
  };

  it('fill each batch from few aggregates, so that other dispatchers can claim the remaining aggregates', async () => {
    await emit(80 * 10, (index) => `a${index % 80}`);
    await holdElsewhere(16);
    await dispatcher().drain();

    const narrow = batches.filter((batch) => new Set(batch.map((event) => event.aggregateId)).size === 4);
    expect(narrow.filter(({ length }) => length === BATCH_SIZE).length).toBeGreaterThanOrEqual(10);
    expect(batches.flat()).toHaveLength(64 * 10);
  });

  it('fill their batches from many aggregates if the transport needs one call per ordered event', async () => {
    await emit(80 * 10, (index) => `a${index % 80}`);
    await holdElsewhere(16);
    await dispatcher({ keepsOrderPerKey: false }).drain();

    expect(batches.flat()).toHaveLength(64 * 10);
    expect(batches.length).toBeLessThanOrEqual(25);
  });

  it('rarely publish a small batch if the free aggregates have one event each', async () => {
    await emit(8, (index) => `held${index}`);
    await holdElsewhere(8);
    await emit(6000, (index) => (index % 4 === 0 ? `held${(index / 4) % 8}` : `free${index}`));
    await dispatcher().drain();

    expect(batches.flat()).toHaveLength(4500);
    expect(batches.filter(({ length }) => length <= 4).length).toBeLessThanOrEqual(10);
  });

  it('deliver every event once and in order while some publishes fail', async () => {
    const ids = await emit(100 * 30, (index) => `a${index % 100}`);
    const failsOnce = new Set(ids.filter((_, index) => index % 97 === 0));
    const dispatchers = Array.from({ length: 4 }, () => dispatcher({ batchesInFlight: 2, failsOnce }));
    await eventually(async () => {
      await Promise.all(dispatchers.map((each) => each.drain()));
      expect(batches.flat()).toHaveLength(ids.length);
    });

    for (let aggregate = 0; aggregate < 100; aggregate += 1) {
      const published = batches.flat().filter(({ aggregateId }) => aggregateId === `a${aggregate}`);
      expect(published.map(({ id }) => id)).toEqual(ids.filter((_, index) => index % 100 === aggregate));
    }
  });
});
