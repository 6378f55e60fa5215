import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { CallHandler, ExecutionContext } from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR } from '@nestjs/core';
import { type MicroserviceOptions, type RmqContext, Transport } from '@nestjs/microservices';
import { CloudEventDeserializer, RetryLaterError } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { tap } from 'rxjs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { gate } from '../../support/gate.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { closedAfterTest } from '../shared/server-harness.js';
import { controller, inboxController, on, publish, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge } from './queues.js';

const QUORUM = { 'x-queue-type': 'quorum' };
const WARNING = /^warn: .*fill "prefetchCount"/;
const PATIENT = { parkAfter: 1000 };

const acknowledgingAfter = (settle: (context: RmqContext) => unknown) => {
  const intercept = (host: ExecutionContext, next: CallHandler) =>
    next.handle().pipe(tap(() => settle(host.switchToRpc().getContext())));
  return { providers: [{ provide: APP_INTERCEPTOR, useValue: { intercept } }] };
};
const ACKNOWLEDGING = acknowledgingAfter(acknowledge);

const orderOf = (context: RmqContext) => JSON.parse(context.getMessage().content.toString()).order;

/** An unknown delivery tag makes RabbitMQ close the channel. */
const closeChannel = (context: RmqContext) => context.getChannelRef().ack({ fields: { deliveryTag: 1000 } });

/** A queue, and handlers that defer the payment of an order until it has been placed. */
async function openOrders(args = {}, url = rabbitmq.url) {
  const queue = closedAfterTest(await openRabbitmqQueue({ durable: true, arguments: args }, url));
  const transport = closedAfterTest(new RabbitmqTransport({ url, exchange: queue.name }));
  const placed = inboxController('placed', on('order.placed'), {});
  const paid = inboxController('paid', on('order.paid'), {});
  const mailed = controller('mailed', on('order.mailed'));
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
  const consumers = async () => (await queue.channel.checkQueue(queue.name)).consumerCount;
  return {
    ...queue,
    placed,
    paid,
    mailed,
    start: (options = {}, inbox: Parameters<typeof startConsumer>[2] = ACKNOWLEDGING) =>
      startConsumer(server(options), [placed, paid, mailed], inbox),
    send,
    consumers,
    /** Sends a message on each call, because an idle extra consumer ends only after its next one. */
    consumersAfterMessage: () => send('mailed').then(consumers),
  };
}

/** Defers each message once, and then runs `work`. */
function deferringOnce(delayMs: () => number, work: () => unknown = () => undefined) {
  const deferred = new Set();
  return (context: RmqContext) => {
    if (deferred.has(context)) return work();
    deferred.add(context);
    throw new RetryLaterError('not placed yet', delayMs());
  };
}

function itMakesRoom(args: object, url: () => string): void {
  it.each([
    [1, 1],
    [1, 25],
    [20, 25],
  ])('with a limit of %i, the payments of %i orders let their orders pass', async (prefetchCount, count) => {
    const orders = await openOrders(args, url());
    for (const type of ['paid', 'placed']) for (let order = 0; order < count; order++) await orders.send(type, order);
    const { committed, logged } = await orders.start({ prefetchCount });
    await expect.poll(committed).toHaveLength(2 * count);
    await expect.poll(orders.consumersAfterMessage).toBe(1);
    expect(logged(/^error/)).toEqual([]);
  });

  it('other ordered events keep their order while extra consumers come and go', async () => {
    const orders = await openOrders(args, url());
    orders.paid.work.mockImplementation(deferringOnce(() => randomInt(5, 45)));
    const applied: number[] = [];
    orders.placed.work.mockImplementation((context) => void applied.push(orderOf(context)));
    const aggregateId = randomUUID();
    const numbers = Array.from({ length: 200 }, (_, index) => index + 1);
    for (const order of numbers) {
      if (order % 2) await orders.send('paid', order);
      await orders.send('placed', order, { aggregateId, sequence: BigInt(order) });
    }
    await orders.start();
    await expect.poll(() => applied).toHaveLength(numbers.length);
    expect(applied).toEqual(numbers);
  });

  it('it is applied after a restart', async () => {
    const orders = await openOrders(args, url());
    const first = await orders.start();
    for (const order of [1, 2]) await orders.send('paid', order);
    await expect.poll(orders.consumers).toBe(3);
    await first.close();
    for (const order of [1, 2]) await orders.send('placed', order);
    const { committed } = await orders.start({}, { ...ACKNOWLEDGING, database: first.database });
    await expect.poll(committed).toHaveLength(4);
  });

  it('it lets the next message pass after a reconnect', async () => {
    const orders = await openOrders(args, url());
    const { committed, logged } = await orders.start();
    await orders.send('paid');
    await expect.poll(orders.consumers).toBe(2);
    closeChannel(orders.paid.work.mock.calls[0]?.[0]);
    await expect.poll(() => logged(/subscription lost/)).toHaveLength(1);
    await orders.send('placed');
    await expect.poll(committed).toEqual(['paid', 'placed']);
    await expect.poll(orders.consumersAfterMessage).toBe(1);
  });
}

