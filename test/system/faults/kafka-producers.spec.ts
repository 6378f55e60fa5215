import { randomUUID } from 'node:crypto';
import { ClientKafka } from '@nestjs/microservices';
import { Kafka, type KafkaConfig, logLevel } from 'kafkajs';
import type { OutgoingEvent, Transport } from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { KafkaTransport, type KafkaTransportOptions } from 'nestjs-transactional-outbox/kafka';
import { platformaticProducer } from 'nestjs-transactional-outbox/kafka/platformatic';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { eventually } from '../../support/eventually.js';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { readTopic } from '../../support/kafka-reader.js';
import { KafkaWire } from '../../support/kafka-wire.js';

type Config = KafkaConfig & { brokers: string[] };
type Open = (config: Config, topic: string) => Transport;

const withProducer =
  (kafka: (config: Config) => KafkaTransportOptions['kafka']): Open =>
  (config, topic) =>
    new KafkaTransport({ kafka: kafka(config), topic: () => topic });

const withClientKafka =
  (options: ConstructorParameters<typeof ClientKafka>[0]): Open =>
  (config, topic) => {
    const client = new ClientKafka({ client: config, producerOnlyMode: true, ...options });
    onTestFinished(() => client.close());
    return new ClientProxyTransport({ client, pattern: () => topic });
  };

const KAFKAJS = Object.entries({
  'the default producer': withProducer((config) => config),
  "a user's producer": withProducer((config) => () => new Kafka(config).producer()),
  "a user's idempotent producer": withProducer((config) => () => new Kafka(config).producer({ idempotent: true })),
  'an idempotent producer that is returned again': withProducer((config) => {
    const producer = new Kafka(config).producer({ idempotent: true, retry: { retries: 1 } });
    return () => producer;
  }),
  'a wrapper that copies the messages': withProducer((config) => () => {
    const { connect, disconnect, sendBatch } = new Kafka(config).producer({ idempotent: true });
    return {
      connect,
      disconnect,
      sendBatch: ({ topicMessages }) =>
        sendBatch({ topicMessages: topicMessages.map(({ topic, messages }) => ({ topic, messages: [...messages] })) }),
    };
  }),
  'an idempotent ClientKafka': withClientKafka({ producer: { idempotent: true, retry: { retries: 1 } } }),
});
const platformatic = withProducer(({ brokers }) =>
  platformaticProducer({ clientId: 'test', bootstrapBrokers: brokers }),
);
const ALL = [...KAFKAJS, ['@platformatic/kafka', platformatic] as const];

