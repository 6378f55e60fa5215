import { randomBytes } from 'node:crypto';
import { Controller, Injectable, Module, Post, UseGuards } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { InjectRepository, TypeOrmModule } from '@nestjs/typeorm';
import { IsUUID } from 'class-validator';
import { findFreePort } from 'embedded-postgres-server';
import {
  AggregateId,
  createEvent,
  EmitsEvent,
  enableInboxRoutes,
  InboxConsumer,
  InboxEvent,
  InboxGuard,
  InboxModule,
  inboxMigrations,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxAndInboxMigrations,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { Column, DataSource, Entity, PrimaryGeneratedColumn, Repository } from 'typeorm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase } from '../support/database.js';
import { pages, wordsOf } from './pages.js';

// The README quotes this file.

@OutboxEvent('order.placed', { aggregate: 'order' })
class OrderPlaced {
  @AggregateId() @IsUUID() orderId: string;
}

@Entity('orders')
class Order {
  @PrimaryGeneratedColumn('uuid') id: string;
  @Column() amountCents: number;
  @Column({ default: false }) isConfirmed: boolean;
}

@Injectable()
class OrdersService {
  constructor(
    @InjectRepository(Order) private readonly orders: Repository<Order>,
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  @EmitsEvent(OrderPlaced, (order: Order) => ({ orderId: order.id }))
  place(amountCents: number): Promise<Order> {
    return this.orders.save({ amountCents });
  }

  async placeInOwnTransaction(amountCents: number): Promise<void> {
    await this.dataSource.transaction(async (manager) => {
      const order = await manager.save(Order, { amountCents });
      await this.outbox.emit(manager, createEvent(OrderPlaced, { orderId: order.id }));
    });
  }

  @OnOutboxEvent('confirmation', OrderPlaced, { timeoutMs: 30_000 })
  async confirm({ orderId }: OrderPlaced): Promise<void> {
    await this.orders.update(orderId, { isConfirmed: true });
  }
}

async function startSender(databaseUrl: string, url: string, secret: string) {
  @Module({
    imports: [
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: databaseUrl,
        entities: [Order],
        synchronize: true,
        migrations: [...outboxAndInboxMigrations()],
        migrationsRun: true,
      }),
      TypeOrmModule.forFeature([Order]),
      OutboxModule.forRoot({
        listeners: true, // for @OnOutboxEvent
        destinations: { shipping: { transport: new HttpTransport({ url, secret, requireInbox: true }) } },
        routes: [{ events: [OrderPlaced], to: ['shipping'] }],
        dispatcher: { schedule: '*/5 * * * * *' }, // omit it to send at once
      }),
    ],
    providers: [OrdersService],
  })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { abortOnError: false });
  onTestFinished(() => app.close());
  return app.init();
}

@Entity('shipments')
class Shipment {
  @PrimaryGeneratedColumn() id: number;
  @Column('uuid') orderId: string;
}

@Controller()
class ShippingController {
  constructor(@InjectRepository(Shipment) private readonly shipments: Repository<Shipment>) {}

  @Post('events')
  @UseGuards(InboxGuard)
  @InboxConsumer('shipping')
  async ship(@InboxEvent(OrderPlaced) event: OrderPlaced): Promise<void> {
    await this.shipments.insert({ orderId: event.orderId });
  }
}

async function startReceiver(port: number, secret: string): Promise<void> {
  @Module({
    imports: [
      TypeOrmModule.forFeature([Shipment]),
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: process.env.DATABASE_URL,
        autoLoadEntities: true,
        migrations: [...inboxMigrations()],
        migrationsRun: true,
      }),
      InboxModule.forRoot({ secret }),
    ],
    controllers: [ShippingController],
  })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { abortOnError: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(port, '127.0.0.1');
}

it("the README's sender and receiver ship each order once, also if its event is sent again", {
  timeout: 90_000,
}, async () => {
  const [orders, shipping] = [await createTestDatabase(), await createTestDatabase()];
  for (const database of [orders, shipping]) onTestFinished(() => database.drop());
  vi.stubEnv('DATABASE_URL', shipping.url);
  onTestFinished(() => void vi.unstubAllEnvs());
  const log = captureLog('log');
  const [port, secret] = [await findFreePort(), randomBytes(32).toString('base64')];
  await shipping.query('create table shipments (id serial primary key, "orderId" uuid not null)');
  await startReceiver(port, secret);
  const sender = await startSender(orders.url, `http://127.0.0.1:${port}/events`, secret);

  await sender.get(OrdersService).place(1200);
  await sender.get(OrdersService).placeInOwnTransaction(3400);
  await expect.poll(() => orders.query('select from outbox_delivery')).toEqual([]);
  const [replay = ''] = /npx outbox replay [^`]+/.exec(pages().get('README.md') ?? '') ?? [];
  expect(await outboxHere([...wordsOf(replay), '--yes'], { env: { DATABASE_URL: orders.url } })).toMatchObject({
    code: 0,
  });
  await expect.poll(() => log.filter((line) => /^duplicate delivery.*"shipping"/.test(line))).toHaveLength(2);

  const confirmed = await orders.query('select id from orders where "isConfirmed" order by id');
  expect(confirmed).toHaveLength(2);
  expect(await shipping.query('select "orderId" as id from shipments order by 1')).toEqual(confirmed);
});
