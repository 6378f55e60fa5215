import { randomUUID } from 'node:crypto';
import {
  ClientKafka,
  type KafkaContext,
  MessagePattern,
  type MicroserviceOptions,
  type ServerKafka,
  Transport,
} from '@nestjs/microservices';
import { type Admin, Kafka, logLevel, type Producer } from 'kafkajs';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { OrderPlaced } from '../../core/inbox/inbox-app.js';
import { publishOne } from '../../core/transport/transport-events.js';
import { loadExample } from '../../docs/load-example.js';
import { type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { expectAdoption } from '../settlement/adoption.js';
import { describeApplicationCode } from '../settlement/application-code.js';
import { controller, inboxController, on, publish, type Queue, startConsumer } from '../settlement/consumer.js';
import { describeSettlementRule } from '../settlement/rule.js';
import { describeInboxOver } from '../shared/inbox-over-brokers.js';
import { startPlainConsumer } from '../shared/plain-nest.js';
import { closedAfterTest, publishAll } from '../shared/server-harness.js';

const TOPIC = 'outbox.event.order';
const TOPICS = [TOPIC, 'order.placed', 'unreadable', 'order.asked', 'order.asked.reply'];
let cluster: KafkaCluster;
let admin: Admin;
let producer: Producer;
let transport: KafkaTransport;

// Vitest skips these hooks if all tests are skipped.
beforeAll(async () => {
  cluster = await startKafkaCluster({ properties: { 'auto.create.topics.enable': false } });
  const kafka = new Kafka(clientOptions());
  admin = kafka.admin();
  producer = kafka.producer();
  await Promise.all([admin.connect(), producer.connect()]);
});
afterAll(async () => {
  await Promise.all([admin.disconnect(), producer.disconnect()]);
  await cluster.close();
});

const clientOptions = () => ({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });

function consumerOf(groupId: string, options = {}): MicroserviceOptions {
  return {
    transport: Transport.KAFKA,
    options: {
      client: clientOptions(),
      consumer: { groupId, maxWaitTimeInMs: 50 },
      subscribe: { fromBeginning: true },
      run: { autoCommit: false },
      ...options,
    },
  };
}

async function lagOf(group: string, topic: string): Promise<number> {
  const [committed] = await admin.fetchOffsets({ groupId: `${group}-server`, topics: [topic] });
  const written = await admin.fetchTopicOffsets(topic);
  return written.reduce((sum, { partition, high }) => {
    const offset = committed?.partitions.find((one) => one.partition === partition)?.offset ?? '-1';
    return sum + Number(high) - Math.max(0, Number(offset));
  }, 0);
}

async function openTopic(): Promise<Queue> {
  const topic = `test-${randomUUID()}`;
  await cluster.createTopics([topic], { partitions: 1 });
  return {
    transport: closedAfterTest(new KafkaTransport({ kafka: clientOptions(), topic: () => topic })),
    place: topic,
    pattern: topic,
    consumer: (options) => consumerOf(topic, options),
    publishRaw: (value) => producer.send({ topic, messages: [{ value }] }),
    remaining: () => lagOf(topic, topic),
  };
}

describeInboxOver(
  'Kafka',
  {
    redelivers: true,
    async open() {
      await cluster.createTopics(TOPICS);
      transport = new KafkaTransport({ kafka: { brokers: cluster.brokers } });
      return consumerOf('shipping');
    },
    async publish(event) {
      const outcome = await publishOne(transport, event);
      if (outcome.kind !== 'delivered') throw new Error(JSON.stringify(outcome));
    },
    async publishRaw(body) {
      await producer.send({ topic: TOPIC, messages: [{ value: body }] });
    },
    unaccepted: () => lagOf('shipping', TOPIC),
    close: () => transport.close(),
  },
  mayLackKafka,
);

describeSettlementRule({
  name: 'Kafka',
  mayLack: mayLackKafka,
  open: openTopic,
  sizeLimit: { parser: { maxMessageSize: 2000 } },
});

const positionOf = (context: KafkaContext, step: number) => ({
  topic: context.getTopic(),
  partition: context.getPartition(),
  offset: String(Number(context.getMessage().offset) + step),
});

describeApplicationCode<KafkaContext>({
  name: 'Kafka',
  mayLack: mayLackKafka,
  open: openTopic,
  acknowledge: (context) => context.getConsumer().commitOffsets([positionOf(context, 1)]),
  rejections: { 'a seek to its record': (context) => context.getConsumer().seek(positionOf(context, 0)) },
});

describe.skipIf(mayLackKafka)('on Kafka', () => {
  it('a service adopts the inbox as the page says, and loses nothing in a failure, an outage and a restart', async () => {
    const queue = await openTopic();
    const topics = ['user.created', 'sum'];
    await cluster.createTopics([...topics, 'sum.reply'], { partitions: 1 });
    const options = { client: clientOptions(), consumer: { groupId: queue.place, maxWaitTimeInMs: 50 } };
    // A new group would miss the messages that arrive before its first fetch.
    const fromBeginning = { ...options, subscribe: { fromBeginning: true } };
    const client = closedAfterTest(new ClientKafka(fromBeginning));
    client.subscribeToResponseOf('sum');
    const { CommittingServer } = await loadExample<{ CommittingServer: typeof ServerKafka }>(
      'transports/kafka.md',
      'Handlers without the inbox',
    );
    const lags = () => Promise.all([queue.place, ...topics].map((topic) => lagOf(queue.place, topic)));
    await expectAdoption({
      queue: { ...queue, remaining: async () => Math.max(...(await lags())) },
      client,
      before: { transport: Transport.KAFKA, options: fromBeginning },
      advice: 'must commit .* "Handlers without the inbox" in docs/transports/kafka.md',
      followPage: () => ({ strategy: new CommittingServer(options) }),
    });
  }, 120_000);

  it("an unchanged Nest consumer gets each event's payload in the handler of the topic", async () => {
    const queue = await openTopic();
    const payloads = [
      { id: 1, amountCents: 5 },
      { id: 2, pattern: 'a', data: 'b' },
    ];
    const received = await startPlainConsumer(queue.consumer({ run: {} }) as MicroserviceOptions, queue.place);
    await publishAll(queue.transport, payloads, { aggregateId: 'one' });
    await expect.poll(() => received).toEqual(payloads);
  });

  it('the error for a missing topic names it, and the event is delivered once the topic exists', async () => {
    const sender = closedAfterTest(new KafkaTransport({ kafka: clientOptions(), topic: () => 'invoices' }));
    const client = closedAfterTest(
      new ClientKafka({ client: { ...clientOptions(), retry: { retries: 0 } }, producerOnlyMode: true }),
    );
    for (const one of [sender, closedAfterTest(new ClientProxyTransport({ client, pattern: () => 'invoices' }))]) {
      expect(await publishOne(one)).toMatchObject({
        kind: 'retry',
        error: expect.stringContaining('topic "invoices"'),
      });
    }
    await cluster.createTopics(['invoices']);
    expect(await publishOne(sender)).toEqual({ kind: 'delivered' });
  });

  it('a record is parked for a regular expression that names its type, if its topic has another inbox handler', async () => {
    const queue = await openTopic();
    const all = new RegExp(`^${queue.place}`);
    const audit = inboxController('audit', on(all));
    const controllers = [audit, inboxController('shipping', on(queue.place))];
    const { parked, committed } = await startConsumer(queue.consumer(), controllers);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    expect(await parked.list()).toMatchObject([{ consumer: 'audit', error: expect.stringContaining(queue.place) }]);
    await parked.redrive();
    expect(await committed()).toEqual(['audit', 'shipping']);
  });

  it('a regular expression without types is refused beside the handler of a topic, unless it lists that topic', async () => {
    const queue = await openTopic();
    const all = new RegExp(`^${queue.place}`);
    const start = (...patterns: unknown[]) =>
      startConsumer(queue.consumer(), [
        inboxController('audit', on(...patterns), {}),
        inboxController('shipping', on(queue.place)),
      ]);
    await expect(start(all)).rejects.toThrow(`audit.handle would miss "${queue.place}"`);
    const { committed } = await start(all, queue.place);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit', 'shipping']);
  });

  it('a record is parked for a regular expression without types that yields to another one', async () => {
    const queue = await openTopic();
    const { parked, committed } = await startConsumer(queue.consumer(), [
      inboxController('shipping', on(new RegExp(`^${queue.place}$`))),
      inboxController('audit', on(new RegExp(`^${queue.place}`)), {}),
    ]);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    expect([await committed(), await parked.list()]).toMatchObject([['shipping'], [{ consumer: 'audit' }]]);
  });

  it("the start fails if another handler takes the default topic of a regular expression's event class", async () => {
    const audit = inboxController('audit', on(/^outbox\.event\./), { events: [OrderPlaced] });
    const starting = startConsumer(consumerOf(randomUUID()), [audit, controller('Metrics', on(TOPIC))]);
    await expect(starting).rejects.toThrow(`audit.handle would miss "${TOPIC}"`);
  });

  it('a failed request gets its error, and is not parked', async () => {
    const { consumer, place } = await openTopic();
    await cluster.createTopics([`${place}.reply`], { partitions: 1 });
    const shipping = inboxController('shipping', MessagePattern(place));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { parked } = await startConsumer(consumer(), [shipping]);
    const group = { consumer: { groupId: place, maxWaitTimeInMs: 50 }, subscribe: { fromBeginning: true } };
    const client = closedAfterTest(new ClientKafka({ client: clientOptions(), ...group }));
    client.subscribeToResponseOf(place);
    const outcome = await publishOne(new ClientProxyTransport({ client, method: 'send', pattern: () => place }));
    expect(outcome).toMatchObject({ kind: 'retry', error: expect.stringContaining('Internal server error') });
    expect(await parked.list()).toEqual([]);
  });

  it("a @MessagePattern handler's first event survives a failure and a restart without fromBeginning", async () => {
    const queue = await openTopic();
    const shipping = inboxController('shipping', MessagePattern(queue.place));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const first = await startConsumer(queue.consumer({ subscribe: {} }), [shipping], { parkAfter: 1000 });
    // The consumer looks up the end of the topic at some time after its start.
    await expect.poll(() => publish(queue).then(() => shipping.work)).toHaveBeenCalled();
    await first.close();
    shipping.work.mockReset();
    const { committed } = await startConsumer(queue.consumer({ subscribe: {} }), [shipping]);
    await expect.poll(committed).toContain('shipping');
  });
});
