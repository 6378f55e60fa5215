import { randomUUID } from 'node:crypto';
import { SQS } from '@aws-sdk/client-sqs';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { type MicroserviceOptions, Transport as NestTransport } from '@nestjs/microservices';
import { Redis } from 'ioredis';
import { startKafka } from 'local-servers';
import { CloudEventDeserializer, type Transport } from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { onTestFinished } from 'vitest';
import { closedAfterTest, SQS_ACCOUNT } from '../../../brokers/shared/server-harness.js';
import { nats, rabbitmq, redis } from '../../../support/brokers.js';
import { installedServer } from '../../../support/installed-server.js';
import { openRabbitmqQueue } from '../../../support/rabbitmq-queue.js';
import { mayLackElasticmq, startElasticmq } from '../../../support/sqs-emulators.js';

/** A queue, stream or topic that exists until the test ends. */
export interface Queue {
  readonly url: string;
  /** Set on Redis. */
  readonly name?: string;
  readonly transport: Transport;
  consumer(options?: {
    url?: string;
    concurrency?: number;
    activeConsumer?: boolean;
    stalledAfterMs?: number;
    takeOverAfterMs?: number;
    consumer?: string;
  }): MicroserviceOptions;
}

export interface Broker {
  readonly name: string;
  readonly mayLack: boolean;
  open(): Promise<Queue>;
}

/** The same broker with events whose class leaves `ordered` unset: they keep their order, and have no sequence. */
export function withoutSequences(broker: Broker): Broker {
  return {
    ...broker,
    name: `${broker.name} without sequences`,
    async open() {
      const queue = await broker.open();
      const publish: Transport['publish'] = (batch, signal) =>
        queue.transport.publish(
          batch.map(({ envelope: { sequence, ...envelope }, ...event }) => ({
            ...event,
            envelope: { ...envelope, sequence: undefined, ...(sequence !== undefined && { isOrdered: true }) },
          })),
          signal,
        );
      return { ...queue, transport: { capabilities: queue.transport.capabilities, publish } };
    },
  };
}

export const RABBITMQ: Broker = {
  name: 'RabbitMQ',
  mayLack: rabbitmq.mayLack,
  async open() {
    const queueOptions = { durable: true, arguments: { 'x-queue-type': 'quorum', 'x-single-active-consumer': true } };
    const { name } = closedAfterTest(await openRabbitmqQueue(queueOptions));
    const options = { queue: name, queueOptions, noAck: false, prefetchCount: 20 };
    return {
      url: rabbitmq.url,
      transport: closedAfterTest(new RabbitmqTransport({ url: rabbitmq.url, exchange: name, format: 'cloudevents' })),
      consumer: ({ url = rabbitmq.url } = {}) => ({
        transport: NestTransport.RMQ,
        options: { ...options, urls: [url], deserializer: new CloudEventDeserializer() },
      }),
    };
  },
};

export const REDIS: Broker = {
  name: 'Redis Streams',
  mayLack: redis.mayLack,
  async open() {
    const stream = `test-${randomUUID()}`;
    onTestFinished(async () => {
      const client = new Redis(redis.url);
      await client.del(stream);
      client.disconnect();
    });
    const settings = { streams: [stream], group: 'ledger', takeOverAfterMs: 2000, activeConsumer: false };
    return {
      url: redis.url,
      name: stream,
      transport: closedAfterTest(new RedisStreamsTransport({ redis: redis.url, stream: () => stream })),
      consumer: ({ url = redis.url, ...options } = {}) => ({
        strategy: new RedisStreamsServer({ redis: url, ...settings, ...options }),
      }),
    };
  },
};

export const JETSTREAM: Broker = {
  name: 'JetStream',
  mayLack: nats.mayLack,
  async open() {
    const stream = `test-${randomUUID()}`;
    const { streams } = await jetstreamManager(closedAfterTest(await connect({ servers: nats.url })));
    await streams.add({ name: stream, subjects: [stream], storage: 'memory' });
    onTestFinished(async () => {
      for await (const name of streams.names()) if (name.startsWith(stream)) await streams.delete(name);
    });
    return {
      url: nats.url,
      transport: closedAfterTest(new NatsTransport({ nats: nats.url, subject: () => stream })),
      consumer: ({ url = nats.url, ...options } = {}) => ({
        strategy: new JetStreamServer({
          nats: url,
          stream,
          durable: 'ledger',
          ackWaitMs: 2000,
          activeConsumer: false,
          ...options,
        }),
      }),
    };
  },
};

export const SQS_FIFO: Broker = {
  name: 'SQS FIFO (ElasticMQ)',
  mayLack: mayLackElasticmq,
  async open() {
    const server = await startElasticmq();
    onTestFinished(() => server.stop());
    const sqs = { ...SQS_ACCOUNT, endpoint: server.url };
    const client = new SQS(sqs);
    const queue = await client.createQueue({ QueueName: 'ledger.fifo', Attributes: { FifoQueue: 'true' } });
    client.destroy();
    const options = { queueUrl: queue.QueueUrl ?? '', sqs };
    return {
      url: server.url,
      transport: closedAfterTest(new SqsTransport(options)),
      consumer: () => ({ strategy: new SqsServer({ ...options, waitSeconds: 1, visibilitySeconds: 3 }) }),
    };
  },
};

export const KAFKA: Broker = {
  name: 'Kafka',
  mayLack: installedServer('kafka').mayLack,
  async open() {
    const cluster = closedAfterTest(await startKafka());
    await cluster.createTopics(['outbox.event.order', 'order.placed'], { partitions: 4 });
    const client = { brokers: [...cluster.brokers], logLevel: 0 };
    return {
      url: cluster.brokers.join(),
      transport: closedAfterTest(new KafkaTransport({ kafka: client })),
      consumer: () => ({
        transport: NestTransport.KAFKA,
        options: {
          client,
          consumer: { groupId: 'ledger', heartbeatInterval: 300, maxWaitTimeInMs: 100 },
          run: { autoCommit: false, partitionsConsumedConcurrently: 4 },
        },
      }),
    };
  },
};
