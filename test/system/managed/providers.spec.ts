import { randomUUID } from 'node:crypto';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { InboxService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { DispatcherPool } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { noted } from '../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';
import { Telemetry } from '../../support/telemetry.js';
import { causeIncident, cli, expectReadsToWork, pauseOnDashboard, startShop, writingCommands } from './shop.js';
import { createHostedDatabase, grantToApiRoles, type HostedDatabase, rejectWalFunctions } from './stand-ins.js';
import { startStartupFilter } from './startup-filter.js';

let server: EmbeddedPostgres;
beforeAll(async () => {
  server = await startEmbeddedPostgres({ settings: { wal_level: 'replica' } });
}, 60_000);
afterAll(() => server.stop());

async function throughPgBouncer(url: string, settings: string): Promise<string> {
  const bouncer = await startPgBouncer(url, settings);
  onTestFinished(() => bouncer.close());
  return bouncer.through(url);
}

type Connect = (database: HostedDatabase) => Promise<string>;

const STAND_INS: readonly (readonly [string, Connect])[] = [
  ['a server whose WAL functions fail', (database) => rejectWalFunctions(database).then(() => database.url)],
  [
    'a proxy that rejects startup parameters and pins sessions',
    async ({ url }) => {
      const filter = await startStartupFilter(await throughPgBouncer(url, 'pool_mode = session'));
      onTestFinished(async () => {
        await filter.close();
        // RDS Proxy pins a session for a longer one.
        expect(filter.longestStatement()).toBeLessThan(16_000);
      });
      return filter.url;
    },
  ],
  [
    'a transaction pooler and the default grants of a data API',
    (database) => grantToApiRoles(database).then(() => throughPgBouncer(database.url, 'pool_mode = transaction')),
  ],
];

describe.skipIf(mayLackPgBouncer)('polling without a superuser', { timeout: 90_000 }, () => {
  it.each(STAND_INS)('emit, dispatch, inbox, CLI, health, gauges and dashboard work with %s', async (_, connect) => {
    const database = await createHostedDatabase(server.url);
    const url = await connect(database);
    const telemetry = new Telemetry().start();
    onTestFinished(() => telemetry.stop());
    const shop = await startShop(url, { dispatcher: { schedule: 'loop' } });
    onTestFinished(() => shop.app.close());

    await shop.deliverOne();
    await shop.outbox.transaction(() => shop.outbox.emit(noted(randomUUID()), { delayMs: 1 }));
    await shop.memory.waitForCount(2, 20_000);
    const handler = vi.fn(async () => undefined);
    const message = { consumer: 'shipping', event: { id: randomUUID(), type: 'order.noted', payload: {} } };
    await shop.app.get(InboxService).process(message, handler);
    await shop.app.get(InboxService).process(message, handler);
    expect(handler).toHaveBeenCalledOnce();
    expect(await shop.app.get(OutboxHealthService).check()).toMatchObject({ status: 'up' });
    expect(await cli(url, 'status')).toMatchObject({ code: 0 });
    expect(await cli(url, 'doctor')).toMatchObject({ code: 0 });

    const incident = await causeIncident(shop, database.admin);
    expect(await telemetry.points('outbox.backlog.deliveries')).not.toEqual([]);
    await expectReadsToWork(url, shop, incident);
    for (const command of writingCommands(incident)) {
      expect([command, await cli(url, command)]).toMatchObject([command, { code: 0 }]);
    }
    expect((await pauseOnDashboard(shop)).status).toBe(200);
  });
});

describe("the dispatcher's statements", { timeout: 60_000 }, () => {
  const SHOW = 'show statement_timeout';

  async function open(url: string, options: { preparesStatements: boolean }): Promise<[DataSource, DispatcherPool]> {
    const dataSource = await new DataSource({ type: 'postgres', url, applicationName: 'shop' }).initialize();
    const pool = new DispatcherPool(dataSource, { size: 1, onIdleError: () => undefined, ...options });
    onTestFinished(() => pool.close().then(() => dataSource.destroy()));
    return [dataSource, pool];
  }

  async function expectBounded(pool: DispatcherPool): Promise<void> {
    const [step] = await pool.execute([{ statement: { name: 'show', text: SHOW }, values: [] }]);
    expect(step?.rows).toEqual([['30s']]);
    expect((await pool.query(SHOW, [])).rows).toEqual([{ statement_timeout: '30s' }]);
    expect((await pool.transaction((client) => client.query(SHOW, []))).rows).toEqual([{ statement_timeout: '30s' }]);
  }

  it.each([true, false])('have a timeout without a startup parameter (prepared: %s)', async (preparesStatements) => {
    const filter = await startStartupFilter(server.url);
    onTestFinished(() => filter.close());
    const [, pool] = await open(filter.url, { preparesStatements });
    await expectBounded(pool);
  });

  it.skipIf(mayLackPgBouncer)('have a timeout behind a pooler, whose other clients inherit no setting', async () => {
    const url = await throughPgBouncer(server.url, 'pool_mode = transaction\ndefault_pool_size = 1');
    const [other, pool] = await open(url, { preparesStatements: true });
    const settings = (): Promise<unknown> => other.query('select pg_backend_pid(), name, setting from pg_settings');
    const before = await settings();
    await expectBounded(pool);
    expect(await settings()).toEqual(before);
  });
});
