import { randomBytes, randomUUID } from 'node:crypto';
import { Controller, type INestApplication, Injectable, Module, Post, UseGuards } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { CronExpression, ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import { InjectRepository, TypeOrmModule } from '@nestjs/typeorm';
import { IsIn, IsInt, IsUUID } from 'class-validator';
import {
  AggregateId,
  BacklogService,
  DeadLetterService,
  EmitsEvent,
  enableInboxRoutes,
  InboxConsumer,
  InboxEvent,
  InboxGuard,
  InboxModule,
  inboxMigrations,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { Column, Entity, PrimaryColumn, Repository } from 'typeorm';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, NO_RETRY, type TestDatabase } from '../support/database.js';
import {
  type RecordedAnswer,
  type RecordedRequest,
  type RecordingServer,
  startRecordingServer,
} from '../support/recording-server.js';

const SECRET = randomBytes(32).toString('base64');

// The sender: a shop.

@Entity('orders')
class Order {
  @PrimaryColumn('uuid') id: string;
  @Column() currency: string;
  @Column({ default: false }) isPaid: boolean;
}

@OutboxEvent('order.placed', { aggregate: 'order', ordered: true })
class OrderPlaced {
  @AggregateId() orderId: string;
  currency: string;
}

@OutboxEvent('order.paid', { aggregate: 'order', ordered: true })
class OrderPaid {
  @AggregateId() orderId: string;
  amountCents: number;
}

@Injectable()
class OrdersService {
  constructor(
    @InjectRepository(Order) private readonly orders: Repository<Order>,
    private readonly outbox: OutboxService,
  ) {}

  @EmitsEvent(OrderPlaced, (order: Order) => ({ orderId: order.id, currency: order.currency }))
  place(currency: string): Promise<Order> {
    return this.orders.save({ id: randomUUID(), currency });
  }

  pay(orderId: string, amountCents: number): Promise<void> {
    return this.outbox.transaction(async () => {
      await this.orders.update(orderId, { isPaid: true });
      await this.outbox.emit(Object.assign(new OrderPaid(), { orderId, amountCents }));
    });
  }
}

async function startShop(databaseUrl: string, billingUrl: string): Promise<INestApplication> {
  const transport = new HttpTransport({ url: billingUrl, secret: SECRET, requireInbox: true });

  @Module({
    imports: [
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: databaseUrl,
        entities: [Order],
        synchronize: true,
        migrations: [...outboxMigrations()],
        migrationsRun: true,
        ...NO_RETRY,
      }),
      TypeOrmModule.forFeature([Order]),
      ScheduleModule.forRoot(),
      OutboxModule.forRoot({
        destinations: { billing: { transport, backoff: () => 500 } },
        routes: [{ events: [OrderPlaced, OrderPaid], to: ['billing'] }],
        dispatcher: { schedule: CronExpression.EVERY_SECOND },
      }),
    ],
    providers: [OrdersService],
  })
  class ShopModule {}

  const app = await NestFactory.create(ShopModule, { abortOnError: false });
  onTestFinished(() => app.close());
  return app.init();
}

// The receiver: billing, which has its own classes for the events.

@Entity('invoices')
class Invoice {
  @PrimaryColumn('uuid') orderId: string;
  @Column('int', { default: 0 }) paidCents: number;
}

@OutboxEvent('order.placed', { aggregate: 'order' })
class ReceivedOrder {
  @AggregateId() @IsUUID() orderId: string;
  @IsIn(['EUR', 'USD']) currency: string;
}

@OutboxEvent('order.paid', { aggregate: 'order' })
class ReceivedPayment {
  @AggregateId() @IsUUID() orderId: string;
  @IsInt() amountCents: number;
}

@Controller('events')
class BillingController {
  constructor(@InjectRepository(Invoice) private readonly invoices: Repository<Invoice>) {}

  // A payment that is applied twice counts twice, and one that arrives before its order changes no row.
  @Post()
  @UseGuards(InboxGuard)
  @InboxConsumer('billing')
  async apply(@InboxEvent(ReceivedOrder, ReceivedPayment) event: ReceivedOrder | ReceivedPayment): Promise<void> {
    const { orderId } = event;
    if (event instanceof ReceivedPayment) await this.invoices.increment({ orderId }, 'paidCents', event.amountCents);
    else await this.invoices.insert({ orderId });
  }
}

