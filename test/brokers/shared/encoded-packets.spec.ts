import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { Payload } from '@nestjs/microservices';
import { nestClientSource } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { rabbitmq, redis } from '../../support/brokers.js';
import { inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { openRabbitmq, openRedis } from '../settlement/queues.js';
import { encodePacket } from './plain-nest.js';

describe('a Nest packet that "encode" has written, for a handler without a source', () => {
  it.skipIf(rabbitmq.mayLack)('reaches the handler of its pattern once on RabbitMQ', async () => {
    const queue = await openRabbitmq(undefined, encodePacket);
    const shipping = inboxController('shipping', on('order.placed', 'unreadable'));
    const billing = inboxController('billing', on('order.paid'), { events: ['order.paid'] });
    const { committed, parked } = await startConsumer(queue.consumer({ prefetchCount: 1 }), [shipping, billing]);
    await publish(queue, await publish(queue));
    await publish(queue, { type: 'order.paid' });
    await expect.poll(committed).toEqual(['billing', 'shipping']);
    expect(shipping.work).toHaveBeenCalledOnce();
    expect(await parked.list()).toEqual([]);
  });

  it.skipIf(rabbitmq.mayLack)('stays parked if the handler of its pattern names another type', async () => {
    const queue = await openRabbitmq(undefined, encodePacket);
    const shipping = inboxController('shipping', on('order_created'));
    const { parked } = await startConsumer(queue.consumer(), [shipping]);
    await publish(queue, { type: 'order_created' });
    await expect.poll(() => parked.list()).toHaveLength(1);
    expect((await parked.redrive()).failed).toHaveLength(1);
    expect(await parked.list()).toHaveLength(1);
  });

  it.skipIf(redis.mayLack)('is parked on another broker', async () => {
    const queue = await openRedis(encodePacket);
    const { parked } = await startConsumer(queue.consumer(), [inboxController('shipping', on('unreadable'))]);
    await publish(queue);
    await expect.poll(() => parked.list()).toHaveLength(1);
  });
});

it.skipIf(rabbitmq.mayLack)(
  'a redrive passes the same @Payload() as the server for a CloudEvent in a packet',
  async () => {
    const queue = await openRabbitmq(undefined, ({ envelope: { id, type, payload } }) => ({
      body: JSON.stringify({ pattern: type, data: { specversion: '1.0', id, source: '/orders', type, data: payload } }),
      contentType: 'application/json',
    }));
    const shipping = inboxController('shipping', on('order.placed'), { source: nestClientSource() });
    Reflect.deleteMetadata(ROUTE_ARGS_METADATA, shipping, 'handle');
    Payload()(shipping.prototype, 'handle', 0);
    shipping.work.mockRejectedValueOnce(new Error('out of stock'));
    const { parked } = await startConsumer(queue.consumer(), [shipping], { parkAfter: 1 });
    await publish(queue);
    await expect.poll(() => parked.list()).toHaveLength(1);
    await parked.redrive();
    const [delivered, redriven] = shipping.work.mock.calls;
    expect(delivered).toMatchObject([{ specversion: '1.0' }]);
    expect(redriven).toEqual(delivered);
  },
);
