import type { RmqContext } from '@nestjs/microservices';
import { describe, expect, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { controller, inboxController, on, publish, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge, BROKERS, openRabbitmq } from './queues.js';

for (const { name, mayLack, open } of BROKERS) {
  describe.skipIf(mayLack)(`a message for two inbox handlers on ${name}`, () => {
    it('is retried for the one that fails, although the other has acknowledged it', async () => {
      const queue = await open();
      const audit = inboxController('audit', on('order.placed'));
      const shipping = inboxController('shipping', on('order.placed'));
      audit.work.mockImplementation(acknowledge);
      shipping.work.mockRejectedValueOnce(new Error('out of stock'));
      const { committed, close } = await startConsumer(queue.consumer(), [audit, shipping]);
      await publish(queue, UNORDERED);
      await expect.poll(committed).toEqual(['audit', 'shipping']);
      await close();
      await expect.poll(queue.remaining).toBe(0);
    });
  });
}

it.skipIf(rabbitmq.mayLack)('an ordinary handler cannot reject a message that it acknowledged earlier', async () => {
  const queue = await openRabbitmq();
  const ordinary = controller('Metrics', on('order.placed'));
  const shipping = inboxController('shipping', on('order.placed'));
  ordinary.work.mockImplementationOnce(async (context: RmqContext) => {
    await acknowledge(context);
    await expect.poll(() => shipping.work).toHaveBeenCalled();
    context.getChannelRef().nack(context.getMessage(), false, false);
  });
  shipping.work.mockImplementationOnce(async () => {
    await expect.poll(() => ordinary.work).toHaveResolved();
    throw new Error('out of stock');
  });
  const audit = inboxController('audit', on('order.placed'));
  const { committed } = await startConsumer(queue.consumer(), [ordinary, audit, shipping]);
  await publish(queue, UNORDERED);
  await expect.poll(committed).toEqual(['audit', 'shipping']);
});
