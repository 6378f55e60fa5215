import type { Provider } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  ConfigurationError,
  createEvent,
  type DispatcherOptions,
  EventLogService,
  inboxSchemaSql,
  OutboxModule,
  OutboxService,
  outboxSchemaSql,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import {
  WebhookEndpoints,
  WebhooksModule,
  webhookMigrations,
  webhookSchemaSql,
} from 'nestjs-transactional-outbox/webhooks';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { releasedScript } from '../release/released-files.js';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { events, InvoicePaid, KEY } from './webhook-app.js';

let database: TestDatabase;
beforeEach(async () => {
  database = await createTestDatabase();
  await database.query(outboxSchemaSql() + inboxSchemaSql() + releasedScript('4a6c54e3', 'webhooks'));
  return () => database.drop();
});

interface StartOptions {
  readonly poolSize?: number;
  readonly keepResponseBytes?: number;
  readonly dispatcher?: DispatcherOptions;
  readonly providers?: Provider[];
}

async function start(url: string, migrate: 'auto' | 'verify', options: StartOptions = {}) {
  const { poolSize = 10, keepResponseBytes = 100, dispatcher = { schedule: false }, providers } = options;
  const warnings = captureLog('warn', 'error');
  const local = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url, poolSize, retryAttempts: 0 }),
      OutboxModule.forRoot({ listeners: { classes: 'provided' }, dispatcher }),
      WebhooksModule.forRoot({
        keys: [KEY],
        events,
        migrate,
        keepResponseBytes,
        destination: { maxAttempts: 1 },
        ...local,
      }),
    ],
    providers,
  }).compile();
  const dataSource = app.get(DataSource);
  await app.init().catch(async (error: unknown) => {
    // close() repeats the error of a failed startup.
    await app.close().catch(() => dataSource.destroy());
    throw error;
  });
  const outbox = app.get(OutboxService);
  const pay = async () => {
    await outbox.transaction(() =>
      outbox.emit(createEvent(InvoicePaid, { invoiceId: '1', customerId: 'acme', email: '' })),
    );
    await drain(app);
  };
  return { app, pay, warnings, acme: app.get(WebhookEndpoints).of('acme') };
}

/** The migration from the first schema of the webhook tables, which every test starts with. */
const migrateTables = (): Promise<unknown> => database.query(webhookSchemaSql());

it.each([
  ['verify', /has a pending migration\. Add \.\.\.webhookMigrations\(\)/],
  ['auto', /could not migrate .* Run webhookMigrations\(\) as the owner/],
] as const)(
  'with migrate: %s, a role that does not own the tables starts only after the migration',
  async (migrate, advice) => {
    const { url, requests } = await startReceiver();
    const headers = { 'x-key': 'value' };
    const use = async (roleUrl: string) => {
      const refused = start(roleUrl, migrate);
      await expect(refused).rejects.toThrow(ConfigurationError);
      await expect(refused).rejects.toThrow(advice);

      await migrateTables();
      const { app, acme, pay } = await start(roleUrl, migrate);
      try {
        const { id } = await acme.create({ url, headers });
        await pay();
        expect(requests[0]?.headers).toMatchObject(headers);
        const message = await acme.delivery(id, String(requests[0]?.headers['webhook-id']));
        expect(message.attempts).toMatchObject([{ status: 204 }]);
      } finally {
        await app.close();
      }
    };
    await withRestrictedRole(database, () => '', use);
  },
);

it('the migration can run in an onModuleInit hook', async () => {
  const providers = [{ provide: 'migrator', useValue: { onModuleInit: migrateTables } }];
  const { app, acme } = await start(database.url, 'verify', { providers });
  const created = acme.create({ url: 'http://127.0.0.1/', description: 'Billing' });
  expect(await created.finally(() => app.close())).toHaveProperty('description');
});

it("migrate: 'auto' upgrades the table, and the index of a log in use is built in the background", async () => {
  await migrateTables();
  const before = await start(database.url, 'verify');
  const { url, requests } = await startReceiver();
  const { id } = await before.acme.create({ url });
  await before.pay();
  await before.app.close();
  const dataSource = await new DataSource({ type: 'postgres', url: database.url }).initialize();
  const [, LogAndHeaders] = webhookMigrations();
  if (LogAndHeaders === undefined) throw new Error('there is no second migration');
  await new LogAndHeaders().down(dataSource.createQueryRunner()).finally(() => dataSource.destroy());

  const [one, other] = await Promise.all([start(database.url, 'auto'), start(database.url, 'auto')]);
  await other.app.close();
  try {
    const message = await one.acme.delivery(id, String(requests[0]?.headers['webhook-id']));
    expect(message).toMatchObject({ state: 'delivered', body: String(requests[0]?.body) });
    expect(await one.acme.update(id, { description: 'Billing' })).toHaveProperty('description');
    await one.pay();
    expect(requests).toHaveLength(2);
    const indexes = "select from pg_index where indisvalid and pg_get_indexdef(indexrelid) like '%customer-webhooks%'";
    await eventually(async () => expect(await database.query(indexes)).toHaveLength(1), { timeoutMs: 50_000 });
  } finally {
    await one.app.close();
  }
}, 90_000);

