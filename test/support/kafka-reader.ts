import { randomUUID } from 'node:crypto';
import { Kafka, type KafkaMessage, logLevel } from 'kafkajs';
import { eventually } from './eventually.js';
import type { KafkaCluster } from './kafka-cluster.js';

export type StoredRecord = KafkaMessage & { readonly partition: number };

/** Passes each record of a topic, from its start, to `onRecord`. Resolves with a function that stops reading. */
export async function followTopic(
  { brokers }: KafkaCluster,
  topic: string,
  onRecord: (record: StoredRecord) => void,
): Promise<() => Promise<void>> {
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { retries: 10 } });
  const consumer = kafka.consumer({ groupId: randomUUID(), maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message, partition }) => onRecord({ ...message, partition }) });
  return () => consumer.disconnect();
}

/** Everything that the topic holds now. */
export async function readTopic(cluster: KafkaCluster, topic: string): Promise<StoredRecord[]> {
  const ends = await cluster.administer((admin) => admin.fetchTopicOffsets(topic));
  const count = ends.reduce((sum, { high }) => sum + Number(high), 0);
  const records = new Map<string, StoredRecord>();
  const stop = await followTopic(cluster, topic, (record) =>
    records.set(`${record.partition} ${record.offset}`, record),
  );
  const check = (): void => {
    if (records.size < count) throw new Error(`Read ${records.size} of ${count} records.`);
  };
  await eventually(check, { timeoutMs: 60_000 }).finally(stop);
  return [...records.values()];
}
