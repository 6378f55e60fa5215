import { once } from 'node:events';
import { Injectable, type Provider } from '@nestjs/common';
import {
  AggregateId,
  createEvent,
  InboxAttempt,
  type ListenerAttempt,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TestDatabase } from '../support/database.js';
import { ModuleHarness } from '../support/module-harness.js';

// The listeners that docs/guides/migrating-from-bull.md and listeners.md quote, and the limits that they state.

@OutboxEvent('order.placed', { aggregate: 'order' })
class OrderPlaced {
  @AggregateId() orderId: string;
}

/** Holds the first mails until `expected` of them are in progress, and records the highest number. */
class Mailer {
  peak = 0;
  private running = 0;

  constructor(private readonly expected: number) {}

  async sendReceipt(orderId: string, _options?: { signal: AbortSignal }): Promise<void> {
    this.peak = Math.max(this.peak, ++this.running);
    await expect.poll(() => this.peak).toBeGreaterThanOrEqual(this.expected);
    await database.query('select $1::text', [orderId]);
    this.running--;
  }
}

@Injectable()
class Receipts {
  constructor(private readonly mailer: Mailer) {}

  @OnOutboxEvent('receipts', OrderPlaced, {
    transaction: false,
    timeoutMs: 60_000,
    ordered: false,
    concurrency: 1,
    batchesInFlight: 1,
  })
  async send({ orderId }: OrderPlaced, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
    await this.mailer.sendReceipt(orderId, { signal });
  }
}

@Injectable()
class Invoices {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('invoices', OrderPlaced, { timeoutMs: 30_000, concurrency: 1, batchesInFlight: 1 })
  async number({ orderId }: OrderPlaced): Promise<void> {
    await this.dataSource.query("select pg_advisory_xact_lock(hashtext('invoices'))");
    await this.dataSource.query('insert into invoices select $1, coalesce(max(number), 0) + 1 from invoices', [
      orderId,
    ]);
  }
}

@Injectable()
class Push {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('push', OrderPlaced, { timeoutMs: 30_000 })
  async push({ orderId }: OrderPlaced): Promise<void> {
    await this.dataSource.query("select pg_notify('orders', $1)", [orderId]);
  }
}

const harness = new ModuleHarness();
let database: TestDatabase;

beforeEach(async () => {
  database = await harness.database();
});
afterEach(() => harness.end());

async function startAndEmit(count: number, providers: Provider[], schedule: 'loop' | false = 'loop') {
  const app = await harness.start({
    imports: [await harness.typeOrm(database), OutboxModule.forRoot({ listeners: true, dispatcher: { schedule } })],
    providers,
  });
  const outbox = app.get(OutboxService);
  const events = Array.from({ length: count }, (_, index) => createEvent(OrderPlaced, { orderId: `order-${index}` }));
  await outbox.transaction(() => outbox.emit(events));
  return app;
}

function receiptsWith(options: Parameters<typeof OnOutboxEvent>[2]) {
  @Injectable()
  class Listener {
    constructor(private readonly mailer: Mailer) {}

    @OnOutboxEvent('receipts', OrderPlaced, { transaction: false, timeoutMs: 60_000, ordered: false, ...options })
    send({ orderId }: OrderPlaced): Promise<void> {
      return this.mailer.sendReceipt(orderId);
    }
  }
  return Listener;
}

it.each([
  ['the options of the example', 1, Receipts],
  ['only concurrency: 1', 2, receiptsWith({ concurrency: 1 })],
  ['concurrency: 5 and batchesInFlight: 1', 5, receiptsWith({ concurrency: 5, batchesInFlight: 1 })],
  ['the defaults', 32, receiptsWith({})],
])('a listener with %s handles %i at a time', async (_, expected, listener) => {
  const mailer = new Mailer(expected);
  await startAndEmit(50, [listener, { provide: Mailer, useValue: mailer }]);
  await expect.poll(() => database.query('select id from outbox_delivery')).toEqual([]);
  expect(mailer.peak).toBe(expected);
});

it('the lock gives each invoice its own number in two applications', async () => {
  await database.query('create table invoices (order_id text, number int)');
  const apps = [await startAndEmit(150, [Invoices], false), await startAndEmit(150, [Invoices], false)];
  await Promise.all(apps.map((app) => drain(app, { timeoutMs: 45_000 })));
  expect(await database.query('select count(*)::int, max(number) from invoices')).toEqual([{ count: 300, max: 300 }]);
});

it('the notification reaches every listening connection', async () => {
  const clients = [new pg.Client(database.url), new pg.Client(database.url)];
  try {
    for (const client of clients) await client.connect().then(() => client.query('listen orders'));
    const received = Promise.all(clients.map((client) => once(client, 'notification')));
    await startAndEmit(1, [Push]);
    expect(await received).toMatchObject([[{ payload: 'order-0' }], [{ payload: 'order-0' }]]);
  } finally {
    await Promise.all(clients.map((client) => client.end()));
  }
});
