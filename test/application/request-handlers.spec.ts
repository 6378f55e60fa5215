import { ClientProxyFactory, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import type { ChannelWrapper } from 'amqp-connection-manager';
import { lastValueFrom } from 'rxjs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Faults, RequestHandlers } from '../brokers/shared/inbox-service.js';
import { inboxImports, orderPlaced, structured } from '../core/inbox/inbox-app.js';
import { rabbitmq } from '../support/brokers.js';
import { createMigratedDatabase } from '../support/database.js';
import { openRabbitmqQueue } from '../support/rabbitmq-queue.js';
import { AlwaysOkFilter } from './enhancers.js';

it.skipIf(rabbitmq.mayLack)(
  'a failed RabbitMQ request gets an error reply and is settled, even if an exception filter returns a value',
  async () => {
    const [database, queue] = await Promise.all([createMigratedDatabase(), openRabbitmqQueue()]);
    const module = await Test.createTestingModule({
      imports: inboxImports(database),
      controllers: [RequestHandlers],
      providers: [Faults],
    }).compile();
    const options = { urls: [rabbitmq.url], queue: queue.name, queueOptions: { durable: false }, prefetchCount: 1 };
    const service = module.createNestMicroservice({ transport: Transport.RMQ, options: { ...options, noAck: false } });
    const client = ClientProxyFactory.create({ transport: Transport.RMQ, options });
    onTestFinished(async () => {
      await Promise.all([client.close(), service.close()]);
      await Promise.all([queue.close(), database.drop()]);
    });
    let calls = 0;
    service.useGlobalFilters(new AlwaysOkFilter()).useGlobalGuards({ canActivate: () => ++calls > 1 });
    service.get(Faults).left.set('asked', 1);
    await service.listen();
    const replies = vi.spyOn(service.unwrap<{ _channels: [ChannelWrapper] }>()._channels[0], 'sendToQueue');

    const event = JSON.parse(structured(orderPlaced()));
    const send = () => lastValueFrom(client.send('order.asked', event), { defaultValue: 'acknowledged' });
    await expect(send()).rejects.toMatchObject({ message: expect.stringContaining('not processed') });
    await expect(send()).rejects.toMatchObject({ message: expect.stringContaining('not processed') });
    expect(await send()).toEqual({ shipped: true });
    // A reply can arrive before the broker confirms it. Closing then rejects a promise that Nest does not handle.
    await Promise.all(replies.mock.results.map(({ value }) => value));
  },
);
