import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { Kafka, type KafkaMessage, logLevel } from 'kafkajs';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itKeepsTheContract } from '../../core/transport/contract.js';
import { Arrivals, binaryEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import { eventually } from '../../support/eventually.js';
import { installedServer } from '../../support/installed-server.js';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { followTopic, readTopic } from '../../support/kafka-reader.js';
import { KafkaWire } from '../../support/kafka-wire.js';

const TOPIC = 'outbox.event.order';
const node22 = installedServer('node-22');
const FAST = { retry: { retries: 0 }, connectionTimeout: 1000, logLevel: logLevel.NOTHING };

describe.skipIf(mayLackKafka)('KafkaTransport', () => {
  const arrivals = new Arrivals<HeldEvent & { partition: number; key: string; timestamp: string }>();
  let cluster: KafkaCluster;
  let stopReading: () => Promise<void>;
  beforeAll(async () => {
    cluster = await startKafkaCluster();
    stopReading = await followTopic(cluster, TOPIC, (record) => {
      const { partition, key, timestamp } = record;
      arrivals.add({ ...toHeldEvent(record), partition, key: String(key), timestamp });
    });
  }, KAFKA_TIMEOUT_MS);
  afterAll(async () => {
    await stopReading();
    await cluster.close();
  });

  const open = (): KafkaTransport =>
    new KafkaTransport({ kafka: { brokers: cluster.brokers }, maxMessageBytes: 100_000 });

  itKeepsTheContract(
    {
      open: () => (cluster === undefined ? new KafkaTransport({ kafka: { brokers: ['127.0.0.1:1'] } }) : open()),
      openUnreachable: () => new KafkaTransport({ kafka: { brokers: ['127.0.0.1:1'], ...FAST } }),
      openRouted: (route) =>
        new KafkaTransport({ kafka: { brokers: cluster.brokers }, topic: (event) => route(event, TOPIC) }),
      async withSilenceable(work) {
        const wire = new KafkaWire();
        const kafka = { brokers: cluster.brokers, socketFactory: wire.socketFactory };
        await work(new KafkaTransport({ kafka }), () => wire.silence()).finally(() => wire.resume());
        await arrivals.take(1); // only the response was withheld
      },
      spoil: (event) => ({ ...event, envelope: { ...event.envelope, payload: 'x'.repeat(100_000) } }),
    },
    async (count) => (await arrivals.take(count)).map(({ partition: _, key: __, timestamp: ___, ...event }) => event),
  );

  it.skipIf(node22.mayLack)(
    '@platformatic/kafka passes the transport contract on Node 22, without kafkajs',
    async () => {
      const child = fork(new URL('../../processes/dist/platformatic-contract.js', import.meta.url), cluster.brokers, {
        execPath: join(node22.folder(), 'bin/node'),
        execArgv: ['--import', new URL('../../support/hide-kafkajs.mjs', import.meta.url).href],
        serialization: 'advanced',
      });
      onTestFinished(() => void child.kill('SIGKILL'));
      const passed: string[] = [];
      child.on('message', async (message: number | string) => {
        if (typeof message === 'string') passed.push(message);
        else child.send(await arrivals.take(message).catch(() => []));
      });
      expect(await once(child, 'exit'), passed.join('\n')).toEqual([0, null]);
      expect(passed.length).toBeGreaterThan(8);
    },
    KAFKA_TIMEOUT_MS,
  );

  itSendsTheResultOfEncode({
    idHeader: 'ce_id',
    valid: { headers: { tenant: 'a b', ce_id: 'replaced' } },
    invalid: [{ body: Buffer.alloc(1_000_001) }],
    async open(encode) {
      const topic = 'custom';
      await cluster.administer((admin) => admin.createTopics({ topics: [{ topic }], waitForLeaders: false }));
      await eventually(() => cluster.administer((admin) => admin.fetchTopicOffsets(topic)));
      return new KafkaTransport({ kafka: { brokers: cluster.brokers }, topic: () => topic, encode });
    },
    async read() {
      const [record] = await readTopic(cluster, 'custom');
      const headers = Object.fromEntries(
        Object.entries(record?.headers ?? {}).map(([key, value]) => [key, String(value)]),
      );
      expect(Object.keys(headers)).toEqual(['content-type', 'tenant', 'ce_id']);
      return [{ body: record?.value, headers }];
    },
  });

  it('a replayed event has the time of publishing as its timestamp, from which retention counts', async () => {
    const transport = open();
    const before = Date.now();
    expect(await publishOne(transport, outgoingEvent({ createdAt: new Date('2020-01-01') }))).toEqual({
      kind: 'delivered',
    });
    await transport.close();
    expect(Number((await arrivals.take(1))[0]?.timestamp)).toBeGreaterThanOrEqual(before);
  });

  it('100 events of 11 kB for one partition are sent in two requests, with acks=all', async () => {
    const { socketFactory, acks } = new KafkaWire();
    const transport = new KafkaTransport({ kafka: { brokers: cluster.brokers, socketFactory } });
    const batch = Array.from({ length: 100 }, () => outgoingEvent({ aggregateId: 'one', payload: 'x'.repeat(11_000) }));
    await transport.publish(batch, AbortSignal.timeout(20_000));
    await transport.close();
    expect((await arrivals.take(100)).map(({ id }) => id)).toEqual(batch.map(({ envelope }) => envelope.id));
    expect(acks).toEqual([-1, -1]);
  });

  it('a user-supplied producer sends the events of 20 aggregates in one request if KafkaJS makes no retry', async () => {
    const { socketFactory, acks } = new KafkaWire();
    const kafka = new Kafka({ brokers: cluster.brokers, socketFactory, logLevel: logLevel.NOTHING });
    const transport = new KafkaTransport({ kafka: () => kafka.producer() });
    const batch = Array.from({ length: 20 }, (_, index) => outgoingEvent({ aggregateId: `order-${index}` }));
    await transport.publish(batch, AbortSignal.timeout(20_000));
    await transport.close();
    await arrivals.take(batch.length);
    expect(acks).toHaveLength(1);
  });

  it('all events of an aggregate are in one partition, under its id as key', async () => {
    const transport = open();
    const ids = Array.from({ length: 20 }, (_, index) => `order-${index}`);
    const batch = ids.flatMap((aggregateId) => [1n, 2n].map((sequence) => outgoingEvent({ aggregateId, sequence })));
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    await transport.close();
    expect(new Set(outcomes.map(({ kind }) => kind))).toEqual(new Set(['delivered']));
    const taken = await arrivals.take(batch.length);
    for (const id of ids) {
      const own = taken.filter(({ aggregateId }) => aggregateId === id);
      expect(own.map(({ sequence, key }) => [sequence, key])).toEqual([
        [1n, id],
        [2n, id],
      ]);
      expect(new Set(own.map(({ partition }) => partition)).size).toBe(1);
    }
    expect(new Set(taken.map(({ partition }) => partition)).size).toBeGreaterThan(1);
  });
});

describe('the options of KafkaTransport', () => {
  it.each([
    [{ kafka: undefined }, /"kafka" must be KafkaJS options with "brokers"/],
    [{ kafka: {} }, /"kafka" must be KafkaJS options with "brokers"/],
    [{ kafka: { brokers: ['a:1'] }, maxMessageBytes: -1 }, /"maxMessageBytes" is -1/],
  ])('the constructor rejects %j', (options, message) => {
    expect(() => new KafkaTransport(options as never)).toThrow(message);
  });
});

function toHeldEvent({ headers = {}, value }: KafkaMessage): HeldEvent {
  const entries = Object.entries(headers).map(([name, header]) => [name, String(header)] as const);
  const contentType = entries.find(([name]) => name === 'content-type')?.[1];
  return binaryEvent(entries, 'ce_', contentType, value?.toString() ?? '');
}
