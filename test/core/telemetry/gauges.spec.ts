import { randomUUID } from 'node:crypto';
import { DatabaseUnreachableError, OutboxHealthService } from 'nestjs-transactional-outbox';
import type { Pool } from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { createMigratedDatabase } from '../../support/database.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { noted, type OutboxApp, type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { type Scraped, startScraped, valuesOf } from '../../support/scrape.js';
import { startTcpProxy, type TcpProxy } from '../../support/tcp-proxy.js';
import { closeWalApp, isReading, startWalApp } from '../../support/wal-app.js';

type Shop = Scraped<OutboxApp>;

const start = (options?: OutboxAppOptions): Promise<Shop> => startScraped(() => startOutboxApp(options));
const down = async (shop: Shop): Promise<number[]> => valuesOf(await shop.scrape(), 'outbox_down');
const emit = ({ outbox }: Shop): Promise<unknown> => outbox.transaction(() => outbox.emit(noted(randomUUID())));
const poolOf = ({ dataSource }: Shop): Pool => Reflect.get(dataSource.driver, 'master');

async function startWithWal(options?: OutboxAppOptions): Promise<Shop> {
  return startScraped(async () => {
    const app = await startWalApp(options);
    return { ...app, close: () => closeWalApp(app) };
  });
}

/** Gives `read` a single turn at a pool of one connection: the application holds it before and afterwards. */
async function inOneTurn<T>(shop: Shop, requests: number, read: () => Promise<T>): Promise<T> {
  const pool = poolOf(shop);
  const before = await pool.connect();
  const reading = read();
  await expect.poll(() => pool.waitingCount).toBeGreaterThanOrEqual(requests);
  const afterwards = pool.connect();
  before.release();
  return reading.finally(async () => (await afterwards).release());
}

async function startBehindProxy(options?: OutboxAppOptions): Promise<{ shop: Shop; proxy: TcpProxy }> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const proxy = await startTcpProxy(database.url);
  onTestFinished(() => proxy.close());
  return { proxy, shop: await start({ ...options, database: { ...database, url: proxy.through(database.url) } }) };
}

