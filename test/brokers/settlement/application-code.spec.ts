import { once } from 'node:events';
import { AmqpConnection, Nack, RabbitRequest } from '@golevelup/nestjs-rabbitmq';
import { Controller } from '@nestjs/common';
import { Ctx, EventPattern, MessagePattern, type RmqContext, ServerRMQ } from '@nestjs/microservices';
import type { ConsumeMessage } from 'amqplib';
import { type HandlerAttempt, Inbox, InboxAttempt, InboxTransaction } from 'nestjs-transactional-outbox';
import { Subscription } from 'rxjs';
import type { EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { MessageContext } from '../../../libs/outbox/src/brokers/shared/message-server/message-context.js';
import { InboxShutdown } from '../../../libs/outbox/src/core/inbox/inbox-shutdown.js';
import { rabbitmq, redis } from '../../support/brokers.js';
import { start as startCustom } from '../shared/custom-server.js';
import { describeApplicationCode } from './application-code.js';
import { controller, inboxController, on, PLACED, publish, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge, BROKERS, openGolevelup, openRabbitmq, openRedis } from './queues.js';

const nack = (context: RmqContext) => context.getChannelRef().nack(context.getMessage(), false, true);

for (const broker of BROKERS) {
  describeApplicationCode<RmqContext & MessageContext>({
    ...broker,
    acknowledge,
    rejections:
      broker.name === 'RabbitMQ'
        ? { 'nack()': nack, 'reject()': (context) => context.getChannelRef().reject(context.getMessage(), false) }
        : { 'deliverAgain()': (context) => context.deliverAgain(0) },
  });
}

it('on a custom server, accept() does nothing and deliverAgain() fails the attempt', async () => {
  const shipping = inboxController('shipping', on('orders'));
  shipping.work.mockImplementationOnce((context) => context.accept().then(() => context.deliverAgain(0)));
  const { server, database } = await startCustom({ controllers: [shipping] });
  const told = await server.receive();
  expect(told).toEqual(['deliver again']);
  expect(await database.query('select 1 from processed_events')).toEqual([]);
});

it('a handler without the inbox chooses the delay of a shared message', async () => {
  const ordinary = controller('Metrics', on('orders'));
  ordinary.work.mockImplementation((context) => context.deliverAgain(60_000));
  const { server } = await startCustom({ controllers: [ordinary, inboxController('shipping', on('orders'))] });
  await server.receive();
  expect(server.delays).toEqual([60_000]);
});

it.skipIf(rabbitmq.mayLack).each<[string, (connection: AmqpConnection, message: ConsumeMessage) => unknown]>([
  ['returns a Nack', () => new Nack()],
  ['calls nack() on the channel', ({ channel }, message) => channel.nack(message)],
  [
    'calls ack() on the channel and throws',
    ({ channel }, message) => {
      channel.ack(message);
      throw new Error('out of stock');
    },
  ],
])('a golevelup handler that %s is retried, and its channel stays open', async (_, fail) => {
  const queue = await openGolevelup();
  const work = vi.fn().mockImplementationOnce((message) => fail(app.get(AmqpConnection), message));
  @Controller()
  class Shipping {
    @queue.subscribe()
    @Inbox('shipping', PLACED)
    onOrder(@RabbitRequest() message: ConsumeMessage) {
      return work(message);
    }
  }
  const { app, committed, health } = await startConsumer(queue.consumer(), [Shipping]);
  await publish(queue, UNORDERED);
  await expect.poll(committed).toEqual(['shipping']);
  expect(work).toHaveBeenCalledTimes(2);
  expect(health().status).toBe('up');
});

describe.skipIf(rabbitmq.mayLack)('on RabbitMQ', () => {
  it('a request that its handler rejects is rolled back, and gets an error', async () => {
    const queue = await openRabbitmq();
    const source = { read: () => ({ id: '1', payload: {} }) };
    const shipping = inboxController('shipping', MessagePattern('ask'), { source });
    shipping.work.mockImplementation(nack);
    const { committed } = await startConsumer(queue.consumer(), [shipping]);
    const { queue: replyTo } = await queue.channel.assertQueue('', { exclusive: true });
    const request = JSON.stringify({ pattern: 'ask', id: '1', data: {} });
    queue.channel.sendToQueue(queue.place, Buffer.from(request), { replyTo });
    const reply = await vi.waitUntil(() => queue.channel.get(replyTo), 25_000);
    expect(JSON.parse(reply.content.toString())).toHaveProperty('err');
    expect(await committed()).toEqual([]);
  });

  it('a handler without the inbox gets a shared message again if it asks for that', async () => {
    const queue = await openRabbitmq();
    const ordinary = controller('Metrics', on('order.placed'));
    ordinary.work.mockImplementationOnce(nack);
    const shipping = inboxController('shipping', on('order.placed'));
    const { committed } = await startConsumer(queue.consumer(), [ordinary, shipping]);
    await publish(queue);
    await expect.poll(() => ordinary.work).toHaveBeenCalledTimes(2);
    expect(await committed()).toEqual(['shipping']);
    expect(shipping.work).toHaveBeenCalledOnce();
  });

  it('a handler without the inbox can send a shared message to the dead letter exchange', async () => {
    const dead = await openRabbitmq();
    const queue = await openRabbitmq();
    const queueOptions = { deadLetterExchange: dead.place };
    await queue.channel.deleteQueue(queue.place);
    await queue.channel.assertQueue(queue.place, queueOptions);
    await queue.channel.bindQueue(queue.place, queue.place, '#');
    const ordinary = controller('Metrics', on('order.placed'));
    ordinary.work.mockImplementation((context: RmqContext) =>
      context.getChannelRef().nack(context.getMessage(), false, false),
    );
    const shipping = inboxController('shipping', on('order.placed'));
    const { committed } = await startConsumer(queue.consumer({ queueOptions }), [ordinary, shipping]);
    await publish(queue);
    await expect.poll(dead.remaining).toBe(1);
    expect(await committed()).toEqual(['shipping']);
  });

  it("a handler's signal aborts after its channel has closed, so that the redelivery can run", async () => {
    const queue = await openRabbitmq();
    const work = vi.fn().mockImplementationOnce(async ({ signal }: HandlerAttempt, context: RmqContext) => {
      const aborted = once(signal, 'abort');
      await context.getChannelRef().connection.close();
      await aborted;
    });
    @Controller()
    class Shipping {
      @EventPattern<string>('order.placed')
      @Inbox('shipping', PLACED)
      onOrder(@InboxAttempt() attempt: HandlerAttempt, @Ctx() context: RmqContext) {
        return work(attempt, context);
      }
    }
    const consumer = queue.consumer({ socketOptions: { reconnectTimeInSeconds: 0.1 } });
    const { committed } = await startConsumer(consumer, [Shipping], { shutdownGraceMs: 10 });
    await publish(queue);
    await expect.poll(committed).toEqual(['shipping']);
    expect(work).toHaveBeenCalledTimes(2);
  });

  it('a message that a subclass of the server has acknowledged on arrival is parked at its first failure', async () => {
    class Acknowledging extends ServerRMQ {
      override handleMessage(...[message, channel]: Parameters<ServerRMQ['handleMessage']>): Promise<void> {
        channel.ack(message);
        return super.handleMessage(message, channel);
      }
    }
    const queue = await openRabbitmq();
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockRejectedValueOnce(new Error('out of stock'));
    const strategy = new Acknowledging(Object(queue.consumer()).options);
    const { parked } = await startConsumer({ strategy }, [shipping]);
    const { id } = await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toMatchObject([{ messageId: id }]);
  });

  it('a call that settles several messages throws, degrades health, and does not end the process', async () => {
    const runnerListeners = process.listeners('uncaughtException');
    process.removeAllListeners('uncaughtException');
    const crash = vi.fn();
    process.on('uncaughtException', crash);
    onTestFinished(() => {
      process.removeAllListeners('uncaughtException');
      for (const listener of runnerListeners) process.on('uncaughtException', listener);
    });
    const queue = await openRabbitmq();
    const ordinary = controller('Metrics', on('tick'));
    const controllers = [ordinary, inboxController('shipping', on('order.placed'))];
    const { health, logged } = await startConsumer(queue.consumer(), controllers);
    await publish(queue, { type: 'tick' });
    await expect.poll(() => ordinary.work).toHaveBeenCalled();
    const context: RmqContext = ordinary.work.mock.calls[0]?.[0];
    const [channel, message] = [context.getChannelRef(), context.getMessage()];
    const calls = [
      () => channel.ackAll(),
      () => channel.nackAll(false),
      () => channel.ack(message, true),
      () => channel.nack(message, true),
    ];
    for (const call of calls) expect(call).toThrow('Settle each message by itself');
    expect(health().status).toBe('degraded');
    // An error reporter may end the process only if it is the sole listener.
    expect(process.listeners('uncaughtException')).toEqual([crash]);
    const failure = new Error('unrelated');
    const fail = () => {
      throw failure;
    };
    const finish = (...finalizers: (() => void)[]) => {
      const subscription = new Subscription();
      for (const finalizer of finalizers) subscription.add(finalizer);
      subscription.unsubscribe();
    };
    const ackAll = () => channel.ackAll();
    for (const call of [ackAll, async () => ackAll(), () => finish(ackAll), fail, () => finish(ackAll, fail)])
      setTimeout(call);
    await expect.poll(() => crash).toHaveBeenCalledTimes(2);
    expect(crash.mock.calls.map(([error]) => error.errors?.at(-1) ?? error)).toEqual([failure, failure]);
    await expect.poll(() => logged(/^error: .*ackAll\(\)/s)).toHaveLength(3);
  });
});

describe('at a shutdown, a handler', () => {
  type Work = (attempt: HandlerAttempt, context: MessageContext, closing: Promise<unknown>) => Promise<unknown>;

  it.skipIf(redis.mayLack).each<[string, Work, number]>([
    ['that returns because its signal has aborted is rolled back', ({ signal }) => once(signal, 'abort'), 0],
    ['that returns because the signal of its context has aborted is too', (_, { signal }) => once(signal, 'abort'), 0],
    ['that finishes within the grace period commits', (_, __, closing) => closing, 1],
  ])('%s', async (_, work, count) => {
    const queue = await openRedis();
    const began = vi.fn();
    @Controller()
    class Shipping {
      @EventPattern<string>('order.placed')
      @Inbox('shipping', PLACED)
      async onOrder(
        @InboxAttempt() attempt: HandlerAttempt,
        @InboxTransaction() manager: EntityManager,
        @Ctx() context: MessageContext,
      ) {
        await manager.query('select 1');
        began();
        await work(attempt, context, once(app.get(InboxShutdown).signal, 'abort'));
      }
    }
    const { app, close, committed, parked } = await startConsumer(queue.consumer(), [Shipping], {
      parkAfter: 1,
      shutdownGraceMs: count === 0 ? 10 : 60_000,
    });
    await publish(queue);
    await expect.poll(() => began).toHaveBeenCalled();
    await app.get(InboxShutdown).stop();
    await app.get(InboxShutdown).unfinished.finish(60_000);
    expect([(await committed()).length, await parked.list()]).toEqual([count, []]);
    await close();
    expect(await queue.remaining()).toBe(1 - count);
  });
});
