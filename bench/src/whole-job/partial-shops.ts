// Each of these does one part of the job, so that the CPU time of its process is the cost of that part.
import { Controller, Injectable, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  EmitsEvent,
  enableInboxRoutes,
  Inbox,
  InboxEvent,
  InboxModule,
  OutboxModule,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { SECRET } from '../end-to-end/settings.js';
import { startProcess } from '../measure/child-process.js';
import { runWriters } from '../measure/run-writers.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { INSERT_SHIPMENT, type StartShop } from './job.js';
import { fieldsOf, OrderPlaced } from './listener-shop.js';
import { WRITERS } from './rounds.js';

/** The effect of an order is a method that inserts a row and emits. Nothing dispatches its event. */
export const startEmitter: StartShop = async (url, _, apply) => {
  @Injectable()
  class Shipments {
    constructor(private readonly dataSource: DataSource) {}

    @EmitsEvent(OrderPlaced, fieldsOf)
    async create(order: number): Promise<number> {
      await this.dataSource.query(INSERT_SHIPMENT, [order]);
      return order;
    }
  }
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url }),
      OutboxModule.forRoot({
        destinations: { shipping: { transport: new CountingTransport() } },
        routes: [{ events: [OrderPlaced], to: ['shipping'] }],
        dispatcher: { enabled: false },
        migrate: 'auto',
      }),
    ],
    providers: [Shipments],
  })
  class EmitterModule {}

  const shipments = (await NestFactory.createApplicationContext(EmitterModule, { logger: ['error'] })).get(Shipments);
  const place = (order: number): Promise<void> => apply([order], () => shipments.create(order));
  return {
    place,
    fill: (orders) => runWriters({ writers: WRITERS, calls: orders.length }, (index) => place(Number(orders[index]))),
  };
};

/** An inbox route on Express. Another process signs and sends the requests. */
export const startInboxRoute: StartShop = async (url, _, apply) => {
  @Controller()
  class ShippingController {
    constructor(private readonly dataSource: DataSource) {}

    @Post()
    @Inbox('shipping')
    onPlaced(@InboxEvent(OrderPlaced) { order }: OrderPlaced): Promise<void> {
      return apply([order], () => this.dataSource.query(INSERT_SHIPMENT, [order]));
    }
  }
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url }),
      InboxModule.forRoot({ secret: SECRET, migrate: 'auto' }),
    ],
    controllers: [ShippingController],
  })
  class ReceiverModule {}

  const app = await NestFactory.create(ReceiverModule, { logger: ['error'] });
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const sender = startProcess('event-sender', [await app.getUrl()]);
  await sender.next();
  const fill = (orders: readonly number[]): Promise<unknown> => {
    sender.send(orders);
    return sender.next();
  };
  return { place: (order) => fill([order]), fill };
};
