import { CreateQueueCommand, SQSClient } from '@aws-sdk/client-sqs';
import { connect } from '@nats-io/transport-node';
import { Redis } from 'ioredis';
import type { Transport } from 'nestjs-transactional-outbox';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { of } from 'rxjs';
import { onTestFinished } from 'vitest';
import { SECRET } from '../../core/inbox/inbox-app.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { startRecordingServer } from '../../support/recording-server.js';
import { temporaryNatsStream, temporaryRedisName } from '../../support/temporary-brokers.js';
import type { CallbackCase, ContextProbe } from './context-probe.js';
import { serveTenants } from './tenants.js';

const MESSAGE = { body: '{}', contentType: 'application/json' };

/** Wraps the callback of one property of the case's type. */
type Watch = ContextProbe['background'];

function transportCase(
  type: string,
  properties: readonly string[],
  create: (watch: Watch) => Transport | Promise<Transport>,
  { mayLack } = { mayLack: false },
): CallbackCase {
  return {
    title: type,
    callbacks: properties.map((property) => `${type}.${property}`),
    mayLack,
    async run(probe) {
      const transport = await create((property, callback) => probe.background(`${type}.${property}`, callback));
      await serveTenants({ outbox: { destinations: { memory: { transport } } } });
    },
  };
}

export const TRANSPORT_CASES: readonly CallbackCase[] = [
  transportCase('Transport', ['attach', 'connect', 'acquireSlot', 'locate', 'publish', 'close'], (watch) => ({
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    attach: watch('attach', () => undefined),
    connect: watch('connect', async () => undefined),
    acquireSlot: watch('acquireSlot', async () => () => undefined),
    locate: watch('locate', async () => ({ label: 'one', host: 'host', maxCallsToHost: 32 })),
    publish: watch('publish', async () => [{ kind: 'delivered' as const }]),
    close: watch('close', async () => undefined),
  })),

  transportCase(
    'MemoryTransportOptions',
    ['respond'],
    (watch) => new MemoryTransport({ respond: watch('respond', () => ({ kind: 'delivered' as const })) }),
  ),

  transportCase(
    'HttpTransportOptions',
    ['url', 'endpoint', 'headers', 'secret', 'encode', 'classify', 'onAttempt', 'lookup'],
    async (watch) => {
      const receiver = await startRecordingServer();
      onTestFinished(() => receiver.close());
      return new HttpTransport({
        url: watch('url', () => receiver.url.replace('127.0.0.1', 'localhost')),
        endpoint: watch('endpoint', () => 'one'),
        headers: watch('headers', () => ({})),
        secret: watch('secret', () => SECRET),
        encode: watch('encode', () => MESSAGE),
        classify: watch('classify', () => undefined),
        onAttempt: watch('onAttempt', () => undefined),
        lookup: watch('lookup', (_name, _options, respond) => respond(null, [{ address: '127.0.0.1', family: 4 }])),
        ssrfGuard: false,
      });
    },
  ),

  transportCase(
    'RedisStreamsTransportOptions',
    ['redis', 'stream', 'encode'],
    (watch) => {
      const name = temporaryRedisName();
      return new RedisStreamsTransport({
        redis: watch('redis', () => new Redis(redis.url)),
        stream: watch('stream', () => name),
        encode: watch('encode', () => MESSAGE),
      });
    },
    redis,
  ),

  transportCase(
    'BullmqTransportOptions',
    ['redis', 'jobName', 'jobOptions', 'encode'],
    (watch) =>
      new BullmqTransport({
        queue: temporaryRedisName(),
        redis: watch('redis', () => new Redis(redis.url)),
        jobName: watch('jobName', () => 'job'),
        jobOptions: watch('jobOptions', () => ({})),
        encode: watch('encode', () => ({})),
      }),
    redis,
  ),

  transportCase(
    'RabbitmqTransportOptions',
    ['topology', 'routingKey', 'encode'],
    async (watch) => {
      const queue = await openRabbitmqQueue();
      onTestFinished(() => queue.close());
      return new RabbitmqTransport({
        url: rabbitmq.url,
        exchange: queue.name,
        topology: watch('topology', (channel) => channel.bindQueue(queue.name, queue.name, '#')),
        routingKey: watch('routingKey', () => 'key'),
        encode: watch('encode', () => MESSAGE),
      });
    },
    rabbitmq,
  ),

  transportCase(
    'NatsTransportOptions',
    ['nats', 'subject', 'encode'],
    async (watch) => {
      const subject = await temporaryNatsStream();
      return new NatsTransport({
        nats: watch('nats', () => connect({ servers: nats.url })),
        subject: watch('subject', () => subject),
        encode: watch('encode', () => MESSAGE),
      });
    },
    nats,
  ),

  transportCase('KafkaTransportOptions', ['kafka', 'topic', 'encode'], (watch) => {
    const succeed = async (): Promise<void> => undefined;
    const producer = { acknowledgesEveryRecord: true, connect: succeed, disconnect: succeed, sendBatch: succeed };
    return new KafkaTransport({
      kafka: watch('kafka', () => producer),
      topic: watch('topic', () => 'orders'),
      encode: watch('encode', () => MESSAGE),
    });
  }),

  transportCase('SqsTransportOptions', ['groupId', 'encode'], async (watch) => {
    const server = await startLocalFauxqs();
    const credentials = { accessKeyId: 'test', secretAccessKey: 'test' };
    const sqs = new SQSClient({ region: 'eu-central-1', endpoint: server.url, credentials });
    onTestFinished(async () => {
      sqs.destroy();
      await server.stop();
    });
    const queue = await sqs.send(new CreateQueueCommand({ QueueName: 'a.fifo', Attributes: { FifoQueue: 'true' } }));
    return new SqsTransport({
      queueUrl: queue.QueueUrl ?? '',
      sqs,
      groupId: watch('groupId', () => 'group'),
      encode: watch('encode', () => MESSAGE),
    });
  }),

  transportCase(
    'ClientProxyTransportOptions',
    ['pattern', 'encode'],
    (watch) =>
      new ClientProxyTransport({
        client: { connect: async () => undefined, emit: () => of(true), send: () => of(true) },
        pattern: watch('pattern', () => 'pattern'),
        encode: watch('encode', ({ envelope }) => ({ id: envelope.id })),
        method: 'emit',
      }),
  ),

  ...(['emit', 'send'] as const).map((method) =>
    transportCase('EmittingClient', ['connect', method], (watch) => {
      const client = {
        connect: watch('connect', async () => undefined),
        emit: watch('emit', () => of(true)),
        send: watch('send', () => of(true)),
      };
      return new ClientProxyTransport({ client, method });
    }),
  ),
];
