import { randomUUID } from 'node:crypto';
import { Controller, Module, Post, UseGuards } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { getDataSourceToken, InjectRepository, TypeOrmModule } from '@nestjs/typeorm';
import { findFreePort } from 'embedded-postgres-server';
import {
  InboxConsumer,
  InboxEvent,
  InboxGuard,
  InboxModule,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { type DataSource, Repository } from 'typeorm';
import { expect, it } from 'vitest';
import { createTestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { noted, Order, OrderNoted, OrdersService } from '../support/outbox-app.js';

const SECRET = `whsec_${Buffer.alloc(32, 7).toString('base64')}`;

/** As tracing does it: every instance that Nest injects is a proxy, whose methods are functions of their own with the metadata of the real ones. */
function proxied(instance: unknown): unknown {
  if (typeof instance !== 'object' || instance === null || instance.constructor === Object) return instance;
  return new Proxy(instance, {
    get(target, name, receiver) {
      const value: unknown = Reflect.get(target, name);
      const isMethod = typeof value === 'function' && name !== 'constructor' && !/^class /.test(String(value));
      if (!isMethod) return value;
      const method = (...args: unknown[]): unknown =>
        Reflect.apply(value, target instanceof Map ? target : receiver, args);
      for (const key of Reflect.getMetadataKeys(value)) {
        Reflect.defineMetadata(key, Reflect.getMetadata(key, value), method);
      }
      return method;
    },
  });
}

it('an application whose providers are all proxies emits in its transactions and receives events over HTTP and in process', async () => {
  const heard: string[] = [];

  @Controller('events')
  class Shipping {
    constructor(@InjectRepository(Order) readonly orders: Repository<Order>) {}

    @Post()
    @UseGuards(InboxGuard)
    @InboxConsumer('shipping')
    async onNoted(@InboxEvent(OrderNoted) { orderId }: OrderNoted): Promise<void> {
      heard.push(`shipping ${orderId} ${await this.orders.countBy({ id: orderId })}`);
    }
  }
  class Listener {
    @OnOutboxEvent('local', OrderNoted)
    async onNoted(@InboxEvent(OrderNoted) { orderId }: OrderNoted): Promise<void> {
      heard.push(`local ${orderId}`);
    }
  }
  const database = await createTestDatabase();
  const port = await findFreePort();
  @Module({
    imports: [
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: database.url,
        retryAttempts: 0,
        entities: [Order],
        synchronize: true,
      }),
      TypeOrmModule.forFeature([Order]),
      OutboxModule.forRoot({
        destinations: {
          shipping: {
            transport: new HttpTransport({
              url: `http://127.0.0.1:${port}/events`,
              secret: SECRET,
              requireInbox: false,
            }),
          },
          local: { transport: new InProcessTransport() },
        },
        routes: [{ events: [OrderNoted], to: ['shipping', 'local'] }],
        migrate: 'auto',
        dispatcher: { schedule: false },
      }),
      InboxModule.forRoot({ secret: SECRET, migrate: 'auto' }),
    ],
    controllers: [Shipping],
    providers: [OrdersService, Listener],
  })
  class App {}

  const app = await NestFactory.create<NestExpressApplication>(App, {
    rawBody: true,
    logger: ['error'],
    instrument: { instanceDecorator: proxied },
  });
  app.useBodyParser('json', { type: ['application/json', 'application/*+json'] });
  await app.listen(port, '127.0.0.1');

  const [placed, emitted] = [randomUUID(), randomUUID()];
  await app.get(OrdersService).place({ id: placed, amountCents: 100 });
  await app
    .get<DataSource>(getDataSourceToken())
    .transaction((manager) => app.get(OutboxService).emit(manager, noted(emitted)));
  await eventually(async () => {
    await app.get(OutboxDispatcher).drain();
    expect(heard.toSorted()).toEqual(
      [`local ${placed}`, `local ${emitted}`, `shipping ${placed} 1`, `shipping ${emitted} 0`].toSorted(),
    );
  });
  await app.close();
  await database.drop();
});
