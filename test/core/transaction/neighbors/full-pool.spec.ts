import { setImmediate } from 'node:timers/promises';
import { OutboxHealthService, outsideTransaction } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Reserve } from '../../../../libs/outbox/src/core/transaction/connection/reserve-pool.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { startPoolApp } from '../reserve/pool-app.js';
import { describeFullPool, MAIN_POOL_NEIGHBORS } from './pool-scenarios.js';
import {
  auditOneByOne,
  countQueuedAfterLoan,
  createTenantDatabase,
  poolClass,
  startBeside,
  tenant,
  withFullPool,
} from './pools.js';

describeFullPool(MAIN_POOL_NEIGHBORS);

it('a role that may not call pg_backend_pid() can borrow', async () => {
  const database = await createTenantDatabase();
  onTestFinished(() => database.drop());
  const deny = () => 'revoke execute on function pg_backend_pid() from public';
  await withRestrictedRole(database, deny, async (url) => {
    const app = await startPoolApp({ database, url, poolSize: 2 });
    const results = await withFullPool(app, () => app.dataSource.query('select 1 as one'));
    await app.close();
    expect(results).toEqual([[{ one: 1 }], [{ one: 1 }]]);
  });
});

it("a connection that a pool class has prepared for a served request reaches none of the application's requests", async () => {
  const onlyForTenants = poolClass({ setsTenant: true });
  const app = await startBeside({
    ...onlyForTenants,
    install: (pool, set) => onlyForTenants.install(pool, async (client, name) => name && set(client, name)),
  });
  const reads: Promise<pg.QueryResult>[] = [];
  await withFullPool(app, () => {
    const writes = tenant.run('acme', () => Array.from({ length: 10 }, () => app.audit()));
    reads.push(app.pool.query("select current_setting('app.tenant', true) as tenant"));
    return Promise.all(writes);
  });
  await app.settle();
  reads.push(...reads.map(() => app.pool.query("select current_setting('app.tenant', true) as tenant")));
  expect((await Promise.all(reads)).flatMap(({ rows }) => rows)).toEqual(Array(6).fill({ tenant: null }));
});

it.each([false, true])(
  'a served request gets no timeout of the pool (class with a statement: %s)',
  async (setsTenant) => {
    const app = await startBeside(poolClass({ awaitsFirst: true, setsTenant }));
    app.pool.options.connectionTimeoutMillis = 5000;
    let calls = 0;
    await withFullPool(app, () => (++calls === 1 ? app.dataSource.query('select pg_sleep(4.5)') : app.audit()));
    expect(await app.countAudits()).toBe(2);
  },
);

it('each of many concurrent requests gets its own tenant from a pool class', async () => {
  const app = await startBeside(poolClass({ setsTenant: true }));
  const names = Array.from({ length: 300 }, (_, index) => `tenant${index}`);
  const read = () => app.dataSource.query("select current_setting('app.tenant') as name, pg_sleep(0.02)");
  let rows: { name: string }[][] = [];
  await app.call(async () => {
    rows = await outsideTransaction(() => Promise.all(names.map((name) => tenant.run(name, read))));
  });
  expect(rows.flat().map(({ name }) => name)).toEqual(names);
});

it("a later request does not overtake a call's requests, for whose locks it may wait", async () => {
  const app = await startPoolApp({ poolSize: 2 });
  const held = await app.pool.connect();
  await app.call(async () => {
    const writes = outsideTransaction(() => Array.from({ length: 30 }, () => app.audit()));
    await setImmediate();
    const later = app.pool.query('select from audit');
    held.release();
    await Promise.all(writes);
    // Two writes may still be running on the reserve.
    expect((await later).rowCount).toBeGreaterThanOrEqual(28);
  });
});

class DelegatingClient extends pg.Client {
  override connect(callback?: unknown): never {
    const done = callback as ((error?: unknown) => void) | undefined;
    return (done ? Promise.resolve(this.connect()).then(() => done(), done) : super.connect()) as never;
  }
}

class ClientThatNeedsOnConnect extends pg.Client {
  override query(...args: unknown[]): never {
    Object(this).statistics.queries += 1;
    return Reflect.apply(super.query, this, args) as never;
  }
}

