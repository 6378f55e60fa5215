import { randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import type { CallHandler, ExecutionContext } from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR } from '@nestjs/core';
import { MessagePattern, type MicroserviceOptions, type RmqContext, Transport } from '@nestjs/microservices';
import {
  CloudEventDeserializer,
  NonRetryableError,
  RetryLaterError,
  type SourceMessage,
} from 'nestjs-transactional-outbox';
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
const SINGLE_ACTIVE = { 'x-single-active-consumer': true };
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
async function openOrders(args = {}, url = rabbitmq.url, options = {}, placedOptions = {}) {
  const queue = closedAfterTest(await openRabbitmqQueue({ durable: true, arguments: args, ...options }, url));
  const transport = closedAfterTest(new RabbitmqTransport({ url, exchange: queue.name }));
  const placed = inboxController('placed', on('order.placed'), placedOptions);
  const paid = inboxController('paid', on('order.paid'), {});
  const mail = controller('mail', on('order.mailed'));
  const ask = inboxController('ask', MessagePattern('ask'), {
    source: { read: () => ({ id: randomUUID(), payload: {} }) },
  });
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
    mail,
    ask,
    start: (options = {}, inbox: Parameters<typeof startConsumer>[2] = ACKNOWLEDGING) =>
      startConsumer(server(options), [placed, paid, mail, ask], inbox),
    send,
    request: () =>
      queue.channel.sendToQueue(queue.name, Buffer.from(JSON.stringify({ pattern: 'ask', id: '1', data: {} })), {
        replyTo: 'nobody',
      }),
    consumers: async () => (await queue.channel.checkQueue(queue.name)).consumerCount,
    /** The order of each call of the handler. */
    placedOrders: () => placed.work.mock.calls.map(([context]) => orderOf(context)),
  };
}

type Orders = Awaited<ReturnType<typeof openOrders>>;

