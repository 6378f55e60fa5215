import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import { installServer } from './installation.js';
import { KafkaCluster } from './kafka-cluster.js';
import { KafkaNode, type KafkaProperties } from './kafka-node.js';

export interface KafkaOptions {
  /** Default 1. With 3, topics have three replicas and `min.insync.replicas` is 2. */
  readonly brokers?: 1 | 3;
  /** Further listeners of a single broker, such as `SASL_SSL://127.0.0.1:9093`. */
  readonly listeners?: readonly string[];
  /** Overrides of `server.properties`. */
  readonly properties?: KafkaProperties;
}

/** Starts Apache Kafka in KRaft mode on loopback, with its data in a temporary folder. Installs it if necessary. */
export async function startKafka({
  brokers = 1,
  listeners = [],
  properties,
}: KafkaOptions = {}): Promise<KafkaCluster> {
  const jars = await installServer('kafka');
  const folder = await mkdtemp(join(tmpdir(), 'outbox-kafka-'));
  const free: string[] = [];
  while (free.length < 2 * brokers) free.push(`127.0.0.1:${await findFreePort()}`);
  const addresses = free.slice(0, brokers);
  const controllers = free.slice(brokers);
  const nodes = addresses.map((_, id) => new KafkaNode(id, jars, join(folder, String(id))));
  const cluster = new KafkaCluster(addresses, nodes, jars, () => rm(folder, { recursive: true, force: true }));
  const clusterId = randomBytes(16).toString('base64url');
  const propertiesOf = ({ id }: KafkaNode): KafkaProperties => ({
    ...sharedProperties(brokers),
    listeners: [`PLAINTEXT://${addresses[id]}`, `CONTROLLER://${controllers[id]}`, ...listeners].join(),
    'controller.quorum.voters': controllers.map((address, voter) => `${voter}@${address}`).join(','),
    ...properties,
  });
  try {
    await Promise.all(nodes.map((node) => node.format(clusterId, propertiesOf(node))));
    await Promise.all(nodes.map((node) => node.start()));
  } catch (error) {
    await cluster.close();
    throw error;
  }
  return cluster;
}

function sharedProperties(brokers: number): KafkaProperties {
  return {
    'process.roles': 'broker,controller',
    'controller.listener.names': 'CONTROLLER',
    'num.partitions': 3,
    'default.replication.factor': brokers,
    'min.insync.replicas': Math.min(brokers, 2),
    'offsets.topic.num.partitions': 1,
    'offsets.topic.replication.factor': brokers,
    'transaction.state.log.num.partitions': 1,
    'transaction.state.log.replication.factor': brokers,
    'transaction.state.log.min.isr': Math.min(brokers, 2),
    'group.initial.rebalance.delay.ms': 0,
    'group.min.session.timeout.ms': 1000,
    'auto.leader.rebalance.enable': false,
    'initial.broker.registration.timeout.ms': 180_000,
    'log.cleaner.dedupe.buffer.size': 4 * 1024 * 1024,
    'num.network.threads': 1,
    'num.io.threads': 2,
    'background.threads': 2,
  };
}
