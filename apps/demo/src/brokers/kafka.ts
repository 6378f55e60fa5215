import { type Admin, Kafka, logLevel } from 'kafkajs';
import { findServer, installServer, startKafka } from 'local-servers';
import type { Cleanup } from '../cleanup.js';
import { BrokerMissingError, type Carrier, placesOf } from './broker.js';
import { startMockCluster } from './kafka-mock-cluster.js';

const HOW_TO_START = [
  'install Java 17 and Maven, and the demo starts Apache Kafka',
  'docker compose up -d kafka, then KAFKA_BROKERS=127.0.0.1:9092',
  'KAFKA_BROKERS=host:port,host:port',
];

/** The cluster that KAFKA_BROKERS names, else a local Apache Kafka, else (without Java) kcat's mock cluster. */
export async function openKafka(prefix: string, cleanup: Cleanup): Promise<Carrier> {
  const given = process.env.KAFKA_BROKERS;
  if (given) return openCluster(given, prefix, cleanup);
  try {
    if (findServer('kafka') === undefined) process.stderr.write('Installing Apache Kafka from Maven Central...\n');
    await installServer('kafka');
  } catch (error) {
    process.stderr.write(`${String(error)}\nTrying the mock cluster of kcat instead.\n`);
    return openMockCluster(prefix, cleanup);
  }
  return openLocalCluster(prefix, cleanup);
}

async function openLocalCluster(prefix: string, cleanup: Cleanup): Promise<Carrier> {
  const starting = startKafka();
  // Registered first, so that an interruption during startup removes the data too. A failed start cleans up itself.
  await cleanup.add('Apache Kafka', async () => (await starting.catch(() => undefined))?.close());
  const cluster = await starting;
  await cluster.createTopics(placesOf(prefix), { partitions: 1 });
  const brokers = cluster.brokers.join();
  return {
    description: `Apache Kafka ${cluster.version}, started at ${brokers}`,
    environment: { BROKER_URL: brokers },
  };
}

async function openCluster(brokers: string, prefix: string, cleanup: Cleanup): Promise<Carrier> {
  const admin = adminOf(brokers);
  await admin.connect().catch((error: unknown) => {
    throw new BrokerMissingError('Kafka', brokers, HOW_TO_START, error);
  });
  await cleanup.add('the connection to Kafka', () => admin.disconnect());
  // KafkaJS's wait for leaders fails on KRaft clusters. The applications wait for new topics themselves.
  await admin.createTopics({ topics: placesOf(prefix).map((topic) => ({ topic })), waitForLeaders: false });
  await cleanup.add(`the topics ${prefix}-* in Kafka`, () => admin.deleteTopics({ topics: placesOf(prefix) }));
  // Nest puts `-server` behind the name that the consumer gives.
  await cleanup.add(`the group ${prefix} in Kafka`, async () => void (await admin.deleteGroups([`${prefix}-server`])));
  return { description: `Kafka, at ${brokers}`, environment: { BROKER_URL: brokers } };
}

async function openMockCluster(prefix: string, cleanup: Cleanup): Promise<Carrier> {
  const brokers = await startMockCluster(cleanup, HOW_TO_START);
  const admin = adminOf(brokers);
  await admin.connect();
  await admin.fetchTopicMetadata({ topics: placesOf(prefix) }); // makes them
  await admin.disconnect();
  return {
    description: `Kafka, the mock cluster of librdkafka, started with kcat at ${brokers}`,
    environment: { BROKER_URL: brokers },
  };
}

function adminOf(brokers: string): Admin {
  const client = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.NOTHING, retry: { retries: 1 } });
  return client.admin();
}
