import { ConnectionError } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ApplicationPool } from '../../../libs/outbox/src/core/database/application-clients.js';
import { DispatcherPool } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { runOwnTransaction } from '../../../libs/outbox/src/core/transaction/owned-transaction.js';
import { WalStream } from '../../../libs/outbox/src/wal/reader/wal-stream.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { type SessionEndingProxy, startSessionEndingProxy } from '../../support/session-ending-proxy.js';

describe('a connection that is terminated at checkout, before an error listener is attached,', () => {
  let database: TestDatabase;
  let proxy: SessionEndingProxy;
  let dataSource: DataSource;
  let uncaught: unknown[];
  const record = (error: unknown) => uncaught.push(error);

  beforeEach(async () => {
    uncaught = [];
    process.on('uncaughtExceptionMonitor', record);
    database = await createTestDatabase();
    proxy = await startSessionEndingProxy(database);
    dataSource = await new DataSource({ type: 'postgres', url: proxy.url }).initialize();
  });
  afterEach(async () => {
    process.off('uncaughtExceptionMonitor', record);
    await dataSource.destroy();
    await proxy.close();
    await database.drop();
  });

  /** Makes the next checkout open a connection. */
  const occupyIdleConnection = () => dataSource.createQueryRunner().connect();

  it('is replaced for a statement on the application’s pool', async () => {
    await occupyIdleConnection();
    proxy.endNextSession();
    const { rows } = await new ApplicationPool(dataSource).query('select 1 as one', []);
    expect(uncaught).toEqual([]);
    expect(rows).toEqual([{ one: 1 }]);
  });

  it('is replaced for a transaction', async () => {
    await occupyIdleConnection();
    proxy.endNextSession();
    const rows = await runOwnTransaction(dataSource, undefined, (manager) => manager.query('select 1 as one'));
    expect(uncaught).toEqual([]);
    expect(rows).toEqual([{ one: 1 }]);
  });

  it('causes a ConnectionError if it was the pool’s first connection', async () => {
    const pool = new ApplicationPool(dataSource);
    await expect(pool.query('select pg_terminate_backend(pg_backend_pid())', [])).rejects.toThrow(/terminating/);
    await expect.poll(() => Reflect.get(dataSource.driver, 'master').totalCount).toBe(0);
    proxy.endNextSession();
    await expect(pool.query('select 1', [])).rejects.toThrow(ConnectionError);
    expect(uncaught).toEqual([]);
  });

  it('is replaced for a statement that waits for the dispatcher’s pool', async () => {
    const pool = new DispatcherPool(dataSource, { size: 1, preparesStatements: true, onIdleError: () => undefined });

    const step = { statement: { name: 'one', text: 'select 1' }, values: [] };
    await pool.execute([step]);
    proxy.endNextSession();
    const [first, waiting] = await Promise.allSettled([pool.query('select 1', []), pool.execute([step])]);
    expect(uncaught).toEqual([]);
    expect([first.status, waiting.status]).toEqual(['fulfilled', 'fulfilled']);
    expect(await pool.execute([step])).toEqual([{ rows: [['1']], count: 1 }]);
    await pool.close();
  });

  it('makes WalStream.open() reject, without an uncaught exception', async () => {
    proxy.endNextSession();
    const options = { slot: 'unused', position: 0n, connection: undefined, timeoutMs: 20_000 };
    const opening = WalStream.open(dataSource, options, { onChange: async () => undefined, onIdle: () => undefined });
    await expect(opening).rejects.toMatchObject({ code: '57P01' });
    expect(uncaught).toEqual([]);
  });
});
