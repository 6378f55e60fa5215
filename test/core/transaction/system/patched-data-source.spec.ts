import { randomUUID } from 'node:crypto';
import { DataSource, EntityManager } from 'typeorm';
import { PostgresDriver } from 'typeorm/driver/postgres/PostgresDriver.js';
import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner.js';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { noted, Order, type OutboxApp, startOutboxApp } from '../../../support/outbox-app.js';

const failure = new Error('the work failed');
let database: TestDatabase;
let dataSource: DataSource;
let app: OutboxApp;

beforeEach(async () => {
  database = await createMigratedDatabase();
  dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], synchronize: true });
  await dataSource.initialize();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await app.close();
  await database.drop();
});

async function start(): Promise<void> {
  app = await startOutboxApp({ database, dataSource });
}

const WRITES = {
  query: (on: DataSource) => on.query('insert into orders values ($1, 1)', [randomUUID()]),
  createQueryBuilder: (on: DataSource) =>
    on.createQueryBuilder().insert().into(Order).values({ id: randomUUID(), amountCents: 1 }).execute(),
};
const METHODS = ['query', 'createQueryBuilder'] as const;

async function rowsAfterRollback(write: () => Promise<unknown>): Promise<number> {
  await expect(app.outbox.transaction(() => write().then(() => Promise.reject(failure)))).rejects.toBe(failure);
  return (await database.query('select id from orders')).length;
}

describe('a copy of the DataSource with its own driver', () => {
  class TenantRunner extends PostgresQueryRunner {
    override async query(...args: Parameters<PostgresQueryRunner['query']>) {
      await super.query("set app.tenant = 'acme'");
      return super.query(...args).finally(() => super.query('reset app.tenant'));
    }
  }
  class TenantDriver extends PostgresDriver {
    override createQueryRunner(mode: 'master' | 'slave'): PostgresQueryRunner {
      return new TenantRunner(this, mode);
    }
  }

  function copyForTenant(): DataSource {
    const copy = Object.assign(new DataSource(dataSource.options), dataSource);
    const driver = Object.assign(new TenantDriver(copy), dataSource.driver, { dataSource: copy });
    return Object.assign(copy, { driver, manager: copy.createEntityManager() });
  }

  const TENANT = "current_setting('app.tenant', true)";
  const tenantsSeenBy = async (copy: DataSource) => [
    ...(await copy.query(`select ${TENANT} as tenant`)),
    ...(await copy.manager.query(`select ${TENANT} as tenant`)),
    await copy.createQueryBuilder().select(TENANT, 'tenant').fromDummy().getRawOne(),
  ];
  const EXPECTED = Array(3).fill({ tenant: 'acme' });

  it('keeps its tenant outside a call', async () => {
    await start();
    expect(await tenantsSeenBy(copyForTenant())).toEqual(EXPECTED);
  });

  it('keeps its tenant inside a call', async () => {
    await start();
    expect(await app.outbox.transaction(() => tenantsSeenBy(copyForTenant()))).toEqual(EXPECTED);
  });

  it("does not wait forever for the call's own lock", async () => {
    app = await startOutboxApp({ database, dataSource, outbox: { databaseTimeoutMs: 1000 } });
    await WRITES.query(dataSource);
    const lock = 'select from orders for update';
    const call = app.outbox.transaction(() => dataSource.query(lock).then(() => copyForTenant().query(lock)));
    await expect(call).rejects.toThrow('waited for a lock of the transaction');
  });
});

function deepProxy<T extends object>(target: T): T {
  return new Proxy(target, {
    get: (object, key, receiver) =>
      key === 'driver' ? deepProxy(Reflect.get(object, key) as object) : Reflect.get(object, key, receiver),
  });
}

describe.each<[string, () => DataSource]>([
  ['a proxy', () => new Proxy(dataSource, {})],
  ['a proxy that also wraps the driver', () => deepProxy(dataSource)],
  ['a derived object', () => Object.create(dataSource)],
  ['a copy with the same driver', () => Object.assign(Object.create(DataSource.prototype), dataSource)],
])('%s', (_, derive) => {
  it.each(METHODS)('joins a call with %s()', async (method) => {
    await start();
    expect(await rowsAfterRollback(() => WRITES[method](derive()))).toBe(0);
  });
});

