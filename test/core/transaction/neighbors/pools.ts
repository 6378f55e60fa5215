import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { outsideTransaction } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { expect } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { type PoolApp, poolOf, startPoolApp } from '../reserve/pool-app.js';
import type { Neighbor } from './shop.js';

export const tenant = new AsyncLocalStorage<string>();

/** Sets the tenant, which is `acme` unless the request has another. Nothing catches its error in an application. */
type SetTenant = (client: pg.ClientBase, name?: string) => Promise<unknown>;

interface PoolNeighbor {
  readonly setsTenant: boolean;
  install(pool: pg.Pool, setTenant: SetTenant): unknown;
}

/** Has an entry for each call of a listener that has not finished its statements. */
const busyListeners = new Set<{ pool: pg.Pool }>();

const listener = (event: 'connect' | 'acquire', statements: number): PoolNeighbor => ({
  setsTenant: statements > 0,
  install: (pool, setTenant) =>
    pool.on(event, async (client: pg.PoolClient) => {
      const call = { pool };
      busyListeners.add(call);
      for (let sent = 0; sent < statements; sent += 1) {
        if (sent > 0) await setTimeout(20);
        await setTenant(client);
      }
      busyListeners.delete(call);
    }),
});

export const poolClass = ({ awaitsFirst = false, setsTenant = false }): PoolNeighbor => ({
  setsTenant,
  install(pool, setTenant) {
    class OwnPool extends pg.Pool {
      override connect(callback?: unknown): never {
        const prepare = async (name: string | undefined) => {
          if (awaitsFirst) await setImmediate();
          const client = await super.connect();
          if (setsTenant) await setTenant(client, name);
          return client;
        };
        const prepared = prepare(tenant.getStore());
        const done = callback as ((...args: unknown[]) => void) | undefined;
        return (done ? prepared.then((client) => done(undefined, client, client.release), done) : prepared) as never;
      }
    }
    Object.setPrototypeOf(pool, OwnPool.prototype);
  },
});

export const POOL_NEIGHBORS: [string, PoolNeighbor][] = [
  ['a connect listener without a statement', listener('connect', 0)],
  ['a connect listener with a statement', listener('connect', 1)],
  ['a connect listener that waits between two statements', listener('connect', 2)],
  ['an acquire listener without a statement', listener('acquire', 0)],
  ['an acquire listener with a statement', listener('acquire', 1)],
  ['an acquire listener that waits between two statements', listener('acquire', 2)],
  ['a pool class without a statement', poolClass({})],
  ['a pool class that awaits first', poolClass({ awaitsFirst: true })],
  ['a pool class with a statement', poolClass({ setsTenant: true })],
  ['a pool class that awaits first, with a statement', poolClass({ awaitsFirst: true, setsTenant: true })],
];

const setTenant: SetTenant = (client, name = 'acme') => client.query(`set app.tenant = '${name}'`);

/** A late statement can meet a failed transaction here, as it would without the library. */
export const POOL_ROWS = POOL_NEIGHBORS.map(([name, { install }]): [string, Neighbor] => [
  name,
  { beforeStart: (dataSource) => install(poolOf(dataSource), (client) => setTenant(client).catch(() => undefined)) },
]);

export const POOL_SIZE = 3;

/** The table `notes` has row-level security, and shows every row to a session without a tenant. */
export async function createTenantDatabase(): Promise<TestDatabase> {
  const database = await createMigratedDatabase();
  await database.query(`create table audit (); create table notes as select unnest(array['acme', 'globex']) as tenant;
    alter table notes enable row level security;
    create policy own on notes using (tenant = coalesce(current_setting('app.tenant', true), tenant))`);
  return database;
}

export async function startBeside(neighbor: PoolNeighbor, server: { database?: TestDatabase; url?: string } = {}) {
  const app = await startPoolApp({ ...server, poolSize: POOL_SIZE });
  const { pool } = app;
  while (pool.idleCount > 0) (await pool.connect()).release(true);
  const seen = { failures: [] as string[], logins: 0, checkedOut: 0 };
  pool.on('connect', () => ++seen.logins);
  pool.on('acquire', () => ++seen.checkedOut);
  pool.on('release', () => --seen.checkedOut);
  neighbor.install(pool, (client, name) => setTenant(client, name).catch((error) => seen.failures.push(String(error))));
  async function settle(): Promise<void> {
    await eventually(() => expect([seen.checkedOut, pool.waitingCount]).toEqual([0, 0]));
    await eventually(() => expect([...busyListeners].some((call) => call.pool === pool)).toBe(false));
  }
  return { ...app, seen, settle };
}

/** Runs `work` outside the transaction of each call, while those calls hold the whole pool. */
export async function withFullPool(app: PoolApp, work: () => Promise<unknown>): Promise<unknown[]> {
  const works: Promise<unknown>[] = [];
  return Promise.all(
    app.fill(app.call, async () => {
      const own = outsideTransaction(work);
      works.push(own);
      await own.finally(() => Promise.allSettled(works));
      return own;
    }),
  );
}

/**
 * Runs `work` in a call that has borrowed once while the pool stays full, and counts its requests in the pool's queue. One
 * that is not there can be overtaken by requests that wait for the call's locks.
 */
export async function countQueuedAfterLoan(app: PoolApp, work: () => Promise<unknown>): Promise<unknown> {
  const held = [await app.pool.connect(), await app.pool.connect()];
  try {
    return await app.call(async () => {
      await outsideTransaction(app.audit);
      const before = app.pool.waitingCount;
      await work();
      return app.pool.waitingCount - before;
    });
  } finally {
    for (const client of held) client.release();
  }
}

export async function auditOneByOne(app: PoolApp, count: number): Promise<void> {
  for (let written = 0; written < count; written += 1) await app.audit();
}
