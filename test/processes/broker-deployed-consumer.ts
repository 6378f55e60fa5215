import 'reflect-metadata';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { RabbitMQModule, RabbitSubscribe } from '@golevelup/nestjs-rabbitmq';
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

// Consumes with the server KIND and its OPTIONS, and writes a row of `effects` in DATABASE for each event. The handler of an event
// with `waitsForSignal` returns only after SIGTERM. With CLOSES, the program handles that signal itself, by calling `close()`.

/** Gives a standby that is activated too early the time to pass this process. */
const WORK_AFTER_SIGNAL_MS = 300;

const { DATABASE, KIND = '', OPTIONS = '{}', CLOSES } = process.env;
const options = JSON.parse(OPTIONS);
const isGolevelup = KIND === 'golevelup';
const terminated = once(process, 'SIGTERM');

const SERVERS: Record<string, () => MicroserviceOptions> = {
  rabbitmq: () => ({ transport: Transport.RMQ, options: { ...options, deserializer: new CloudEventDeserializer() } }),
  kafka: () => ({ transport: Transport.KAFKA, options }),
  redis: () => ({ strategy: new RedisStreamsServer(options) }),
  jetstream: () => ({ strategy: new JetStreamServer(options) }),
  sqs: () => ({ strategy: new SqsServer(options) }),
};

const subscription = isGolevelup
  ? RabbitSubscribe({ queue: options.queue, queueOptions: options.queueOptions, allowNonJsonMessages: true })
  : EventPattern<string>(KIND === 'kafka' ? 'outbox.event.order' : 'order.placed');

@Controller()
class Shipping {
  @subscription
  @Inbox('shipping')
  async onStep(@InboxEnvelope() event: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
    const { step, waitsForSignal } = event.payload as { step: number; waitsForSignal: boolean }; // written by the test
    const row = [event.id, event.aggregateId, step];
    await manager.query('insert into effects (event_id, order_id, step) values ($1, $2, $3)', row);
    if (!waitsForSignal) return;
    process.stdout.write('waiting for the signal\n');
    await terminated;
    await wait(WORK_AFTER_SIGNAL_MS);
  }
}

const connection = { uri: options.urls?.[0], enableControllerDiscovery: true, prefetchCount: options.prefetchCount };

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({}),
    ...(isGolevelup ? [RabbitMQModule.forRoot({ ...connection, connectionInitOptions: { timeout: 60_000 } })] : []),
  ],
  controllers: [Shipping],
})
class ShippingModule {}

const logger: ['error', 'warn'] = ['error', 'warn'];
const app = isGolevelup
  ? await NestFactory.createApplicationContext(ShippingModule, { logger })
  : await NestFactory.createMicroservice<MicroserviceOptions>(ShippingModule, { ...SERVERS[KIND]?.(), logger });
if (CLOSES) void terminated.then(() => app.close());
else app.enableShutdownHooks();
if ('listen' in app && typeof app.listen === 'function') await app.listen();
process.stdout.write('ready\n');
