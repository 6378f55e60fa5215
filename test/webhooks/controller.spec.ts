import {
  BacklogService,
  createEvent,
  EventLogService,
  OutboxHealthService,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { openPage } from '../dashboard/browser-scene.js';
import type { DashboardApp } from '../dashboard/dashboard-app.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { gate } from '../support/gate.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { POOL_SIZE, startTenantApp } from './tenant-app.js';
import { InvoicePaid } from './webhook-app.js';

async function startWithEndpoint(status = 204) {
  const scene = await startTenantApp();
  const receiver = await startReceiver(() => ({ status }));
  const { body: endpoint } = await scene.request('POST', '/webhook-endpoints', { body: { url: receiver.url } });
  const path = `/webhook-endpoints/${endpoint.id}`;
  const outbox = scene.app.get(OutboxService);
  const pay = async (count = 1) => {
    const paid = createEvent(InvoicePaid, { invoiceId: '1', customerId: 'acme', email: 'ann@example.com' });
    await outbox.transaction(() => outbox.emit(Array(count).fill(paid)));
    await drain(scene.app);
  };
  const log = async (query = '') => (await scene.request('GET', `${path}/deliveries?${query}`)).body.deliveries;
  return { ...scene, receiver, endpoint, path, outbox, pay, log };
}

describe("the guide's controller, behind a transaction for each request,", () => {
  it('manages endpoints, sends a test and resends a message, for their tenant only', async () => {
    const { app, request, receiver, path, log } = await startWithEndpoint();
    expect((await request('PATCH', path, { body: { description: 'billing' } })).body.description).toBe('billing');
    const { body: test } = await request('POST', `${path}/test`);
    await drain(app);
    const message = `${path}/deliveries/${test.id}`;
    expect((await request('GET', message)).body).toMatchObject({ state: 'delivered', attempts: [{ status: 204 }] });
    expect((await request('POST', `${message}/resend`)).body).toEqual({ queued: true });
    await drain(app);
    expect([receiver.requests.length, (await log()).length]).toEqual([2, 1]);

    const other = { tenant: 'other' };
    expect((await request('GET', '/webhook-endpoints', other)).body).toEqual([]);
    for (const [method, target] of [
      ['GET', `${path}/deliveries`],
      ['GET', message],
      ['POST', `${message}/resend`],
      ['POST', `${path}/test`],
      ['POST', `${path}/enable`],
      ['DELETE', path],
    ] as const) {
      expect((await request(method, target, other)).status, target).toBe(404);
    }
    await request('DELETE', path);
    expect((await request('GET', '/webhook-endpoints')).body).toEqual([]);
  });

  it('filters the log by a query string, in which an empty filter means none', async () => {
    const { request, path, pay, log } = await startWithEndpoint();
    await pay(3);
    expect(await log('state=&type=&since=&until=&limit=&after=')).toHaveLength(3);
    expect(await log('state=delivered&type=invoice.paid&since=2020-01-01')).toHaveLength(3);
    expect([await log('state=failed'), await log('until=2020-01-01')]).toEqual([[], []]);
    const { body: page } = await request('GET', `${path}/deliveries?limit=2`);
    expect(await log(new URLSearchParams({ after: page.next }).toString())).toHaveLength(1);
    for (const query of [
      'state=lost',
      'since=soon',
      'limit=many',
      'limit=0',
      'after=x',
      'type=a&type=b',
      'after=a&after=b',
    ])
      expect((await request('GET', `${path}/deliveries?${query}`)).status, query).toBe(400);
  });

  it('sends the messages that wrong API keys have made fail', async () => {
    const { app, request, receiver, path, pay, log } = await startWithEndpoint(401);
    await pay();
    for (let key = 0; key < 12; key += 1) {
      await request('PATCH', path, { body: { headers: { 'x-api-key': `wrong ${key}` } } });
      await drain(app);
    }
    expect(await log()).toMatchObject([{ state: 'failed' }]);

    receiver.answerWith(() => ({ status: 204 }));
    await request('POST', `${path}/enable`);
    await expect.poll(() => drain(app).then(() => log())).toMatchObject([{ state: 'delivered' }]);
  });
});

describe('calls that hold every connection of the pool', () => {
  /** Lets the first calls go on when they hold the whole pool. */
  function untilPoolIsHeld(): () => Promise<void> {
    const held = gate();
    let count = 0;
    return () => {
      if (++count === POOL_SIZE) held.open();
      return held.opened;
    };
  }
  const twelve = <T>(work: () => Promise<T>) => Promise.all(Array.from({ length: 12 }, work));

  it.each([
    ['GET', '/deliveries', 200],
    ['GET', '/deliveries?state=failed', 200],
    ['GET', '/deliveries/:message', 200],
    ['POST', '/deliveries/:message/resend', 201],
    ['GET', '/outbox/api/overview', 200],
    ['GET', '/outbox/api/events/failures', 200],
  ])('respond to twelve parallel requests for %s %s', async (method, target, status) => {
    const { request, hooks, path, pay, log } = await startWithEndpoint();
    await pay();
    const url = target.startsWith('/outbox') ? target : path + target.replace(':message', (await log())[0].id);
    hooks.inTransaction = untilPoolIsHeld();
    const responses = await twelve(() => request(method, url));
    expect(responses.map((response) => response.status)).toEqual(Array(12).fill(status));
  });

  it('can check health, also while a read of other code waits for the pool', async () => {
    const { app, outbox } = await startWithEndpoint();
    const [wait, isHeld, isReading] = [untilPoolIsHeld(), gate(), gate()];
    const backlog = app.get(BacklogService);
    const checks = twelve(() =>
      outbox.transaction(async () => {
        await wait().then(isHeld.open);
        await isReading.opened;
        return app.get(OutboxHealthService).check({}, await backlog.read({ maxAgeMs: 60_000 }));
      }),
    );
    await isHeld.opened;
    const waiting = backlog.read();
    isReading.open();
    expect(await checks).toMatchObject(Array(12).fill({ status: 'up' }));
    expect(await waiting).toEqual([]);
  });

  it("read committed rows with the pool's session, and leave no connection after the shutdown", async () => {
    const { app, database, outbox } = await startWithEndpoint();
    const dataSource = app.get(DataSource);
    Reflect.get(dataSource.driver, 'master').on('connect', (client: { query(sql: string): unknown }) => {
      client.query("set app.prepared = 'yes'");
    });
    const [wait, done] = [untilPoolIsHeld(), untilPoolIsHeld()];
    const events = app.get(EventLogService);
    const seen = await Promise.all(
      Array.from({ length: POOL_SIZE }, () =>
        outbox.transaction(async (manager) => {
          await outbox.emit(createEvent(InvoicePaid, { invoiceId: '1', customerId: 'acme', email: 'a' }));
          await manager.query('set local role pg_monitor');
          const all = await wait().then(() => events.search({ type: 'invoice.paid' }));
          const sql = "select current_user = session_user as is_own, current_setting('app.prepared', true) as prepared";
          const { rows } = await events.statements.query(sql, []);
          await done();
          return { events: all.events.length, ...rows[0] };
        }),
      ),
    );
    expect(seen).toEqual(Array(POOL_SIZE).fill({ events: 0, is_own: true, prepared: 'yes' }));

    await dataSource.destroy();
    const others = 'select from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()';
    await expect.poll(() => database.query(others)).toEqual([]);
  });

  it('wait for the pool as before if the server allows no further connection', async () => {
    const { app, database, outbox } = await startWithEndpoint();
    const dataSource = app.get(DataSource);
    const runners = Array.from({ length: POOL_SIZE - 1 }, () => dataSource.createQueryRunner());
    await Promise.all(runners.map((runner) => runner.connect()));
    const pool = Reflect.get(dataSource.driver, 'master');
    const search = outbox.transaction(() => {
      pool.options.connectionString = `${database.url}_missing`;
      return app.get(EventLogService).search();
    });
    await expect.poll(() => pool.waitingCount).toBe(1);
    await Promise.all(runners.map((runner) => runner.release()));
    pool.options.connectionString = database.url;
    expect((await search).events).toEqual([]);
  });
});

describe("a disabled endpoint's messages", () => {
  async function startWithKeptMessages() {
    const scene = await startWithEndpoint(410);
    await scene.pay();
    await scene.pay(2);
    await drain(scene.app, { retries: 'now' });
    await scene.database.query(`insert into outbox_delivery (event_id, destination, payload_bytes, status)
      values (gen_random_uuid(), 'mail', 1, 1)`);
    return scene;
  }

  it("have their tenant in the dashboard's lists, and a warning before a discard", async () => {
    const { request, database, endpoint } = await startWithKeptMessages();
    const { body } = await request('GET', '/outbox/api/dead-letters');
    expect(body.deadLetters.map(({ tenant }: { tenant?: string }) => tenant)).toEqual([
      'acme',
      'acme',
      'acme',
      undefined,
    ]);
    expect((await request('GET', `/outbox/api/dead-letters/${body.deadLetters[0].id}`)).body.tenant).toBe('acme');
    expect((await request('GET', '/outbox/api/events/failures')).body.groups[0]).toMatchObject({
      endpoint: endpoint.id,
      tenant: 'acme',
    });

    const preview = async (filter: object) =>
      (await request('POST', '/outbox/api/dead-letters/count', { body: filter })).body;
    expect(await preview({ ids: [body.deadLetters[0].id] })).toMatchObject({
      discardWarning: expect.stringMatching(/^1 of them/),
    });
    expect(await preview({ destination: 'mail' })).not.toHaveProperty('discardWarning');
    const printed = await outboxHere([
      'dead-letters',
      'discard',
      '--all',
      '--dry-run',
      '--reason',
      'test',
      '--url',
      database.url,
    ]);
    expect(printed.out).toContain("3 of them are messages for a customer's endpoint");
  });

  it('are named in a warning before their destination is retired, also with --yes', async () => {
    const { database } = await startWithKeptMessages();
    const retire = async (...args: string[]) => (await outboxHere(['retire', ...args, '--url', database.url])).err;
    const warning = "this discards 3 messages for customers' endpoints. Customers can still have such messages sent";
    expect(await retire('mail', '--dry-run')).not.toContain('customers');
    expect(await retire('customer-webhooks', '--dry-run')).toContain(warning);
    expect(await retire('customer-webhooks', '--reason', 'test', '--yes')).toContain(warning);
    expect(await retire('customer-webhooks', '--dry-run')).not.toContain('customers');
  });

  it('can be discarded by a role that cannot read the table of destinations', async () => {
    const { database } = await startWithKeptMessages();
    await withRestrictedRole(
      database,
      (role) => `revoke all on outbox_destination from ${role}`,
      async (url) => {
        const printed = await outboxHere([
          'dead-letters',
          'discard',
          '--all',
          '--yes',
          '--reason',
          'test',
          '--url',
          url,
        ]);
        expect(printed).toMatchObject({ out: expect.stringContaining('4 dead letters discarded.') });
      },
    );
  });

  it.skipIf(mayLackChromium)('are counted apart in Chromium', { timeout: 120_000 }, async () => {
    const { origin } = await startWithKeptMessages();
    const browser = await startChromium();
    onTestFinished(() => browser.close());
    const { page, faults } = await openPage(await browser.newPage(), { url: `${origin}/outbox` } as DashboardApp);
    await page.getByText('1 dead letter to resolve. 3 failed messages kept for customers.').waitFor();
    await page.getByRole('link', { name: '1 Dead', exact: true }).waitFor();
    await page.getByRole('link', { name: '3 Kept for customers' }).click();
    await page.getByText('Tenant: acme').first().waitFor();
    await page.getByRole('checkbox', { name: 'Select all on this page' }).check();
    await page
      .getByRole('button', { name: /^Discard/ })
      .first()
      .click();
    await page.getByRole('alert').filter({ hasText: "3 of them are messages for a customer's endpoint" }).waitFor();
    expect(faults).toEqual([]);
  });
});
