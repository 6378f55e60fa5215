// One process is both the sender and the receiver, so that its CPU time is the cost of the whole way.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { Controller, type INestApplication, Inject, Module, Post, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  enableInboxRoutes,
  Inbox,
  InboxEvent,
  InboxModule,
  OutboxModule,
  type Transport,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { DataSource } from 'typeorm';
import { type Apply, INSERT_SHIPMENT, NATS_URL, SECRET, type StartShop } from './job.js';
import { APPLY, OrderPlaced, Orders, shopOf } from './orders.js';

@Controller()
class Receiver {
  constructor(
    private readonly dataSource: DataSource,
    @Inject(APPLY) private readonly apply: Apply,
  ) {}

  protected ship(order: number): Promise<void> {
    return this.apply([order], () => this.dataSource.query(INSERT_SHIPMENT, [order]));
  }
}

@Controller()
class OverHttp extends Receiver {
  @Post()
  @Inbox('shipping')
  onPlaced(@InboxEvent(OrderPlaced) { order }: OrderPlaced): Promise<void> {
    return this.ship(order);
  }
}

@Controller()
class OverNats extends Receiver {
  @EventPattern<string>('order.placed')
  @Inbox('shipping')
  onPlaced(@InboxEvent(OrderPlaced) { order }: OrderPlaced): Promise<void> {
    return this.ship(order);
  }
}

export const startOverHttp: StartShop = async (url, apply) => {
  // The transport needs the address before the application exists.
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo; // a TCP server
  const app = await create(
    url,
    new HttpTransport({ url: `http://127.0.0.1:${port}`, secret: SECRET, requireInbox: true }),
    OverHttp,
    apply,
  );
  enableInboxRoutes(app);
  server.on('request', app.getHttpAdapter().getInstance());
  return shopOf(await app.init());
};

export const startOverNats: StartShop = async (url, apply) => {
  const stream = `outbox_bench_${process.pid}`;
  const { streams } = await jetstreamManager(await connect({ servers: NATS_URL }));
  await streams.add({ name: stream, subjects: [stream] });
  const app = await create(url, new NatsTransport({ nats: NATS_URL, subject: () => stream }), OverNats, apply);
  app.connectMicroservice({
    strategy: new JetStreamServer({ nats: NATS_URL, stream, durable: 'shipping', activeConsumer: true }),
  });
  await app.startAllMicroservices();
  return { ...shopOf(await app.init()), close: () => streams.delete(stream) };
};

function create(url: string, transport: Transport, receiver: Type, apply: Apply): Promise<INestApplication> {
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url }),
      InboxModule.forRoot({ secret: SECRET, migrate: 'auto' }),
      OutboxModule.forRoot({
        destinations: { shipping: { transport } },
        routes: [{ events: [OrderPlaced], to: ['shipping'] }],
        migrate: 'auto',
      }),
    ],
    controllers: [receiver],
    providers: [Orders, { provide: APPLY, useValue: apply }],
  })
  class ShopModule {}

  return NestFactory.create(ShopModule, { logger: ['error'] });
}
