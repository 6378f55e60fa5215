import { randomUUID } from 'node:crypto';
import { MessagePattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { Kafka, logLevel } from 'kafkajs';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { controller, inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { closedAfterTest } from '../shared/server-harness.js';

const PATIENT = { timeout: 60_000 };

describe.skipIf(mayLackKafka)('a @MessagePattern inbox handler on Kafka', { timeout: KAFKA_TIMEOUT_MS }, () => {
  let cluster: KafkaCluster;
  beforeAll(async () => {
    cluster = await startKafkaCluster({});
  }, KAFKA_TIMEOUT_MS);
  afterAll(() => cluster?.close());

  const client = () => ({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });
  const consumerOf = (groupId: string): MicroserviceOptions => ({
    transport: Transport.KAFKA,
    options: { client: client(), consumer: { groupId, maxWaitTimeInMs: 50 }, run: { autoCommit: false } },
  });
  const offsetsOf = ({ work }: ReturnType<typeof controller>): string[] =>
    work.mock.calls.map(([context]) => context.getMessage().offset);

  /** A topic that has two events. */
  async function openTopic(topic: string = randomUUID()) {
    await cluster.createTopics([topic], { partitions: 1 });
    const transport = closedAfterTest(new KafkaTransport({ kafka: client(), topic: () => topic }));
    for (const _ of [1, 2]) await publish({ transport });
    return { topic, transport };
  }

  it("reads a new topic from its start, and another from the group's committed offset", async () => {
    const [fresh, known] = [await openTopic(), await openTopic()];
    const admin = new Kafka(client()).admin();
    await admin.connect();
    const partitions = [{ partition: 0, offset: '1' }];
    await admin.setOffsets({ groupId: `${known.topic}-server`, topic: known.topic, partitions });
    await admin.disconnect();
    const controllers = [fresh, known].map(({ topic }, index) => inboxController(`c${index}`, MessagePattern(topic)));
    await startConsumer(consumerOf(known.topic), controllers);
    await expect.poll(() => controllers.map(offsetsOf), PATIENT).toEqual([['0', '1'], ['1']]);
  });

  it('gives no history to a handler without the inbox', async () => {
    const prefix = randomUUID();
    const [own, matched] = [await openTopic(`${prefix}.own`), await openTopic(`${prefix}.matched`)];
    const [shared, separate] = [await openTopic(), await openTopic()];
    const shipping = inboxController('shipping', MessagePattern(new RegExp(`^${prefix}\\.`)));
    const topics = [matched, shared, separate];
    const others = topics.map(({ topic }) => controller('Metrics', on(topic)));
    await startConsumer(consumerOf(own.topic), [
      shipping,
      inboxController('audit', MessagePattern(shared.topic)),
      ...others,
    ]);
    await expect.poll(() => offsetsOf(shipping), PATIENT).toEqual(['0', '1']);
    for (const topic of topics) await publish(topic);
    await expect.poll(() => others.map(offsetsOf), PATIENT).toEqual([['2'], ['2'], ['2']]);
  });
});
