import { afterAll } from 'vitest';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { installedServer } from '../../support/installed-server.js';
import { type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import {
  httpReceiver,
  httpsReceiverBehindProxy,
  natsStream,
  ownPort,
  type Receiver,
  rabbitmqQueue,
  redisKey,
  sqsQueue,
} from './memory-receivers.js';
import { describeMemory } from './memory-rounds.js';

const node22 = installedServer('node-22');
let kafka: Promise<KafkaCluster> | undefined;
afterAll(async () => (await kafka)?.close());

async function kafkaBroker(): Promise<Receiver> {
  kafka ??= startKafkaCluster({ properties: { 'group.min.session.timeout.ms': 1000 } }).then(async (cluster) => {
    await cluster.createTopics(['order.step']);
    return cluster;
  });
  return { URL: (await kafka).brokers.join(), PLACE: 'shipping' };
}

describeMemory([
  { title: 'HttpTransport with TLS and a proxy', path: 'httpsThroughProxy', receiver: httpsReceiverBehindProxy },
  { title: 'customer webhooks', path: 'webhooks', receiver: httpReceiver },
  { title: 'an inbox route on Express', path: 'express', receiver: ownPort },
  { title: 'an inbox route on Fastify', path: 'fastify', receiver: ownPort },
  { title: 'a background route', path: 'backgroundRoute', receiver: ownPort },
  { title: 'RabbitMQ and golevelup', path: 'golevelup', receiver: rabbitmqQueue, mayLack: rabbitmq.mayLack },
  { title: 'JetStream', path: 'jetStream', receiver: natsStream, mayLack: nats.mayLack },
  { title: 'Redis Streams', path: 'redisStreams', receiver: redisKey, mayLack: redis.mayLack },
  { title: 'a handler without the inbox', path: 'withoutInbox', receiver: redisKey, mayLack: redis.mayLack },
  { title: 'SQS (fauxqs)', path: 'sqs', receiver: sqsQueue },
  { title: 'BullMQ', path: 'bullmq', receiver: redisKey, mayLack: redis.mayLack },
  { title: "ClientProxy and Nest's TCP server", path: 'clientProxy', receiver: ownPort },
  { title: 'a listener without a transaction', path: 'listenerWithoutTransaction' },
  { title: 'a batch listener', path: 'batchListener' },
  { title: 'an isolating batch listener', path: 'isolatingBatchListener' },
  { title: 'a durable handler of the EventBus', path: 'eventBus' },
  { title: "kafkajs and Nest's server", path: 'kafkajs', receiver: kafkaBroker, mayLack: mayLackKafka },
  {
    title: '@platformatic/kafka',
    path: 'platformatic',
    receiver: kafkaBroker,
    mayLack: mayLackKafka || node22.mayLack,
    node: node22.folder,
  },
]);
