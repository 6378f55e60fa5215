import { randomUUID } from 'node:crypto';
import { SQS } from '@aws-sdk/client-sqs';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { Redis } from 'ioredis';
import { startKafka } from 'local-servers';
import type { Transport } from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { closedAfterTest, SQS_ACCOUNT } from '../../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { nats, redis } from '../../support/brokers.js';
import { startChild } from '../../support/child-process.js';
import { installedServer } from '../../support/installed-server.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { createShippingDatabase } from '../../support/shipping-effects.js';
import { mayLackElasticmq, startElasticmq } from '../../support/sqs-emulators.js';

const CONSUMER = new URL('../../processes/bundled/crash-on-message.js', import.meta.url);
const EVENTS = 20;
/** More than RabbitMQ's default limit allows. */
const MAX_DEATHS = 24;

interface Queue {
  readonly broker: string;
  readonly transport: Transport;
  readonly options: object;
}

/** Publishes 20 events and restarts the consumer whenever it dies, until every event is applied or parked. */
async function consume({ broker, transport, options }: Queue, { culprits = [1], isOrdered = false } = {}) {
  const database = await createShippingDatabase();
  onTestFinished(() => database.drop());
  closedAfterTest(transport);
  for (let step = 1; step <= EVENTS; step += 1) {
    const position = isOrdered ? { aggregateId: 'one', sequence: BigInt(step) } : {};
    const event = outgoingEvent({ payload: { step, kills: culprits.includes(step) }, ...position });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
  }
  const read = async () => {
    const effects = await database.query<{ step: number }>('select step from effects order by id');
    const failed = await database.query<{ body: Buffer | null }>('select body from processed_events_failed');
    const parked = failed.flatMap(({ body }) => (body === null ? [] : Number(/"step":(\d+)/.exec(String(body))?.[1])));
    return {
      applied: effects.map(({ step }) => step),
      parked: ascending(parked),
      marks: failed.length - parked.length,
    };
  };
  const readIfDone = async () => {
    const state = await read();
    return state.applied.length + state.parked.length === EVENTS && state.marks === 0 ? state : undefined;
  };
  for (let deaths = 0; deaths <= MAX_DEATHS; deaths += 1) {
    const env = { BROKER: broker, DATABASE: database.url, OPTIONS: JSON.stringify(options) };
    const child = startChild(CONSUMER, { env });
    onTestFinished(() => child.kill('SIGKILL'));
    let hasDied = false;
    void child.exited.then(() => {
      hasDied = true;
    });
    const outcome = await vi.waitUntil(async () => (hasDied ? 'died' : readIfDone()), { timeout: 45_000 });
    await child.kill('SIGKILL');
    // Do not read again: this kill can leave a mark on a message that is applied but not yet acknowledged.
    if (outcome !== 'died') return { ...outcome, deaths, log: child.lines.join('\n') };
    expect(await child.exited, child.lines.join('\n')).toBeUndefined();
  }
  return { ...(await read()), deaths: MAX_DEATHS, log: '' };
}

const ascending = (steps: number[]) => steps.toSorted((one, other) => one - other);
const allBut = (...steps: number[]) =>
  Array.from({ length: EVENTS }, (_, index) => index + 1).filter((step) => !steps.includes(step));

async function expectOnlyTheCulpritIsParked(queue: Queue) {
  const { applied, parked, deaths, log } = await consume(queue, { culprits: [2] });
  expect({ applied: ascending(applied), parked }).toEqual({ applied: allBut(2), parked: [2] });
  expect(deaths).toBe(3);
  expect(log).toMatch(/a process seems to have ended while it handled this message.*message="[\da-f-]{36}" times=2/);
}

