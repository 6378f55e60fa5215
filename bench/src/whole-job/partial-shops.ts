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
import { startProcess } from '../measure/child-process.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { INSERT_SHIPMENT, SECRET, type StartShop } from './job.js';
import { eventOf, OrderPlaced } from './orders.js';
import { fieldsOf } from './payload.js';
import { emitterOf } from './rounds.js';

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
    return this.outbox.transaction(async () => {
      await this.dataSource.query(INSERT_SHIPMENT, [order]);
      await this.outbox.emit(eventOf(order));
    });
  }
}

function emitterWith(method: 'create' | 'createAndEmit'): StartShop {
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
    return emitterOf((order) => apply([order], () => shipments[method](order)));
  };
}

export const startDecoratedEmitter: StartShop = emitterWith('create');
export const startEmitter: StartShop = emitterWith('createAndEmit');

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
