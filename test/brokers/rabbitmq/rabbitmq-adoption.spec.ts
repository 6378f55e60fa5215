import { type CanActivate, type Type, UseGuards } from '@nestjs/common';
import { ClientRMQ, EventPattern, Transport } from '@nestjs/microservices';
import { describe, expect, it } from 'vitest';
import { loadExample } from '../../docs/load-example.js';
import { rabbitmq } from '../../support/brokers.js';
import { expectAdoption } from '../settlement/adoption.js';
import { controller, inboxController, on, startConsumer } from '../settlement/consumer.js';
import { openRabbitmq } from '../settlement/queues.js';
import { closedAfterTest } from '../shared/server-harness.js';

describe.skipIf(rabbitmq.mayLack)('a RabbitMQ service with ordinary handlers', () => {
  it('adopts the inbox as the page says, and loses nothing in a failure, an outage and a restart', async () => {
    const queue = await openRabbitmq();
    const options = { urls: [rabbitmq.url], queue: queue.place, queueOptions: queue.queueOptions };
    const { AcknowledgeGuard } = await loadExample<{ AcknowledgeGuard: Type<CanActivate> }>(
      'transports/rabbitmq.md',
      'Handlers without the inbox',
    );
    await expectAdoption({
      queue,
      client: closedAfterTest(new ClientRMQ(options)),
      before: { transport: Transport.RMQ, options },
      advice: 'must acknowledge .* "Handlers without the inbox" in docs/transports/rabbitmq.md',
      followPage(ordinary) {
        UseGuards(AcknowledgeGuard)(ordinary);
        return { transport: Transport.RMQ, options: { ...options, noAck: false, prefetchCount: 20 } };
      },
    });
  });

  it('gets no advice about handlers that the server does not call', async () => {
    const queue = await openRabbitmq();
    const controllers = [
      inboxController('shipping', on('order.placed')),
      controller('Other', EventPattern<string>('ping', Transport.TCP)),
    ];
    const options = { providers: [controller('Provider', on('ping'))] };
    await expect(startConsumer(queue.consumer({ noAck: true }), controllers, options)).rejects.toThrow(
      /its options\.$/,
    );
    const { logged } = await startConsumer(queue.consumer(), controllers, options);
    expect(logged(/acknowledge/)).toEqual([]);
  });
});