describe.skipIf(rabbitmq.mayLack)('a deferred event whose acknowledgement was withheld', () => {
  describe('on a classic queue', () => itMakesRoom({}, () => rabbitmq.url));
  describe('on a quorum queue', () => itMakesRoom(QUORUM, () => rabbitmq.url));

  it('lets the next message pass if the interceptor acknowledges later', async () => {
    const orders = await openOrders();
    const later = gate();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 60_000));
    const interceptor = acknowledgingAfter((context) => later.opened.then(() => acknowledge(context)));
    const { committed, logged } = await orders.start({}, interceptor);
    for (const type of ['paid', 'placed']) await orders.send(type);
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    later.open();
    await expect.poll(committed).toEqual(['placed']);
  });

  it('is overtaken by other aggregates, but not by later events of its own', async () => {
    const orders = await openOrders();
    const ordered = { aggregateId: randomUUID() };
    await orders.send('paid', 1, { ...ordered, sequence: 1n });
    await orders.send('placed', 2, { ...ordered, sequence: 2n });
    await orders.send('placed', 1, { aggregateId: randomUUID(), sequence: 1n });
    const { committed } = await orders.start({ prefetchCount: 2 });
    await expect.poll(committed).toHaveLength(3);
    const { paid, placed } = orders;
    expect(placed.work.mock.invocationCallOrder[1]).toBeGreaterThan(Math.max(...paid.work.mock.invocationCallOrder));
  });

  it('makes no handler run beside another if the limit is 1, with or without the inbox', async () => {
    const orders = await openOrders();
    let stock = 0;
    const restock = vi.fn(async () => {
      const loaded = stock;
      await wait(20); // A slow update, so that an overlap would lose one.
      stock = loaded + 1;
    });
    for (const { work } of [orders.placed, orders.mailed]) work.mockImplementation(restock);
    orders.paid.work.mockImplementation(deferringOnce(() => 50, restock));
    for (let order = 0; order < 12; order++)
      for (const type of ['paid', 'mailed', 'mailed', 'placed']) await orders.send(type, order);
    await orders.start();
    await expect.poll(() => restock).toHaveResolvedTimes(48);
    expect(stock).toBe(48);
  });

  it('takes turns with new messages, so that many retries do not hold them back', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (let order = 0; order < 30; order++) await orders.send('paid', order);
    let attempts = 0;
    orders.placed.work.mockImplementation(() => {
      attempts = orders.paid.work.mock.calls.length;
    });
    await orders.send('placed');
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    // If each new message waited for all earlier retries, there would be more than 400.
    expect(attempts).toBeLessThan(250);
  });

  it.each<[string, (context: RmqContext) => unknown]>([
    ['ackAll()', (context) => context.getChannelRef().ackAll()],
    ['ack(message, true)', (context) => context.getChannelRef().ack(context.getMessage(), true)],
  ])('is retried after a handler has settled earlier messages with %s', async (_, settleAll) => {
    const orders = await openOrders();
    const inbox = acknowledgingAfter((context) => context.getPattern() === 'order.mailed' || acknowledge(context));
    orders.mailed.work.mockImplementation((context) => orders.mailed.work.mock.calls.length % 2 || settleAll(context));
    for (const type of ['mailed', 'mailed', 'mailed', 'mailed']) await orders.send(type);
    const { committed } = await orders.start({ prefetchCount: 2 }, inbox);
    await expect.poll(() => orders.mailed.work).toHaveBeenCalledTimes(4);
    for (const type of ['paid', 'placed']) await orders.send(type);
    await expect.poll(committed).toEqual(['paid', 'placed']);
  });

  it('is retried although a later event of its aggregate has taken its room', async () => {
    const orders = await openOrders();
    const ordered = { aggregateId: randomUUID() };
    for (const sequence of [1n, 2n]) await orders.send('paid', 1, { ...ordered, sequence });
    const { committed } = await orders.start();
    await expect.poll(orders.waiting).toBe(0);
    orders.paid.work.mockReset();
    await expect.poll(committed).toHaveLength(2);
  });

  it('lets the next message pass after handlers have used consumers of their own', async () => {
    const orders = await openOrders();
    orders.mailed.work.mockImplementation(async (context) => {
      const channel = context.getChannelRef();
      const { consumerTag } = await channel.consume('amq.rabbitmq.reply-to', () => undefined, { noAck: true });
      await channel.cancel(consumerTag);
    });
    for (const type of ['mailed', 'mailed', 'paid', 'placed']) await orders.send(type);
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['paid', 'placed']);
  });

  it('gets no extra consumer on a stream, which would repeat every message', async () => {
    const orders = await openOrders({ 'x-queue-type': 'stream' });
    await orders.start({ prefetchCount: 20 });
    await orders.send('paid');
    await expect.poll(() => orders.paid.work.mock.calls.length).toBeGreaterThan(2);
    const contexts: RmqContext[] = orders.paid.work.mock.calls.flat();
    expect(contexts[0]?.getChannelRef().consumers.size).toBe(1);
  });

  it('lets nothing pass once the server has canceled its own consumer, as in a graceful shutdown', async () => {
    const orders = await openOrders();
    await orders.start({ consumerTag: 'own' });
    await orders.send('paid');
    await expect.poll(orders.consumers).toBe(2);
    await orders.paid.work.mock.calls[0]?.[0].getChannelRef().cancel('own');
    await expect.poll(orders.consumers).toBe(0);
  });

  describe('and has succeeded, which leaves an idle consumer', () => {
    async function startAfterDeferral(inbox = ACKNOWLEDGING) {
      const orders = await openOrders();
      orders.paid.work.mockImplementation(deferringOnce(() => 200));
      const consumer = await orders.start({ consumerTag: 'own' }, { ...inbox, ...PATIENT });
      await orders.send('paid');
      await expect.poll(consumer.committed).toEqual(['paid']);
      const isExtra = (context: RmqContext) => context.getMessage().fields.consumerTag !== 'own';
      return { ...orders, ...consumer, isExtra };
    }

    it('lets nothing overtake a later event that fails', async () => {
      const { placed, send, isExtra } = await startAfterDeferral();
      const applied: number[] = [];
      let failures = 0;
      placed.work.mockImplementation((context) => {
        if (isExtra(context) && failures++ < 2) throw new Error('out of stock');
        applied.push(orderOf(context));
      });
      for (const order of [1, 2, 3, 4]) await send('placed', order);
      await expect.poll(() => applied).toHaveLength(4);
      expect(failures).toBeGreaterThan(0);
      expect(applied).toEqual([1, 2, 3, 4]);
    });

    it('sends acknowledgements in the order of their calls', async () => {
      const { mailed, send, logged, committed } = await startAfterDeferral();
      const all = gate();
      mailed.work.mockImplementation(async (context) => {
        await all.opened;
        context.getChannelRef().ack(context.getMessage(), true);
      });
      for (const type of [...Array(10).fill('mailed'), 'placed']) await send(type);
      all.open();
      await expect.poll(committed).toEqual(['paid', 'placed']);
      expect(logged(/^error/)).toEqual([]);
    });

    it("sends that consumer's last acknowledgement before the channel closes", async () => {
      const { mailed, send, isExtra, waiting, consumers } = await startAfterDeferral();
      const closed = gate();
      mailed.work.mockImplementation((context) => {
        if (!isExtra(context)) return;
        acknowledge(context);
        void context.getChannelRef().close().then(closed.open);
      });
      await send('mailed');
      await expect.poll(() => mailed.work).toHaveBeenCalledOnce();
      if (!isExtra(mailed.work.mock.calls[0]?.[0])) await send('mailed');
      await closed.opened;
      await expect.poll(consumers).toBe(0);
      expect(await waiting()).toBe(0);
    });

    it('starts no waiting message once the server has canceled its own consumer', async () => {
      const { mailed, send, waiting } = await startAfterDeferral();
      const end = gate();
      mailed.work.mockImplementation(() => end.opened);
      for (const order of [1, 2, 3]) await send('mailed', order);
      await expect.poll(waiting).toBe(1);
      await expect.poll(() => mailed.work).toHaveBeenCalled();
      const channel = mailed.work.mock.calls[0]?.[0].getChannelRef();
      await channel.cancel('own');
      end.open();
      await channel.close();
      expect(mailed.work).toHaveBeenCalledOnce();
    });
  });

  it('takes up its room again when it fails', async () => {
    const orders = await openOrders();
    await orders.start({}, { ...ACKNOWLEDGING, ...PATIENT });
    await orders.send('paid', 1, { sequence: 1n });
    await expect.poll(orders.consumers).toBe(2);
    const calls = () => orders.paid.work.mock.calls.length;
    orders.paid.work.mockClear().mockRejectedValue(new Error('out of stock'));
    await expect.poll(calls).toBeGreaterThan(1);
    await orders.send('placed');
    await expect.poll(orders.waiting).toBe(0);
    const before = calls();
    await expect.poll(calls).toBeGreaterThan(before + 2);
    expect(orders.placed.work).not.toHaveBeenCalled();
  });

  it('gets no room in a database outage', async () => {
    const orders = await openOrders();
    const { database, health } = await orders.start();
    await shutOut(database);
    await orders.send('paid');
    await expect.poll(health).toMatchObject({ status: 'down' });
    expect(await orders.consumers()).toBe(1);
    await letInAgain(database);
  });
});