class ClientWithTwoResults extends pg.Client {
  override query(...[text, ...rest]: unknown[]): never {
    const sql = tenant.getStore() ? `set app.tenant = '${tenant.getStore()}'; ${text}` : text;
    return Reflect.apply(super.query, this, [sql, ...rest]) as never;
  }
}

it.each([DelegatingClient, ClientThatNeedsOnConnect, ClientWithTwoResults])(
  'the reserve lends a connection of %o',
  async (Client) => {
    const app = await startPoolApp({ poolSize: 2 });
    const onConnect = (client: object) => Object.assign(client, { statistics: { queries: 0 } });
    Object.assign(app.pool.options, { Client, onConnect });
    await withFullPool(app, () => tenant.run('acme', app.audit));
    expect(await app.countAudits()).toBe(2);
  },
);

it('a request keeps its turn in the pool while the reserve is in use', async () => {
  const app = await startBeside(poolClass({ setsTenant: true }));
  const held = [await app.pool.connect(), await app.pool.connect()];
  await app.call(async () => {
    const runners = Array.from({ length: 3 }, () => app.dataSource.createQueryRunner());
    for (const runner of runners) await runner.connect();
    const write = outsideTransaction(app.audit);
    await setImmediate();
    const later = held.map(() => app.pool.connect());
    for (const client of held) client.release();
    await write;
    for (const client of later) (await client).release();
    for (const runner of runners) await runner.release();
  });
  expect(await app.countAudits()).toBe(1);
});

it.each([false, true])(
  'a request keeps its turn in the pool if it needs a login, which could be refused (same tick: %s)',
  async (isSameTick) => {
    const app = await startBeside(poolClass({ setsTenant: true }));
    const queued = await countQueuedAfterLoan(app, () =>
      outsideTransaction(() =>
        app.onRunner(async (manager) => {
          // This runner takes the only open connection of the reserve.
          const first = app.audit(manager);
          if (!isSameTick) await first;
          await Promise.all([first, app.onRunner(app.audit)]);
        }),
      ),
    );
    expect(queued).toBeGreaterThanOrEqual(1);
  },
);

it('a new connection of the reserve has the class of the others, and passes the steps of pg-pool in order', async () => {
  const app = await startPoolApp({ poolSize: 2 });
  const held = await app.pool.connect();
  const steps: unknown[] = [];
  await app.call(async () => {
    const verify = (_: unknown, done: () => void) => steps.push('verify') && done();
    Object.assign(app.pool.options, { onConnect: () => steps.push('onConnect'), verify });
    app.pool.once('connect', (client) => steps.push('connect', client.constructor));
    app.pool.once('acquire', () => steps.push('acquire'));
    await outsideTransaction(app.audit);
  });
  held.release();
  expect(steps).toEqual(['onConnect', 'connect', held.constructor, 'acquire', 'verify']);
});

it("the application's code is served beside a steady stream of the library's statements", async () => {
  const app = await startPoolApp({ poolSize: 2 });
  const held = await app.pool.connect();
  let isWritten = false;
  const keepChecking = async () => {
    while (!isWritten) await app.module.get(OutboxHealthService).check();
  };
  await app.call(async () => {
    const checks = Array.from({ length: 12 }, keepChecking);
    await outsideTransaction(() => auditOneByOne(app, 5));
    isWritten = true;
    await Promise.all(checks);
  });
  held.release();
  expect(await app.countAudits()).toBe(5);
});

it('the reserve serves its oldest request first, and examines a few requests for each loan', async () => {
  const app = await startPoolApp({ poolSize: 2 });
  const held = await app.pool.connect();
  const examined = vi.spyOn(Reserve.prototype as unknown as { hasPlaceFor(): boolean }, 'hasPlaceFor');
  onTestFinished(() => examined.mockRestore());
  const served: number[] = [];
  const indexes = Array.from({ length: 300 }, (_, index) => index);
  await app.call(() =>
    // This runner keeps one of the two places, so the others are served one by one.
    outsideTransaction(() =>
      Promise.all([
        app.onRunner((manager) => app.audit(manager).then(() => expect.poll(() => served.length).toBe(300))),
        ...indexes.map((index) => app.onRunner((manager) => app.audit(manager).then(() => served.push(index)))),
      ]),
    ),
  );
  held.release();
  expect(served).toEqual(indexes);
  expect(examined.mock.calls.length).toBeLessThan(10 * 300);
});
