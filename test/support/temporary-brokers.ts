import { randomUUID } from 'node:crypto';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { type MicroserviceOptions, Transport as NestTransport } from '@nestjs/microservices';
import { Redis } from 'ioredis';
import { CloudEventDeserializer, type Transport } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { onTestFinished } from 'vitest';
import { nats, rabbitmq, redis } from './brokers.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from './rabbitmq-queue.js';

/** Both ends of one queue or stream. */
export interface Broker {
  readonly transport: Transport;
  readonly server: MicroserviceOptions;
}

/** Opens a queue that is deleted after the test. */
export async function temporaryRabbitmqQueue(): Promise<Broker> {
  const queue = await openRabbitmqQueue(ORDERED_QUEUE);
  onTestFinished(() => queue.close());
  await queue.channel.bindQueue(queue.name, queue.name, '#');
  const options = {
    urls: [rabbitmq.url],
    queue: queue.name,
    queueOptions: ORDERED_QUEUE,
    noAck: false,
    deserializer: new CloudEventDeserializer(),
  };
  return {
    transport: new RabbitmqTransport({ url: rabbitmq.url, exchange: queue.name, format: 'cloudevents' }),
    server: { transport: NestTransport.RMQ, options },
  };
}

/** Returns a name, and deletes the Redis keys that contain it after the test. */
export function temporaryRedisName(): string {
  const name = `test-${randomUUID()}`;
  onTestFinished(async () => {
    const client = new Redis(redis.url);
    for (const key of await client.keys(`*${name}*`)) await client.del(key);
    await client.quit();
  });
  return name;
}

/** Returns the name of a new stream, which is also its subject. */
export async function temporaryNatsStream(): Promise<string> {
  const name = `test-${randomUUID()}`;
  const connection = await connect({ servers: nats.url });
  const { streams } = await jetstreamManager(connection);
  await streams.add({ name, subjects: [name], storage: 'memory' });
  onTestFinished(async () => {
    await streams.delete(name);
    await connection.close();
  });
  return name;
}