describe('while a backup reads the endpoints, the migration', () => {
  async function connect() {
    const client = new pg.Client(database.url).on('error', () => undefined);
    await client.connect();
    onTestFinished(() => client.end());
    return client;
  }

  async function startBackup() {
    const backup = await connect();
    await backup.query('begin; lock outbox_webhook_endpoint in access share mode');
    return backup;
  }

  it('waits without holding up changes to the endpoints', async () => {
    const backup = await startBackup();
    const migrated = migrateTables();
    const waiting = "select from pg_stat_activity where datname = current_database() and query like 'do $webhooks$%'";
    await eventually(async () => expect(await database.query(waiting)).toHaveLength(1));
    await (await connect()).query(`insert into outbox_webhook_endpoint (id, tenant, url, secrets)
      values (gen_random_uuid(), 'acme', 'http://127.0.0.1/', '[]')`);

    await backup.query('commit');
    await migrated;
    expect(await database.query('select description from outbox_webhook_endpoint')).toEqual([{ description: null }]);
  });

  it('does not hide a deadlock with that session from PostgreSQL', async () => {
    await database.query('create table orders ()');
    const [migrator, reader] = [await connect(), await startBackup()];
    await migrator.query("set lock_timeout = '20s'; begin; alter table orders add note text");
    const results = await Promise.allSettled([reader.query('select from orders'), migrator.query(webhookSchemaSql())]);
    expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: { code: '40P01' } }]);
  });

  it("stops after the session's lock_timeout and names the process, also while it blocks a third session", async () => {
    const { rows } = await (await startBackup()).query('select pg_backend_pid() as pid');
    await database.query('create table orders ()');
    const migrator = await connect();
    await migrator.query("begin; lock orders; set local lock_timeout = '100ms'");
    const blocked = database.query('select from orders');
    const waiting = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    await eventually(async () => expect(await database.query(waiting)).toHaveLength(1));
    await expect(migrator.query(webhookSchemaSql())).rejects.toThrow(`is in use by process ${rows[0].pid}`);
    await blocked;
  });
});

const SECURED = 'alter table outbox_event_dedupe enable row level security';
const withPolicies = (...rules: string[]) =>
  [SECURED, ...rules.map((rule, index) => `create policy rule_${index} on outbox_event_dedupe ${rule}`)].join('; ');

// enable() cancels the scheduled event of update() only if the role may cancel events.
it.each([
  ['no right to delete scheduled events', 'revoke delete on outbox_event_scheduled from ROLE', 3],
  ['no right to delete dedupe keys', 'revoke delete on outbox_event_dedupe from ROLE', 3],
  ['no right to update scheduled events', 'revoke update on outbox_event_scheduled from ROLE', 2],
  ['row-level security and no policy', SECURED, 3],
  ['a policy for another role', withPolicies('to current_user using (true)'), 3],
  ['a policy for reads only', withPolicies('for select using (true)'), 3],
  ['a policy with a condition', withPolicies(`using (current_setting('app.tenant', true) = 'acme')`), 3],
  ['a policy that refuses new rows', withPolicies('using (true) with check (false)'), 3],
  ['a policy for new rows only', withPolicies('with check (true)'), 3],
  ['a restrictive policy', withPolicies('using (true)', 'as restrictive for insert with check (false)'), 3],
  ['a policy that allows it every row', withPolicies('to ROLE using (true)'), 2],
  ['a policy that allows everyone every row', withPolicies('using (true)'), 2],
])('a role with %s can move, enable and delete an endpoint', async (_, restriction, scheduledCount) => {
  await migrateTables();
  const use = async (roleUrl: string) => {
    const { app, acme } = await start(roleUrl, 'verify');
    try {
      const { id } = await acme.create({ url: 'http://127.0.0.1/old' });
      await acme.update(id, { url: 'http://127.0.0.1/new' });
      const keepReading = async () => {
        for (let count = 0; count < 20; count += 1) await acme.get(id);
      };
      await app.get(OutboxService).transaction(() => Promise.all([acme.enable(id), keepReading()]));
      await acme.delete(id);
      expect(await acme.list()).toEqual([]);
      expect(await database.query('select from outbox_event_scheduled')).toHaveLength(scheduledCount);
    } finally {
      await app.close();
    }
  };
  await withRestrictedRole(database, (role) => restriction.replace('ROLE', role), use);
});

it("an upgrade of the last release's tables with migrate: 'auto' keeps a grant on the attempts", async () => {
  await database.query(`${releasedScript('0.10.0', 'webhooks')}; grant select on outbox_webhook_attempt to pg_monitor`);
  await start(database.url, 'auto');
  expect(await database.query("select has_table_privilege('pg_monitor', 'outbox_webhook_attempt', 'select')")).toEqual([
    { has_table_privilege: true },
  ]);
});

