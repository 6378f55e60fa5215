import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { Admin, PartitionMetadata } from 'kafkajs';
import { runJava } from './java-process.js';
import type { KafkaNode, KafkaProperties } from './kafka-node.js';

const DEADLINE_MS = 120_000;

export interface TopicOptions {
  /** Default 3. */
  readonly partitions?: number;
  readonly config?: KafkaProperties;
}

/** A running local cluster, and what an operator does to it. */
export class KafkaCluster {
  /** @param brokers `host:port` of each node, indexed by node id. */
  constructor(
    readonly brokers: string[],
    readonly nodes: readonly KafkaNode[],
    private readonly jars: string,
    private readonly removeData: () => Promise<void>,
  ) {}

  get version(): string {
    return /kafka-clients-([\d.]+)\.jar/.exec(readdirSync(this.jars).join())?.[1] ?? 'unknown';
  }

  /** Resolves when the leaders serve every partition. Existing topics are kept. */
  async createTopics(names: readonly string[], { partitions = 3, config = {} }: TopicOptions = {}): Promise<void> {
    const configEntries = Object.entries(config).map(([name, value]) => ({ name, value: String(value) }));
    const topics = names.map((topic) => ({ topic, numPartitions: partitions, configEntries }));
    await this.administer(async (admin) => {
      await admin.createTopics({ topics, waitForLeaders: false });
      for (const topic of names) await admin.fetchTopicOffsets(topic);
    });
  }

  leaderOf(topic: string, partition: number): Promise<KafkaNode> {
    return this.administer(async (admin) => {
      const node = this.nodes[(await describePartition(admin, topic, partition)).leader];
      if (node === undefined) throw new Error(`${topic}-${partition} has no leader.`);
      return node;
    });
  }

  /** Makes the next node the preferred replica of a partition, then runs a leader election. */
  async moveLeader(topic: string, partition: number): Promise<void> {
    const previous = await this.leaderOf(topic, partition);
    const replicas = this.nodes.map(({ id }) => (previous.id + 1 + id) % this.nodes.length);
    const target = ['--bootstrap-server', this.brokers.join(), '--topic', topic, '--partition', String(partition)];
    await this.administer(async (admin) => {
      await admin.alterPartitionReassignments({ topics: [{ topic, partitionAssignment: [{ partition, replicas }] }] });
      await runJava(this.jars, [
        'org.apache.kafka.tools.LeaderElectionCommand',
        '--election-type=preferred',
        ...target,
      ]);
    });
    await this.administer(async (admin) => {
      const { leader } = await describePartition(admin, topic, partition);
      if (leader === previous.id) throw new Error(`The leader of ${topic}-${partition} has not moved.`);
    });
  }

  /** Resolves when no partition is under-replicated, as an operator checks before restarting the next broker. */
  waitUntilInSync(): Promise<void> {
    return this.administer(async (admin) => {
      const { topics } = await admin.fetchTopicMetadata();
      const behind = topics.find(({ partitions }) => partitions.some((one) => one.isr.length < one.replicas.length));
      if (behind !== undefined) throw new Error(`${behind.name} is under-replicated.`);
    });
  }

  /** Repeats `task` until it succeeds, for at most two minutes. Each attempt has a new client, and so fresh metadata. */
  async administer<T>(task: (admin: Admin) => Promise<T>): Promise<T> {
    const { Kafka, logLevel } = await import('kafkajs');
    const retry = { retries: this.brokers.length, initialRetryTime: 50 };
    const deadline = AbortSignal.timeout(DEADLINE_MS);
    for (;;) {
      const admin = new Kafka({ brokers: this.brokers, logLevel: logLevel.NOTHING, retry }).admin();
      try {
        await admin.connect();
        return await task(admin);
      } catch (error) {
        if (deadline.aborted) throw error;
      } finally {
        await admin.disconnect();
      }
      await delay(200);
    }
  }

  /** Kills the brokers and deletes their data. */
  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    await this.removeData();
  }
}

async function describePartition(admin: Admin, topic: string, partition: number): Promise<PartitionMetadata> {
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
  const found = topics[0]?.partitions.find(({ partitionId }) => partitionId === partition);
  if (found === undefined) throw new Error(`${topic}-${partition} does not exist.`);
  return found;
}
