import { Injectable } from '@nestjs/common';
import { OnOutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it } from 'vitest';
import { changed, OrderChanged, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { CustomerChanged, customer, changed as customerChanged } from './people.js';

const ORDER = { aggregateType: 'order', aggregateId: 'a' };

describe('an erasure of events whose class leaves `ordered` unset', () => {
  it('frees the aggregate from its dead letter', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2));
    app.answers.push({ kind: 'dead', error: 'refused' });
    expect(await app.delivered()).toEqual([]);
    await app.outbox.transaction(async () => {
      await app.outbox.erase(ORDER);
      await app.outbox.emit(changed('a', 3));
    });
    expect(await app.delivered()).toEqual([3]);
  });

  it('also erases an event of its own transaction, which the commit would have moved', async () => {
    const app = await startOrderApp();
    await app.outbox.transaction(async () => {
      await app.outbox.emit(changed('a', 1));
      await app.outbox.erase(ORDER);
      await app.outbox.emit(changed('a', 2));
    });
    expect(await app.delivered()).toEqual([2]);
  });

  it('lets no later event pass an erased one that is in flight', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1));
    await app.database.query("update outbox_delivery set attempts = 1, lease_until = now() + interval '1 hour'");
    await app.outbox.erase(ORDER);
    await app.emit(changed('a', 2));
    expect(await app.delivered()).toEqual([]);
    await app.expireLeases();
    await expect.poll(() => app.delivered()).toEqual([2]);
  });

  it.each([
    ['leaves a delivered caused event to the retention of its aggregate type, which deletes in order', true, 2],
    ['erases such an event if no destination keeps its order', false, 1],
  ])('%s', async (_, ordered, left) => {
    @Injectable()
    class Orders {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('orders', CustomerChanged)
      async update(): Promise<void> {
        await this.outbox.emit(changed('a', 2));
      }
    }
    const retention = { deliveredForMs: Infinity, aggregateTypes: { order: { deliveredForMs: 3_600_000 } } };
    const memory = new MemoryTransport();
    const app = await startOrderApp({
      memory,
      events: [OrderChanged],
      providers: [Orders],
      outbox: { listeners: true, retention, destinations: { memory: { transport: memory, ordered } } },
    });
    await app.emit(changed('a', 1), customerChanged('42'));
    await expect.poll(() => app.delivered()).toHaveLength(2);
    await app.outbox.erase({ ...customer('42'), includeCaused: true });
    expect(await app.database.query('select type from outbox_event')).toEqual(
      Array(left).fill({ type: 'order.changed' }),
    );
  });
});
