import { randomUUID } from 'node:crypto';
import { jetstreamManager, type RetentionPolicy } from '@nats-io/jetstream';
import { connect, errors } from '@nats-io/transport-node';
import { ClientKafka, ClientNats, ClientRedis, ClientRMQ, ClientTCP, RmqRecord } from '@nestjs/microservices';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { NatsTransport, type NatsTransportOptions } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { nats, rabbitmq } from '../../support/brokers.js';
import { mayLackNatsServer, startNatsServer } from '../../support/nats-server.js';
import { openRabbitmq } from '../settlement/queues.js';
import { closedAfterTest } from './server-harness.js';

const DELIVERED = { kind: 'delivered' };

describe('HttpTransport', () => {
  const create = (options: object): HttpTransport => closedAfterTest(new HttpTransport(options as never));
  const url = 'http://127.0.0.1/events';

  it.each([{ url }, { url, requireInbox: undefined }])('with a fixed URL, refuses %j', (options) => {
    expect(() => create(options)).toThrow('set "requireInbox"');
  });

  it.each([{ url, requireInbox: true }, { url, requireInbox: false }, { url: () => url }])('accepts %j', (options) => {
    expect(() => create(options)).not.toThrow();
  });
});

it.each([
  [{}, 'set "format"'],
  [{ format: 'json' }, 'set "format"'],
  [{ format: 'nest', encode: () => undefined }, 'Remove "format"'],
])('RabbitmqTransport refuses %j', (options, step) => {
  const all = { url: 'amqp://127.0.0.1', ...options };
  expect(() => new RabbitmqTransport(all as never)).toThrow(step);
});

describe('ClientProxyTransport without "method"', () => {
  const rmqClient = (options: object): ClientRMQ => new ClientRMQ({ queue: 'shipping', ...options });

  it.each([
    ['TCP', () => new ClientTCP({})],
    ['Redis', () => new ClientRedis({})],
    ['NATS', () => new ClientNats({})],
    ['a topic exchange', () => rmqClient({ wildcards: true })],
    ['a fanout exchange', () => rmqClient({ exchangeType: 'fanout' })],
    ['a queue that it does not declare', () => rmqClient({ noAssert: true })],
    ['a queue whose options prevent its declaration', () => rmqClient({ queueOptions: { noAssert: true } })],
    ['a queue without a name', () => rmqClient({ queue: undefined })],
    ['a queue with an empty name', () => rmqClient({ queue: '' })],
    ['a transient queue', () => rmqClient({ queueOptions: { durable: false } })],
    ['a queue whose "durable" is null', () => rmqClient({ queueOptions: { durable: null } })],
    ['a queue that ends with its last consumer', () => rmqClient({ queueOptions: { autoDelete: true } })],
    ['a queue that ends with its connection', () => rmqClient({ queueOptions: { exclusive: true } })],
    ['a queue that expires', () => rmqClient({ queueOptions: { expires: 5000 } })],
    ['a queue that expires by an argument', () => rmqClient({ queueOptions: { arguments: { 'x-expires': 5000 } } })],
  ])('refuses a client for %s, which either method accepts', (_, create) => {
    const client = create();
    expect(() => new ClientProxyTransport({ client })).toThrow(/set "method"/i);
    for (const method of ['emit', 'send'] as const) new ClientProxyTransport({ client, method });
  });

  it('accepts subclasses with safe settings, and refuses one that sends transient messages', () => {
    class OwnRmq extends ClientRMQ {}
    const clients = [new OwnRmq({ queue: 'shipping', persistent: true }), new (class extends ClientKafka {})({})];
    for (const client of clients) new ClientProxyTransport({ client });
    expect(() => new ClientProxyTransport({ client: new OwnRmq({ queue: 'shipping' }) })).toThrow(
      'Set "persistent: true"',
    );
  });

  it.skipIf(rabbitmq.mayLack).each<[string, object]>([
    ["the defaults of Nest's client", {}],
    ['a durable queue', { queueOptions: { durable: true, autoDelete: false, exclusive: false } }],
    ['a quorum queue', { queueOptions: { arguments: { 'x-queue-type': 'quorum' } } }],
    ['a queue that is also bound to an exchange', { exchange: 'amq.topic', routingKey: randomUUID() }],
    ['a client for transient messages', { persistent: false }],
  ])('stores a persistent message with %s', async (_, options) => {
    const { channel } = await openRabbitmq();
    const queue = `test-${randomUUID()}`;
    onTestFinished(async () => void (await channel.deleteQueue(queue)));
    const client = closedAfterTest(rmqClient({ urls: [rabbitmq.url], queue, ...options }));
    expect(await publishOne(closedAfterTest(new ClientProxyTransport({ client })))).toEqual(DELIVERED);
    expect(await channel.get(queue, { noAck: true })).toMatchObject({ properties: { deliveryMode: 2 } });
  });

  it.skipIf(rabbitmq.mayLack).each([false, undefined])(
    'stores a persistent message for a record whose "persistent" is %s',
    async (persistent) => {
      const { place, channel, queueOptions } = await openRabbitmq();
      const client = closedAfterTest(rmqClient({ urls: [rabbitmq.url], queue: place, queueOptions }));
      const options: object = { persistent, priority: 3 };
      const transport = new ClientProxyTransport({
        client,
        encode: ({ envelope }) => new RmqRecord(envelope.id, options),
      });
      expect(await publishOne(closedAfterTest(transport))).toEqual(DELIVERED);
      expect(await channel.get(place, { noAck: true })).toMatchObject({ properties: { deliveryMode: 2, priority: 3 } });
    },
  );
});

