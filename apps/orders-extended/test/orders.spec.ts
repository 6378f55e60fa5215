import { randomUUID } from 'node:crypto';
import { Test, type TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import {
  advanceSchedule,
  drain,
  expectEmitted,
  expectNothingEmitted,
  FaultyTransport,
  rollBackAfter,
} from 'nestjs-transactional-outbox/testing';
import { OrderCancelled, OrderPaid, OrderPlaced } from 'order-events';
import { CreateOrders1764300000000 } from 'orders-app/database/1764300000000-create-orders.js';
import { Order } from 'orders-app/orders/order.entity.js';
import { OrdersModule } from 'orders-app/orders/orders.module.js';
import { OrdersService, PAYMENT_PERIOD_MS } from 'orders-app/orders/orders.service.js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.js';

const ORDER = { sku: 'LAMP-1', quantity: 2, amountCents: 4200 };

describe('orders', () => {
  const shipping = new FaultyTransport(new MemoryTransport());
  let database: TestDatabase;
  let app: TestingModule;
  let orders: OrdersService;

  beforeAll(async () => {
    database = await createTestDatabase();
    app = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot({
          type: 'postgres',
          url: database.url,
          entities: [Order],
          migrations: [CreateOrders1764300000000, ...outboxAndInboxMigrations()],
          migrationsRun: true,
        }),
        OutboxModule.forRoot({
          listeners: true,
          destinations: { shipping: { transport: shipping } },
          routes: [{ events: [OrderPlaced, OrderPaid, OrderCancelled], to: ['shipping'] }],
          dispatcher: { schedule: false },
        }),
        OrdersModule,
      ],
    }).compile();
    await app.init();
    orders = app.get(OrdersService);
  });
  afterAll(async () => {
    await app.close();
    await database.drop();
  });

  it('placing and paying an order emit one event each', () =>
    rollBackAfter(app, async (manager) => {
      const { id } = await orders.place(ORDER);
      await orders.pay(id);
      await expectEmitted(manager, OrderPlaced, { orderId: id, sku: 'LAMP-1', quantity: 2 }, { times: 1 });
      await expectEmitted(manager, OrderPaid, { orderId: id }, { times: 1 });
      await expectNothingEmitted(manager, OrderCancelled);
    }));

  it('cancelling an unknown order rejects and emits no event', () =>
    rollBackAfter(app, async (manager) => {
      await expect(orders.cancel(randomUUID(), 'changed my mind')).rejects.toThrow('there is no order');
      await expectNothingEmitted(manager);
    }));

  it('shipping receives an order that was placed while it was down', async () => {
    shipping.answerNext(1, { kind: 'unreachable', error: 'connection refused' });
    const { id } = await orders.place(ORDER);
    expect((await drain(app, { retries: 'now' })).left).toEqual([]);
    expect(shipping.inner.accepted.map(({ envelope }) => envelope.payload)).toMatchObject([{ orderId: id }]);
  });

  it('an unpaid order expires, and a paid one does not', async () => {
    const [unpaid, paid] = [await orders.place(ORDER), await orders.place(ORDER)];
    await orders.pay(paid.id);
    await drain(app);
    expect(await orders.get(unpaid.id)).toMatchObject({ status: 'placed' });

    await advanceSchedule(app, PAYMENT_PERIOD_MS);
    await drain(app);
    expect(await orders.get(unpaid.id)).toMatchObject({ status: 'cancelled' });
    expect(await orders.get(paid.id)).toMatchObject({ status: 'paid' });
  });
});
