import 'reflect-metadata';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  CloudEventDeserializer,
  Inbox,
  InboxEnvelope,
  InboxModule,
  InboxTransaction,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import type { EntityManager } from 'typeorm';

// Consumes from BROKER with the server options in OPTIONS, and writes a row of `effects` in DATABASE for each event. An event
// with `kills` in its payload kills the process.

const { BROKER, DATABASE, OPTIONS = '{}' } = process.env;

@Controller()
class Shipping {
  @Inbox('shipping', { ordered: 'arrival-per-process' })
  @EventPattern<string[]>(['order.placed', 'outbox.event.order'])
  async onPlaced(@InboxEnvelope() event: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
    const { kills, step } = event.payload as { kills: boolean; step: number }; // written by the test
    if (kills) process.kill(process.pid, 'SIGKILL');
    await manager.query('insert into effects (event_id, order_id, step) values ($1, $2, $3)', [
      event.id,
      event.aggregateId,
      step,
    ]);
  }
}

@Module({
  imports: [TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }), InboxModule.forRoot({})],
  controllers: [Shipping],
})
class ConsumerModule {}

function consumer(): MicroserviceOptions {
  const options = JSON.parse(OPTIONS);
  switch (BROKER) {
    case 'rabbitmq':
      return { transport: Transport.RMQ, options: { ...options, deserializer: new CloudEventDeserializer() } };
    case 'kafka':
      return { transport: Transport.KAFKA, options };
    case 'jetstream':
      return { strategy: new JetStreamServer(options) };
    case 'sqs':
      return { strategy: new SqsServer(options) };
    default:
      return { strategy: new RedisStreamsServer(options) };
  }
}

const service = await NestFactory.createMicroservice<MicroserviceOptions>(ConsumerModule, {
  ...consumer(),
  logger: ['error', 'warn'],
});
await service.listen();
