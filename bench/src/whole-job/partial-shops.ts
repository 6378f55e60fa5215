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
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { SECRET } from '../end-to-end/settings.js';
import { startProcess } from '../measure/child-process.js';
import { runWriters } from '../measure/run-writers.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { type Apply, INSERT_SHIPMENT, type StartShop } from './job.js';
import { eventOf, fieldsOf, OrderPlaced } from './orders.js';
import { WRITERS } from './rounds.js';

@Injectable()
class Shipments {
  constructor(
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  @EmitsEvent(OrderPlaced, fieldsOf)
  async create(order: number): Promise<number> {
    await this.dataSource.query(INSERT_SHIPMENT, [order]);
    return order;
  }

  createAndEmit(order: number): Promise<void> {
    return this.createAll([order]);
  }

  createAll(orders: readonly number[]): Promise<void> {
    return this.outbox.transaction(async () => {
      for (const order of orders) {
        await this.dataSource.query(INSERT_SHIPMENT, [order]);
        await this.outbox.emit(eventOf(order));
      }
    });
  }
}

/** Nothing dispatches the events, so the effect of an order is its own transaction. */
function emitterWith(
  work: (shipments: Shipments, orders: readonly number[], apply: Apply) => Promise<unknown>,
): StartShop {
  return async (url, apply) => {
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
    const fill = (orders: readonly number[]): Promise<unknown> => work(shipments, orders, apply);
    return { place: (order) => fill([order]), fill, onlyEmits: true };
  };
}

function writersOf(method: 'create' | 'createAndEmit'): StartShop {
  return emitterWith((shipments, orders, apply) =>
    runWriters({ writers: WRITERS, calls: orders.length }, (index) => {
      const order = Number(orders[index]);
      return apply([order], () => shipments[method](order));
    }),
  );
}

export const startDecoratedEmitter: StartShop = writersOf('create');
export const startEmitter: StartShop = writersOf('createAndEmit');
export const startEmitLoop: StartShop = emitterWith((shipments, orders, apply) =>
  apply(orders, () => shipments.createAll(orders)),
);

/** An inbox route on Express. Another process signs and sends the requests. */
export const startInboxRoute: StartShop = async (url, apply) => {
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
