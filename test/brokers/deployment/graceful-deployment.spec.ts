import { SQS } from '@aws-sdk/client-sqs';
import { Kafka, logLevel } from 'kafkajs';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { describe, it, onTestFinished } from 'vitest';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { KAFKA_TIMEOUT_MS, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { mayLackElasticmq, startElasticmq } from '../../support/sqs-emulators.js';
import { openJetStream, openRedis } from '../settlement/queues.js';
import { closedAfterTest, SQS_ACCOUNT } from '../shared/server-harness.js';
import { expectOrderedHandover, openSingleActiveQueue, RABBITMQ_CONSUMERS } from './deployment.js';

describe('after SIGTERM, the standby continues a backlog in order', { timeout: KAFKA_TIMEOUT_MS }, () => {
  describe.skipIf(rabbitmq.mayLack)('on RabbitMQ', () => {
    it.each(RABBITMQ_CONSUMERS)('with $name', async ({ kind, options }) => {
      await expectOrderedHandover({ kind, ...(await openSingleActiveQueue(rabbitmq.url, 'quorum', options)) });
    });

    it('if the program calls close(), and does not declare its queue', async () => {
      const queue = await openSingleActiveQueue(rabbitmq.url, 'quorum', { gracefulShutdown: true, noAssert: true });
      await expectOrderedHandover({ kind: 'rabbitmq', closes: true, ...queue });
    });
  });

  it.skipIf(redis.mayLack)('on Redis Streams', async () => {
    const { transport, place } = await openRedis();
    const options = { redis: redis.url, streams: [place], group: 'shipping', activeConsumer: true };
    await expectOrderedHandover({ kind: 'redis', transport, options });
  });

  it.skipIf(nats.mayLack)('on JetStream', async () => {
    const { transport, prefix } = await openJetStream();
    const options = { nats: nats.url, stream: prefix, durable: 'shipping', activeConsumer: true };
    await expectOrderedHandover({ kind: 'jetstream', transport, options });
  });

  it.skipIf(mayLackElasticmq)('on an SQS FIFO queue', async () => {
    const emulator = await startElasticmq();
    onTestFinished(() => emulator.stop());
    const sqs = { ...SQS_ACCOUNT, endpoint: emulator.url };
    const client = new SQS(sqs);
    const { QueueUrl = '' } = await client.createQueue({ QueueName: 'orders.fifo', Attributes: { FifoQueue: 'true' } });
    client.destroy();
    const transport = closedAfterTest(new SqsTransport({ queueUrl: QueueUrl, sqs }));
    // The abandoned long poll of the closing process can still hide messages for this long.
    const options = { queueUrl: QueueUrl, sqs, visibilitySeconds: 5, waitSeconds: 1 };
    await expectOrderedHandover({ kind: 'sqs', transport, options });
  });

  it.skipIf(mayLackKafka)('on Kafka', async () => {
    const { brokers } = closedAfterTest(await startKafkaCluster());
    const client = new Kafka({ brokers: [...brokers], logLevel: logLevel.NOTHING });
    const transport = closedAfterTest(new KafkaTransport({ kafka: () => client.producer() }));
    const consumer = { groupId: 'shipping', heartbeatInterval: 500, maxWaitTimeInMs: 500 };
    const options = {
      client: { brokers, logLevel: logLevel.NOTHING },
      consumer,
      run: { autoCommit: false },
      gracePeriod: 10_000,
    };
    await expectOrderedHandover({ kind: 'kafka', transport, options });
  });
});