describe('a JetStream stream with interest retention', () => {
  async function openStream(
    server: { servers: string; user?: string; pass?: string },
    retention: RetentionPolicy = 'interest',
  ) {
    const name = `test-${randomUUID()}`;
    const manager = await jetstreamManager(closedAfterTest(await connect(server)));
    const config = { name, subjects: [`${name}.>`], storage: 'memory' as const };
    await manager.streams.add({ ...config, retention });
    onTestFinished(async () => void (await manager.streams.delete(name)));
    return {
      subject: () => `${name}.order`,
      addConsumer: (filter = 'order') =>
        manager.consumers.add(name, {
          durable_name: filter,
          ack_policy: 'explicit',
          filter_subject: `${name}.${filter}`,
        }),
      replace: () => manager.streams.delete(name).then(() => manager.streams.add({ ...config, retention: 'limits' })),
      count: async () => (await manager.streams.info(name)).state.messages,
    };
  }

  /** Publishes three batches, and counts the requests that are not their events. */
  async function countLookups(options: Omit<NatsTransportOptions, 'nats'>): Promise<number> {
    const connection = await connect({ servers: nats.url });
    const transport = closedAfterTest(new NatsTransport({ nats: async () => connection, ...options }));
    for (const _ of [1, 2, 3]) expect(await publishOne(transport)).toEqual(DELIVERED);
    return connection.stats().outMsgs - 3;
  }

  it.skipIf(nats.mayLack).each([[[]], [['invoice']], [['order']]])(
    'is refused with consumers of %j, until a stream that keeps events replaces it',
    async (filters) => {
      const { subject, addConsumer, replace, count } = await openStream({ servers: nats.url });
      for (const filter of filters) await addConsumer(filter);
      const transport = closedAfterTest(new NatsTransport({ nats: nats.url, subject }));
      const event = outgoingEvent();
      const waits = { kind: 'unreachable', error: expect.stringContaining('"allowInterestRetention: true"') };
      for (const _ of [1, 2]) expect(await publishOne(transport, event)).toEqual(waits);
      expect(await count()).toBe(0);
      await replace();
      expect(await publishOne(transport, event)).toEqual(DELIVERED);
      expect(await count()).toBe(1);
    },
  );

  it.skipIf(nats.mayLack)('gets no event after a lookup that has timed out', async () => {
    const { subject, addConsumer, count } = await openStream({ servers: nats.url });
    await addConsumer();
    const first = await connect({ servers: nats.url });
    vi.spyOn(first, 'request').mockRejectedValueOnce(new errors.TimeoutError());
    const unused = [first];
    const open = async () => unused.pop() ?? connect({ servers: nats.url });
    const transport = closedAfterTest(new NatsTransport({ nats: open, subject }));
    for (const cause of [/did not return .*"allowInterestRetention: true"/, /has interest retention/]) {
      expect(await publishOne(transport)).toEqual({ kind: 'unreachable', error: expect.stringMatching(cause) });
    }
    expect(await count()).toBe(0);
  });

  it.skipIf(nats.mayLack)('gets events without any lookup if it is allowed', async () => {
    const { subject, addConsumer, count } = await openStream({ servers: nats.url });
    await addConsumer();
    expect(await countLookups({ subject, allowInterestRetention: true })).toBe(0);
    expect(await count()).toBe(3);
  });

  it.skipIf(nats.mayLack).each(['limits', 'workqueue'] as const)(
    'is told apart from %s retention once for each connection',
    async (retention) => {
      const { subject, count } = await openStream({ servers: nats.url }, retention);
      expect(await countLookups({ subject })).toBe(2); // the name of the stream, and its configuration
      expect(await count()).toBe(3);
    },
  );

  it.skipIf(mayLackNatsServer)("gets the events of a user who may not read the stream's state", async () => {
    const users = [
      { user: 'admin', password: 'test' },
      { user: 'orders', password: 'test', permissions: { publish: { deny: '$JS.API.>' } } },
    ];
    const server = await startNatsServer({ authorization: { users } });
    onTestFinished(() => server.stop());
    const { subject, addConsumer, count } = await openStream({ servers: server.url, user: 'admin', pass: 'test' });
    await addConsumer();
    const login = { servers: server.url, user: 'orders', pass: 'test' };
    const transport = closedAfterTest(new NatsTransport({ nats: login, subject }));
    for (const _ of [1, 2]) expect(await publishOne(transport)).toEqual(DELIVERED);
    expect(await count()).toBe(2);
  });
});
