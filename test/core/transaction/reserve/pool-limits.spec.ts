import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { DatabaseUnreachableError, OutboxHealthService, outsideTransaction } from 'nestjs-transactional-outbox';
import pg from 'pg';
import type { DataSource, EntityManager } from 'typeorm';
import { PostgresDriver } from 'typeorm/driver/postgres/PostgresDriver.js';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase, createPool } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { noted } from '../../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../../support/pgbouncer.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { OUTLAST_THE_WAIT, type PoolApp, poolOf, startPoolApp, type Work, wrapConnect } from './pool-app.js';

// Correct programs that a connection of the reserve could harm.

/** Runs `work` in a call, while slow transactions hold the other connections. */
async function besideSlowTransactions(app: PoolApp, work: Work, open = app.call): Promise<unknown> {
  const [result] = await Promise.all(
    app.fill(open, (manager, index) => (index === 0 ? work() : manager.query(OUTLAST_THE_WAIT))),
  );
  return result;
}

async function migratedDatabase() {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  return database;
}

describe('a second connection has the tenant of its request', () => {
  const tenant = new AsyncLocalStorage<string>();
  const setTenant = (client: Pick<pg.PoolClient, 'query'>, name = tenant.getStore()) =>
    client.query("select set_config('app.tenant', $1, false)", [name ?? '']);

  function replaceConnect(dataSource: DataSource): void {
    const pool = poolOf(dataSource);
    const connect = pool.connect.bind(pool) as () => Promise<pg.PoolClient>;
    Reflect.set(pool, 'connect', async (callback: (...args: unknown[]) => void) => {
      const client = await connect();
      await setTenant(client);
      callback(undefined, client, client.release);
    });
  }

  const wrapDriver = (binds: boolean) => (dataSource: DataSource) => {
    const { driver } = dataSource;
    const obtain = driver.obtainMasterConnection;
    driver.obtainMasterConnection = async function () {
      const connection = await obtain.call(binds ? driver : this);
      await setTenant(connection[0]);
      return connection;
    };
  };

  describe.each(['before', 'after'])('if, %s the startup, the application', (when) => {
    it.each<[string, (dataSource: DataSource) => void]>([
      ['replaces connect() of its pool', replaceConnect],
      ['wraps the driver', wrapDriver(false)],
      ['wraps a bound method of the driver', wrapDriver(true)],
      ['prepares each new connection', (source) => poolOf(source).on('connect', (client) => setTenant(client, 'acme'))],
    ])('%s', async (_, patch) => {
      const database = await migratedDatabase();
      await database.query(`create table notes as select unnest(array['acme', 'globex']) as tenant;
        alter table notes enable row level security; create table audit ();
        create policy own on notes using (tenant = coalesce(current_setting('app.tenant', true), tenant))`);
      await withRestrictedRole(
        database,
        () => '',
        async (url) => {
          const app = await startPoolApp({
            database,
            url,
            poolSize: 3,
            prepare: when === 'before' ? patch : undefined,
          });
          if (when === 'after') patch(app.dataSource);
          await app.onRunner(async ({ queryRunner }) => setTenant(await queryRunner?.connect(), 'acme'));
          const read = () => outsideTransaction(() => app.dataSource.query('select tenant from notes'));
          const rows = await tenant.run('acme', () => besideSlowTransactions(app, read)).finally(app.close);
          expect(rows).toEqual([{ tenant: 'acme' }]);
        },
      );
    });
  });
});

