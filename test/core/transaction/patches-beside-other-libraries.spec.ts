import { randomUUID } from 'node:crypto';
import { DataSource } from 'typeorm';
import {
  addTransactionalDataSource,
  deleteDataSourceByName,
  initializeTransactionalContext,
  Propagation,
  runInTransaction,
} from 'typeorm-transactional';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { Order, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

const failure = new Error('the work failed');

beforeAll(() => {
  initializeTransactionalContext();
});

describe.each(['before', 'after'])('if typeorm-transactional patches the DataSource %s the module starts', (when) => {
  let database: TestDatabase;
  let dataSource: DataSource;
  let app: OutboxApp;

  beforeAll(async () => {
    database = await createMigratedDatabase();
    dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], synchronize: true });
    await dataSource.initialize();
    if (when === 'before') addTransactionalDataSource(dataSource);
    app = await startOutboxApp({ database, dataSource });
    if (when === 'after') addTransactionalDataSource(dataSource);
  });
  afterEach(() => database.query('delete from orders'));
  afterAll(async () => {
    deleteDataSourceByName('default');
    await app.close();
    await database.drop();
  });

  const insert = () =>
    dataSource.createQueryBuilder().insert().into(Order).values({ id: randomUUID(), amountCents: 1 }).execute();
  const insertAndFail = () => insert().then(() => Promise.reject(failure));
  const amounts = async () => (await app.orders.find()).map(({ amountCents }) => amountCents);

  it('its rollback undoes the insert of a query builder', async () => {
    await expect(runInTransaction(insertAndFail)).rejects.toBe(failure);
    expect(await amounts()).toEqual([]);
  });

  it('a query builder updates the rows of its transaction', async () => {
    await runInTransaction(async () => {
      await app.orders.save({ id: randomUUID(), amountCents: 1 });
      await dataSource.createQueryBuilder().update(Order).set({ amountCents: 2 }).where('true').execute();
    });
    expect(await amounts()).toEqual([2]);
  });

  it('a query builder joins a call', async () => {
    await expect(app.outbox.transaction(insertAndFail)).rejects.toBe(failure);
    expect(await amounts()).toEqual([]);
  });

  it('a query builder with an undefined runner, as a lazy relation creates it, joins a call', async () => {
    const count = () => dataSource.createQueryBuilder(undefined).select('one').from(Order, 'one').getCount();
    expect(await app.outbox.transaction(() => insert().then(count))).toBe(1);
  });

  it('a query builder joins a REQUIRES_NEW transaction inside a call', async () => {
    await app.outbox.transaction(async () => {
      await expect(runInTransaction(insertAndFail, { propagation: Propagation.REQUIRES_NEW })).rejects.toBe(failure);
    });
    expect(await amounts()).toEqual([]);
  });
});