async function openOrdersWithDeadLetters() {
  const dead = closedAfterTest(await openRabbitmqQueue({ durable: true }));
  const orders = await openOrders({ 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': dead.name });
  return { orders, dead };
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
    [1, 40],
    [20, 25],
  ])('with a limit of %i, the payments of %i orders let their orders pass', async (prefetchCount, count) => {
    const orders = await openOrders(args, url());
    for (const type of ['paid', 'placed']) for (let order = 0; order < count; order++) await orders.send(type, order);
    const { committed, logged } = await orders.start({ prefetchCount });
    await expect.poll(committed).toHaveLength(2 * count);
    await expect.poll(orders.consumers).toBe(1);
    expect(logged(/^error/)).toEqual([]);
  });

  it('ordered events keep their order while consumers are replaced', async () => {
    const orders = await openOrders(args, url());
    orders.paid.work.mockImplementation(deferringOnce(() => randomInt(1, 20)));
    const aggregateId = randomUUID();
    const numbers = Array.from({ length: 100 }, (_, index) => index + 1);
    for (const order of numbers) {
      if (order % 2) await orders.send('paid', order);
      await orders.send('placed', order, { aggregateId, sequence: BigInt(order) });
    }
    await orders.start();
    await expect.poll(orders.placedOrders).toHaveLength(numbers.length);
    expect(orders.placedOrders()).toEqual(numbers);
  });

  it('after a restart, it is applied, and ordered events keep their order', async () => {
    const orders = await openOrders(args, url());
    const inbox = { ...ACKNOWLEDGING, ...PATIENT };
    const first = await orders.start({}, inbox);
    orders.placed.work.mockRejectedValue(new Error('out of stock'));
    for (const order of [1, 2]) await orders.send('paid', order);
    const aggregateId = randomUUID();
    for (const order of [1, 2, 3, 4]) await orders.send('placed', order, { aggregateId, sequence: BigInt(order) });
    await expect.poll(() => orders.placed.work.mock.calls.length).toBeGreaterThan(2);
    await first.close();

    for (const { work } of [orders.placed, orders.paid]) work.mockReset();
    const { committed } = await orders.start({}, { ...inbox, database: first.database });
    await expect.poll(committed).toHaveLength(6);
    expect(orders.placedOrders()).toEqual([1, 2, 3, 4]);
  });

  it('an ordered one keeps its room, and so its order across two restarts', async () => {
    const orders = await openOrders(args, url());
    const aggregateId = randomUUID();
    for (const order of [1, 2, 3]) await orders.send('placed', order, { aggregateId, sequence: BigInt(order) });
    orders.placed.work.mockRejectedValue(new RetryLaterError('not in stock yet', 100));
    const first = await orders.start();
    await expect.poll(() => first.logged(WARNING)).toHaveLength(1);
    await first.close();

    const inbox = { ...ACKNOWLEDGING, ...PATIENT, database: first.database };
    orders.placed.work.mockRejectedValue(new Error('out of stock'));
    const second = await orders.start({}, inbox);
    await expect.poll(() => second.logged(/handler failed/)).not.toEqual([]);
    await second.close();

    orders.placed.work.mockReset();
    const { committed } = await orders.start({}, inbox);
    await expect.poll(committed).toHaveLength(3);
    expect(orders.placedOrders()).toEqual([1, 2, 3]);
  });

  it('it lets the next message pass after a reconnect', async () => {
    const orders = await openOrders(args, url());
    const { committed, logged } = await orders.start();
    for (const order of [1, 2]) await orders.send('paid', order);
    await expect.poll(() => orders.paid.work.mock.calls.map(([context]) => orderOf(context))).toContain(2);
    closeChannel(orders.paid.work.mock.calls[0]?.[0]);
    await expect.poll(() => logged(/subscription lost/)).toHaveLength(1);
    for (const order of [1, 2]) await orders.send('placed', order);
    await expect.poll(committed).toEqual(['paid', 'paid', 'placed', 'placed']);
  });

  it('with a single active consumer, the queue goes on when the first deferral ends', async () => {
    const orders = await openOrders({ ...args, ...SINGLE_ACTIVE }, url());
    orders.paid.work.mockImplementation((context) => {
      if (orderOf(context) === 2 || orders.paid.work.mock.calls.length < 6) throw new RetryLaterError('not yet', 50);
    });
    for (const order of [1, 2]) await orders.send('paid', order);
    await orders.send('placed');
    const { committed } = await orders.start({ prefetchCount: 2 });
    await expect.poll(committed).toEqual(['paid', 'placed']);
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

  it.each([
    ['another event', 'placed', (orders: Orders) => orders.send('placed')],
    ['a handler without the inbox', 'mail', (orders: Orders) => orders.send('mailed')],
    ['a request', 'ask', (orders: Orders) => orders.request()],
  ] as const)('does not run beside %s if the limit is 1', async (_, handler, sendOther) => {
    const orders = await openOrders();
    let stock = 0;
    const restock = vi.fn(async () => {
      const loaded = stock;
      await wait(20); // A slow update, so that an overlap would lose one.
      stock = loaded + 1;
    });
    orders[handler].work.mockImplementation(restock);
    orders.paid.work.mockImplementation(deferringOnce(() => 50, restock));
    for (let order = 0; order < 12; order++) {
      await orders.send('paid', order);
      await sendOther(orders);
    }
    await orders.start();
    await expect.poll(() => restock).toHaveResolvedTimes(24);
    expect(stock).toBe(24);
  });

  it('discards only itself with nackAll(false), and not the message that waits for its retry', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed, logged } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    const [running, arrived] = [gate(), gate()];
    orders.paid.work.mockImplementationOnce(async (context) => {
      context.getChannelRef().once('delivery', arrived.open);
      running.open();
      await arrived.opened;
      context.getChannelRef().nackAll(false);
    });
    orders.placed.work.mockRejectedValueOnce(new Error('out of stock'));
    await running.opened;
    await orders.send('placed');
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
    expect(logged(/subscription lost/)).toEqual([]);
  });

  it.each([
    ['an event is handed over', 'placed', 0],
    ['a handler without the inbox runs', 'mailed', 1],
  ])('does not delay a shutdown that begins during its retry, after which %s', async (_, type, mails) => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (const type of ['paid', 'paid', 'placed']) await orders.send(type);
    const { committed, close, logged } = await orders.start({}, { ...ACKNOWLEDGING, shutdownGraceMs: 5000 });
    await expect.poll(committed).toEqual(['placed']);
    const [running, arrived, finishing] = [gate(), gate(), gate()];
    orders.paid.work.mockImplementationOnce((context) => {
      context.getChannelRef().once('delivery', arrived.open);
      running.open();
      return finishing.opened;
    });
    await running.opened;
    await orders.send(type);
    await arrived.opened;
    const closed = close();
    setImmediate(finishing.open);
    await closed;
    expect(logged(/unfinished handlers/)).toEqual([]);
    expect(orders.mail.work).toHaveBeenCalledTimes(mails);
  });

  it('does not pass on a message that has returned to the queue while it waited for the retry', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed, logged } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    const [running, finishing] = [gate(), gate()];
    orders.paid.work.mockImplementationOnce((context) => {
      context.getChannelRef().once('delivery', () => closeChannel(context));
      running.open();
      return finishing.opened;
    });
    await running.opened;
    await orders.send('mailed');
    await expect.poll(() => logged(/subscription lost/)).toHaveLength(1);
    finishing.open();
    await orders.send('placed');
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
    expect(orders.mail.work).toHaveBeenCalledOnce();
  });

  it('does not hold back a handler without the inbox if the limit is above 1', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (const type of ['paid', 'paid', 'placed']) await orders.send(type);
    const { committed } = await orders.start({ prefetchCount: 2 });
    await expect.poll(committed).toEqual(['placed']);
    const finishing = gate();
    orders.paid.work.mockReset().mockReturnValue(finishing.opened);
    await expect.poll(() => orders.paid.work).toHaveBeenCalledTimes(2);
    orders.mail.work.mockImplementation(finishing.open);
    await orders.send('mailed');
    await expect.poll(committed).toEqual(['paid', 'paid', 'placed']);
  });

  it.each([
    ['is slow', false],
    ['has settled its own message', true],
  ])('is not discarded if a plain handler that %s calls nackAll(false) during its retry', async (_, settlesFirst) => {
    const orders = await openOrders();
    const [retrying, rejected] = [gate(), gate()];
    orders.mail.work.mockImplementation(async (context) => {
      orders.paid.work.mockImplementationOnce(async () => {
        retrying.open();
        await rejected.opened;
        throw new RetryLaterError('not placed yet', 60_000);
      });
      if (settlesFirst) context.getChannelRef().nackAll(false);
      await retrying.opened;
      context.getChannelRef().nackAll(false);
      rejected.open();
    });
    for (const type of ['paid', 'mailed', 'placed']) await orders.send(type);
    const { committed, close } = await orders.start();
    await rejected.opened;
    await expect.poll(committed).toEqual(['placed']);
    await close();
    await expect.poll(orders.consumers).toBe(0);
    expect(await orders.waiting()).toBe(1);
  });

  it('is parked, and not dead-lettered, if its retry throws NonRetryableError', async () => {
    const { orders, dead } = await openOrdersWithDeadLetters();
    await orders.send('paid', 1);
    await orders.send('placed', 2);
    const { committed, parked, close } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    orders.paid.work.mockRejectedValueOnce(new NonRetryableError('canceled'));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'paid' }]);
    await close();
    await expect.poll(orders.consumers).toBe(0);
    expect([await orders.waiting(), await dead.waiting()]).toEqual([0, 0]);
  });

  it.each<[string, (context: RmqContext) => unknown]>([
    ['nack(message)', (context) => context.getChannelRef().nack(context.getMessage(), false, false)],
    ['reject(message)', (context) => context.getChannelRef().reject(context.getMessage(), false)],
  ])('stays in the queue if %s is called between two attempts', async (_, reject) => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 60_000));
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed, close } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    const context = orders.paid.work.mock.lastCall?.[0];
    reject(context);
    await context.getChannelRef().checkQueue(orders.name);
    await close();
    await expect.poll(orders.consumers).toBe(0);
    expect(await orders.waiting()).toBe(1);
  });

  it('is dead-lettered, but still retried, if its retry calls nack(message) from a callback', async () => {
    const { orders, dead } = await openOrdersWithDeadLetters();
    await orders.send('paid', 1);
    await orders.send('placed', 2);
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    const [running, rejected] = [gate(), gate()];
    orders.paid.work.mockImplementationOnce(async () => {
      running.open();
      await rejected.opened;
      throw new RetryLaterError('not placed yet', 100);
    });
    await running.opened;
    const context = orders.paid.work.mock.lastCall?.[0];
    context?.getChannelRef().nack(context.getMessage(), false, false);
    rejected.open();
    await expect.poll(dead.waiting).toBe(1);
    await orders.send('placed', 1);
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
  });

  it.each<[string, (context: RmqContext) => unknown, number]>([
    ['ackAll()', (context) => context.getChannelRef().ackAll(), 0],
    ['nackAll(false)', (context) => context.getChannelRef().nackAll(false), 1],
  ])(
    'does not settle the first message behind it if its retry calls %s from a callback',
    async (_, settle, deadLetters) => {
      const { orders, dead } = await openOrdersWithDeadLetters();
      const [running, settled] = [gate(), gate()];
      const retry = () => {
        running.open();
        return settled.opened;
      };
      orders.paid.work.mockImplementation(deferringOnce(() => 1, retry));
      orders.placed.work.mockRejectedValueOnce(new Error('out of stock'));
      await orders.send('paid');
      const { committed, logged } = await orders.start();
      await running.opened;
      const context = orders.paid.work.mock.lastCall?.[0];
      const arrived = once(context.getChannelRef(), 'delivery');
      await orders.send('placed');
      await arrived;
      settle(context);
      settled.open();
      await expect.poll(committed).toEqual(['paid', 'placed']);
      await expect.poll(dead.waiting).toBe(deadLetters);
      expect(logged(/subscription lost/)).toEqual([]);
    },
  );

  it("does not receive the ackAll() of another queue's handler whose callback its retry runs", async () => {
    const [first, second] = [await openOrders(), await openOrders()];
    for (const orders of [first, second]) {
      orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 50));
      for (const type of ['paid', 'placed']) await orders.send(type);
    }
    const interceptor = acknowledgingAfter((context) => orderOf(context) !== 2 && acknowledge(context));
    const apps = [await first.start(), await second.start({}, interceptor)];
    for (const { committed } of apps) await expect.poll(committed).toEqual(['placed']);
    second.mail.work.mockImplementation((context) => {
      first.paid.work.mockImplementationOnce(() => {
        context.getChannelRef().ackAll();
        throw new RetryLaterError('not placed yet', 50);
      });
    });
    await second.send('mailed', 2);
    await second.send('placed', 3);
    await expect.poll(() => second.placedOrders()).toContain(3);
  });

  describe('beside a handler without the inbox that has thrown and left its message unsettled', () => {
    async function startWithFailedMail(retry: (context: RmqContext) => unknown) {
      const orders = await openOrders();
      orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
      orders.mail.work.mockImplementation(() => {
        orders.paid.work.mockImplementation(retry);
        throw new Error('no mail server');
      });
      for (const type of ['paid', 'mailed']) await orders.send(type);
      return { orders, ...(await orders.start({}, { ...ACKNOWLEDGING, shutdownGraceMs: 5000 })) };
    }

    it('is retried, and its ackAll() does not acknowledge that message', async () => {
      const { orders, committed, close } = await startWithFailedMail((context) => context.getChannelRef().ackAll());
      await expect.poll(committed).toEqual(['paid']);
      await close();
      await expect.poll(orders.consumers).toBe(0);
      expect(await orders.waiting()).toBe(1);
    });

    it('does not delay a shutdown', async () => {
      const { orders, close, logged } = await startWithFailedMail(() => undefined);
      await expect.poll(() => orders.mail.work).toHaveBeenCalled();
      await close();
      expect(logged(/unfinished handlers/)).toEqual([]);
    });
  });

  it('does not wait for a message that arrived during the last retry and was acknowledged with ackAll()', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (const type of ['paid', 'placed']) await orders.send(type);
    const interceptor = acknowledgingAfter((context) => orderOf(context) !== 2 && acknowledge(context));
    const { committed } = await orders.start({}, interceptor);
    await expect.poll(committed).toEqual(['placed']);
    const running = gate();
    orders.paid.work.mockImplementationOnce((context) => {
      running.open();
      return once(context.getChannelRef(), 'delivery');
    });
    orders.mail.work.mockImplementation(async (context) => {
      await context.getChannelRef().checkQueue(orders.name);
      context.getChannelRef().ackAll();
    });
    await running.opened;
    await orders.send('mailed', 2);
    for (const type of ['paid', 'placed']) await orders.send(type, 3);
    // Less than the ten seconds after which the wait would end anyway.
    await expect.poll(committed, { timeout: 9000 }).toEqual(['paid', 'placed', 'placed']);
  });

  it('takes turns with new messages, so that many retries do not hold them back', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    for (let order = 0; order < 30; order++) await orders.send('paid', order);
    await orders.send('placed');
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    const [placedAt = 0] = orders.placed.work.mock.invocationCallOrder;
    // If each new message waited for all earlier retries, there would be more than 400.
    expect(orders.paid.work.mock.invocationCallOrder.filter((at) => at < placedAt).length).toBeLessThan(250);
  });

  it('lets nothing overtake a later event that fails', async () => {
    const orders = await openOrders();
    const { committed } = await orders.start({}, { ...ACKNOWLEDGING, ...PATIENT });
    for (const type of ['paid', 'placed']) await orders.send(type);
    await expect.poll(committed).toEqual(['paid', 'placed']);
    const tagOf = ({ work }: typeof orders.paid) => work.mock.calls[0]?.[0].getMessage().fields.consumerTag;
    expect(tagOf(orders.placed)).not.toBe(tagOf(orders.paid));
    orders.placed.work.mockClear();
    for (const _ of [1, 2]) orders.placed.work.mockRejectedValueOnce(new Error('out of stock'));
    for (const order of [1, 2, 3]) await orders.send('placed', order);
    await expect.poll(orders.placedOrders).toEqual([1, 1, 1, 2, 3]);
  });

  it('gives no room to the old consumer if it succeeds while the new one starts', async () => {
    const orders = await openOrders();
    const [asked, started] = [gate(), gate()];
    orders.paid.work.mockImplementationOnce((context) => {
      // A slow broker.
      const channel = context.getChannelRef();
      const consume = channel.consume.bind(channel);
      channel.consume = (...request: unknown[]) => {
        orders.paid.work.mockReset();
        asked.open();
        return started.opened.then(() => consume(...request));
      };
      throw new RetryLaterError('not placed yet', 100);
    });
    const { committed } = await orders.start();
    for (const type of ['paid', 'placed']) await orders.send(type);
    await asked.opened;
    await expect.poll(committed).toEqual(['paid']);
    await orders.send('placed');
    expect(await orders.waiting()).toBe(2);
    started.open();
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
  });

  it.each(['a shutdown', 'a closed channel'])('is not retried after %s, although it was due', async (ending) => {
    const orders = await openOrders();
    const guarded = vi.fn((host: ExecutionContext) => Boolean(host));
    const providers = [...ACKNOWLEDGING.providers, { provide: APP_GUARD, useValue: { canActivate: guarded } }];
    const [running, finishing] = [gate(), gate()];
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 1));
    orders.placed.work.mockImplementationOnce(() => {
      running.open();
      return finishing.opened;
    });
    for (const type of ['paid', 'paid', 'paid', 'placed']) await orders.send(type);
    const { close, committed, logged } = await orders.start({}, { providers });
    await running.opened;
    // The retries become due meanwhile.
    await committed();
    const context = orders.placed.work.mock.calls[0]?.[0];
    guarded.mockClear();

    const closed = ending === 'a shutdown' ? close() : closeChannel(context);
    if (ending === 'a shutdown') await new Promise(setImmediate);
    else await expect.poll(() => logged(/subscription lost/)).toHaveLength(1);
    finishing.open();
    await closed;
    await expect.poll(committed).toEqual(['placed']);
    const channels = guarded.mock.calls.map(([host]) => host.switchToRpc().getContext().getChannelRef());
    expect(channels.includes(context.getChannelRef())).toBe(false);
  });

  it('is applied as soon as a database outage ends, although the channel has closed meanwhile', async () => {
    const orders = await openOrders();
    const { database, health, committed, logged } = await orders.start();
    for (const order of [1, 2]) await orders.send('paid', order);
    await expect.poll(() => orders.paid.work.mock.calls.map(([context]) => orderOf(context))).toContain(2);
    const context = orders.paid.work.mock.calls[0]?.[0];
    await shutOut(database);
    await expect.poll(health).toMatchObject({ status: 'down' });
    closeChannel(context);
    await expect.poll(() => logged(/subscription lost/)).toHaveLength(1);
    orders.paid.work.mockReset();
    await letInAgain(database);
    await expect.poll(committed).toEqual(['paid', 'paid']);
    await expect.poll(orders.consumers).toBe(1);
  });

  it('keeps its room if a source has not read it yet, because it may be ordered', async () => {
    const verify = vi.fn().mockRejectedValueOnce(new RetryLaterError('no key yet', 700)).mockResolvedValue(true);
    const read = ({ json: { order } }: SourceMessage) => ({
      id: order,
      payload: order,
      aggregateType: 'order',
      aggregateId: '1',
      sequence: BigInt(order),
    });
    const orders = await openOrders({}, rabbitmq.url, {}, { source: { verify, read } });
    for (const order of [1, 2, 3]) await orders.send('placed', order);
    await orders.start();
    await expect.poll(orders.placedOrders).toEqual([1, 2, 3]);
  });

  it.each<[string, (context: RmqContext) => unknown]>([
    ['ack(message, true)', (context) => context.getChannelRef().ack(context.getMessage(), true)],
    ['ackAll()', (context) => context.getChannelRef().ackAll()],
    ['nackAll(false)', (context) => context.getChannelRef().nackAll(false)],
  ])('is not lost with a limit of 1 if a later handler calls %s', async (_, settle) => {
    const orders = await openOrders();
    orders.placed.work.mockImplementation(settle);
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed, close } = await orders.start();
    await expect.poll(committed).toEqual(['placed']);
    await close();
    await expect.poll(orders.waiting).toBe(1);
  });

  it('is not acknowledged twice if "allUpTo" is used while its own acknowledgement waits', async () => {
    const orders = await openOrders();
    const canceled = gate();
    orders.paid.work.mockImplementationOnce((context) => {
      // A broker that is slow to cancel a consumer.
      const channel = context.getChannelRef();
      const rpc = channel.rpc.bind(channel);
      channel.rpc = async (method: number, fields: object, reply: number) => {
        if ('consumerTag' in fields) await canceled.opened;
        return rpc(method, fields, reply);
      };
      throw new RetryLaterError('not placed yet', 100);
    });
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed, logged } = await orders.start();
    await expect.poll(committed).toEqual(['paid', 'placed']);
    orders.placed.work.mockImplementationOnce((context) => context.getChannelRef().ack(context.getMessage(), true));
    await orders.send('placed');
    await expect.poll(committed).toHaveLength(3);
    canceled.open();
    await orders.send('placed');
    await expect.poll(committed).toHaveLength(4);
    expect(logged(/^error/)).toEqual([]);
  });

  it('leaves ackAll() as it is once it has succeeded', async () => {
    const orders = await openOrders();
    for (const type of ['paid', 'placed']) await orders.send(type);
    const interceptor = acknowledgingAfter((context) => orderOf(context) !== 2 && acknowledge(context));
    const { committed, close, logged } = await orders.start({}, interceptor);
    await expect.poll(committed).toEqual(['paid', 'placed']);
    const sent = gate();
    orders.mail.work.mockImplementationOnce(async (context) => {
      await sent.opened;
      await context.getChannelRef().get(orders.name);
      context.getChannelRef().ackAll();
      await context.getChannelRef().checkQueue(orders.name);
    });
    await orders.send('mailed', 2);
    await orders.send('placed', 3);
    sent.open();
    await expect.poll(() => orders.mail.work).toHaveResolved();
    await close();
    await expect.poll(orders.consumers).toBe(0);
    expect(await orders.waiting()).toBe(0);
    expect(logged(/subscription lost/)).toEqual([]);
  });

  it('starts a new consumer only once beside a single active consumer, because each try delays an acknowledgement', async () => {
    const orders = await openOrders(SINGLE_ACTIVE);
    let consume: unknown;
    const deferOnce = deferringOnce(() => 200);
    orders.paid.work.mockImplementation((context) => {
      consume ??= vi.spyOn(context.getChannelRef(), 'consume');
      return deferOnce(context);
    });
    for (const type of ['paid', 'paid', 'paid', 'placed']) await orders.send(type);
    const { committed } = await orders.start();
    await expect.poll(committed).toHaveLength(4);
    expect(consume).toHaveBeenCalledOnce();
  });

  it('holds at most 1,000 messages', async () => {
    const orders = await openOrders();
    orders.paid.work.mockRejectedValue(new RetryLaterError('not placed yet', 600_000));
    await Promise.all(Array.from({ length: 1010 }, () => orders.send('paid')));
    const { logged } = await orders.start({ prefetchCount: 250 });
    await expect.poll(() => orders.paid.work).toHaveBeenCalledTimes(1000);
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    expect(await orders.waiting()).toBe(10);
  });

  it('does not delete a queue that ends with its last consumer', async () => {
    const orders = await openOrders({}, rabbitmq.url, { autoDelete: true });
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['paid', 'placed']);
  });

  it('lets the next message pass after a handler has used a consumer of its own', async () => {
    const orders = await openOrders();
    orders.placed.work.mockImplementationOnce(async (context) => {
      const channel = context.getChannelRef();
      const { consumerTag } = await channel.consume('amq.rabbitmq.reply-to', () => undefined, { noAck: true });
      await channel.cancel(consumerTag);
    });
    for (const type of ['placed', 'paid', 'placed']) await orders.send(type);
    const { committed } = await orders.start();
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
  });

  it('lets nothing pass once the server has canceled its first consumer, as in a graceful shutdown', async () => {
    const orders = await openOrders();
    await orders.start({ consumerTag: 'own' });
    for (const order of [1, 2]) await orders.send('paid', order);
    await expect.poll(() => orders.paid.work.mock.calls.filter(([context]) => orderOf(context) === 2)).not.toEqual([]);
    await orders.paid.work.mock.calls[0]?.[0].getChannelRef().cancel('own');
    await expect.poll(orders.consumers).toBe(0);
  });

  it('gets no new consumer on a stream, which would skip the backlog', async () => {
    const orders = await openOrders({ 'x-queue-type': 'stream' });
    const { committed, logged } = await orders.start();
    for (const type of ['paid', 'placed']) await orders.send(type);
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    await orders.send('placed', 2);
    const calls = orders.paid.work.mock.calls.length;
    await expect.poll(() => orders.paid.work.mock.calls.length).toBeGreaterThan(calls + 25);
    orders.paid.work.mockReset();
    await expect.poll(committed).toEqual(['paid', 'placed', 'placed']);
  });

  it('gets no room in a database outage', async () => {
    const orders = await openOrders();
    const acknowledged = vi.fn(acknowledge);
    const { database } = await orders.start({}, acknowledgingAfter(acknowledged));
    await shutOut(database);
    for (const type of ['paid', 'placed']) await orders.send(type);
    await expect.poll(() => acknowledged.mock.calls.length).toBeGreaterThan(2);
    expect(await orders.waiting()).toBe(1);
    await letInAgain(database);
  });
});

it.skipIf(rabbitmq.mayLack)('an event that a shutdown hands over lets no message pass', async () => {
  const orders = await openOrders();
  const [guarded, closing] = [gate(), gate()];
  const checkQueue = vi.fn();
  const canActivate = (host: ExecutionContext) => {
    host.switchToRpc().getContext().getChannelRef().checkQueue = checkQueue;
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
  expect(checkQueue).not.toHaveBeenCalled();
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
    ['a deferral with a single active consumer', SINGLE_ACTIVE, {}, ACKNOWLEDGING],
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

  it('a deferral by a guard, although an interceptor acknowledges', async () => {
    const orders = await openOrders();
    const canActivate = () => Promise.reject(new RetryLaterError('not ready yet', 100));
    const providers = [...ACKNOWLEDGING.providers, { provide: APP_GUARD, useValue: { canActivate } }];
    for (const type of ['paid', 'placed']) await orders.send(type);
    const { logged } = await orders.start({}, { providers, ...PATIENT });
    await expect.poll(() => logged(WARNING)).toHaveLength(1);
    expect(await orders.waiting()).toBe(1);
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
