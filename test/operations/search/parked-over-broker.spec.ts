import { randomUUID } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { Redis } from 'ioredis';
import { EventLogService, Inbox, InboxEvent, InboxModule } from 'nestjs-transactional-outbox';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { expect, it } from 'vitest';
import { redis } from '../../support/brokers.js';
import { OrderNoted, OrderStep, startOutboxApp, step } from '../../support/outbox-app.js';

@Controller()
class Stock {
  @EventPattern('order.step')
  @Inbox('stock')
  async onStep(@InboxEvent(OrderStep) { orderId }: OrderStep): Promise<void> {
    if (orderId === 'failing') throw new Error('unknown SKU');
  }
}

it.skipIf(redis.mayLack)('the search shows what a consumer behind a broker processed and parked', async () => {
  const stream = `test-${randomUUID()}`;
  const transport = new RedisStreamsTransport({ redis: redis.url, stream: () => stream });
  const app = await startOutboxApp({
    outbox: { destinations: { redis: { transport } }, routes: [{ events: [OrderNoted, OrderStep], to: ['redis'] }] },
  });
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: app.database.url }),
      InboxModule.forRoot({ parkAfter: 1 }),
    ],
    controllers: [Stock],
  }).compile();
  const consumer = module.createNestMicroservice({
    strategy: new RedisStreamsServer({ activeConsumer: false, redis: redis.url, streams: [stream], group: 'stock' }),
    logger: false,
  });
  const client = new Redis(redis.url);
  try {
    await consumer.listen();
    await app.outbox.transaction(() => app.outbox.emit([step('good', 1), step('failing', 1), step('invalid', 1)]));
    await app.database.query(`update outbox_event set payload = '{"step": "one"}' where aggregateid = 'invalid'`);
    await app.dispatcher.drain();

    const log = app.module.get(EventLogService);
    const outcomes = async (): Promise<object> =>
      Object.fromEntries((await log.search()).events.map((event) => [event.aggregateId, event.consumers?.[0]?.state]));
    await expect.poll(outcomes).toEqual({ good: 'processed', failing: 'parked', invalid: 'parked' });
    expect((await log.search({ state: 'parked' })).events).toHaveLength(2);
  } finally {
    await consumer.close();
    await app.close();
    await client.del(stream);
    client.disconnect();
  }
});
