import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { InboxModule, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { Order, OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { listening } from './batch-app.js';

@Injectable()
class Mail {
  readonly found: Record<string, boolean> = {};

  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('mail', OrderNoted, { transaction: false })
  async send({ orderId: id }: OrderNoted): Promise<void> {
    this.found.plain = await this.dataSource.manager.existsBy(Order, { id });
    this.found.inTransaction = await this.dataSource.transaction((manager) => manager.existsBy(Order, { id }));
  }
}

it.each([
  ['slave', { plain: false, inTransaction: true }],
  ['master', { plain: true, inTransaction: true }],
] as const)(
  'with a lagging replica and defaultMode %s, the visibility of a new row to a listener is %j',
  async (defaultMode, found) => {
    const [primary, replica] = [await createMigratedDatabase(), await createMigratedDatabase()];
    for (const database of [primary, replica]) {
      onTestFinished(() => database.drop());
      await database.query('create table orders (id uuid primary key, "amountCents" int)');
    }
    const replication = { master: { url: primary.url }, slaves: [{ url: replica.url }], defaultMode };
    const app = await startOutboxApp({
      database: primary,
      dataSource: await new DataSource({ type: 'postgres', replication, entities: [Order] }).initialize(),
      outbox: listening(),
      imports: [InboxModule.forRoot({ migrate: 'auto' })],
      providers: [Mail],
    });
    onTestFinished(() => app.close());
    await app.service.place({ id: randomUUID(), amountCents: 1 });
    await app.dispatcher.drain();
    expect(app.module.get(Mail).found).toEqual(found);
  },
);
