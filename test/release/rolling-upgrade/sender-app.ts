import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';

// A service that runs on the last release and on the current library. It sends the steps FIRST to LAST of one order to
// receiver-app.ts in three ways.

const { DATABASE, FIRST, LAST, ROUTE = '', SECRET, RABBITMQ = '', CLOUD_QUEUE = '', NEST_QUEUE = '' } = process.env;

@OutboxEvent('order.changed', { aggregate: 'order', ordered: true })
class OrderChanged {
  @AggregateId() orderId: string;
  step: number;
}

const toQueue = (queue: string) => ({ url: RABBITMQ, exchange: '', routingKey: () => queue });

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, migrations: outboxMigrations(), migrationsRun: true }),
    OutboxModule.forRoot({
      destinations: {
        http: { transport: new HttpTransport({ url: ROUTE, secret: SECRET, requireInbox: true }), backoff: () => 20 },
        cloud: { transport: new RabbitmqTransport({ ...toQueue(CLOUD_QUEUE), format: 'cloudevents' }) },
        nest: { transport: new RabbitmqTransport({ ...toQueue(NEST_QUEUE), format: 'nest' }) },
      },
      routes: [{ events: [OrderChanged], to: ['http', 'cloud', 'nest'] }],
    }),
  ],
})
class SenderModule {}

const app = await NestFactory.createApplicationContext(SenderModule, { logger: ['error'] });
app.enableShutdownHooks(['SIGTERM']);
const outbox = app.get(OutboxService);
for (let step = Number(FIRST); step <= Number(LAST); step += 1) {
  await outbox.transaction(() => outbox.emit(createEvent(OrderChanged, { orderId: 'a', step })));
}
process.stdout.write('ready\n');
