import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  ConfigurationError,
  createEvent,
  EventLogService,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule, webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { releasedFile } from '../release/released-files.js';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { events, InvoicePaid, KEY } from './webhook-app.js';

let database: TestDatabase;
beforeEach(async () => {
  database = await createTestDatabase();
  for (const name of ['outbox', 'inbox', 'webhooks']) await database.query(releasedFile('4a6c54e3', `${name}.sql`));
  return () => database.drop();
});

async function start(url: string, migrate: 'auto' | 'verify', poolSize = 10) {
  const warnings = captureLog('warn', 'error');
  const local = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url, poolSize, retryAttempts: 0 }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
      WebhooksModule.forRoot({
        keys: [KEY],
        events,
        migrate,
        keepResponseBytes: 100,
        destination: { maxAttempts: 1 },
        ...local,
      }),
    ],
  }).compile();
  await app.init();
  const outbox = app.get(OutboxService);
  const pay = async () => {
    await outbox.transaction(() =>
      outbox.emit(createEvent(InvoicePaid, { invoiceId: '1', customerId: 'acme', email: '' })),
    );
    await drain(app);
  };
  return { app, pay, warnings, acme: app.get(WebhookEndpoints).of('acme') };
}

it.each(['verify', 'auto'] as const)(
  'with migrate: %s, a role with the grants of 0.3.0 sends before the migration, and logs after it',
  async (migrate) => {
    const { url, requests } = await startReceiver((_, index) => ({ status: index === 0 ? 500 : 204 }));
    const headers = { 'x-key': 'value' };
    const use = async (roleUrl: string) => {
      const { app, acme, pay, warnings } = await start(roleUrl, migrate);
      try {
        expect(warnings.join()).toContain('a migration is pending');
        const { id } = await acme.create({ url });
        await acme.update(id, { description: '', headers: {} });
        await expect(acme.update(id, { headers })).rejects.toThrow(ConfigurationError);
        await pay();
        expect((await acme.deliveries(id)).deliveries).toMatchObject([{ failures: [{ status: 500 }] }]);

        await database.query(webhookSchemaSql());
        await acme.update(id, { headers });
        await pay();
        expect(requests[1]?.headers).toMatchObject(headers);
        const message = await acme.delivery(id, String(requests[1]?.headers['webhook-id']));
        expect(message.attempts).toMatchObject([{ status: 204 }]);
      } finally {
        await app.close();
      }
    };
    await withRestrictedRole(database, () => '', use);
  },
);

it("migrate: 'auto' upgrades the table, and the index of a log in use is built in the background", async () => {
  const before = await start(database.url, 'verify');
  const { url, requests } = await startReceiver();
  const { id } = await before.acme.create({ url });
  await before.pay();
  await before.app.close();

  const [one, other] = await Promise.all([start(database.url, 'auto'), start(database.url, 'auto')]);
  await other.app.close();
  try {
    const message = await one.acme.delivery(id, String(requests[0]?.headers['webhook-id']));
    expect(message).toMatchObject({ state: 'delivered', body: String(requests[0]?.body) });
    expect(await one.acme.update(id, { description: 'Billing' })).toHaveProperty('description');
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

  it('waits without holding up webhooks', async () => {
    const { app, acme, pay } = await start(database.url, 'verify');
    try {
      const { url, requests } = await startReceiver();
      const { id } = await acme.create({ url });
      const backup = await startBackup();
      const migrated = database.query(webhookSchemaSql());
      const waiting = "select from pg_stat_activity where datname = current_database() and query like 'do $webhooks$%'";
      await eventually(async () => expect(await database.query(waiting)).toHaveLength(1));
      await pay();
      expect(requests).toHaveLength(1);

      await backup.query('commit');
      await migrated;
      expect(await acme.update(id, { description: 'Billing' })).toHaveProperty('description');
    } finally {
      await app.close();
    }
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

it('default privileges do not open the attempts to a role that cannot read the endpoints', async () => {
  const restrict = (role: string) =>
    `revoke all on all tables in schema public from ${role}; alter default privileges grant all on tables to ${role}`;
  await withRestrictedRole(database, restrict, async (url) => {
    await database.query(webhookSchemaSql());
    const sql = "select has_table_privilege($1, 'outbox_webhook_attempt', 'select') as may_read";
    expect(await database.query(sql, [new URL(url).username])).toEqual([{ may_read: false }]);
  });
});

it('a role that erases events may delete the attempts in another schema', async () => {
  await withRestrictedRole(
    database,
    () => 'create schema hooks',
    async (url) => {
      await database.query(webhookSchemaSql({ schema: 'hooks' }));
      const sql = "select has_table_privilege($1, 'hooks.outbox_webhook_attempt', 'delete') as may_delete";
      expect(await database.query(sql, [new URL(url).username])).toEqual([{ may_delete: true }]);

      const { app, warnings } = await start(url, 'verify');
      await app
        .get(OutboxService)
        .erase({ aggregateType: 'invoice', aggregateId: '1' })
        .finally(() => app.close());
      expect(warnings.join()).toContain('could not erase from hooks.outbox_webhook_attempt');
    },
  );
});

it('an index build that waits for a transaction takes no connection of the pool', async () => {
  const { app } = await start(database.url, 'verify', 2);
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

it('a role with an append-only event log keeps attempts, and is told why they have no response', async () => {
  const { url, requests } = await startReceiver(() => ({ status: 200, body: 'ok' }));
  await database.query(webhookSchemaSql());
  const use = async (roleUrl: string) => {
    const { app, acme, pay, warnings } = await start(roleUrl, 'verify');
    try {
      const { id } = await acme.create({ url });
      await pay();
      const { attempts } = await acme.delivery(id, String(requests[0]?.headers['webhook-id']));
      expect(attempts).toEqual([{ at: expect.any(Date), durationMs: expect.any(Number), status: 200 }]);
      expect(warnings.join()).toContain('responses are not kept');
    } finally {
      await app.close();
    }
  };
  await withRestrictedRole(database, (role) => `revoke update, delete on outbox_event from ${role}`, use);
});

it('attempts are kept again after the event log has become append-only while the application runs', async () => {
  const { url, requests } = await startReceiver(() => ({ status: 200, body: 'ok' }));
  await database.query(webhookSchemaSql());
  const use = async (roleUrl: string) => {
    const { app, acme, pay } = await start(roleUrl, 'verify');
    try {
      const { id } = await acme.create({ url });
      const attemptsOfNext = async () => {
        await pay();
        return (await acme.delivery(id, String(requests.at(-1)?.headers['webhook-id']))).attempts;
      };
      await attemptsOfNext();
      await database.query(`revoke update on outbox_event from ${new URL(roleUrl).username}`);
      await attemptsOfNext();
      expect(await attemptsOfNext()).toMatchObject([{ status: 200 }]);
    } finally {
      await app.close();
    }
  };
  await withRestrictedRole(database, () => '', use);
});
