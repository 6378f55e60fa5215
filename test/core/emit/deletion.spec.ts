import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { AggregateId, EmitsEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { Order, startOutboxApp } from '../../support/outbox-app.js';

@OutboxEvent('order.deleted', { aggregate: 'order' })
class OrderDeleted {
  @AggregateId()
  orderId: string;
}

@Injectable()
class Deletions {
  constructor(private readonly dataSource: DataSource) {}

  @EmitsEvent(OrderDeleted, (orderId: string) => ({ orderId }))
  async delete(id: string): Promise<string> {
    const orders = this.dataSource.getRepository(Order);
    await orders.remove(await orders.findOneByOrFail({ id }));
    return id;
  }

  @EmitsEvent(OrderDeleted, (order: Order) => ({ orderId: order.id }))
  remove(order: Order): Promise<Order> {
    return this.dataSource.getRepository(Order).remove(order);
  }
}

it('a deletion emits with a saved copy of the id, and is rolled back if it uses the key that TypeORM cleared', async () => {
  const app = await startOutboxApp({ events: [OrderDeleted], providers: [Deletions] });
  onTestFinished(() => app.close());
  const id = randomUUID();
  const order = await app.orders.save({ id, amountCents: 1 });
  const deletions = app.module.get(Deletions);

  await expect(deletions.remove(order)).rejects.toThrow('remove() clears');
  await deletions.delete(id);
  expect(await app.orders.count()).toBe(0);
  expect(await app.database.query('select aggregateid from outbox_event')).toEqual([{ aggregateid: id }]);
});
