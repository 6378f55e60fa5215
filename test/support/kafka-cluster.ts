import { type KafkaCluster, type KafkaOptions, startKafka } from 'local-servers';
import { installedServer } from './installed-server.js';

export type { KafkaCluster };

export const mayLackKafka = installedServer('kafka').mayLack;

/** For hooks and tests that start JVMs on a loaded machine. */
export const KAFKA_TIMEOUT_MS = 240_000;

/** Starts Apache Kafka with the default topic of orders. */
export async function startKafkaCluster(options?: KafkaOptions): Promise<KafkaCluster> {
  const cluster = await startKafka(options);
  await cluster.createTopics(['outbox.event.order']);
  return cluster;
}
