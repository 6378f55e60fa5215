import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import type { Emission } from './last-release-emitter.js';

// Emits the events of EMISSION in one transaction, and exits.

const { DATABASE, EMISSION = '' } = process.env;
const { schema, to = [], delayMs, steps = [], resets = [] }: Emission = JSON.parse(EMISSION);

@OutboxEvent('order.step', { aggregate: 'order', aggregateId: 'orderId', ordered: true })
class OrderStep {}

@OutboxEvent('user.reset-requested', { aggregate: 'user', aggregateId: 'userId' })
class ResetRequested {}

const unused = {
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: () => Promise.reject(new Error('the dispatcher is disabled')),
};

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }),
    OutboxModule.forRoot({
      schema,
      destinations: Object.fromEntries(to.map((name) => [name, { transport: unused }])),
      routes: [
        { events: [OrderStep], to },
        { events: [ResetRequested], to: [] },
      ],
      dispatcher: { enabled: false },
    }),
  ],
})
class EmitterModule {}

const app = await NestFactory.createApplicationContext(EmitterModule, { logger: ['error'] });
const outbox = app.get(OutboxService);
const events = [
  ...steps.map((fields) => Object.assign(new OrderStep(), fields)),
  ...resets.map((userId) => Object.assign(new ResetRequested(), { userId, token: 'secret' })),
];
await outbox.transaction(() => outbox.emit(events, { delayMs }));
await app.close();
