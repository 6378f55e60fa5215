import { randomUUID } from 'node:crypto';
import { Controller, type Type } from '@nestjs/common';
import { EventPattern, type RmqOptions, Transport } from '@nestjs/microservices';
import { CloudEventDeserializer, Inbox, InboxEvent, type InboxModuleOptions } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { OrderPlaced } from '../../core/inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { captureLog } from '../../support/capture-log.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { loadTransportWithOldAmqplib } from '../../support/old-amqplib.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { Faults, ShippingHandlers, startInboxMicroservice } from '../shared/inbox-service.js';
import { expectMoveToNewQueue, SENDERS } from './new-queue.js';

const PATIENT = { timeout: 20_000 };
const PAYLOAD = { orderId: '0198c0de-0000-7000-8000-000000000001', amountCents: 100 };

@Controller()
class WithoutUnreadableHandler {
  constructor(private readonly faults: Faults) {}

  @Inbox('shipping')
  @EventPattern<string>('order.placed')
  onPlaced(@InboxEvent(OrderPlaced) _event: OrderPlaced) {
    this.faults.meet('shipping');
  }
}

describe.skipIf(rabbitmq4.mayLack)('RabbitMQ 4 with a quorum queue', { timeout: 90_000 }, () => {
  let server: RabbitmqServer;
  beforeAll(async () => {
    server = await startRabbitmqServer('4');
  }, 120_000);
  afterAll(() => server.stop());

  async function openQueue(more = {}) {
    const queueOptions = {
      durable: true,
      arguments: { 'x-queue-type': 'quorum', 'x-single-active-consumer': true, ...more },
    };
    const queue = await openRabbitmqQueue(queueOptions, server.url);
    onTestFinished(() => queue.close());
    return { ...queue, queueOptions };
  }

  async function consume(
    given: { arguments?: object; inbox?: InboxModuleOptions; controller?: Type; options?: RmqOptions['options'] } = {},
  ) {
    const queue = await openQueue(given.arguments);
    const proxy = await startTcpProxy(server.url);
    const options = {
      urls: [proxy.through(server.url)],
      queue: queue.name,
      queueOptions: queue.queueOptions,
      noAck: false,
      prefetchCount: 20,
      socketOptions: { reconnectTimeInSeconds: 0.2 },
      deserializer: new CloudEventDeserializer(),
      ...given.options,
    };
    const service = await startInboxMicroservice({ transport: Transport.RMQ, options }, given.inbox, [
      given.controller ?? ShippingHandlers,
    ]);
    const warnings = captureLog('warn');
    onTestFinished(async () => {
      await service.close();
      await proxy.close();
    });
    const send = (body: unknown, headers = {}) =>
      queue.channel.sendToQueue(queue.name, Buffer.from(JSON.stringify(body)), { headers });
    const sendOrder = (id: string = randomUUID(), data = PAYLOAD) =>
      send({ specversion: '1.0', source: '/orders', type: 'order.placed', id, data });
    const postponed = () => warnings.filter((line) => line.includes('message deferred')).length;
    return { queue, proxy, service, send, sendOrder, postponed };
  }

  it.each(SENDERS)("the page's steps move a running consumer to a new queue, with the sender %s", (sender) =>
    expectMoveToNewQueue(server, sender),
  );

  it('a database outage does not use up the delivery limit, for events or for messages to be parked', async () => {
    const { service, send, sendOrder, postponed } = await consume({ arguments: { 'x-delivery-limit': 1 } });
    await shutOut(service.database);
    send('not an event');
    for (let count = 0; count < 5; count += 1) sendOrder();
    await expect.poll(postponed, PATIENT).toBeGreaterThanOrEqual(5 * 4);
    await letInAgain(service.database);
    await expect.poll(() => service.effects('shipping'), PATIENT).toBe(5);
    await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
  });

  it('a consumer that loses its channel during a database outage resubscribes only when the database is back', async () => {
    const { service, queue, proxy, sendOrder, postponed } = await consume();
    await shutOut(service.database);
    sendOrder();
    await expect.poll(postponed, PATIENT).toBeGreaterThan(0);
    proxy.refuse(/^/);
    proxy.refuse(undefined);
    await expect.poll(() => proxy.knocks(/AMQP/).length, PATIENT).toBe(2);
    await expect.poll(postponed, PATIENT).toBeGreaterThan(postponed() + 1);
    await expect
      .poll(() => queue.channel.checkQueue(queue.name), PATIENT)
      .toMatchObject({ consumerCount: 0, messageCount: 1 });
    await letInAgain(service.database);
    sendOrder();
    await expect.poll(() => service.effects('shipping'), PATIENT).toBe(2);
  });

  it('a failing event is parked even when parkAfter exceeds the default delivery limit', async () => {
    const { service, sendOrder } = await consume({ inbox: { parkAfter: 30 } });
    service.faults.left.set('shipping', 1000);
    sendOrder();
    await expect.poll(() => service.parked.list(), PATIENT).toMatchObject([{ attempts: 30 }]);
  });

  it.each([
    ['an "unreadable" handler', {}],
    ['no "unreadable" handler', { controller: WithoutUnreadableHandler }],
    ["Nest's default deserializer", { options: { deserializer: undefined } }],
  ])('every message without a usable type is parked, with %s', async (_, given) => {
    const { service, send } = await consume(given);
    const messages = [
      [{ id: 'e5', type: 'parcel.sent', data: {} }],
      [{ data: 1 }],
      [{ pattern: null, data: 1 }],
      [{ pattern: 'striped', size: 'XL' }],
      [null],
      [{ paid: true }, { 'x-customer': 'A' }],
      [{ paid: true }, { 'x-customer': 'B' }],
      [{ specversion: '1.0', id: 'e6', source: '/s', type: ' ' }],
      [PAYLOAD, { id: 'e7' }],
      [PAYLOAD, { id: 'e8', eventType: '' }],
      [PAYLOAD, { cloudEvents_id: 'e9', cloudEvents_type: '' }],
      [PAYLOAD, { cloudEvents_id: 'e10', cloudEvents_type: '' }],
    ] as const;
    for (const [body, headers] of messages) send(body, headers);
    await expect.poll(async () => (await service.parked.list()).length, PATIENT).toBe(messages.length);
    expect((await service.parked.redrive()).failed).toHaveLength(messages.length);
    expect(await service.parked.list()).toHaveLength(messages.length);
  });

  it('an event reaches the handler of its type, whichever header names the type', async () => {
    const { service, send } = await consume({ controller: WithoutUnreadableHandler });
    send(PAYLOAD, { id: 'e1', eventType: 'order.placed' });
    send(PAYLOAD, { ce_id: 'e2', ce_type: 'order.placed', ce_source: '/s', ce_specversion: '1.0' });
    await expect.poll(() => service.faults.calls.get('shipping'), PATIENT).toBe(2);
  });

  it('messages with an id or header that PostgreSQL cannot store are parked', async () => {
    const { service, send, sendOrder } = await consume();
    sendOrder('x'.repeat(300));
    sendOrder('a\u0000b');
    send('not an event', { 'na\u0000me': 'a\u0000b' });
    await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(3);
  });

  it('a parked message is not overwritten by different content with the same id', async () => {
    const { service, sendOrder } = await consume({ options: { prefetchCount: 1 } });
    for (const amountCents of [1, 2, 3, 3]) sendOrder('same', { ...PAYLOAD, amountCents });
    sendOrder();
    await expect.poll(() => service.effects('shipping'), PATIENT).toBe(2);
    expect((await service.parked.redrive()).processed).toEqual([]);
    const parked = await service.parked.list();
    expect(parked.map(({ body }) => JSON.parse(body.toString()).data.amountCents)).toEqual([2, 3]);
  });

  it('a consumer whose queue is deleted reports it, and resumes when the queue is back', async () => {
    const { service, queue, proxy, sendOrder } = await consume({ options: { noAssert: true } });
    await expect.poll(() => queue.channel.checkQueue(queue.name), PATIENT).toMatchObject({ consumerCount: 1 });
    await queue.channel.deleteQueue(queue.name);
    await expect.poll(() => proxy.knocks(/AMQP/).length, PATIENT).toBeGreaterThan(2);
    expect(service.health()).toMatchObject({ status: 'down', reasons: [expect.stringContaining(queue.name)] });
    await queue.channel.assertQueue(queue.name, queue.queueOptions);
    sendOrder();
    await expect.poll(() => service.effects('shipping'), PATIENT).toBe(1);
    expect(service.health().status).toBe('up');
  });

  it.each(['a URL', 'fields'])('amqplib 0.10.5 connects when the address is given as %s', async (form) => {
    const queue = await openQueue();
    const { hostname, port } = new URL(server.url);
    const url = form === 'fields' ? { hostname, port: Number(port) } : server.url;
    const transport = new (await loadTransportWithOldAmqplib())({ url, exchange: queue.name, format: 'cloudevents' });
    onTestFinished(() => transport.close());
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
  });

  it('with amqplib 0.10.5, a message that cannot be encoded becomes a dead letter, and the next message is confirmed', async () => {
    const queue = await openQueue();
    const url = `${server.url}?frameMax=131072`;
    const transport = new (await loadTransportWithOldAmqplib())({ url, exchange: queue.name, format: 'cloudevents' });
    onTestFinished(() => transport.close());
    const batch = [outgoingEvent({ headers: { large: 'x'.repeat(70_000) } }), outgoingEvent()];
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    expect(outcomes.map(({ kind }) => kind)).toEqual(['dead', 'delivered']);
  });

  it('with amqplib 0.10.5, a type too long for the AMQP property is delivered in the header', async () => {
    const options = { url: server.url, exchange: (await openQueue()).name, routingKey: () => 'order.any' };
    const transport = new (await loadTransportWithOldAmqplib())({ format: 'cloudevents', ...options });
    onTestFinished(() => transport.close());
    const batch = [outgoingEvent({ type: '€'.repeat(100) }), outgoingEvent()];
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    expect(outcomes.map(({ kind }) => kind)).toEqual(['delivered', 'delivered']);
  });

  it('a missing write permission is an outage of the destination', async () => {
    await server.ctl('add_user', 'reader', 'secret');
    await server.ctl('set_permissions', 'reader', '.*', '^$', '.*');
    const url = server.url.replace('//', '//reader:secret@');
    const transport = new RabbitmqTransport({ url, exchange: (await openQueue()).name, format: 'cloudevents' });
    onTestFinished(() => transport.close());
    expect(await publishOne(transport)).toEqual({ kind: 'unreachable', error: expect.stringContaining('ACCESS') });
  });

  it('a connection that goes silent after the handshake is replaced', async () => {
    const { name } = await openQueue();
    const proxy = await startTcpProxy(server.url);
    const url = proxy.through(server.url);
    const transport = new RabbitmqTransport({
      url,
      exchange: name,
      socketOptions: { timeout: 1000 },
      format: 'cloudevents',
    });
    onTestFinished(() => proxy.close().then(() => transport.close()));
    proxy.holdBack(new RegExp(name));
    const publish = () => transport.publish([outgoingEvent()], AbortSignal.timeout(2000));
    await expect.poll(publish, PATIENT).toEqual([{ kind: 'delivered' }]);
  });
});
