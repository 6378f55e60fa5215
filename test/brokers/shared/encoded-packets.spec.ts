import { describe, expect, it } from 'vitest';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { openJetStream, openRabbitmq, openRedis, openSqs } from '../settlement/queues.js';
import { encodePacket } from './plain-nest.js';

describe.each([
  { name: 'RabbitMQ', mayLack: rabbitmq.mayLack, open: () => openRabbitmq(undefined, encodePacket) },
  { name: 'JetStream', mayLack: nats.mayLack, open: () => openJetStream(encodePacket) },
  { name: 'Redis Streams', mayLack: redis.mayLack, open: () => openRedis(encodePacket) },
  { name: 'SQS', mayLack: false, open: () => openSqs(encodePacket) },
])('a Nest packet that "encode" writes to $name', ({ mayLack, open }) => {
  it.skipIf(mayLack)('reaches the handler of its pattern once, without a source', async () => {
    const queue = await open();
    const shipping = inboxController('shipping', on('order.placed', 'unreadable'));
    const billing = inboxController('billing', on('order.paid'), { events: ['order.paid'] });
    const { committed, parked } = await startConsumer(queue.consumer(), [shipping, billing]);
    await publish(queue, await publish(queue));
    await publish(queue, { type: 'order.paid' });
    await expect.poll(committed).toEqual(['billing', 'shipping']);
    await expect.poll(queue.remaining).toBe(0);
    expect(shipping.work).toHaveBeenCalledOnce();
    expect(await parked.list()).toEqual([]);
  });
});
