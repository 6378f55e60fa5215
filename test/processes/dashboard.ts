import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule } from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';

// Serves the dashboard of the outbox in DATABASE, without dispatching, and prints the page's address.

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    OutboxModule.forRoot({
      destinations: { shipping: { transport: new MemoryTransport() } },
      routes: [],
      dispatcher: { enabled: false },
    }),
    OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
  ],
})
class DashboardModule {}

const app = await NestFactory.create(DashboardModule, { logger: ['error'] });
await app.listen(0, '127.0.0.1');
process.stdout.write(`${await app.getUrl()}/outbox\n`);
