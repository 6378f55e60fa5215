import { randomUUID } from 'node:crypto';
import type { CallHandler, ExecutionContext } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { type MicroserviceOptions, type RmqContext, Transport } from '@nestjs/microservices';
import { CloudEventDeserializer, RetryLaterError } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { tap } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { closedAfterTest } from '../shared/server-harness.js';
import { inboxController, on, publish, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge } from './queues.js';

const WARNING = /^warn: .*fill "prefetchCount"/;
const PATIENT = { parkAfter: 1000 };

const intercept = (host: ExecutionContext, next: CallHandler) =>
  next.handle().pipe(tap(() => acknowledge(host.switchToRpc().getContext())));
const ACKNOWLEDGING = { providers: [{ provide: APP_INTERCEPTOR, useValue: { intercept } }] };

const orderOf = (context: RmqContext) => JSON.parse(context.getMessage().content.toString()).order;

/** An unknown delivery tag makes RabbitMQ close the channel. */
const closeChannel = (context: RmqContext) => context.getChannelRef().ack({ fields: { deliveryTag: 1000 } });

/** A queue, and handlers that defer the payment of an order until it has been placed. */
async function openOrders(args = {}) {
  const { url } = rabbitmq;
  const queue = closedAfterTest(await openRabbitmqQueue({ durable: true, arguments: args }, url));
  const transport = closedAfterTest(new RabbitmqTransport({ url, exchange: queue.name }));
  const placed = inboxController('placed', on('order.placed'), {});
  const paid = inboxController('paid', on('order.paid'), {});
  const known = new Set();
  placed.work.mockImplementation((context) => void known.add(orderOf(context)));
  paid.work.mockImplementation((context) => {
    if (!known.has(orderOf(context))) throw new RetryLaterError('not placed yet', 100);
  });
  const server = (options = {}): MicroserviceOptions => ({
    transport: Transport.RMQ,
    options: {
      urls: [url],
      queue: queue.name,
      noAssert: true,
      noAck: false,
      prefetchCount: 1,
      socketOptions: { reconnectTimeInSeconds: 0.2 },
      deserializer: new CloudEventDeserializer(),
      ...options,
    },
  });
  const send = (type: string, order = 1, envelope: object = UNORDERED) =>
    publish({ transport }, { type: `order.${type}`, payload: { order }, ...envelope });
  return {
    ...queue,
    placed,
    paid,
    start: (options = {}, inbox: Parameters<typeof startConsumer>[2] = ACKNOWLEDGING) =>
      startConsumer(server(options), [placed, paid], inbox),
    send,
  };
}

it.skipIf(rabbitmq.mayLack)(
  'after a deferral, ordered events keep their order across a restart on a quorum queue',
  async () => {
    const orders = await openOrders({ 'x-queue-type': 'quorum' });
    const inbox = { ...ACKNOWLEDGING, ...PATIENT };
    const first = await orders.start({}, inbox);
    orders.paid.work.mockReset().mockRejectedValueOnce(new RetryLaterError('not placed yet', 100));
    await orders.send('paid');
    await expect.poll(first.committed).toEqual(['paid']);

    orders.placed.work.mockRejectedValue(new Error('out of stock'));
    const aggregateId = randomUUID();
    for (const order of [1, 2, 3, 4]) await orders.send('placed', order, { aggregateId, sequence: BigInt(order) });
    await expect.poll(() => orders.placed.work.mock.calls.length).toBeGreaterThan(2);
    await first.close();

    orders.placed.work.mockReset();
    const { committed } = await orders.start({}, { ...inbox, database: first.database });
    await expect.poll(committed).toHaveLength(5);
    expect(orders.placed.work.mock.calls.map(([context]) => orderOf(context))).toEqual([1, 2, 3, 4]);
  },
);

describe.skipIf(rabbitmq.mayLack)('events that fill the prefetch limit stop the queue with one warning', () => {
  it.each([
    ['a deferral without an interceptor', {}, {}, {}],
    ['a deferral with an interceptor that acknowledges', {}, {}, ACKNOWLEDGING],
    ['a deferral with a single active consumer', { 'x-single-active-consumer': true }, {}, ACKNOWLEDGING],
    ['a deferral with a global limit', {}, { isGlobalPrefetchCount: true }, ACKNOWLEDGING],
  ])('%s', async (_, args, options, inbox) => {
    const orders = await openOrders(args);
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { logged } = await orders.start(options, inbox);
    await expect.poll(() => logged(WARNING)).toEqual([expect.stringContaining(orders.name)]);
    const calls = orders.paid.work.mock.calls.length;
    await expect.poll(() => orders.paid.work.mock.calls.length).toBeGreaterThan(calls + 25);
    expect(logged(WARNING)).toHaveLength(1);
    expect(await orders.waiting()).toBe(1);
  });

  it.each([
    ['an unordered', UNORDERED],
    ['an ordered', { sequence: 1n }],
  ])('%s event that keeps failing', async (_, envelope) => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new Error('out of stock'));
    await orders.send('paid', 1, envelope);
    await orders.send('placed');
    const { logged } = await orders.start({}, { ...ACKNOWLEDGING, ...PATIENT });
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    expect(orders.placed.work).not.toHaveBeenCalled();
  });

  it('a deferral, and a later event of its aggregate', async () => {
    const orders = await openOrders();
    const aggregateId = randomUUID();
    for (const sequence of [1n, 2n]) await orders.send('paid', 1, { aggregateId, sequence });
    await orders.send('placed');
    const { logged } = await orders.start({ prefetchCount: 2 });
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    expect(await orders.waiting()).toBe(1);
  });

  it('a deferral of exactly one second', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1000));
    await orders.send('paid');
    const { logged } = await orders.start({}, {});
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
  });

  it('but the events of a closed channel do not count', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new Error('out of stock'));
    const first = await orders.start(
      { prefetchCount: 2 },
      { ...PATIENT, redeliveryBaseMs: 3_600_000, redeliveryCapMs: 3_600_000 },
    );
    await orders.send('paid');
    await expect.poll(() => first.logged(/handler failed/)).toHaveLength(1);
    closeChannel(orders.paid.work.mock.calls[0]?.[0]);
    await expect.poll(() => first.logged(/handler failed/)).toHaveLength(2);
    // A queue that stops later shows that the time for a warning has passed.
    const stopped = await openOrders();
    await stopped.send('paid');
    const { logged } = await stopped.start({}, {});
    await expect.poll(() => logged(new RegExp(stopped.name))).toHaveLength(1);
    expect([...first.logged(WARNING), ...logged(WARNING)]).toHaveLength(1);
  });

  it('but with a higher limit, there is no warning and the awaited event arrives', async () => {
    const orders = await openOrders();
    await orders.send('paid');
    const { logged, committed } = await orders.start({ prefetchCount: 2 });
    await expect.poll(() => orders.paid.work.mock.calls.length).toBeGreaterThan(25);
    await orders.send('placed');
    await expect.poll(committed).toEqual(['paid', 'placed']);
    expect(logged(WARNING)).toEqual([]);
  });
});
