import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { IsUUID } from 'class-validator';
import {
  AggregateId,
  EmitsEvent,
  InboxEvent,
  InboxModule,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';

// A CommonJS application: emits one event, has it dispatched, and says what was processed and what it has loaded.

@OutboxEvent('order.placed', { aggregate: 'order' })
class OrderPlaced {
  @AggregateId()
  @IsUUID()
  orderId: string;
}

@Injectable()
class Orders {
  @EmitsEvent(OrderPlaced, (orderId: string) => ({ orderId }))
  async place(orderId: string): Promise<string> {
    return orderId;
  }

  @OnOutboxEvent('shipping', OrderPlaced)
  async onOrderPlaced(@InboxEvent(OrderPlaced) { orderId }: OrderPlaced): Promise<void> {
    process.stdout.write(`ships ${orderId}\n`);
  }
}

@Module({
  imports: [
    {
      module: class Database {},
      global: true,
      providers: [
        {
          provide: DataSource,
          useFactory: () => new DataSource({ type: 'postgres', url: process.env.DATABASE }).initialize(),
        },
      ],
      exports: [DataSource],
    },
    InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' }),
    OutboxModule.forRoot({
      destinations: { shipping: { transport: new InProcessTransport() } },
      routes: [{ events: [OrderPlaced], to: ['shipping'] }],
      migrate: 'auto',
      dispatcher: { schedule: false },
    }),
  ],
  providers: [Orders],
})
class Application {}

async function main(): Promise<void> {
  const app = await NestFactory.createApplicationContext(Application, { logger: ['error', 'warn'] });
  await app.get(Orders).place('0190a1b2-0000-7000-8000-000000000001');
  await app.get(OutboxDispatcher).drain();
  const dataSource = app.get(DataSource);
  const processed = await dataSource.query('select event_type from processed_events');
  await app.close();
  await dataSource.destroy();
  process.stdout.write(`${JSON.stringify({ processed, library: require.resolve('nestjs-transactional-outbox') })}\n`);
}

void main();
