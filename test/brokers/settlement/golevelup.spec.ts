import { AmqpConnection } from '@golevelup/nestjs-rabbitmq';
import { describe, expect, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { controller, inboxController, PLACED, publish, startConsumer } from './consumer.js';
import { openGolevelup } from './queues.js';

const PAID = { events: ['order.paid'] };

describe.skipIf(rabbitmq.mayLack)('two golevelup handlers', () => {
  it('are refused on one queue if they take different types', async () => {
    const { consumer, subscribe, place } = await openGolevelup();
    const controllers = [inboxController('shipping', subscribe()), inboxController('billing', subscribe(), PAID)];
    await expect(startConsumer(consumer(), controllers)).rejects.toThrow(
      `billing.handle and shipping.handle share the queue "${place}"`,
    );
  });

  it.each([
    ['has the inbox', controller],
    ['names its types', inboxController],
  ])('are refused on one queue if only one %s', async (_, create) => {
    const { consumer, subscribe } = await openGolevelup();
    const starting = startConsumer(consumer(), [
      inboxController('shipping', subscribe(), {}),
      create('Metrics', subscribe()),
    ]);
    await expect(starting).rejects.toThrow('Metrics.handle and shipping.handle share the queue');
  });

  const unnamed = { queue: undefined, queueOptions: { exclusive: true } };
  const stream = { queueOptions: { arguments: { 'x-queue-type': 'stream' } } };
  it.each([
    ['take the same types', {}, {}, PLACED, {}, 2],
    ['have unnamed queues', unnamed, unnamed, PAID, {}, 2],
    ['read a stream', stream, stream, PAID, {}, 2],
    ['are on different connections', {}, { connection: 'other' }, PAID, {}, 1],
    ['are not registered in this process', {}, {}, PAID, { registerHandlers: false }, 0],
  ])('start if they %s', async (_, first, second, options, config, count) => {
    const { consumer, subscribe, channel, place } = await openGolevelup();
    await channel.deleteQueue(place);
    const { app } = await startConsumer(consumer(config), [
      inboxController('shipping', subscribe(first)),
      inboxController('billing', subscribe(second), options),
    ]);
    expect(app.get(AmqpConnection).consumerTags).toHaveLength(count);
  });
});

describe.skipIf(rabbitmq.mayLack)('a golevelup consumer', () => {
  async function start(config = {}) {
    const queue = await openGolevelup();
    const shipping = inboxController('shipping', queue.subscribe({ exchange: queue.place, routingKey: '#' }));
    const consumer = await startConsumer(queue.consumer(config), [shipping]);
    return { queue, shipping, connection: consumer.app.get(AmqpConnection), ...consumer };
  }

  it.each(['its queue is deleted', 'RabbitMQ closes its channel'])(
    'is down after %s, until it consumes again',
    async (cause) => {
      const { queue, connection, health, logged, committed } = await start();
      if (cause === 'its queue is deleted') await queue.channel.deleteQueue(queue.place);
      else
        await connection.channel
          .on('error', () => undefined)
          .checkQueue(`${queue.place}-missing`)
          .catch(() => undefined);
      await queue.channel.assertQueue(queue.place, queue.queueOptions);
      await expect.poll(health).toMatchObject({ status: 'down' });
      expect(logged(/^error: RabbitMQ subscription lost/)).toEqual([expect.stringContaining(queue.place)]);
      connection.managedConnection.reconnect();
      await expect.poll(health).toMatchObject({ status: 'up' });
      await publish(queue);
      await expect.poll(committed).toHaveLength(1);
    },
  );

  it('is up when golevelup has restored it', async () => {
    const { queue, health, logged, committed } = await start({ recoverFromBrokerCancellation: true });
    await queue.channel.deleteQueue(queue.place);
    await expect.poll(() => logged(/Restored RabbitMQ consumer/)).toHaveLength(1);
    await publish(queue);
    await expect.poll(committed).toHaveLength(1);
    expect(health().status).toBe('up');
  });

  it('stays up when the application cancels it', async () => {
    const { connection, health } = await start();
    await connection.cancelConsumer(connection.consumerTags[0] ?? '');
    expect(health().status).toBe('up');
  });
});
