import 'reflect-metadata';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  InboxAttempt,
  InboxModule,
  type ListenerAttempt,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';

// Runs a listener without a transaction on DATABASE, and prints `sent <order> <idempotency key>` for each call.
// With ORDERS, it first emits an event for each of them. Its call for the order HANG_AFTER never returns.

@OutboxEvent('order.confirmed', { aggregate: 'order' })
class OrderConfirmed {
  @AggregateId()
  orderId: string;
}

@Injectable()
class Mailer {
  @OnOutboxEvent('mail', OrderConfirmed, { transaction: false, ordered: true, leaseMs: 2000, publishTimeoutMs: 1900 })
  async send({ orderId }: OrderConfirmed, @InboxAttempt() { idempotencyKey }: ListenerAttempt): Promise<void> {
    process.stdout.write(`sent ${orderId} ${idempotencyKey}\n`);
    if (orderId === process.env.HANG_AFTER) await new Promise(() => undefined);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({
      destinations: {},
      routes: [],
      listeners: { transport: new InProcessTransport() },
      dispatcher: { pollIntervalMs: 100 },
    }),
  ],
  providers: [Mailer],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
const outbox = app.get(OutboxService);
const events = process.env.ORDERS?.split(',').map((orderId) => Object.assign(new OrderConfirmed(), { orderId }));
if (events !== undefined) await outbox.transaction(() => outbox.emit(events));
