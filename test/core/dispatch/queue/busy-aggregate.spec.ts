import type { Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { step } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';

describe.each([1, 25])('a backlog of %i aggregates, with four batches in flight', (aggregates) => {
  let queue: OutboxQueue;
  let busy: string[];
  let published: string[];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    busy = await queue.emit(...Array.from({ length: 950 }, (_, index) => step(`busy-${index % aggregates}`, index)));
    published = [];
  });
  afterEach(() => queue.close());

  /** The sort is stable, so it keeps the order within each aggregate. */
  const byAggregate = (ids: string[]) =>
    ids.toSorted((a, b) => (busy.indexOf(a) % aggregates) - (busy.indexOf(b) % aggregates));

  const start = (whenBusy?: Promise<unknown>) => {
    const transport: Transport = {
      capabilities: { batch: true, keepsOrderPerKey: true, deduplicates: false },
      async publish(batch) {
        if (batch[0]?.envelope.aggregateId.startsWith('busy')) await whenBusy;
        published.push(...batch.map(({ envelope }) => envelope.id));
        return batch.map(() => ({ kind: 'delivered' }));
      },
    };
    const store = queue.openStore();
    return { drained: new BareDispatcher({ store, transport, batchSize: 100, batchesInFlight: 4 }).drain() };
  };

  it('is delivered completely and in order', async () => {
    await start().drained;
    expect(byAggregate(published)).toEqual(byAggregate(busy));
  });

  it('does not delay other aggregates when it is slow', async () => {
    const others = await queue.emitOrdered('other', 3);
    const slow = gate();
    const { drained } = start(slow.opened);
    await eventually(async () => expect(published).toEqual(others));
    slow.open();
    await drained;
    expect(byAggregate(published.slice(others.length))).toEqual(byAggregate(busy));
  });
});

// The clock stands just before the end of the 200 ms between two claims, and passes it at each point of the dispatcher's cycle.
it.each([500, 501, 502, 503, 504, 505, 506])(
  'a slow aggregate does not delay another if the wait ends at reading %i of the clock',
  async (reading) => {
    const queue = await startOutboxQueue();
    onTestFinished(() => queue.close());
    await queue.emitOrdered('busy', 120);
    const others = await queue.emitOrdered('other', 1);
    let isPublishing = false;
    let readings = 0;
    const realNow = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => {
      if (!isPublishing) return 0;
      readings += 1;
      return readings < reading ? 199.5 : realNow();
    });
    onTestFinished(() => clock.mockRestore());

    const otherIsSent = gate();
    const published: string[] = [];
    const transport: Transport = {
      capabilities: { batch: true, keepsOrderPerKey: true, deduplicates: false },
      async publish(batch) {
        isPublishing = true;
        if (batch[0]?.envelope.aggregateId === 'busy') await otherIsSent.opened;
        published.push(...batch.map(({ envelope }) => envelope.id));
        otherIsSent.open();
        return batch.map(() => ({ kind: 'delivered' }));
      },
    };
    const options = { batchSize: 10, batchesInFlight: 4, leaseMs: 86_400_000, publishTimeoutMs: 60_000 };
    await new BareDispatcher({ store: queue.openStore(), transport, ...options }).drain();
    expect(published[0]).toBe(others[0]);
  },
);
