import { Injectable, Module } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  type Transport,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import { Column, DataSource, Entity, PrimaryColumn } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { createTestDatabase } from '../support/database.js';

// The recipes that the guides on ordering, testing and consuming quote.

@Entity('stock')
class Stock {
  @PrimaryColumn('text') sku: string;
  @Column('int') count: number;
}

@OutboxEvent('stock.changed', { aggregate: 'stock' })
class StockChanged {
  @AggregateId() sku: string;
  count: number;
}

@Injectable()
class Catalog {
  readonly counts: number[] = [];

  @OnOutboxEvent('catalog', StockChanged)
  show({ count }: StockChanged): void {
    this.counts.push(count);
  }
}

@Injectable()
class Warehouse {
  constructor(private readonly outbox: OutboxService) {}

  async add(sku: string): Promise<void> {
    await this.outbox.transaction(async (manager) => {
      const stock = await manager.findOneOrFail(Stock, { where: { sku }, lock: { mode: 'pessimistic_write' } });
      stock.count += 1;
      await manager.save(stock);
      await this.outbox.emit(createEvent(StockChanged, { sku, count: stock.count }));
    });
  }
}

const createTransport = () => new HttpTransport({ url: 'http://127.0.0.1:1/events', requireInbox: true });

@Module({ providers: [{ provide: 'SHIPPING', useFactory: createTransport }], exports: ['SHIPPING'] })
class TransportsModule {}

/** An API without the listener and a worker with it, in one test application. */
async function start() {
  const database = await createTestDatabase();
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, entities: [Stock], synchronize: true }),
      OutboxModule.forRootAsync({
        imports: [TransportsModule],
        inject: ['SHIPPING'],
        useFactory: (transport: Transport) => ({
          destinations: { shipping: { transport } },
          routes: [{ events: [StockChanged], to: ['shipping'] }],
          listeners: { classes: [Catalog] },
          dispatcher: { schedule: false },
          migrate: 'auto',
        }),
      }),
    ],
  })
  class SharedModule {}
  @Module({ imports: [SharedModule], providers: [Warehouse] })
  class AppModule {}
  @Module({ imports: [SharedModule], providers: [Catalog] })
  class WorkerModule {}

  const shipping = new MemoryTransport();
  const app = await Test.createTestingModule({ imports: [AppModule, WorkerModule] })
    .overrideProvider('SHIPPING')
    .useValue(shipping)
    .compile();
  await app.init();
  onTestFinished(async () => {
    await app.close();
    await database.drop();
  });
  await app.get(DataSource).manager.insert(Stock, { sku: 'lamp', count: 0 });
  return { app, database, shipping, warehouse: app.get(Warehouse), counts: app.get(Catalog).counts };
}

it('with a row lock, concurrent changes reach a listener and a swapped transport as they were made', async () => {
  const { app, shipping, warehouse, counts } = await start();
  const expected = Array.from({ length: 20 }, (_, index) => index + 1);
  await Promise.all(expected.map(() => warehouse.add('lamp')));
  expect((await drain(app)).left).toEqual([]);
  expect(counts).toEqual(expected);
  expect(shipping.accepted).toHaveLength(20);
});

it('a consumer applies a replayed event again once its record is deleted', async () => {
  const { app, database, warehouse, counts } = await start();
  await warehouse.add('lamp');
  await drain(app);
  const [{ id } = { id: '' }] = await database.query<{ id: string }>('select id from outbox_event');
  const replay = async () => {
    const line = `replay ${id} --destination catalog --reason test --yes --url ${database.url}`;
    expect(await outboxHere(line.split(' '))).toMatchObject({ code: 0 });
    await drain(app);
  };
  await replay();
  expect(counts).toEqual([1]);
  await database.query(`delete from processed_events where consumer_name = 'catalog' and event_id = '${id}'`);
  await replay();
  expect(counts).toEqual([1, 1]);
});