it.each(['the driver', "the pool's class"])(
  'no connection keeps a tenant that a wrapper of %s sets and its query runner resets',
  async (wrapped) => {
    const tenant = new AsyncLocalStorage<string>();
    const setTenant = (client: pg.PoolClient, name: string | undefined) =>
      name && client.query("select set_config('app.tenant', $1, false)", [name]);
    const prepare = ({ driver }: DataSource, pool: pg.Pool) => {
      const { obtainMasterConnection: obtain, createQueryRunner: create } = driver;
      class TenantPool extends pg.Pool {
        override connect(callback?: unknown): never {
          const name = tenant.getStore();
          const done = callback as (...args: unknown[]) => void;
          const prepared = super.connect().then(async (client) => [client, await setTenant(client, name)] as const);
          return prepared.then(([client]) => done(undefined, client, client.release), done) as never;
        }
      }
      if (wrapped !== 'the driver') Object.setPrototypeOf(pool, TenantPool.prototype);
      else {
        driver.obtainMasterConnection = async function () {
          const name = tenant.getStore();
          const connection = await obtain.call(this);
          await setTenant(connection[0], name);
          return connection;
        };
      }
      driver.createQueryRunner = function (mode) {
        const runner = create.call(this, mode);
        const release = runner.release.bind(runner);
        const reset = async () => Reflect.get(runner, 'databaseConnection')?.query('reset app.tenant');
        return Object.assign(runner, { release: () => reset().then(release) });
      };
    };
    const app = await startPoolApp({ poolSize: 3, prepare });
    const sql = "select coalesce(current_setting('app.tenant', true), '') as tenant";
    const read = () => outsideTransaction(() => app.dataSource.query(sql));
    expect(await tenant.run('acme', () => besideSlowTransactions(app, read))).toEqual([{ tenant: 'acme' }]);
    await eventually(() => expect(app.pool.totalCount - app.pool.idleCount + app.pool.waitingCount).toBe(0));
    expect(await Promise.all(app.fill(app.call, (manager) => manager.query(sql)))).toEqual(
      Array(3).fill([{ tenant: '' }]),
    );
  },
);

describe('a request that the reserve has served later gets a connection, on which a listener of the pool sets a tenant', () => {
  it.each<[string, (client: pg.PoolClient) => unknown]>([
    ['an idle one', (client) => client.release()],
    ['a new one', (client) => client.release(true)],
    ['one whose statement has just failed', (client) => client.query('select 1 / 0', () => client.release())],
  ])('%s: its statements succeed, and the next user does not have that tenant', async (_, free) => {
    const app = await startPoolApp({ poolSize: 2 });
    const held = await app.pool.connect();
    let prepared: Promise<unknown> | undefined;
    await app.call(async () => {
      await outsideTransaction(app.audit);
      app.pool.once('acquire', (client) => {
        prepared = Promise.all([client.query("set app.tenant = 'acme'")])
          .then(() => client.query('select pg_sleep(0.05)'))
          .catch(String);
      });
      free(held);
      await eventually(() => expect(prepared).toBeDefined());
      expect(await prepared).toMatchObject({ rowCount: 1 });
      const { rows } = await app.pool.query("select current_setting('app.tenant', true) as tenant");
      expect(rows).toEqual([{ tenant: null }]);
    });
  });
});

it('a request that the reserve has served does not close a connection only because its last statement failed', async () => {
  const app = await startPoolApp({ poolSize: 2 });
  const held = await app.pool.connect();
  await held.query("set app.region = 'north'");
  await app.call(async () => {
    await outsideTransaction(app.audit);
    held.query('select 1 / 0', () => held.release());
    const { rows } = await app.pool.query("select current_setting('app.region', true) as region");
    expect(rows).toEqual([{ region: 'north' }]);
  });
});

