import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { AggregateId, createEvent, type EmitOptions, EmitsEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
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

  @EmitsEvent(OrderDeleted, (order: Order) => ({ orderId: String(order.id) }))
  removeAndConvert(order: Order): Promise<Order> {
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

it('a cleared key that is converted to text is still stored, with one warning for the event type', async () => {
  const app = await startOutboxApp({ events: [OrderDeleted], providers: [Deletions] });
  onTestFinished(() => app.close());
  const warnings = captureLog('warn');
  for (const order of await app.orders.save([1, 2].map((amountCents) => ({ id: randomUUID(), amountCents })))) {
    await app.module.get(Deletions).removeAndConvert(order);
  }
  expect(await app.database.query(`select from outbox_event where aggregateid = 'undefined'`)).toHaveLength(2);
  expect(warnings).toEqual([expect.stringMatching(/placeholder.*remove\(\).*event="OrderDeleted" property="orderId"/)]);
});

it.each<[string, EmitOptions, string[]]>([
  ['null', {}, ['id']],
  ['NaN', {}, ['id']],
  ['[object Object]', {}, ['id']],
  [' ', {}, ['id']],
  ['7', { dedupeKey: 'undefined' }, ['dedupeKey']],
  ['7', { cancelKey: 'undefined', delayMs: 1000 }, ['cancelKey']],
  ['nullable', { dedupeKey: '0' }, []],
])('the aggregate id %j with the options %j gets a warning about %j', async (id, options, properties) => {
  @OutboxEvent('post.removed', { aggregate: 'post' })
  class PostRemoved {
    @AggregateId() id: string;
  }
  const app = await startOutboxApp({ events: [PostRemoved] });
  onTestFinished(() => app.close());
  const warnings = captureLog('warn');
  await app.outbox.transaction(() => app.outbox.emit(createEvent(PostRemoved, { id }), options));
  expect(warnings).toEqual(properties.map((name) => expect.stringContaining(`property="${name}"`)));
});
