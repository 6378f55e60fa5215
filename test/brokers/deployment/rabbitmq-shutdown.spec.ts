import { once } from 'node:events';
import { AmqpConnection } from '@golevelup/nestjs-rabbitmq';
import type { RmqContext } from '@nestjs/microservices';
import type { Channel } from 'amqplib';
import { describe, expect, it, vi } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { controller, inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { acknowledge, openGolevelup, openRabbitmq } from '../settlement/queues.js';

/** A handler without the inbox that runs until the test lets it finish. */
function slowController(subscription: MethodDecorator, finish: (context: RmqContext) => unknown = () => undefined) {
  const slow = controller('Slow', subscription);
  const finishing = new AbortController();
  slow.work.mockImplementation(async (context) => {
    await once(finishing.signal, 'abort');
    await finish(context);
  });
  return Object.assign(slow, { letFinish: () => finishing.abort() });
}

/** Resolves when the shutdown has asked the channel to cancel this many consumers. */
async function untilCancelled(channel: Channel, close: () => Promise<void>, count = 1) {
  const cancel = vi.spyOn(channel, 'cancel');
  void close();
  await expect.poll(() => cancel.mock.settledResults.filter(({ type }) => type === 'fulfilled').length).toBe(count);
}

describe.skipIf(rabbitmq.mayLack)('while a graceful shutdown waits for a handler without the inbox', () => {
  it.each([
    ['stays subscribed to a queue with a single active consumer', true],
    ['leaves another queue at once', false],
  ])("Nest's server %s, and starts no further message", async (_, isSingleActive) => {
    const queue = await openRabbitmq();
    if (!isSingleActive) {
      await queue.channel.deleteQueue(queue.place);
      await queue.channel.assertQueue(queue.place);
      await queue.channel.bindQueue(queue.place, queue.place, '#');
    }
    const slow = slowController(on('order.noted'), acknowledge);
    const shipping = inboxController('shipping', on('order.placed'), { ordered: false });
    const server = queue.consumer({
      gracefulShutdown: true,
      gracePeriod: 60_000,
      ...(!isSingleActive && { queueOptions: {} }),
    });
    const { close } = await startConsumer(server, [shipping, slow]);
    await publish(queue, { type: 'order.noted' });
    await expect.poll(() => slow.work).toHaveBeenCalled();

    await untilCancelled(slow.work.mock.calls[0]?.[0].getChannelRef(), close);
    await publish(queue, { type: 'order.noted' });
    await publish(queue);
    expect(await queue.channel.checkQueue(queue.place)).toMatchObject({ consumerCount: isSingleActive ? 1 : 0 });
    slow.letFinish();
    await close();
    await expect.poll(queue.remaining).toBe(2);
    expect([slow.work.mock.calls.length, shipping.work.mock.calls.length]).toEqual([1, 0]);
  });

  it("golevelup leaves that handler's queue and an ordinary one, keeps the inbox's, and can still publish", async () => {
    const [ordered, ordinary, other] = [await openGolevelup(), await openGolevelup(), await openGolevelup()];
    await ordinary.channel.deleteQueue(ordinary.place);
    const slow = slowController(other.decorator, () => connection.publish('', other.place, 'a reply'));
    const shipping = inboxController('shipping', ordered.decorator);
    const statistics = inboxController('statistics', ordinary.subscribe({ queueOptions: {} }), { ordered: false });
    const { app, close } = await startConsumer(ordered.consumer(), [shipping, statistics, slow]);
    const connection = app.get(AmqpConnection);
    await publish(other);
    await expect.poll(() => slow.work).toHaveBeenCalled();

    await untilCancelled(connection.channel, close, connection.consumerTags.length);
    await publish(ordered);
    const states = await Promise.all([ordered, ordinary, other].map(({ channel, place }) => channel.checkQueue(place)));
    expect(states.map(({ consumerCount }) => consumerCount)).toEqual([1, 0, 0]);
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
    const shipping = inboxController('shipping', onChannel(second, 'second'));
    shipping.work.mockRejectedValue(new Error('the carrier is down'));
    const controllers = [inboxController('billing', onChannel(first, 'first')), shipping];
    const module = first.consumer({ channels: { first: { default: true }, second: {} } });
    const { close } = await startConsumer(module, controllers, {
      redeliveryBaseMs: 60_000,
      redeliveryCapMs: 60_000,
      parkAfter: 100,
    });
    await publish(second, { isOrdered: true });
    await expect.poll(() => shipping.work).toHaveBeenCalled();
    await close();
    await expect.poll(second.remaining).toBe(1);
  },
);
