import 'reflect-metadata';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { type INestApplicationContext, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, expectEmitted, rollBackAfter } from 'nestjs-transactional-outbox/testing';
import { OrderPaid } from 'order-events';

// Tests of an application with Node's own runner, on the database DATABASE.

const shipping = new MemoryTransport();

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    OutboxModule.forRoot({
      destinations: { shipping: { transport: shipping } },
      routes: [{ events: [OrderPaid], to: ['shipping'] }],
      migrate: 'auto',
      dispatcher: { schedule: false },
    }),
  ],
})
class AppModule {}

const paid = Object.assign(new OrderPaid(), { orderId: '018f3a5e-7d1c-7000-8000-000000000001', amountCents: 4200 });
let app: INestApplicationContext;
before(async () => {
  app = await NestFactory.createApplicationContext(AppModule, { logger: false });
});
after(() => app.close());

test('a payment emits an event', () =>
  rollBackAfter(app, async (manager) => {
    await app.get(OutboxService).emit(paid);
    await expectEmitted(manager, OrderPaid, { amountCents: 4200 }, { times: 1 });
    await assert.rejects(expectEmitted(manager, OrderPaid, { amountCents: 1 }), assert.AssertionError);
  }));

test('shipping receives the event of a payment', async () => {
  await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(paid));
  assert.deepEqual((await drain(app)).left, []);
  assert.equal(shipping.accepted.length, 1);
});
