import 'reflect-metadata';
import { setTimeout } from 'node:timers/promises';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

// Emits on DATABASE until its listener gets an event. The listener locks a row, prints `frozen`, and stops the process.

@OutboxEvent('account.credited', { aggregate: 'account' })
class AccountCredited {
  @AggregateId()
  id: string;
}

let hasFrozen = false;

@Injectable()
class Ledger {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('ledger', AccountCredited, { timeoutMs: 4000, leaseMs: 2000 })
  async post({ id }: AccountCredited): Promise<void> {
    await this.dataSource.query("insert into effects values ('ledger', $1)", [id]);
    await this.dataSource.query('update account set balance = balance + 1');
    if (hasFrozen) return;
    hasFrozen = true;
    process.stdout.write('frozen\n');
    process.kill(process.pid, 'SIGSTOP');
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    OutboxModule.forRoot({ listeners: true }),
  ],
  providers: [Ledger],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['warn', 'error'] });
const outbox = app.get(OutboxService);
for (let count = 0; !hasFrozen; count += 1) {
  await outbox.transaction(() => outbox.emit(createEvent(AccountCredited, { id: `credit-${count}` })));
  await setTimeout(1000);
}
