import { randomUUID } from 'node:crypto';
import { type OutboxRootOptions, outsideTransaction } from 'nestjs-transactional-outbox';
import type { Pool, PoolClient } from 'pg';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readingFromPrimary } from '../../../libs/outbox/src/core/transaction/typeorm/primary-reads.js';
import { createMigratedDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { noted, Order, OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { recordingListener } from './recording-listener.js';

const POOL_SIZE = 3;
const FROM_PRIMARY = { tenant: 'acme', readOnly: 'off' };

const setTenant = (client: PoolClient) => client.query("set app.tenant = 'acme'");
const lookUpTenant = () => new Promise((resolve) => setImmediate(resolve));

function wrapDriver({ driver }: DataSource): void {
  const obtain = driver.obtainMasterConnection.bind(driver);
  driver.obtainMasterConnection = async () => {
    await lookUpTenant();
    const connection = await obtain();
    await setTenant(connection[0]);
    return connection;
  };
}

function wrapPool({ driver }: DataSource): void {
  const pool: Pool = Reflect.get(driver, 'master');
  const connect = pool.connect.bind(pool);
  Reflect.set(pool, 'connect', async (done: (...result: unknown[]) => void) => {
    await lookUpTenant();
    connect(async (error, client, release) => {
      if (client) await setTenant(client);
      done(error, client, release);
    });
  });
}

function listenToPool({ driver }: DataSource): void {
  Reflect.get(driver, 'master').on('acquire', setTenant);
}

interface Setup {
  readonly beforeStart?: typeof wrapPool;
  readonly afterStart?: typeof wrapPool;
  readonly outbox?: OutboxRootOptions;
}

/** Read-only sessions on the same database stand in for the standby. */
async function start({ beforeStart, afterStart, outbox }: Setup) {
  const database = await createMigratedDatabase();
  const standby = new URL(database.url);
  standby.searchParams.set('options', '-c default_transaction_read_only=on');
  const replication = { master: { url: database.url }, slaves: [{ url: standby.href }] };
  const dataSource = new DataSource({ type: 'postgres', replication, entities: [Order], poolSize: POOL_SIZE });
  await dataSource.initialize();
  beforeStart?.(dataSource);
  const listener = recordingListener('mail', { transaction: false, ordered: false }, OrderNoted);
  const options = { listeners: true, destinations: {}, routes: [], ...outbox };
  const app = await startOutboxApp({ database, dataSource, outbox: options, providers: [listener.provider] });
  onTestFinished(() => app.close().then(() => database.drop()));
  afterStart?.(dataSource);

  const read = () =>
    dataSource
      .createQueryBuilder()
      .select("current_setting('app.tenant', true)", 'tenant')
      .addSelect("current_setting('transaction_read_only')", 'readOnly')
      .fromDummy()
      .getRawOne();
  async function deliver(length: number, work: () => Promise<unknown>): Promise<unknown[]> {
    const results: unknown[] = [];
    listener.work = async () => void results.push(await work().catch((error: Error) => error.message));
    await app.outbox.transaction(() => app.outbox.emit(Array.from({ length }, () => noted(randomUUID()))));
    await app.dispatcher.drain();
    return results;
  }
  /** Reads only when such transactions hold the whole pool. */
  const [full, count] = [gate(), { open: 0 }];
  const readBesideTransaction = () =>
    dataSource.transaction(() => {
      if (++count.open === POOL_SIZE) full.open();
      return full.opened.then(read);
    });
  return { app, read, readBesideTransaction, deliver };
}

describe("with replication, a handler's read passes the application's wrapper", () => {
  it.each<[string, Setup]>([
    ['of the driver, from before the start', { beforeStart: wrapDriver }],
    ['of the driver, from after the start', { afterStart: wrapDriver }],
    ["in the pool's event", { beforeStart: listenToPool }],
    ['of the pool, from after the start', { afterStart: wrapPool }],
  ])('%s, and needs no connection of the full pool', async (_, setup) => {
    const { read, readBesideTransaction, deliver } = await start(setup);
    expect(await deliver(60, readBesideTransaction)).toEqual(Array(60).fill(FROM_PRIMARY));
    expect(await read()).toMatchObject({ readOnly: 'on' });
  });

  it('of the pool, from before the start, and fails at the stall limit if handlers hold the whole pool', async () => {
    const setup = { beforeStart: wrapPool, outbox: { databaseTimeoutMs: 1000 } };
    const { read, readBesideTransaction, deliver } = await start(setup);
    expect(await deliver(60, read)).toEqual(Array(60).fill(FROM_PRIMARY));
    expect(await deliver(POOL_SIZE, readBesideTransaction)).toContainEqual(expect.stringMatching(/second connection/));
  });
});

describe('with replication, the wait for the second pool', () => {
  const outbox = { databaseTimeoutMs: 1000 };

  it('outlasts the stall limit while that pool serves other reads', async () => {
    const { app, deliver } = await start({ afterStart: wrapPool, outbox });
    const readSlowly = () => app.dataSource.createQueryBuilder().select('pg_sleep(0.1)').fromDummy().getRawOne();
    const readOften = async () => (await Promise.all(Array.from({ length: 25 * POOL_SIZE }, readSlowly))).length;
    expect(await deliver(1, readOften)).toEqual([25 * POOL_SIZE]);
  });

  it('ends at the stall limit if streams hold that pool, and leaves it usable', async () => {
    const { app, read, deliver } = await start({ beforeStart: listenToPool, outbox });
    const [full, count] = [gate(), { open: 0 }];
    async function readInStream(): Promise<void> {
      const rows = await app.dataSource.createQueryBuilder().select('generate_series(1, 300)').fromDummy().stream();
      if (++count.open === POOL_SIZE) full.open();
      try {
        await full.opened.then(read);
      } finally {
        await rows.toArray();
      }
    }
    expect(await deliver(POOL_SIZE, readInStream)).toContainEqual(expect.stringMatching(/provided no connection/));
    expect(await deliver(10, read)).toEqual(Array(10).fill(FROM_PRIMARY));
  });
});

it('with replication, a wrapper of the pool also works after the DataSource is initialized again', async () => {
  const { app, readBesideTransaction } = await start({ outbox: { databaseTimeoutMs: 1000 } });
  await app.dataSource.destroy();
  wrapPool(await app.dataSource.initialize());
  const reads = Array.from({ length: POOL_SIZE }, () => readingFromPrimary(readBesideTransaction));
  expect(await Promise.all(reads)).toEqual(Array(POOL_SIZE).fill(FROM_PRIMARY));
});

it('with replication, transactions that fill the pool can still use the reserve', async () => {
  const { app } = await start({});
  const [full, count] = [gate(), { open: 0 }];
  const queryBeside = async () => {
    await app.dataSource.query('select 1');
    if (++count.open === POOL_SIZE) full.open();
    await full.opened;
    return outsideTransaction(() => app.dataSource.query('select 1 as one'));
  };
  const results = await Promise.all(Array.from({ length: POOL_SIZE }, () => app.outbox.transaction(queryBeside)));
  expect(results).toEqual(Array(POOL_SIZE).fill([{ one: 1 }]));
});