describe('the gauges', () => {
  it('cost one health check and two statements for concurrent scrapes, also on a pool of one connection', async () => {
    const shop = await start({ poolSize: 1 });
    const query = vi.spyOn(shop.dataSource, 'query');
    await shop.module.get(OutboxHealthService).check();
    const ofHealth = query.mock.calls.length;
    query.mockClear();
    expect(await Promise.all([down(shop), down(shop), down(shop)])).toEqual([[0], [0], [0]]);
    expect(query).toHaveBeenCalledTimes(ofHealth + 2);
  });

  it('wait once for a busy pool', async () => {
    const shop = await start({ poolSize: 1 });
    expect(await inOneTurn(shop, 3, () => down(shop))).toEqual([0]);
  });

  it('wait once for a busy pool with the WAL relay', async () => {
    const shop = await startWithWal({ poolSize: 1 });
    await isReading(shop);
    expect(await inOneTurn(shop, 3, () => down(shop))).toEqual([0]);
  });

  it("report the backlog while the relay's table is locked", async () => {
    const shop = await startWithWal();
    await isReading(shop);
    const holder = await poolOf(shop).connect();
    await holder.query('begin; lock table outbox_delivery_relay');
    const text = await shop.scrape().finally(() => holder.release(true));
    expect(valuesOf(text, 'outbox_backlog_oldest_age')).toEqual([0]);
  });

  it('report the backlog although the relay cannot be read', async () => {
    const shop = await startWithWal();
    const query = shop.dataSource.query.bind(shop.dataSource);
    vi.spyOn(shop.dataSource, 'query').mockImplementation((text, ...rest) =>
      query(text.includes('pg_replication_slots') ? 'select 1 / 0' : text, ...rest),
    );
    const text = await shop.scrape();
    expect([valuesOf(text, 'outbox_down'), valuesOf(text, 'outbox_relay_reader')]).toEqual([[1], []]);
    expect(valuesOf(text, 'outbox_backlog_oldest_age')).toEqual([0]);
  });

  it('report a database that hangs as down, and send no further statements until it responds', async () => {
    const { shop, proxy } = await startBehindProxy({ poolSize: 1, outbox: { databaseTimeoutMs: 3_600_000 } });
    expect(await down(shop)).toEqual([0]);
    const { letGo } = proxy.holdBack(/select/);
    onTestFinished(letGo);
    expect(await down(shop)).toEqual([1]);
    const checkOut = vi.spyOn(shop.dataSource, 'createQueryRunner');
    expect(await down(shop)).toEqual([1]);
    expect(checkOut).not.toHaveBeenCalled();
    letGo();
    await expect.poll(() => down(shop)).toEqual([0]);
  });

  it('recover from connections that never respond again', async () => {
    const { shop, proxy } = await startBehindProxy({ outbox: { databaseTimeoutMs: 1000 } });
    await shop.scrape();
    proxy.swallow(/./, 'dead');
    expect(await down(shop)).toEqual([1]);
    await expect.poll(() => down(shop)).toEqual([0]);
  });

  it('do not report a backlog that is slow to count as an outage', async () => {
    const { shop, proxy } = await startBehindProxy();
    const { held, letGo } = proxy.holdBack(/with grouped/);
    onTestFinished(letGo);
    await expect.poll(() => down(shop)).toEqual([0]);
    await held;
  });

  it('recover from a check that never ends, as when a new connection gets no response', async () => {
    const { shop, proxy } = await startBehindProxy({ outbox: { databaseTimeoutMs: 3_600_000 } });
    onTestFinished(proxy.holdBack(/with named/).letGo);
    expect(await down(shop)).toEqual([1]);
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 180_000);
    onTestFinished(() => clock.mockRestore());
    await expect.poll(() => down(shop)).toEqual([0]);
  });

  it('report a slow but healthy database as up to each of two scrapers', async () => {
    const { shop, proxy } = await startBehindProxy();
    const check = vi.spyOn(OutboxHealthService.prototype, 'check');
    onTestFinished(() => check.mockRestore());
    await shop.scrape().finally(proxy.holdBack(/with named/).letGo);
    await expect.poll(() => check).toHaveResolved();
    onTestFinished(proxy.holdBack(/with named/).letGo);
    expect([await down(shop), await down(shop)]).toEqual([[0], [0]]);
  });

  it('do not report a shutdown during a scrape as an outage', async () => {
    const { shop, proxy } = await startBehindProxy();
    await shop.scrape();
    const { held } = proxy.holdBack(/with named/);
    const scraping = down(shop);
    await held;
    await shop.close();
    expect(await scraping).toEqual([0]);
  });

  it.each<[string, (role: string) => string]>([
    ['grants', (role) => `revoke select, update, delete on outbox_delivery, outbox_destination from ${role}`],
    [
      'row-level security',
      () =>
        'alter table outbox_delivery enable row level security; create policy appends on outbox_delivery with check (true)',
    ],
  ])(
    'report no health for a role that may only emit because of %s, unless it must dispatch',
    async (_cause, restrict) => {
      const { database } = await start();
      await withRestrictedRole(database, restrict, async (url) => {
        const startAsRole = (dispatcher: { enabled: boolean }): Promise<Shop> =>
          start({ database: { ...database, url }, outbox: { migrate: 'verify', dispatcher } });
        const api = await startAsRole({ enabled: false });
        await emit(api);
        await shutOut(database);
        const inOutage = await down(api);
        await letInAgain(database);
        expect([inOutage, await down(api)]).toEqual([[], []]);
        const worker = await startAsRole({ enabled: true });
        expect(await down(worker)).toEqual([1]);
        await Promise.all([api.close(), worker.close()]);
      });
    },
  );

  it('report no retained WAL after a return to polling', async () => {
    const shop = await startWithWal();
    const retained = async (): Promise<number | undefined> => valuesOf(await shop.scrape(), 'outbox_relay_retained')[0];
    await emit(shop);
    await expect.poll(retained).toBeGreaterThan(0);
    await outboxHere(['relay', 'switch', 'poll', '--reason', 'test', '--yes', '--url', shop.database.url]);
    expect(await retained()).toBe(0);
  });
});

describe('a health check on a pool of one connection', () => {
  const check = ({ module }: Shop) => module.get(OutboxHealthService).check();

  it('takes it once, and returns it also after a failed statement', async () => {
    const shop = await start({ poolSize: 1 });
    const events: string[] = [];
    for (const name of ['acquire', 'release'] as const) poolOf(shop).on(name, () => events.push(name));
    await check(shop);
    await shop.database.query('alter table outbox_destination rename to renamed');
    await expect(check(shop)).rejects.toThrow('outbox_destination');
    expect(events).toEqual(['acquire', 'release', 'acquire', 'release']);
  });

  it("works inside a transaction, and does not see that transaction's events", async () => {
    const shop = await start({ poolSize: 1 });
    const health = await shop.outbox.transaction(() => shop.outbox.emit(noted(randomUUID())).then(() => check(shop)));
    expect(health.destinations).toMatchObject([{ status: 'up', oldestMs: undefined }]);
  });

  it('returns a connection that arrives after its timeout', async () => {
    const shop = await start({ poolSize: 1, outbox: { databaseTimeoutMs: 1000 } });
    const held = await poolOf(shop).connect();
    await expect(check(shop).finally(() => held.release())).rejects.toThrow(DatabaseUnreachableError);
    expect(await check(shop)).toMatchObject({ status: 'up' });
  });
});
