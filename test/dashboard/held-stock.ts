import { randomUUID } from 'node:crypto';
import { Controller, type INestApplicationContext, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import { IsInt } from 'class-validator';
import { Redis } from 'ioredis';
import {
  AggregateId,
  Inbox,
  InboxEvent,
  InboxModule,
  NonRetryableError,
  OutboxEvent,
} from 'nestjs-transactional-outbox';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { expect, onTestFinished } from 'vitest';
import { redis } from '../support/brokers.js';
import { type DashboardApp, startDashboardApp } from './dashboard-app.js';

/** Keeps its order without a sequence, so the inbox cannot tell whether a released one is stale. */
@OutboxEvent('order.picked', { aggregate: 'order' })
class OrderPicked {
  @AggregateId()
  orderId: string;

  @IsInt()
  step: number;
}

/** An application that consumes its own events from Redis. `A:2` is the second step of order `A`. */
export interface HeldStock extends DashboardApp {
  /** The steps for which the handler fails. */
  readonly broken: Set<string>;
  readonly applied: readonly string[];
  /** Sends steps that fail or wait, and returns the ids of their parked messages. */
  park(...steps: string[]): Promise<string[]>;
  /** Starts the handler without a broker, as `app` in a configuration file does. */
  startContext(): Promise<INestApplicationContext>;
}

export async function startHeldStock(...failing: string[]): Promise<HeldStock> {
  const broken = new Set(failing);
  const applied: string[] = [];

  @Controller()
  class Stock {
    @EventPattern('order.picked')
    @Inbox('stock')
    reserve(@InboxEvent(OrderPicked) event: OrderPicked): void {
      const name = `${event.orderId}:${event.step}`;
      if (broken.has(name)) throw new NonRetryableError('unknown SKU');
      applied.push(name);
    }
  }

  @Module({ controllers: [Stock] })
  class StockModule {}

  const stream = `test-${randomUUID()}`;
  const strategy = new RedisStreamsServer({
    activeConsumer: false,
    redis: redis.url,
    streams: [stream],
    group: 'stock',
  });
  const app = await startDashboardApp({
    destinations: { redis: { transport: new RedisStreamsTransport({ redis: redis.url, stream: () => stream }) } },
    events: [OrderPicked],
    imports: [InboxModule.forRoot({ migrate: 'auto' }), StockModule],
    prepare: (nest) => nest.connectMicroservice({ strategy }, { inheritAppConfig: true }),
  });
  onTestFinished(async () => {
    await app.close();
    const client = new Redis(redis.url);
    await client.del(stream).finally(() => client.disconnect());
  });
  await app.app.startAllMicroservices();

  async function parkOne(name: string): Promise<string> {
    const [orderId = '', number] = name.split(':');
    const ids = await app.emit(Object.assign(new OrderPicked(), { orderId, step: Number(number) }));
    await app.dispatcher.drain();
    const sql = 'select id::text from processed_events_failed where message_id = $1 and parked_at is not null';
    await expect.poll(() => app.database.query(sql, ids)).toHaveLength(1);
    return String((await app.database.query<{ id: string }>(sql, ids))[0]?.id);
  }

  return {
    ...app,
    broken,
    applied,
    async park(...steps) {
      const ids: string[] = [];
      for (const name of steps) ids.push(await parkOne(name));
      return ids;
    },
    startContext() {
      const imports = [TypeOrmModule.forRoot({ type: 'postgres', url: app.database.url }), InboxModule.forRoot({})];
      return NestFactory.createApplicationContext({ module: StockModule, imports }, { logger: false });
    },
  };
}
