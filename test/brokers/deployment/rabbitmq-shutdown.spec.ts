import { once } from 'node:events';
import { AmqpConnection } from '@golevelup/nestjs-rabbitmq';
import { Controller } from '@nestjs/common';
import { EventPattern, type RmqContext } from '@nestjs/microservices';
import type { Channel } from 'amqplib';
import { type HandlerAttempt, Inbox, InboxAttempt, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { gate } from '../../support/gate.js';
import { controller, inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { acknowledge, openGolevelup, openRabbitmq, withoutArgument } from '../settlement/queues.js';

/** A handler without the inbox that runs until the test lets it finish. */
function slowController(subscription: MethodDecorator, finish: (context: RmqContext) => unknown = () => undefined) {
  const slow = controller('Slow', subscription);
  const finishing = gate();
  slow.work.mockImplementation(async (context) => {
    await finishing.opened;
    await finish(context);
  });
  return Object.assign(slow, { letFinish: finishing.open });
}

/** Resolves when the shutdown has asked the channel to cancel this many consumers. */
async function untilCancelled(channel: Channel, close: () => Promise<void>, count = 1) {
  const cancel = vi.spyOn(channel, 'cancel');
  void close();
  await expect.poll(() => cancel.mock.settledResults.filter(({ type }) => type === 'fulfilled').length).toBe(count);
}

describe.skipIf(rabbitmq.mayLack)('while a graceful shutdown waits for a handler without the inbox', () => {
  it.each([
    ['stays subscribed to a queue with a single active consumer', {}, true, 1],
    ['leaves a queue without that argument at once', { queueOptions: {} }, 'arrival-per-process', 0],
    ['leaves a queue at once if no handler needs its order', { noAssert: true }, false, 0],
  ] as const)("Nest's server %s, and starts no further message", async (_, options, ordered, consumerCount) => {
    const queue = await openRabbitmq();
    if (consumerCount === 0) await withoutArgument(queue);
    const slow = slowController(on('order.noted'), acknowledge);
    const shipping = inboxController('shipping', on('order.placed'), { ordered });
    const server = queue.consumer({ gracefulShutdown: true, gracePeriod: 60_000, ...options });
    const { close } = await startConsumer(server, [shipping, slow]);
    await publish(queue, { type: 'order.noted' });
    await expect.poll(() => slow.work).toHaveBeenCalled();

    await untilCancelled(slow.work.mock.calls[0]?.[0].getChannelRef(), close);
    await publish(queue, { type: 'order.noted' });
    await publish(queue);
    expect(await queue.channel.checkQueue(queue.place)).toMatchObject({ consumerCount });
    slow.letFinish();
    await close();
    await expect.poll(queue.remaining).toBe(2);
    expect([slow.work.mock.calls.length, shipping.work.mock.calls.length]).toEqual([1, 0]);
  });

  it("golevelup leaves that handler's queue and an ordinary one, keeps the inbox's, and can still publish", async () => {
    const [ordered, ordinary, other] = [await openGolevelup(), await openGolevelup(), await openGolevelup()];
    await withoutArgument(ordinary);
    const slow = slowController(other.decorator, () => connection.publish('', other.place, 'a reply'));
    const shipping = inboxController('shipping', ordered.decorator);
    const statistics = inboxController('statistics', ordinary.subscribe({ queueOptions: {} }), { ordered: false });
    statistics.work.mockRejectedValue(new RetryLaterError('not yet', 600_000));
    const { app, close } = await startConsumer(ordered.consumer(), [shipping, statistics, slow]);
    const connection = app.get(AmqpConnection);
    await publish(other);
    await publish(ordinary);
    await expect.poll(() => [slow, statistics].map(({ work }) => work.mock.calls.length)).toEqual([1, 1]);

    await untilCancelled(connection.channel, close, connection.consumerTags.length);
    await publish(ordered);
    const states = await Promise.all([ordered, ordinary, other].map(({ channel, place }) => channel.checkQueue(place)));
    expect(states.map(({ consumerCount }) => consumerCount)).toEqual([1, 0, 0]);
    await expect.poll(ordinary.remaining).toBe(1);
    slow.letFinish();
    await close();
    await expect.poll(() => Promise.all([ordered.remaining(), other.remaining()])).toEqual([1, 1]);
    expect([slow.work.mock.calls.length, shipping.work.mock.calls.length]).toEqual([1, 0]);
  });
});

it.skipIf(rabbitmq.mayLack)(
  'a golevelup shutdown loses no waiting event if two channels use one consumer tag',
  async () => {
    const [first, second] = [await openGolevelup(), await openGolevelup()];
    const onChannel = (queue: typeof first, channel: string) =>
      queue.subscribe({ queueOptions: { ...queue.queueOptions, channel, consumerOptions: { consumerTag: 'host-1' } } });
    const controllers = [
      inboxController('billing', onChannel(first, 'first')),
      inboxController('shipping', onChannel(second, 'second')),
    ];
    for (const { work } of controllers) work.mockRejectedValue(new RetryLaterError('not yet', 600_000));
    const module = first.consumer({ channels: { first: { default: true }, second: {} } });
    const { close } = await startConsumer(module, controllers);
    await Promise.all([publish(first), publish(second)]);
    await expect.poll(() => controllers.map(({ work }) => work.mock.calls.length)).toEqual([1, 1]);
    await close();
    await expect.poll(() => Promise.all([first.remaining(), second.remaining()])).toEqual([1, 1]);
  },
);

it.skipIf(rabbitmq.mayLack)('golevelup leaves the queue when an inbox handler outlasts the grace period', async () => {
  const queue = await openGolevelup();
  const ended = gate();
  const shipping = inboxController('shipping', queue.decorator);
  shipping.work.mockImplementation(() => ended.opened);
  const { close } = await startConsumer(queue.consumer(), [shipping], { shutdownGraceMs: 10 });
  onTestFinished(ended.open);
  for (const _ of ['running', 'waiting']) await publish(queue, { aggregateId: 'a', isOrdered: true });
  await expect.poll(() => shipping.work).toHaveBeenCalled();
  void close();
  await expect.poll(() => queue.channel.checkQueue(queue.place)).toMatchObject({ consumerCount: 0, messageCount: 2 });
});

it.skipIf(rabbitmq.mayLack)("a handler that the close of Nest's server interrupts uses no attempt", async () => {
  const queue = await openRabbitmq();
  const started = gate();
  @Controller()
  class Shipping {
    @Inbox('shipping')
    @EventPattern<string>('order.placed')
    async onPlaced(@InboxAttempt() { signal }: HandlerAttempt): Promise<void> {
      started.open();
      await once(signal, 'abort');
      signal.throwIfAborted();
    }
  }
  const server = queue.consumer({ gracefulShutdown: true, gracePeriod: 60_000 });
  const { app, database } = await startConsumer(server, [Shipping], { shutdownGraceMs: 10, parkAfter: 1 });
  await publish(queue);
  await started.opened;
  // A standalone microservice also closes its server before the inbox stops.
  await app.getMicroservices()[0]?.close();
  await expect.poll(queue.remaining).toBe(1);
  expect(await database.query('select from processed_events_failed')).toEqual([]);
});