describe('a second connection comes from the copy of the driver that the application has chosen', () => {
  const READ = "select current_setting('app.tenant', true) as tenant";
  class TenantDriver extends PostgresDriver {
    readonly #tenant = 'acme';

    override async obtainMasterConnection() {
      const connection = await super.obtainMasterConnection();
      await connection[0].query("select set_config('app.tenant', $1, false)", [this.#tenant]);
      return connection;
    }
  }

  async function withOwnPool(app: PoolApp): Promise<PostgresDriver> {
    const master = createPool({ connectionString: app.database.url, options: '-c app.tenant=acme' });
    onTestFinished(() => master.end());
    return Object.create(app.dataSource.driver, { master: { value: master } });
  }

  describe.each<[string, (app: PoolApp) => Promise<PostgresDriver>]>([
    ['a subclass', async ({ dataSource }) => Object.assign(new TenantDriver(dataSource), dataSource.driver)],
    ['a copy with its own pool', withOwnPool],
  ])('%s', (_, copyOf) => {
    it.each(['call', 'plain'] as const)('for a call that is separate from the enclosing %s', async (open) => {
      const app = await startPoolApp({ poolSize: 3 });
      const copy = await copyOf(app);
      const read = () => {
        const create = vi.spyOn(app.dataSource, 'createQueryRunner');
        create.mockImplementationOnce(() => {
          const runner = copy.createQueryRunner('master');
          return Object.assign(runner, { manager: app.dataSource.createEntityManager(runner) });
        });
        return outsideTransaction(() => app.call((manager) => manager.query(READ)));
      };
      expect(await besideSlowTransactions(app, read, app[open])).toEqual([{ tenant: 'acme' }]);
    });
  });
});

describe('the driver keeps the pool that the application has given it', () => {
  it('through an accessor', async () => {
    const app = await startPoolApp({ poolSize: 3 });
    const set = vi.fn();
    const { driver } = app.dataSource;
    Object.defineProperty(driver, 'master', { get: () => app.pool, set, configurable: true });
    await besideSlowTransactions(app, () => outsideTransaction(app.audit));
    Object.defineProperty(driver, 'master', { value: app.pool, writable: true });
    expect(set).not.toHaveBeenCalled();
  });

  it('in a wrapper that replaces the pool', async () => {
    let next: pg.Pool | undefined;
    const prepare = ({ driver }: DataSource) => {
      const obtain = driver.obtainMasterConnection;
      driver.obtainMasterConnection = function () {
        if (next) Object.assign(this, { master: next });
        return obtain.call(this);
      };
    };
    const app = await startPoolApp({ poolSize: 3, prepare });
    onTestFinished(() => app.pool.end());
    await besideSlowTransactions(app, () => {
      next = createPool({ connectionString: app.database.url });
      return outsideTransaction(app.audit);
    });
    expect(poolOf(app.dataSource)).toBe(next);
  });
});

it('a connected runner that a test library returns to every caller keeps its driver', async () => {
  const app = await startPoolApp({ poolSize: 1 });
  const { dataSource } = app;
  const shared = dataSource.createQueryRunner();
  await shared.connect();
  const release = vi.spyOn(shared, 'release').mockResolvedValue();
  dataSource.createQueryRunner = () => shared;
  const report = await app.call(() => app.module.get(OutboxHealthService).check());
  release.mockRestore();
  await shared.release();
  expect(report).toMatchObject({ status: 'up' });
  expect(Reflect.get(shared, 'driver') === dataSource.driver).toBe(true);
});

describe('an application stays within its pool', () => {
  it('during a short burst of calls that need a second connection', async () => {
    const app = await startPoolApp();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const others = gate();
    const calls = app.fill(app.call, (_, index) => (index < 3 ? outsideTransaction(app.audit) : others.opened));
    await eventually(() => expect(app.pool.waitingCount).toBe(3));
    vi.advanceTimersByTime(999);
    await app.database.query('select pg_sleep(0.2)');
    others.open();
    await Promise.all(calls).finally(() => vi.useRealTimers());
    expect([await app.countAudits(), app.connections.most]).toEqual([3, 10]);
  });

  it('if its calls need one connection each', async () => {
    const app = await startPoolApp({ poolSize: 3 });
    await Promise.all(app.fill(app.call, (manager, index) => manager.query(index < 3 ? OUTLAST_THE_WAIT : ''), 9));
    expect(app.connections.most).toBe(3);
  });

  it.each<[string, (app: PoolApp) => Promise<unknown>]>([
    ['a statement', (app) => app.audit()],
    ['a transaction', (app) => app.plain(app.audit)],
  ])('if a plain transaction awaits %s of plain TypeORM', async (_, write) => {
    const app = await startPoolApp({ poolSize: 3 });
    await besideSlowTransactions(app, () => write(app), app.plain);
    expect([await app.countAudits(), app.connections.most]).toEqual([1, 3]);
  });

  it('if work that was not awaited still waits after its call has ended', async () => {
    const app = await startPoolApp({ poolSize: 2 });
    const slow = () => app.dataSource.query(OUTLAST_THE_WAIT);
    const others: Promise<unknown>[] = [];
    await app.call(async () => {
      outsideTransaction(() => others.push(slow(), slow(), app.audit()));
      await eventually(() => expect(app.pool.waitingCount).toBe(2));
    });
    await Promise.all(others);
    expect([await app.countAudits(), app.connections.most]).toEqual([1, 2]);
  });

  it('and keeps the settings of its session if the pool has one connection', async () => {
    const app = await startPoolApp({ poolSize: 1 });
    await app.dataSource.query("set app.tenant = 'acme'");
    let read: Promise<unknown> | undefined;
    await app.call((manager) => {
      read = outsideTransaction(() => app.dataSource.query("select current_setting('app.tenant', true) as tenant"));
      return manager.query(OUTLAST_THE_WAIT);
    });
    expect([await read, app.connections.most]).toEqual([[{ tenant: 'acme' }], 1]);
  });
});

describe('code that gets no further connection from the server gets the next one of the pool', () => {
  it('at the connection limit of its role', async () => {
    const database = await migratedDatabase();
    await database.query('create table audit ()');
    await withRestrictedRole(
      database,
      (role) => `alter role ${role} connection limit 3`,
      async (url) => {
        const app = await startPoolApp({ database, url, poolSize: 3 });
        await besideSlowTransactions(app, () => outsideTransaction(app.audit)).finally(app.close);
        expect(await app.countAudits()).toBe(1);
      },
    );
  });

  it.skipIf(mayLackPgBouncer).each<[string, (app: PoolApp) => Promise<unknown>]>([
    ['the application', (app) => outsideTransaction(app.audit)],
    ['the library', (app) => app.module.get(OutboxHealthService).check()],
  ])('behind PgBouncer in session mode, for a statement of %s', async (_, work) => {
    const database = await migratedDatabase();
    const bouncer = await startPgBouncer(database.url, 'pool_mode = session\ndefault_pool_size = 3');
    onTestFinished(() => bouncer.close());
    const app = await startPoolApp({ database, url: bouncer.through(database.url), poolSize: 3 });
    // An idle connection that closes would free a session for the reserve.
    app.pool.options.idleTimeoutMillis = 0;
    await besideSlowTransactions(app, () => work(app));
    await eventually(() => expect(app.pool.idleCount).toBe(3));
  });
});

describe('transactions that cannot borrow, and hold the pool while they await a second connection,', () => {
  const start = () => startPoolApp({ poolSize: 3, prepare: wrapConnect, outbox: { databaseTimeoutMs: 1000 } });

  it('fail at the deadline, which is not repeated for each group of queued transactions', async () => {
    const app = await start();
    const emitAndAudit = (manager: EntityManager) =>
      app.outbox.emit(manager, noted(randomUUID())).then(() => app.audit());
    const results = await Promise.allSettled(app.fill(app.plain, emitAndAudit, 30));
    const errors = results.flatMap((result) => (result.status === 'rejected' ? result.reason : []));
    expect(errors[0]).toBeInstanceOf(DatabaseUnreachableError);
    expect(errors.filter(({ message }) => message.includes('waited 1000 ms')).length).toBeLessThanOrEqual(3);
    expect(app.connections.most).toBe(3);
  });

  it('can still read the health', async () => {
    const app = await start();
    const reports = await Promise.all(app.fill(app.call, () => app.module.get(OutboxHealthService).check()));
    expect(reports).toMatchObject(Array(3).fill({ status: 'up' }));
  });
});
