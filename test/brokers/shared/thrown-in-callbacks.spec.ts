import { ClientKafka } from '@nestjs/microservices';
import {
  DestinationUnavailableError,
  NonRetryableError,
  type OutgoingEvent,
  type PublishOutcome,
  RetryLaterError,
  type Transport,
} from 'nestjs-transactional-outbox';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { type KafkaProducer, KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { describe, expect, it } from 'vitest';
import { outgoingEvent } from '../../core/transport/transport-events.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { createRetry } from '../../support/kafkajs-internals.js';
import { temporaryRedisName } from '../../support/temporary-brokers.js';

interface Callback {
  readonly name: string;
  readonly mayLack?: boolean;
  open(fail: () => never): Transport;
}

const idle = async (): Promise<void> => undefined;
const producer = (sendBatch: KafkaProducer['sendBatch'] = idle): KafkaProducer => ({
  connect: idle,
  disconnect: idle,
  sendBatch,
});
const kafkaClient = (): ClientKafka => Object.assign(new ClientKafka({}), { connect: idle });
/** No request is made, because no event can be encoded. */
const SQS = { queueUrl: 'http://127.0.0.1/000000000000/orders.fifo', sqs: { region: 'eu-central-1' } };

const CALLBACKS: readonly Callback[] = [
  { name: 'encode', open: (encode) => new KafkaTransport({ kafka: producer, encode }) },
  { name: 'topic', open: (topic) => new KafkaTransport({ kafka: producer, topic }) },
  {
    name: 'a partitioner, whose error KafkaJS wraps',
    open: (fail) =>
      new KafkaTransport({
        kafka: () => producer(() => createRetry({ retries: 0, initialRetryTime: 1 })(async () => fail())),
      }),
  },
  { name: 'pattern', open: (pattern) => new ClientProxyTransport({ client: kafkaClient(), pattern }) },
  {
    name: 'the serializer of a client',
    open: (fail) => new ClientProxyTransport({ client: { connect: idle, emit: fail, send: fail }, method: 'emit' }),
  },
  { name: 'groupId', open: (groupId) => new SqsTransport({ ...SQS, groupId }) },
  { name: 'subject', mayLack: nats.mayLack, open: (subject) => new NatsTransport({ nats: nats.url, subject }) },
  {
    name: 'routingKey',
    mayLack: rabbitmq.mayLack,
    open: (routingKey) =>
      new RabbitmqTransport({ url: rabbitmq.url, exchange: 'amq.topic', routingKey, format: 'cloudevents' }),
  },
  { name: 'stream', mayLack: redis.mayLack, open: (stream) => new RedisStreamsTransport({ redis: redis.url, stream }) },
  {
    name: 'jobName',
    mayLack: redis.mayLack,
    open: (jobName) => new BullmqTransport({ redis: redis.url, queue: temporaryRedisName(), jobName }),
  },
  {
    name: 'jobOptions',
    mayLack: redis.mayLack,
    open: (jobOptions) => new BullmqTransport({ redis: redis.url, queue: temporaryRedisName(), jobOptions }),
  },
  { name: 'respond', open: (respond) => new MemoryTransport({ respond }) },
  { name: 'an asynchronous respond callback', open: (fail) => new MemoryTransport({ respond: async () => fail() }) },
];

describe.each(CALLBACKS)('an error thrown in $name', ({ open, mayLack = false }) => {
  it.skipIf(mayLack).each([
    [new NonRetryableError('deleted'), { kind: 'dead', error: expect.stringContaining('deleted') }],
    [new RetryLaterError('soon', 250), { kind: 'defer', reason: expect.stringContaining('soon'), delayMs: 250 }],
    [new DestinationUnavailableError('down'), { kind: 'unreachable', error: expect.stringContaining('down') }],
  ])('determines the outcome if it is %s', async (error, expected) => {
    const transport = open(() => raise(error));

    const [outcome] = await publish(transport, [outgoingEvent()]);

    expect(outcome).toMatchObject(expected);
  });
});

describe('a NonRetryableError for one event of a batch', () => {
  const deleted = new NonRetryableError('deleted');
  const batch = (): OutgoingEvent[] => [
    outgoingEvent({ aggregateId: 'a', sequence: 1n, payload: 'deleted' }),
    outgoingEvent({ aggregateId: 'a', sequence: 2n }),
    outgoingEvent(),
  ];
  const rejectDeleted: KafkaProducer['sendBatch'] = async ({ topicMessages }) => {
    const messages = topicMessages.flatMap((topic) => topic.messages);
    if (messages.some(({ value }) => value.includes('deleted'))) throw deleted;
  };

  it.each([
    {
      name: 'respond',
      transport: new MemoryTransport({
        respond: ({ envelope }) => (envelope.payload === 'deleted' ? raise(deleted) : { kind: 'delivered' }),
      }),
    },
    { name: 'a Kafka producer', transport: new KafkaTransport({ kafka: () => producer(rejectDeleted) }) },
  ])(
    'holds back only its aggregate when it is thrown in $name, and the other events are delivered',
    async ({ transport }) => {
      const outcomes = await publish(transport, batch());

      expect(outcomes.map(({ kind }) => kind)).toEqual(['dead', 'held', 'delivered']);
    },
  );
});

it('a bug in the pattern function of a Kafka client is not mistaken for an outage', async () => {
  const transport = new ClientProxyTransport({ client: kafkaClient(), pattern: () => raise(new TypeError('a bug')) });

  expect(await publish(transport, [outgoingEvent()])).toEqual([
    { kind: 'retry', error: 'the "pattern" function threw: TypeError: a bug' },
  ]);
});

function publish(transport: Transport, batch: readonly OutgoingEvent[]): Promise<readonly PublishOutcome[]> {
  return transport.publish(batch, new AbortController().signal).finally(() => transport.close?.());
}

function raise(error: Error): never {
  throw error;
}
