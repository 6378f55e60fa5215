import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DispatcherPool } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { WakeUpListener } from '../../../libs/outbox/src/core/dispatch/wake-up/wake-up-listener.js';
import { clientBeside, type PgClient } from '../../../libs/outbox/src/core/transaction/connection/pg-client.js';
import { Reserve } from '../../../libs/outbox/src/core/transaction/connection/reserve-pool.js';
import { WalStream } from '../../../libs/outbox/src/wal/reader/wal-stream.js';

describe('a connection outside the application’s pool has its password and TLS key, and limits of its own:', () => {
  const password = async () => 'secret';
  const limits = { max: 7, min: 2, statement_timeout: 111, query_timeout: 222, connectionTimeoutMillis: 333 };
  const unlimited = { statement_timeout: 0, query_timeout: 0, pipeline: false, keepAlive: true };
  let given: pg.PoolConfig | undefined;
  let pool: Pool;
  let dataSource: DataSource;

  class Client extends pg.Client {
    constructor(options?: pg.ClientConfig) {
      super(options);
      given = options;
    }

    override connect = () => Promise.reject(new Error('this test opens no connection'));
  }
  class Pool extends pg.Pool {
    constructor(options: pg.PoolConfig) {
      super(options);
      given = options;
    }
  }

  beforeEach(() => {
    const options = { ...limits, Client, host: '127.0.0.1', application_name: 'shop', password, ssl: { key: 'key' } };
    pool = new Pool(options);
    dataSource = new DataSource({ type: 'postgres' });
    Object.assign(dataSource.driver, { master: pool });
    given = undefined;
  });
  afterEach(() => vi.restoreAllMocks());

  function expectOptions(own: object): void {
    expect(given).toEqual({ ...pool.options, password, ...own });
    expect(given?.ssl).toHaveProperty('key', 'key');
  }

  it('the dispatcher’s pool', async () => {
    await new DispatcherPool(dataSource, { size: 3, preparesStatements: true, onIdleError: vi.fn() }).close();
    expectOptions({
      application_name: 'shop:outbox',
      max: 3,
      min: 0,
      query_timeout: 35_000,
      connectionTimeoutMillis: 30_000,
      pipeline: true,
      keepAlive: true,
      onConnect: expect.any(Function),
    });
  });

  it('the reserve', () => {
    Reserve.of(dataSource, Reflect.get(dataSource.driver, 'master'));
    expectOptions({ max: 4, min: 0, idleTimeoutMillis: 10_000, allowExitOnIdle: true });
  });

  it('a separate client', () => {
    // Only its class is used.
    clientBeside(Reflect.get(dataSource.driver, 'master'), new Client() as unknown as PgClient, 444);
    expectOptions({ query_timeout: 444, connectionTimeoutMillis: 444 });
  });

  it('the listener for wake-ups', async () => {
    const events = { onWake: vi.fn(), onListening: vi.fn(), onLost: vi.fn(), onPooled: vi.fn() };
    const listener = new WakeUpListener(dataSource, 'channel', { query: vi.fn() }, events);
    listener.start();
    await listener.stop();
    expectOptions({ ...unlimited, application_name: 'shop:outbox-listen', connectionTimeoutMillis: 0 });
  });

  it('the replication connection', async () => {
    // `connect` is private, and the only reader of the omitted arguments.
    const connect = vi.spyOn(WalStream as unknown as { connect(options: object): void }, 'connect').mockReturnValue();
    await WalStream.open(dataSource, {} as never, {} as never);
    given = connect.mock.lastCall?.[0];
    expectOptions({ ...unlimited, application_name: 'shop:outbox-wal' });
  });
});
