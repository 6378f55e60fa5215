import { randomUUID } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { InboxModule } from 'nestjs-transactional-outbox';
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { noted, Order, startOutboxApp } from '../../support/outbox-app.js';

// These are stand-ins for two things that typeorm-transactional 1.0.0-rc.1 does.

/** Gives each manager without a runner an accessor of its own. */
function takeOverManagers(dataSource: DataSource): void {
  const create = dataSource.createEntityManager.bind(dataSource);
  dataSource.createEntityManager = (runner) => (runner ? create(runner) : withAccessor(create()));
  withAccessor(dataSource.manager);
}

function withAccessor(manager: EntityManager): EntityManager {
  return Object.defineProperty(manager, 'queryRunner', { configurable: true, get: () => undefined });
}

/** A proxy whose `query` calls whichever method the runner has by then. Assignments reach the runner. */
function viewOf(runner: QueryRunner): QueryRunner {
  let calls = 0;
  const query = async (...args: unknown[]): Promise<unknown> => {
    if (++calls > 500) throw new Error('query() calls itself');
    return Reflect.apply(runner.query, runner, args);
  };
  return new Proxy(runner, { get: (target, key, self) => (key === 'query' ? query : Reflect.get(target, key, self)) });
}

let database: TestDatabase;
beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());

async function connect(): Promise<DataSource> {
  const dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], synchronize: true });
  onTestFinished(() => (dataSource.isInitialized ? dataSource.destroy() : undefined));
  return dataSource.initialize();
}

describe('a package that takes over the managers of the DataSource', () => {
  const REFUSAL = /typeorm-transactional 1.* is not supported.*npm install typeorm-transactional@0.6/;

  it('fails the start', async () => {
    const dataSource = await connect();
    takeOverManagers(dataSource);
    await expect(startOutboxApp({ database, dataSource })).rejects.toThrow(REFUSAL);
  });

  it('fails the start of an inbox, even if an onModuleInit hook enables it', async () => {
    const dataSource = await connect();
    const module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRootAsync({ useFactory: () => ({}), dataSourceFactory: async () => dataSource }),
        InboxModule.forRoot({ migrate: 'auto' }),
      ],
      providers: [{ provide: 'setup', useValue: { onModuleInit: () => takeOverManagers(dataSource) } }],
    }).compile();
    await expect(module.init()).rejects.toThrow(REFUSAL);
  });

  it('fails a managed transaction before its work if it is enabled after the start', async () => {
    const app = await startOutboxApp({ database, dataSource: await connect() });
    onTestFinished(() => app.close());
    takeOverManagers(app.dataSource);
    await expect(app.outbox.transaction(() => Promise.reject(new Error('called')))).rejects.toThrow(REFUSAL);
  });

  it('is accepted on another DataSource, and so is an accessor that a test puts on one manager', async () => {
    takeOverManagers(await connect());
    const dataSource = await connect();
    withAccessor(dataSource.manager);
    const app = await startOutboxApp({ database, dataSource });
    onTestFinished(() => app.close());
    expect(await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())))).toHaveLength(1);
  });
});

it('a managed transaction joins a currentManager whose runner is a proxy that forwards query()', async () => {
  let current: EntityManager | undefined;
  const outbox = { currentManager: () => current };
  const app = await startOutboxApp({ database, dataSource: await connect(), outbox });
  onTestFinished(() => app.close());
  const [kept, failed] = [randomUUID(), randomUUID()];
  const runner = app.dataSource.createQueryRunner();
  onTestFinished(() => runner.release());

  await runner.startTransaction();
  current = app.dataSource.createEntityManager(viewOf(runner));
  await app.service.place({ id: kept, amountCents: 1 });
  const failing = app.outbox.transaction(async () => {
    await app.service.place({ id: failed, amountCents: 1 });
    throw new Error('the work failed');
  });
  await expect(failing).rejects.toThrow('the work failed');
  await runner.commitTransaction();

  expect(await database.query('select id from orders')).toEqual([{ id: kept }]);
  const events = "select payload ->> 'orderId' as id from outbox_event where payload ->> 'orderId' = any ($1)";
  expect(await database.query(events, [[kept, failed]])).toEqual([{ id: kept }]);
});
