import 'reflect-metadata';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  InboxModule,
  InboxTransaction,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { EntityManager } from 'typeorm';

// Delivers the events that DATABASE holds for `ledger` to a batch listener, which inserts a row for each. It kills itself
// with SIGKILL when it has inserted the row of the entry DIE_AFTER. Its calls take turns, so the earlier ones have committed.

@OutboxEvent('entry.posted', { aggregate: 'account', ordered: true })
class Posted {
  @AggregateId()
  account: string;
  name: string;
}

@Injectable()
class Ledger {
  @OnOutboxEvent('ledger', Posted, {
    // One claim then makes several calls, whose outcomes are recorded together at its end.
    batch: { size: 10, groupBy: ({ aggregateId }) => aggregateId },
    leaseMs: 2000,
    publishTimeoutMs: 1500,
  })
  async post(events: Posted[], @InboxTransaction() manager: EntityManager): Promise<void> {
    for (const { name } of events) {
      await manager.query('insert into entries (name) values ($1)', [name]);
      if (name === process.env.DIE_AFTER) process.kill(process.pid, 'SIGKILL');
    }
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({ destinations: {}, routes: [], listeners: { transport: new InProcessTransport() } }),
  ],
  providers: [Ledger],
})
class AppModule {}

await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