describe('a patch that was made before the module started', () => {
  it("receives the caller's this and arguments outside a call", async () => {
    const query = vi.spyOn(dataSource, 'query');
    const createQueryBuilder = vi.spyOn(dataSource, 'createQueryBuilder');
    const createQueryRunner = vi.spyOn(dataSource.driver, 'createQueryRunner');
    await start();
    vi.clearAllMocks();
    const derived = Object.create(dataSource);
    const driver = Object.create(dataSource.driver);

    driver.createQueryRunner();
    await derived.query('select 1');
    derived.createQueryBuilder();
    derived.createQueryBuilder(Order, 'one');

    expect(query.mock.calls).toStrictEqual([['select 1']]);
    expect(createQueryBuilder.mock.calls).toStrictEqual([[], [Order, 'one']]);
    expect(createQueryRunner.mock.calls[0]).toStrictEqual([]);
    expect(query.mock.contexts[0]).toBe(derived);
    expect(createQueryRunner.mock.contexts[0]).toBe(driver);
  });

  it.each(METHODS)('can be restored, and %s() still joins a call', async (method) => {
    const spy = vi.spyOn(dataSource, method);
    await start();
    spy.mockRestore();
    expect(await rowsAfterRollback(() => WRITES[method](dataSource))).toBe(0);
  });

  it.each(METHODS)(
    'can be restored to an earlier patch, and %s() joins the calls of the next application',
    async (method) => {
      Reflect.set(dataSource, method, DataSource.prototype[method].bind(dataSource));
      const spy = vi.spyOn(dataSource, method);
      await start();
      await app.close();
      spy.mockRestore();
      await dataSource.initialize();
      await start();
      expect(await rowsAfterRollback(() => WRITES[method](dataSource))).toBe(0);
    },
  );
});

describe('a patch that is made after the module has started', () => {
  it.each<[string, object]>([
    ['query', DataSource.prototype],
    ['createQueryBuilder', DataSource.prototype],
    ['obtainMasterConnection', PostgresDriver.prototype],
    ['createQueryRunner', PostgresDriver.prototype],
    ['disconnect', PostgresDriver.prototype],
  ])('runs if it replaces %s() of the prototype', async (method, prototype) => {
    await start();
    await app.dispatcher.dispatchOnce();
    const spy = vi.spyOn(prototype as Record<string, () => unknown>, method);
    await WRITES.query(dataSource);
    await WRITES.createQueryBuilder(dataSource);
    await dataSource.destroy();
    expect(spy).toHaveBeenCalled();
  });

  it.each(['query', 'startTransaction', 'commitTransaction', 'rollbackTransaction', 'release'] as const)(
    'runs if it replaces %s() of the prototype of a query runner that has emitted',
    async (method) => {
      await start();
      const runner = dataSource.createQueryRunner();
      await runner.startTransaction();
      await app.outbox.emit(runner.manager, noted(randomUUID()));
      const spy = vi.spyOn(PostgresQueryRunner.prototype, method);
      await runner.commitTransaction();
      await runner.startTransaction();
      await runner.rollbackTransaction();
      await runner.release();
      expect(spy.mock.contexts).toContain(runner);
    },
  );

  it("stays in place during a call, and receives the caller's arguments", async () => {
    await start();
    vi.spyOn(dataSource, 'query');
    await app.outbox.transaction(() => dataSource.query('select 1'));
    expect(dataSource.query).toHaveBeenCalledExactlyOnceWith('select 1');
  });

  it('finds the names and lengths of the methods of EntityManager', async () => {
    await start();
    const { save, insert } = EntityManager.prototype;
    expect([save.name, save.length, insert.name, insert.length]).toEqual(['save', 3, 'insert', 2]);
  });
});

it('an SQL error on a second connection has the stack frames of the application', async () => {
  await start();
  async function readOnOwnRunner(): Promise<void> {
    const runner = dataSource.createQueryRunner();
    try {
      await runner.query('select missing');
    } finally {
      await runner.release();
    }
  }
  const error = await app.outbox.transaction(readOnOwnRunner).catch((thrown: Error) => thrown);
  expect(error?.stack).toContain('readOnOwnRunner');
});
