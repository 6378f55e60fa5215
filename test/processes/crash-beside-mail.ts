import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  InboxModule,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';

// Drains the events of DATABASE, and exits. The item `fatal` kills the process in the batch listener, sooner than a mail
// is sent. MAIL_ATTEMPTS is `maxAttempts` of the mail listener.

@OutboxEvent('item.sold', { aggregate: 'item' })
class ItemSold {
  @AggregateId()
  sku: string;
}

@Injectable()
class Listeners {
  @OnOutboxEvent('stock', ItemSold, { batch: { size: 100 }, maxAttempts: 3 })
  async count(events: ItemSold[]): Promise<void> {
    if (!events.some(({ sku }) => sku === 'fatal')) return;
    await wait(300);
    process.kill(process.pid, 'SIGKILL');
  }

  @OnOutboxEvent('mail', ItemSold, {
    transaction: false,
    ordered: true,
    maxAttempts: Number(process.env.MAIL_ATTEMPTS),
  })
  async mail(): Promise<void> {
    await wait(700);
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
      dispatcher: { schedule: false },
    }),
  ],
  providers: [Listeners],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
await app.get(OutboxDispatcher).drain();
await app.close();
