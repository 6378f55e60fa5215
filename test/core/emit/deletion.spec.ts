import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { AggregateId, createEvent, type EmitOptions, EmitsEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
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

it('a deletion is rolled back if it converts the cleared key to text', async () => {
  const app = await startOutboxApp({ events: [OrderDeleted], providers: [Deletions] });
  onTestFinished(() => app.close());
  const order = await app.orders.save({ id: randomUUID(), amountCents: 1 });
  await expect(app.module.get(Deletions).removeAndConvert(order)).rejects.toThrow(
    /OrderDeleted.orderId is the text "undefined".*remove\(\)/,
  );
  expect(await app.orders.count()).toBe(1);
});

function emitWith(text: string): Promise<string[]>[] {
  const emit = (orderId: string, options?: EmitOptions): Promise<string[]> =>
    new RecordingOutbox().emit(createEvent(OrderDeleted, { orderId }), options);
  return [emit(text), emit('7', { dedupeKey: text }), emit('7', { cancelKey: text, delayMs: 1000 })];
}

it.each([undefined, Number.NaN, {}, Promise.resolve()].map(String))('%s is refused as an id or a key', async (text) => {
  const refusal = { status: 'rejected', reason: { message: expect.stringContaining(`is the text "${text}"`) } };
  expect(await Promise.allSettled(emitWith(text))).toMatchObject([refusal, refusal, refusal]);
});

it('the text "null" is accepted as an id, because a user can have that name, but not as a key', async () => {
  const refusal = { status: 'rejected', reason: { message: expect.stringContaining('is the text "null"') } };
  expect(await Promise.allSettled(emitWith('null'))).toMatchObject([{ status: 'fulfilled' }, refusal, refusal]);
});

it.each(['None', 'Null', 'nullable', '0', ' '])('%j is accepted as an id or a key', async (text) => {
  expect((await Promise.all(emitWith(text))).flat()).toHaveLength(3);
});

it('cancel() finds a stored event whose key is the text "undefined"', async () => {
  const app = await startOutboxApp({ events: [OrderDeleted] });
  onTestFinished(() => app.close());
  const { outbox } = app;
  await outbox.transaction(() =>
    outbox.emit(createEvent(OrderDeleted, { orderId: '7' }), { cancelKey: 'a', delayMs: 60_000 }),
  );
  await app.database.query("update outbox_event_scheduled set cancel_key = 'undefined'");
  expect(await outbox.transaction(() => outbox.cancel({ key: 'undefined' }))).toBe(true);
});