it('default privileges do not open the attempts to a role that cannot read the endpoints', async () => {
  const restrict = (role: string) =>
    `revoke all on all tables in schema public from ${role}; alter default privileges grant all on tables to ${role}`;
  await withRestrictedRole(database, restrict, async (url) => {
    await database.query(webhookSchemaSql());
    const sql = "select has_table_privilege($1, 'outbox_webhook_attempt', 'select') as may_read";
    expect(await database.query(sql, [new URL(url).username])).toEqual([{ may_read: false }]);
  });
});

it('a role that erases events may delete the attempts in another schema, and erases no webhook until it can', async () => {
  await withRestrictedRole(
    database,
    () => 'create schema hooks',
    async (url) => {
      await database.query(webhookSchemaSql({ schema: 'hooks' }));
      const sql = "select has_table_privilege($1, 'hooks.outbox_webhook_attempt', 'delete') as may_delete";
      expect(await database.query(sql, [new URL(url).username])).toEqual([{ may_delete: true }]);

      await migrateTables();
      const { app, acme, pay } = await start(url, 'verify');
      try {
        await acme.create({ url: (await startReceiver()).url });
        await pay();
        const outbox = app.get(OutboxService);
        await outbox.erase({ aggregateType: 'invoice', aggregateId: 'without webhooks' });
        const erase = () => outbox.erase({ aggregateType: 'invoice', aggregateId: '1', includeCaused: true });
        const refusal = await erase().then(() => 'erased', String);
        expect(refusal).toContain('responses to its webhooks in hooks.outbox_webhook_attempt');
        expect(await database.query('select from outbox_event')).toHaveLength(2);
        await database.query(refusal.replace(/.*run: /, ''));
        expect(await erase()).toMatchObject({ events: 2 });
      } finally {
        await app.close();
      }
    },
  );
});

it('an index build that waits for a transaction takes no connection of the pool', async () => {
  await migrateTables();
  await database.query('drop index outbox_webhook_messages');
  const { app } = await start(database.url, 'verify', { poolSize: 2 });
  const reader = app.get(DataSource).createQueryRunner();
  await reader.query('begin isolation level repeatable read; select from outbox_event');
  const building = app.get(EventLogService).createIndex({ destination: 'customer-webhooks' });
  const builds = 'select from pg_stat_progress_create_index where datname = current_database()';
  await eventually(async () => expect(await app.get(DataSource).query(builds)).toHaveLength(1));
  await reader.query('commit').finally(() => reader.release());
  expect(await building.finally(() => app.close())).toBe(true);
});

it('the owner of the tables can build the index with the command that the module logs', async () => {
  const command = ['events', 'index', '--destination', 'customer-webhooks', '--yes', '--url', database.url];
  expect(await outboxHere(command)).toMatchObject({ code: 0 });
  expect(await database.query("select from pg_indexes where indexdef like '%customer-webhooks%'")).toHaveLength(1);
});

describe('a role with too few privileges', () => {
  const APPEND_ONLY = 'revoke update, delete on outbox_event from ROLE';
  const NO_ATTEMPTS = 'revoke all on outbox_webhook_attempt from ROLE';
  beforeEach(async () => {
    await migrateTables();
  });

  const withRole = (restriction: string, use: (url: string) => Promise<void>): Promise<void> =>
    withRestrictedRole(database, (role) => restriction.replaceAll('ROLE', role), use);

  async function attemptsOfOneMessage(roleUrl: string, options?: StartOptions): Promise<unknown> {
    const { url, requests } = await startReceiver(() => ({ status: 200, body: 'ok' }));
    const { app, acme, pay } = await start(roleUrl, 'verify', options);
    try {
      const { id } = await acme.create({ url });
      await pay();
      return (await acme.delivery(id, String(requests[0]?.headers['webhook-id']))).attempts;
    } finally {
      await app.close();
    }
  }

  it.each([APPEND_ONLY, NO_ATTEMPTS])('is refused at startup, with the grant that it needs: %s', (restriction) =>
    withRole(restriction, async (url) => {
      const refusal = await start(url, 'verify').then(
        ({ app }) => app.close(),
        (error: unknown) => error,
      );
      expect(refusal).toBeInstanceOf(ConfigurationError);
      await database.query(String(refusal).replace(/.*run: /, ''));
      expect(await attemptsOfOneMessage(url)).toMatchObject([{ status: 200, response: 'ok' }]);
    }),
  );

  it('sends with an append-only event log if it keeps no responses', () =>
    withRole(APPEND_ONLY, async (url) => {
      expect(await attemptsOfOneMessage(url, { keepResponseBytes: 0 })).toMatchObject([{ status: 200 }]);
    }));

  it('emits and manages endpoints in a process without a dispatcher', () =>
    withRole(`${APPEND_ONLY}; ${NO_ATTEMPTS}`, async (roleUrl) => {
      const { url, requests } = await startReceiver();
      const { app, acme } = await start(roleUrl, 'verify', { dispatcher: { enabled: false } });
      try {
        const { id } = await acme.create({ url: 'http://127.0.0.1/old' });
        await acme.update(id, { url });
        await acme.sendTest(id);
      } finally {
        await app.close();
      }
      const worker = await start(database.url, 'verify');
      await drain(worker.app).finally(() => worker.app.close());
      expect(requests).toHaveLength(1);
    }));
});
