import { randomUUID } from 'node:crypto';
import { Test, type TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource, type EntityManager } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Order, type OutboxApp, startOutboxApp } from '../../../support/outbox-app.js';

type Library = typeof import('nestjs-transactional-outbox');
type Transactions = InstanceType<Library['OutboxService']>;

/** The tests run on the sources; what is built from them is another copy, as a second installation would be. */
const { AggregateId, OutboxEvent, OutboxModule, OutboxService }: Library = await import(
  new URL('../../../../libs/outbox/dist/index.js', import.meta.url).href
);

@OutboxEvent('order.copied', { aggregate: 'order' })
class OrderCopied {
  @AggregateId()
  orderId: string;
}

const copied = (orderId: string): OrderCopied => Object.assign(new OrderCopied(), { orderId });
const order = (): Order => Object.assign(new Order(), { id: randomUUID(), amountCents: 100 });

describe('two copies of one version in one process', () => {
  let first: OutboxApp;
  let second: TestingModule;
  let elsewhere: TestingModule;
  let transactions: Readonly<Record<'first' | 'second', Transactions>>;

  beforeAll(async () => {
    first = await startOutboxApp();
    second = await startSecondCopy(first.dataSource);
    const { url } = first.database;
    elsewhere = await startSecondCopy(await new DataSource({ type: 'postgres', url, entities: [Order] }).initialize());
    // The two classes are declared alike, but private members keep them apart.
    transactions = { first: first.outbox as unknown as Transactions, second: second.get(OutboxService) };
  });

  afterAll(async () => {
    await elsewhere.close();
    await first.module.close(); // the DataSource goes with the second copy, which has it as well
    await second.close();
    await first.database.drop();
  });

  beforeEach(() => first.database.query('truncate orders, outbox_event, outbox_delivery'));

  const rows = async (): Promise<unknown> =>
    (
      await first.database.query(
        'select (select count(*)::int from orders) as orders, (select count(*)::int from outbox_event) as events',
      )
    )[0];

  /** Rolls back what `work` did, which must be there before. */
  async function rollBack(copy: 'first' | 'second', work: (manager: EntityManager) => Promise<unknown>): Promise<void> {
    await expect(
      transactions[copy].transaction(async (manager) => {
        await work(manager);
        expect(await manager.count(Order)).toBeGreaterThan(0);
        throw new Error('rolled back');
      }),
    ).rejects.toThrow('rolled back');
  }

  it.each(['first', 'second'] as const)(
    'an injected repository takes part in a transaction of the %s copy',
    async (copy) => {
      await rollBack(copy, () => first.orders.save(order()));
      expect(await rows()).toEqual({ orders: 0, events: 0 });
    },
  );

  it.each([
    ['first', 'second'],
    ['second', 'first'],
  ] as const)('a transaction of the %s copy is joined by a nested call of the %s copy', async (outer, inner) => {
    await rollBack(outer, () => transactions[inner].transaction(() => first.orders.save(order())));
    expect(await rows()).toEqual({ orders: 0, events: 0 });
  });

  it('an event that the second copy emits in a transaction of the first copy commits or rolls back with that transaction', async () => {
    const placed = order();
    const place = async (): Promise<void> => {
      await first.orders.save(placed);
      await transactions.second.emit(copied(placed.id));
    };
    await rollBack('first', place);
    expect(await rows()).toEqual({ orders: 0, events: 0 });
    await transactions.first.transaction(place);
    expect(await rows()).toEqual({ orders: 1, events: 1 });
  });

  it('a copy that uses a separate DataSource does not join the transactions of the other copy', async () => {
    const other = elsewhere.get(DataSource).getRepository(Order);
    await rollBack('first', async () => {
      await first.orders.save(order());
      expect(await other.count()).toBe(0);
    });
    await other.save(order());
    const service: Transactions = elsewhere.get(OutboxService);
    await expect(
      service.transaction(async () => {
        await other.save(order());
        throw new Error('rolled back');
      }),
    ).rejects.toThrow('rolled back');
    expect(await rows()).toEqual({ orders: 1, events: 0 });
  });

  async function startSecondCopy(dataSource: DataSource): Promise<TestingModule> {
    const module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRootAsync({
          useFactory: () => ({ ...dataSource.options }),
          dataSourceFactory: async () => dataSource,
        }),
        OutboxModule.forRoot({
          destinations: { memory: { transport: new MemoryTransport() } },
          routes: [{ events: [OrderCopied], to: ['memory'] }],
          dispatcher: { schedule: false },
        }),
      ],
    }).compile();
    return module.init();
  }
});
