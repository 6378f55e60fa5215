import { EventLogService, outsideTransaction } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { mayLackPgBouncer, startPgBouncer } from '../../../support/pgbouncer.js';
import { OUTLAST_THE_WAIT } from '../reserve/pool-app.js';
import {
  auditOneByOne,
  countQueuedAfterLoan,
  createTenantDatabase,
  POOL_NEIGHBORS,
  POOL_SIZE,
  poolClass,
  startBeside,
  withFullPool,
} from './pools.js';

async function startBehind(mode: string, sessions: number, neighbor: Parameters<typeof startBeside>[0]) {
  const database = await createTenantDatabase();
  onTestFinished(() => database.drop());
  const bouncer = await startPgBouncer(database.url, `pool_mode = ${mode}\ndefault_pool_size = ${sessions}`);
  onTestFinished(() => bouncer.close());
  const url = bouncer.through(database.url);
  return { ...(await startBeside(neighbor, { database, url })), url };
}

describe.skipIf(mayLackPgBouncer).each(['session', 'transaction'])('behind PgBouncer in %s mode', (mode) => {
  describe.each(POOL_NEIGHBORS)('no statement of %s fails', (_, neighbor) => {
    it('if there are free sessions for the reserve', async () => {
      const app = await startBehind(mode, POOL_SIZE + 4, neighbor);
      await withFullPool(app, () => auditOneByOne(app, 10));
      await app.settle();
      expect([await app.countAudits(), app.seen.failures]).toEqual([30, []]);
    });

    it('if there are none, and the requests wait for the pool', async () => {
      const app = await startBehind(mode, POOL_SIZE, neighbor);
      // Webhook methods reach the reserve through withReserve().
      const write = () => Promise.all([app.audit(), app.module.get(EventLogService).withReserve(app.audit)]);
      await Promise.all(
        app.fill(app.call, (manager, index) =>
          index > 0 ? manager.query(OUTLAST_THE_WAIT) : outsideTransaction(write),
        ),
      );
      await app.settle();
      expect([await app.countAudits(), app.seen.failures]).toEqual([2, []]);
    });
  });
});

it.skipIf(mayLackPgBouncer)("a listener's statement on a reused connection may wait for PgBouncer", async () => {
  const app = await startBehind('transaction', POOL_SIZE + 1, {
    setsTenant: true,
    install: (pool, setTenant) => pool.on('acquire', (client) => setTenant(client)),
  });
  const [first, second, other] = [await app.pool.connect(), await app.pool.connect(), new pg.Client(app.url)];
  await other.connect();
  onTestFinished(() => other.end());
  await app.call(async () => {
    await outsideTransaction(app.audit);
    for (const client of [first, second, other]) await client.query('begin');
    // The request is given up while every session is in use.
    app.pool.options.connectionTimeoutMillis = 200;
    await expect(outsideTransaction(app.audit)).rejects.toThrow('timeout exceeded');
    app.pool.options.connectionTimeoutMillis = 0;
    await app.database.query(OUTLAST_THE_WAIT);
    for (const client of [first, second, other]) await client.query('commit');
  });
  for (const client of [first, second]) client.release();
  await app.settle();
  expect(app.seen.failures).toEqual([]);
});

it.skipIf(mayLackPgBouncer)('no listener hears of a connection for which PgBouncer has no session', async () => {
  const app = await startBehind('session', POOL_SIZE, {
    setsTenant: true,
    install: (pool, setTenant) => pool.on('connect', (client) => setTenant(client)),
  });
  await Promise.all(
    app.fill(app.call, (manager, index) =>
      index > 0 ? manager.query(OUTLAST_THE_WAIT) : outsideTransaction(app.audit),
    ),
  );
  expect(app.seen).toMatchObject({ logins: POOL_SIZE, failures: [] });
});

it.skipIf(mayLackPgBouncer)(
  'a request keeps its turn in the pool, because an idle connection of the reserve has no session',
  async () => {
    const app = await startBehind('transaction', POOL_SIZE + 1, poolClass({ setsTenant: true }));
    expect(await countQueuedAfterLoan(app, () => outsideTransaction(app.audit))).toBe(1);
  },
);