describe('a message that kills the process', { timeout: 180_000 }, () => {
  describe.skipIf(rabbitmq4.mayLack)('on RabbitMQ 4', () => {
    let server: RabbitmqServer;
    beforeAll(async () => {
      server = await startRabbitmqServer('4');
    }, 120_000);
    afterAll(() => server.stop());

    async function openQueue(type = 'quorum'): Promise<Queue> {
      const queueOptions = { durable: true, arguments: { 'x-queue-type': type, 'x-single-active-consumer': true } };
      const { name } = closedAfterTest(await openRabbitmqQueue(queueOptions, server.url));
      return {
        broker: 'rabbitmq',
        transport: new RabbitmqTransport({ url: server.url, exchange: name, format: 'cloudevents' }),
        options: { urls: [server.url], queue: name, queueOptions, noAck: false, prefetchCount: EVENTS },
      };
    }

    it.each(['quorum', 'classic'])('is parked from a %s queue, and the other messages are applied', async (type) => {
      await expectOnlyTheCulpritIsParked(await openQueue(type));
    });

    it('is parked, and the later events of its aggregate wait behind it', async () => {
      const { applied, parked, deaths } = await consume(await openQueue(), { culprits: [2], isOrdered: true });
      expect({ applied, parked, deaths }).toEqual({ applied: [1], parked: allBut(1), deaths: 3 });
    });

    it.each([false, true])(
      'no message is lost when the crashes outnumber the delivery limit (ordered: %s)',
      async (isOrdered) => {
        const culprits = allBut(1, 10, 20);
        const { applied, parked } = await consume(await openQueue(), { culprits, isOrdered });
        expect(ascending([...applied, ...parked])).toEqual(allBut());
      },
    );
  });

  it.skipIf(nats.mayLack)(
    'is parked on JetStream with a max_deliver of 10, and the other messages are applied',
    async () => {
      const stream = `test-${randomUUID()}`;
      const manager = await jetstreamManager(closedAfterTest(await connect({ servers: nats.url })));
      await manager.streams.add({ name: stream, subjects: [stream], storage: 'memory' });
      onTestFinished(async () => void (await manager.streams.delete(stream)));
      const durable = { durable_name: 'shipping', ack_wait: nanos(1500), max_deliver: 10 };
      await manager.consumers.add(stream, { ...durable, ack_policy: 'explicit' });
      await expectOnlyTheCulpritIsParked({
        broker: 'jetstream',
        transport: new NatsTransport({ nats: nats.url, subject: () => stream }),
        options: { nats: nats.url, stream, durable: 'shipping', concurrency: EVENTS, activeConsumer: false },
      });
    },
  );

  it.skipIf(mayLackElasticmq)(
    'is parked on SQS (ElasticMQ) with a maxReceiveCount of 4, and the other messages are applied',
    async () => {
      const server = await startElasticmq();
      onTestFinished(() => server.stop());
      const sqs = { ...SQS_ACCOUNT, endpoint: server.url };
      const client = new SQS(sqs);
      const { QueueUrl } = await client.createQueue({ QueueName: 'dead' });
      const { Attributes } = await client.getQueueAttributes({ QueueUrl, AttributeNames: ['QueueArn'] });
      const RedrivePolicy = JSON.stringify({ deadLetterTargetArn: Attributes?.QueueArn, maxReceiveCount: 4 });
      const queue = await client.createQueue({ QueueName: 'shipping', Attributes: { RedrivePolicy } });
      client.destroy();
      const options = { queueUrl: queue.QueueUrl ?? '', sqs };
      await expectOnlyTheCulpritIsParked({
        broker: 'sqs',
        transport: new SqsTransport(options),
        options: { ...options, waitSeconds: 1, visibilitySeconds: 3 },
      });
    },
  );

  it.skipIf(redis.mayLack).each([false, true])(
    'is parked on Redis Streams, and the other messages are applied (activeConsumer: %s)',
    async (activeConsumer) => {
      const stream = `test-${randomUUID()}`;
      onTestFinished(async () => {
        const client = new Redis(redis.url);
        await client.del(stream);
        client.disconnect();
      });
      await expectOnlyTheCulpritIsParked({
        broker: 'redis-streams',
        transport: new RedisStreamsTransport({ redis: redis.url, stream: () => stream }),
        options: { redis: redis.url, streams: [stream], group: 'shipping', takeOverAfterMs: 1000, activeConsumer },
      });
    },
  );

  it.skipIf(installedServer('kafka').mayLack)('is parked on Kafka, and does not block its partition', async () => {
    const cluster = closedAfterTest(await startKafka());
    await cluster.createTopics(['outbox.event.order', 'order.placed'], { partitions: 1 });
    const client = { brokers: [...cluster.brokers], logLevel: 0 };
    const consumer = { groupId: 'shipping', sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 100 };
    await expectOnlyTheCulpritIsParked({
      broker: 'kafka',
      transport: new KafkaTransport({ kafka: client }),
      options: { client, consumer, run: { autoCommit: false } },
    });
  });
});
