import { randomUUID } from 'node:crypto';
import { type Channel, type ChannelModel, type ConsumeMessage, connect } from 'amqplib';
import { RabbitmqTransport, type RabbitmqTransportOptions } from 'nestjs-transactional-outbox/rabbitmq';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itGoesOnAfterACut, itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { Arrivals, binaryEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import { rabbitmq } from '../../support/brokers.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { closedAfterTest } from '../shared/server-harness.js';

const NOWHERE = 'amqp://guest:guest@127.0.0.1:1';

describe.skipIf(rabbitmq.mayLack)('RabbitmqTransport', () => {
  const exchange = `test-${randomUUID()}`;
  const options: RabbitmqTransportOptions = { url: rabbitmq.url, exchange, format: 'cloudevents' };
  const arrivals = new Arrivals<HeldEvent>();
  let connection: ChannelModel;
  let channel: Channel;
  beforeAll(async () => {
    connection = await connect(rabbitmq.url);
    channel = await connection.createChannel();
    await channel.assertExchange(exchange, 'topic', { durable: false });
    const { queue } = await channel.assertQueue('', { exclusive: true });
    await channel.bindQueue(queue, exchange, 'order.*');
    await channel.consume(queue, (message) => message !== null && arrivals.add(toHeldEvent(message)), { noAck: true });
  });
  afterAll(async () => {
    await channel.deleteExchange(exchange);
    await connection.close();
  });

  itKeepsTheContract(
    {
      open: () => new RabbitmqTransport(options),
      openUnreachable: () => new RabbitmqTransport({ url: NOWHERE, format: 'cloudevents' }),
      openRouted: (route) => new RabbitmqTransport({ ...options, routingKey: (event) => route(event, 'order.placed') }),
      withSilenceable: throughSilenceableProxy(
        () => rabbitmq.url,
        (url) => new RabbitmqTransport({ ...options, url }),
      ),
      misroute: (event) => ({ ...event, envelope: { ...event.envelope, type: 'nobody.listens' } }),
      spoil: (event) => ({ ...event, envelope: { ...event.envelope, type: `order.${'€'.repeat(85)}` } }),
    },
    (count) => arrivals.take(count),
  );

  itSendsTheResultOfEncode({
    idHeader: 'cloudEvents_id',
    invalid: [{ headers: { CC: 'a' } }, { headers: { long: 'x'.repeat(70_000) } }],
    async open(encode) {
      const { queue } = await channel.assertQueue(`${exchange}.custom`, { exclusive: true });
      await channel.bindQueue(queue, exchange, 'custom');
      return new RabbitmqTransport({ ...options, routingKey: () => 'custom', encode, format: undefined });
    },
    async read(eventId) {
      const message = await channel.get(`${exchange}.custom`, { noAck: true });
      if (!message) return [];
      const { messageId, contentType, headers } = message.properties;
      expect(messageId).toBe(eventId);
      return [{ body: message.content, headers: { ...headers, 'content-type': contentType } }];
    },
  });

  it("unroutable: 'dead' makes an unroutable event a dead letter immediately", async () => {
    const transport = new RabbitmqTransport({ ...options, unroutable: 'dead' });
    const outcome = await publishOne(transport, outgoingEvent({ type: 'nobody.listens' }));
    await transport.close();
    expect(outcome).toMatchObject({ kind: 'dead', error: expect.stringContaining('NO_ROUTE') });
  });

  it('the default exchange delivers to the queue that the routing key names, and a missing queue is retried', async () => {
    const queue = `${exchange}.direct`;
    const transport = closedAfterTest(new RabbitmqTransport({ ...options, exchange: '', routingKey: () => queue }));
    const error = expect.stringContaining(`queue "${queue}" does not exist`);
    expect(await publishOne(transport)).toEqual({ kind: 'retry', error });
    await channel.assertQueue(queue, { exclusive: true });
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    expect(await channel.checkQueue(queue)).toMatchObject({ messageCount: 1 });
  });

  it.each([
    ['different routing keys', 'direct', (destination: string) => destination],
    ['the same routing key', 'headers', () => 'shared'],
    ['a routing key that is not well-formed Unicode', 'headers', () => '\ud800'],
  ])('two destinations that publish one event with %s each get their own outcome', async (_, kind, routingKeyOf) => {
    const name = `${exchange}-${randomUUID()}`;
    await channel.assertExchange(name, kind, { durable: false, autoDelete: true });
    // A durable queue confirms only after a write to disk, so the other message is returned first.
    await channel.assertQueue(name);
    onTestFinished(async () => void (await channel.deleteQueue(name)));
    await channel.bindQueue(name, name, 'bound', { destination: 'bound' });
    const transport = closedAfterTest(
      new RabbitmqTransport({
        ...options,
        exchange: name,
        routingKey: ({ destination }) => routingKeyOf(destination),
        encode: ({ destination }) => ({ body: '{}', contentType: 'application/json', headers: { destination } }),
        format: undefined,
      }),
    );
    const events = Array.from({ length: 500 }, () => outgoingEvent());
    const publishTo = async (destination: string) => {
      const outcomes = await Promise.all(events.map((event) => publishOne(transport, { ...event, destination })));
      return [destination, outcomes.filter(({ kind }) => kind === 'delivered').length];
    };
    for (const destinations of [
      ['bound', 'unbound', 'other'],
      ['unbound', 'other', 'bound'],
    ]) {
      const delivered = Object.fromEntries(await Promise.all(destinations.map(publishTo)));
      expect(delivered).toEqual({ bound: events.length, unbound: 0, other: 0 });
    }
    expect(await channel.checkQueue(name)).toMatchObject({ messageCount: 2 * events.length });
  });

  it('a publish that waits for another of the same event is retried if the channel closes', async () => {
    const gone = `${exchange}-gone-twice`;
    await channel.assertExchange(gone, 'fanout', { durable: false });
    const transport = closedAfterTest(new RabbitmqTransport({ ...options, exchange: gone }));
    await transport.connect();
    await channel.deleteExchange(gone);
    const event = outgoingEvent();
    const outcomes = await Promise.all([publishOne(transport, event), publishOne(transport, event)]);
    expect(outcomes).toMatchObject([{ kind: 'retry' }, { kind: 'retry' }]);
  });

  it('an event that a full queue rejects does not count as delivered', async () => {
    const { queue } = await channel.assertQueue('', {
      exclusive: true,
      arguments: { 'x-max-length': 1, 'x-overflow': 'reject-publish' },
    });
    await channel.bindQueue(queue, exchange, 'full');
    const transport = new RabbitmqTransport(options);
    const batch = [1, 2, 3].map(() => outgoingEvent({ type: 'full' }));
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    await transport.close();
    expect(outcomes.map(({ kind }) => kind)).toEqual(['delivered', 'unreachable', 'unreachable']);
    expect(outcomes[2]).toMatchObject({ error: expect.stringContaining('full') });
  });

  it('a missing exchange makes the destination unreachable until it is created', async () => {
    const missing = `${exchange}-later`;
    const transport = new RabbitmqTransport({ ...options, exchange: missing });
    expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable', error: expect.stringContaining(missing) });
    await channel.assertExchange(missing, 'fanout', { durable: false });
    const { queue } = await channel.assertQueue('', { exclusive: true });
    await channel.bindQueue(queue, missing, '');
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    await channel.deleteExchange(missing);
    await transport.close();
  });

  it("a message is persistent, and has the event's id, type and timestamp as properties", async () => {
    const { queue } = await channel.assertQueue('', { exclusive: true });
    await channel.bindQueue(queue, exchange, 'order.kept');
    const transport = new RabbitmqTransport(options);
    const event = outgoingEvent({ type: 'order.kept' });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    await transport.close();
    const message = await channel.get(queue, { noAck: true });
    expect(message ? message.properties : undefined).toMatchObject({
      deliveryMode: 2,
      messageId: event.envelope.id,
      type: 'order.kept',
      timestamp: Math.floor(event.envelope.createdAt.getTime() / 1000),
    });
    await arrivals.take(1);
  });

  it('a payload over the limit becomes a dead letter without being sent, because RabbitMQ would close the channel', async () => {
    const transport = new RabbitmqTransport({ ...options, maxMessageBytes: 1000 });
    const outcomes = await transport.publish(
      [outgoingEvent(), outgoingEvent({ payload: 'x'.repeat(1000) })],
      AbortSignal.timeout(10_000),
    );
    await transport.close();
    expect(outcomes).toEqual([
      { kind: 'delivered' },
      { kind: 'dead', error: expect.stringContaining('the limit is 1000') },
    ]);
    await arrivals.take(1);
  });

  it('closes its connection if the exchange is missing or has been deleted', async () => {
    const proxy = await startTcpProxy(rabbitmq.url);
    const gone = `${exchange}-soon-gone`;
    const transport = new RabbitmqTransport({ ...options, url: proxy.through(rabbitmq.url), exchange: gone });
    expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable' });
    await expect.poll(() => proxy.open(/AMQP/)).toBe(0);
    await channel.assertExchange(gone, 'fanout', { durable: false });
    expect(await publishOne(transport)).toMatchObject({ kind: 'retry', error: expect.stringContaining('NO_ROUTE') });
    await channel.deleteExchange(gone);
    expect(await publishOne(transport)).toMatchObject({ kind: 'retry' });
    await expect.poll(() => proxy.open(/AMQP/)).toBe(0);
    await transport.close();
    await proxy.close();
  });

  it('deleting the exchange during a publish loses no event: unconfirmed events are retried', async () => {
    const gone = `${exchange}-gone`;
    await channel.assertExchange(gone, 'fanout', { durable: false });
    const { queue } = await channel.assertQueue('', { exclusive: true });
    await channel.bindQueue(queue, gone, '');
    const transport = new RabbitmqTransport({ ...options, exchange: gone });
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    await channel.deleteExchange(gone);
    const outcomes = await transport.publish([outgoingEvent(), outgoingEvent()], AbortSignal.timeout(10_000));
    const unconfirmed = { kind: 'retry', error: expect.stringContaining('did not confirm'), mayBeOutage: true };
    expect(outcomes).toEqual([unconfirmed, unconfirmed]);
    expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable' });
    await transport.close();
  });

  it('declares the configured topology on each new connection', async () => {
    const own = `${exchange}-own`;
    const queue = `${own}-queue`;
    const transport = new RabbitmqTransport({
      ...options,
      exchange: own,
      topology: async (declaring) => {
        await declaring.assertExchange(own, 'topic', { durable: false });
        await declaring.assertQueue(queue, { durable: false });
        await declaring.bindQueue(queue, own, '#');
      },
    });
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    expect(await channel.checkQueue(queue)).toMatchObject({ messageCount: 1 });
    await transport.close();
    await channel.deleteQueue(queue);
    await channel.deleteExchange(own);
  });

  itGoesOnAfterACut(
    rabbitmq.url,
    (url) => new RabbitmqTransport({ ...options, url }),
    (count) => arrivals.take(count),
  );
});

describe('the options of RabbitmqTransport', () => {
  it.each([
    [{ url: 'localhost' }, /amqp:\/\//],
    [{ url: undefined }, /"url" must be/],
    [{ url: NOWHERE, exchange: '' }, /"exchange" is "".*"routingKey"/],
    [{ url: NOWHERE, unroutable: 'delivered' }, /"unroutable" is "delivered"/],
    [{ url: NOWHERE, format: 'nest', maxMessageBytes: 0.5 }, /"maxMessageBytes" is 0.5/],
  ])('the constructor rejects %j', (options, message) => {
    expect(() => new RabbitmqTransport(options as never)).toThrow(message);
  });
});

function toHeldEvent({ properties, content }: ConsumeMessage): HeldEvent {
  const headers = Object.entries(properties.headers ?? {}).map(([name, value]) => [name, String(value)] as const);
  return binaryEvent(headers, 'cloudEvents_', properties.contentType, content.toString());
}