describe.skipIf(mayLackKafka)('publishing to three Kafka brokers', { timeout: KAFKA_TIMEOUT_MS }, () => {
  let cluster: KafkaCluster;
  beforeAll(async () => {
    cluster = await startKafkaCluster({ brokers: 3 });
  }, KAFKA_TIMEOUT_MS);
  afterAll(() => cluster?.close());
  beforeAll(provideWithResolvers);

  it('every delivered event is stored after a leader has moved, with each kind of producer', async () => {
    const topic = await createTopic(3);
    const sides = [];
    for (const [name, open] of ALL) sides.push({ name, ...(await warmUp(open, topic)), events: newEvents(30) });
    await cluster.moveLeader(topic, 0);
    for (const { transport, events } of sides) await deliver(transport, events);
    for (const { name, events } of sides) expect.soft(await countStored(topic, events), name).toBe(30);
  });

  describe.each(KAFKAJS)('after NOT_ENOUGH_REPLICAS_AFTER_APPEND, %s', (_, open) => {
    it('stores both of two concurrent events', async () => {
      const topic = await createTopic(1);
      const { transport, wire } = await warmUp(open, topic);
      const events = newEvents(2);
      wire.failuresAfterAppend = 1;
      await Promise.all(events.map((event) => deliver(transport, [event])));
      expect(wire.failuresAfterAppend).toBe(0);
      expect(await countStored(topic, events)).toBe(2);
    });

    it('stores the event that follows a failed one', async () => {
      const topic = await createTopic(1);
      const { transport, wire } = await warmUp(open, topic);
      wire.failuresAfterAppend = 2;
      await publishOne(transport);
      const events = newEvents(1);
      await deliver(transport, events);
      expect(await countStored(topic, events)).toBe(1);
    });
  });

  it.each([0, 1])('a ClientKafka with acks=%i waits for all in-sync replicas', async (acks) => {
    const { wire } = await warmUp(withClientKafka({ send: { acks } }), await createTopic(1));
    expect(new Set(wire.acks)).toEqual(new Set([-1]));
  });

  it.each(ALL)('%s publishes to a topic that Kafka creates on first use', async (_, open) => {
    await warmUp(open, randomUUID());
  });

  it('KafkaJS and @platformatic/kafka put a key into the same partition', async () => {
    const topic = await createTopic(3);
    for (const open of [withProducer((config) => config), platformatic])
      await deliver((await warmUp(open, topic)).transport, newEvents(30));
    expect(new Set((await readTopic(cluster, topic)).map(({ key, partition }) => `${key} ${partition}`)).size).toBe(30);
  });

  it('too few in-sync replicas spend no attempt', async () => {
    const topic = randomUUID();
    await cluster.createTopics([topic], { partitions: 1, config: { 'min.insync.replicas': 3 } });
    const sides = await Promise.all(ALL.map(([, open]) => warmUp(open, topic)));
    const leader = await cluster.leaderOf(topic, 0);
    await cluster.nodes.find((node) => node !== leader)?.stop();
    const outage = { kind: 'unreachable', error: expect.stringContaining('cannot accept writes') };
    for (const { transport } of sides)
      await expect.poll(() => publishOne(transport), { timeout: 60_000 }).toEqual(outage);
  });

  it('nothing is delivered while the cluster is down, and the outage counts as unreachable', async () => {
    const sides = await Promise.all(ALL.map(([, open]) => warmUp(open, 'outbox.event.order')));
    await cluster.close();
    for (const { transport } of sides) {
      expect((await publishOne(transport)).kind).toMatch(/retry|unreachable/);
      await expect.poll(async () => (await publishOne(transport)).kind, { timeout: 30_000 }).toBe('unreachable');
    }
  });

  async function createTopic(partitions: number): Promise<string> {
    const topic = randomUUID();
    await cluster.createTopics([topic], { partitions });
    return topic;
  }

  async function warmUp(open: Open, topic: string): Promise<{ transport: Transport; wire: KafkaWire }> {
    const wire = new KafkaWire();
    const retry = { initialRetryTime: 20, maxRetryTime: 50 };
    const config = { brokers: cluster.brokers, retry, logLevel: logLevel.NOTHING, socketFactory: wire.socketFactory };
    const transport = open(config, topic);
    onTestFinished(() => transport.close?.());
    await deliver(transport, newEvents(1));
    return { transport, wire };
  }

  async function countStored(topic: string, events: readonly OutgoingEvent[]): Promise<number> {
    const stored = (await readTopic(cluster, topic))
      .map(({ headers, value }) => String(headers?.ce_id ?? value))
      .join();
    return events.filter(({ envelope }) => stored.includes(envelope.id)).length;
  }
});

/** Lets @platformatic/kafka run in this process on Node 20. Its contract test runs on Node 22. */
function provideWithResolvers(): (() => void) | undefined {
  if (Reflect.has(Promise, 'withResolvers')) return undefined;
  Reflect.set(Promise, 'withResolvers', () => {
    const resolvers = {};
    return { promise: new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject })), ...resolvers };
  });
  return () => void Reflect.deleteProperty(Promise, 'withResolvers');
}

function newEvents(count: number): OutgoingEvent[] {
  return Array.from({ length: count }, (_, index) => outgoingEvent({ aggregateId: `order-${index}` }));
}

/** Publishes as the dispatcher does: an event is repeated until it is reported as delivered. */
function deliver(transport: Transport, events: readonly OutgoingEvent[]): Promise<void> {
  let pending = events;
  const publish = async (): Promise<void> => {
    const outcomes = await transport.publish(pending, AbortSignal.timeout(30_000));
    pending = pending.filter((_, index) => outcomes[index]?.kind !== 'delivered');
    expect(outcomes.filter(({ kind }) => kind !== 'delivered')).toEqual([]);
  };
  return eventually(publish, { timeoutMs: 60_000, intervalMs: 100 });
}