async function startBilling(databaseUrl: string): Promise<INestApplication> {
  @Module({
    imports: [
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: databaseUrl,
        entities: [Invoice],
        synchronize: true,
        migrations: [...inboxMigrations()],
        migrationsRun: true,
        ...NO_RETRY,
      }),
      TypeOrmModule.forFeature([Invoice]),
      InboxModule.forRoot({ secret: SECRET, requireSignature: true }),
    ],
    controllers: [BillingController],
  })
  class BillingModule {}

  const app = await NestFactory.create(BillingModule, { abortOnError: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  return app;
}

describe('two services with separate databases, a cron schedule and signed HTTP requests', () => {
  let billingDatabase: TestDatabase;
  let billingUrl: string;
  /** Stands between the services, where a test can lose a request or a response. */
  let gateway: RecordingServer;
  let shop: INestApplication;
  let orders: OrdersService;

  beforeEach(async () => {
    billingDatabase = await openDatabase();
    billingUrl = await (await startBilling(billingDatabase.url)).getUrl();
    gateway = await startRecordingServer(forward);
    onTestFinished(() => gateway.close());
    shop = await startShop((await openDatabase()).url, `${gateway.url}/events`);
    orders = shop.get(OrdersService);
  });

  async function openDatabase(): Promise<TestDatabase> {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    return database;
  }

  async function forward({ method, url, headers, body }: RecordedRequest): Promise<RecordedAnswer> {
    const response = await fetch(billingUrl + url, { method, headers: Object(headers), body: String(body) });
    return { status: response.status, headers: Object.fromEntries(response.headers), body: await response.text() };
  }

  const everythingIsDelivered = () => expect.poll(() => shop.get(BacklogService).read()).toEqual([]);
  const sentEvents = () => gateway.requests.map(({ body }): { id: string; type: string } => JSON.parse(String(body)));
  const invoices = () => billingDatabase.query('select "orderId", "paidCents" from invoices order by "paidCents"');
  const processedEvents = () =>
    billingDatabase.query('select event_id as id from processed_events order by processed_at');

  it('a payment whose response is lost is sent again, and takes effect once', async () => {
    gateway.answerWith(async (request, index) => {
      const response = await forward(request);
      return index === 1 ? { status: 504 } : response;
    });

    const order = await orders.place('EUR');
    await orders.pay(order.id, 1200);
    await everythingIsDelivered();

    const [placed, paid, ...repeated] = sentEvents();
    expect(repeated).toEqual([paid]);
    expect(await invoices()).toEqual([{ orderId: order.id, paidCents: 1200 }]);
    expect(await processedEvents()).toEqual([{ id: placed?.id }, { id: paid?.id }]);
  });

  it("an event that is invalid for the receiver's class becomes a dead letter with the reason, and leaves nothing at the receiver", async () => {
    const order = await orders.place('doubloons');

    const deadLetters = () => shop.get(DeadLetterService).list();
    await expect.poll(deadLetters).toHaveLength(1);

    const [deadLetter] = await deadLetters();
    expect(deadLetter).toMatchObject({
      destination: 'billing',
      type: 'order.placed',
      aggregateId: order.id,
      attempts: 1,
    });
    expect(deadLetter?.error).toBe(
      `${gateway.url} responded 422. INBOX_REFUSED: currency must be one of the following values: EUR, USD`,
    );
    expect(await invoices()).toEqual([]);
    expect(await processedEvents()).toEqual([]);
  });

  it('each of 20 payments changes the row of its order, even if an order must be sent again', async () => {
    // The first request is an order, which its payment would overtake during the backoff.
    gateway.answerWith((request, index) => (index === 0 ? { status: 504 } : forward(request)));
    // One tick finds all events, as it would with a longer schedule.
    const job = shop.get(SchedulerRegistry).getCronJob('outbox-dispatcher');
    await job.stop();
    const paid: Invoice[] = [];
    for (let paidCents = 100; paidCents <= 2000; paidCents += 100) {
      const order = await orders.place('EUR');
      await orders.pay(order.id, paidCents);
      paid.push({ orderId: order.id, paidCents });
    }
    job.start();
    await everythingIsDelivered();

    expect(await invoices()).toEqual(paid);
    expect(await processedEvents()).toHaveLength(40);
  });

  it('the receiver rejects an event without a signature', async () => {
    const data = { orderId: randomUUID(), currency: 'EUR' };
    const response = await fetch(`${billingUrl}/events`, {
      method: 'POST',
      headers: { 'content-type': 'application/cloudevents+json' },
      body: JSON.stringify({ specversion: '1.0', id: randomUUID(), source: '/shop', type: 'order.placed', data }),
    });

    expect(response.status).toBe(401);
    expect(await invoices()).toEqual([]);
  });
});
