import { outsideTransaction } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { mayLackPgBouncer } from '../../../support/pgbouncer.js';
import { OUTLAST_THE_WAIT } from '../reserve/pool-app.js';
import { describeBehindPgBouncer, MAIN_POOL_NEIGHBORS, startBehind } from './pool-scenarios.js';
import { countQueuedAfterLoan, POOL_SIZE, poolClass } from './pools.js';

describeBehindPgBouncer(MAIN_POOL_NEIGHBORS);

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