it.skipIf(rabbitmq.mayLack)('an event that a shutdown hands over lets no message pass', async () => {
  const orders = await openOrders();
  const [guarded, closing] = [gate(), gate()];
  const consume = vi.fn();
  const canActivate = (host: ExecutionContext) => {
    host.switchToRpc().getContext().getChannelRef().consume = consume;
    guarded.open();
    return closing.opened.then(() => true);
  };
  const providers = [...ACKNOWLEDGING.providers, { provide: APP_GUARD, useValue: { canActivate } }];
  const { close } = await orders.start({}, { providers });
  await orders.send('placed');
  await guarded.opened;
  const closed = close();
  // The inbox notices the shutdown before any input or output.
  setImmediate(closing.open);
  await closed;
  expect(orders.placed.work).not.toHaveBeenCalled();
  expect(consume).not.toHaveBeenCalled();
});

describe.skipIf(rabbitmq4.mayLack)('a deferred event on a quorum queue of RabbitMQ 4', { timeout: 90_000 }, () => {
  let server: RabbitmqServer;
  beforeAll(async () => {
    server = await startRabbitmqServer('4');
  }, 120_000);
  afterAll(() => server.stop());
  itMakesRoom(QUORUM, () => server.url);
});

describe.skipIf(rabbitmq.mayLack)('events that fill the prefetch limit stop the queue with one warning', () => {
  it.each([
    ['a deferral without an interceptor', {}, {}, {}],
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

  it('but there is no warning while the limit has room', async () => {
    const orders = await openOrders();
    await orders.send('paid');
    const { logged } = await orders.start({ prefetchCount: 2 }, {});
    await expect.poll(() => orders.paid.work.mock.calls.length).toBeGreaterThan(25);
    expect(logged(WARNING)).toEqual([]);
  });
});
