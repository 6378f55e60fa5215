import { randomUUID } from 'node:crypto';
import { CreateQueueCommand, GetQueueAttributesCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
import { type RabbitMQConfig, RabbitMQModule, RabbitSubscribe } from '@golevelup/nestjs-rabbitmq';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { type MicroserviceOptions, Transport as NestTransport, type RmqContext } from '@nestjs/microservices';
import { Redis } from 'ioredis';
import { CloudEventDeserializer, type EventEncoder } from 'nestjs-transactional-outbox';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { onTestFinished } from 'vitest';
import type { MessageContext } from '../../../libs/outbox/src/brokers/shared/message-server/message-context.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { temporaryRedisName } from '../../support/temporary-brokers.js';
import { closedAfterTest, SQS_ACCOUNT } from '../shared/server-harness.js';
import type { Queue } from './consumer.js';

export async function openRabbitmq(routingKey?: () => string, encode?: EventEncoder) {
  const queue = closedAfterTest(await openRabbitmqQueue(ORDERED_QUEUE));
  const { name, channel } = queue;
  // With `wildcards`, Nest declares the exchange as durable.
  await channel.deleteExchange(name);
  await channel.assertExchange(name, 'topic');
  await channel.bindQueue(name, name, '#');
  return {
    channel,
    transport: closedAfterTest(
      new RabbitmqTransport({
        url: rabbitmq.url,
        exchange: name,
        routingKey,
        encode,
        format: encode ? undefined : 'cloudevents',
      }),
    ),
    place: name,
    queueOptions: ORDERED_QUEUE,
    pattern: 'order.placed',
    consumer: (options = {}): MicroserviceOptions => ({
      transport: NestTransport.RMQ,
      options: {
        urls: [rabbitmq.url],
        queue: name,
        queueOptions: ORDERED_QUEUE,
        noAck: false,
        deserializer: new CloudEventDeserializer(),
        ...options,
      },
    }),
    publishRaw: async (body: string) => channel.publish(name, 'order.placed', Buffer.from(body)),
    remaining: () => queue.waiting(),
  };
}

/** Declares a RabbitMQ queue again, without its argument. */
export async function withoutArgument<
  Opened extends Pick<Awaited<ReturnType<typeof openRabbitmq>>, 'channel' | 'place'>,
>(queue: Opened): Promise<Opened> {
  await queue.channel.deleteQueue(queue.place);
  await queue.channel.assertQueue(queue.place);
  await queue.channel.bindQueue(queue.place, queue.place, '#');
  return queue;
}

export async function openGolevelup() {
  const queue = await openRabbitmq();
  const subscribe = (options = {}) =>
    RabbitSubscribe({
      queue: queue.place,
      queueOptions: ORDERED_QUEUE,
      allowNonJsonMessages: true,
      ...options,
    }) as MethodDecorator;
  return {
    ...queue,
    subscribe,
    decorator: subscribe(),
    consumer: (options: Partial<RabbitMQConfig> = {}) =>
      RabbitMQModule.forRoot({
        uri: rabbitmq.url,
        enableControllerDiscovery: true,
        connectionInitOptions: { timeout: 30_000 },
        ...options,
      }),
  };
}

export async function openJetStream(encode?: EventEncoder): Promise<Queue & { readonly prefix: string }> {
  const name = `test-${randomUUID()}`;
  const connection = closedAfterTest(await connect({ servers: nats.url }));
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name, subjects: [`${name}.>`], storage: 'memory' });
  onTestFinished(async () => {
    for await (const stream of manager.streams.names())
      if (stream.startsWith(name)) await manager.streams.delete(stream);
  });
  const place = `${name}.event.order`;
  return {
    transport: closedAfterTest(new NatsTransport({ nats: nats.url, subject: () => place, encode })),
    prefix: name,
    place,
    pattern: 'order.placed',
    consumer: (options) => ({
      strategy: new JetStreamServer({
        activeConsumer: false,
        nats: nats.url,
        stream: name,
        durable: 'shipping',
        ...options,
      }),
    }),
    publishRaw: (body) => manager.jetstream().publish(place, body),
    async remaining() {
      const info = await manager.consumers.info(name, 'shipping');
      return info.num_pending + info.num_ack_pending;
    },
  };
}

export async function openRedis(encode?: EventEncoder): Promise<Queue> {
  const place = temporaryRedisName();
  const client = new Redis(redis.url);
  onTestFinished(() => client.disconnect());
  return {
    transport: closedAfterTest(new RedisStreamsTransport({ redis: redis.url, stream: () => place, encode })),
    place,
    pattern: 'order.placed',
    consumer: (options) => ({
      strategy: new RedisStreamsServer({
        activeConsumer: false,
        redis: redis.url,
        streams: [place],
        group: 'shipping',
        ...options,
      }),
    }),
    publishRaw: (body) => client.xadd(place, '*', 'data', body),
    async remaining() {
      const [group = []] = (await client.xinfo('GROUPS', place)) as unknown[][];
      const field = (name: string) => group[group.indexOf(name) + 1];
      const unread = await client.xrange(place, `(${field('last-delivered-id')}`, '+');
      return Number(field('pending')) + unread.length;
    },
  };
}

export async function openSqs(): Promise<Queue> {
  const emulator = await startLocalFauxqs();
  const sqs = { ...SQS_ACCOUNT, endpoint: emulator.url };
  const client = new SQSClient(sqs);
  onTestFinished(async () => {
    client.destroy();
    await emulator.stop();
  });
  const { QueueUrl = '' } = await client.send(new CreateQueueCommand({ QueueName: 'orders' }));
  return {
    transport: closedAfterTest(new SqsTransport({ queueUrl: QueueUrl, sqs })),
    place: 'orders',
    pattern: 'order.placed',
    consumer: () => ({ strategy: new SqsServer({ queueUrl: QueueUrl, sqs, waitSeconds: 1 }) }),
    publishRaw: (MessageBody) => client.send(new SendMessageCommand({ QueueUrl, MessageBody })),
    async remaining() {
      const { Attributes = {} } = await client.send(
        new GetQueueAttributesCommand({ QueueUrl, AttributeNames: ['All'] }),
      );
      return Number(Attributes.ApproximateNumberOfMessages) + Number(Attributes.ApproximateNumberOfMessagesNotVisible);
    },
  };
}

/** The servers on which the inbox can withhold an acknowledgement. */
export const BROKERS = [
  { name: 'RabbitMQ', mayLack: rabbitmq.mayLack, open: openRabbitmq },
  { name: 'JetStream', mayLack: nats.mayLack, open: openJetStream },
  { name: 'Redis Streams', mayLack: redis.mayLack, open: openRedis },
  { name: 'SQS', mayLack: false, open: openSqs },
];

export const acknowledge = (context: RmqContext | MessageContext) =>
  'accept' in context ? context.accept() : context.getChannelRef().ack(context.getMessage());
