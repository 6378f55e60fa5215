import type { ModuleMetadata } from '@nestjs/common';
import { Test, type TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import {
  InboxModule,
  inboxSchemaSql,
  OutboxModule,
  OutboxService,
  outboxAndInboxMigrations,
  outboxSchemaSql,
  PartitionService,
} from 'nestjs-transactional-outbox';
import { WebhooksModule, webhookMigrations, webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { findingOf, quotedIn } from '../../cli/database-with-past.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { blockOf } from '../../docs/load-example.js';
import { EACH_SCHEMA, releasedFile, releasedScript } from '../../release/released-files.js';
import { NO_RETRY } from '../../support/database.js';
import { noted, OrderNoted } from '../../support/outbox-app.js';
import { events, KEY } from '../../webhooks/webhook-app.js';
import { createHostedDatabase, grantToApiRoles, type HostedDatabase } from './stand-ins.js';

// Roles belong to the whole server, so this file has its own.
let server: EmbeddedPostgres;
beforeAll(async () => {
  server = await startEmbeddedPostgres({});
}, 60_000);
afterAll(() => server.stop());

let database: HostedDatabase;
let owner: DataSource;
beforeEach(async () => {
  database = await createHostedDatabase(server.url);
  await grantToApiRoles(database);
  const migrations = [...outboxAndInboxMigrations(), ...webhookMigrations()];
  owner = await new DataSource({ type: 'postgres', url: database.url, migrations }).initialize();
  await owner.query('alter default privileges grant all on functions to anon, authenticated');
  return () => owner.destroy();
});

async function usableBy(role: string): Promise<string[]> {
  const rows = await database.admin.query<{ name: string }>(
    `select relname as name from pg_class where relnamespace = 'public'::regnamespace and relname ~ '^(outbox|processed)'
      and case when relkind = 'S' then has_sequence_privilege($1, oid, 'usage, update')
        when relkind in ('r', 'p', 'v') then has_any_column_privilege($1, oid, 'select, insert, update') end
    union all select proname from pg_proc where proname ~ '^outbox' and prosecdef and has_function_privilege($1, oid, 'execute')`,
    [role],
  );
  return rows.map(({ name }) => name);
}

const usable = async (): Promise<string[]> => [...(await usableBy('anon')), ...(await usableBy('authenticated'))];

function allModules(migrate: 'auto' | 'verify' | 'off' = 'verify'): ModuleMetadata['imports'] {
  return [
    OutboxModule.forRoot({
      listeners: { classes: 'provided' },
      routes: [{ events: [OrderNoted], to: [] }],
      dispatcher: { schedule: false },
      startUpChecks: 'off',
      migrate,
    }),
    WebhooksModule.forRoot({ keys: [KEY], events, migrate: migrate === 'auto' ? 'auto' : 'verify' }),
  ];
}

async function start(imports = allModules()): Promise<TestingModule> {
  const typeOrm = TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY });
  const app = await Test.createTestingModule({ imports: [typeOrm, ...(imports ?? [])] }).compile();
  const dataSource = app.get(DataSource);
  // close() repeats the error of a failed startup.
  onTestFinished(() => app.close().catch(() => dataSource.destroy()));
  return app.init();
}

const refusalOf = (work: Promise<unknown>): Promise<string> => work.then(() => 'succeeded', String);

async function installRelease(): Promise<void> {
  for (const name of ['outbox', 'inbox', 'webhooks'] as const) await owner.query(releasedScript('0.10.0', name));
}

async function followDoctor(): Promise<void> {
  const { findings } = JSON.parse((await outboxHere(['doctor', '--json', '--url', database.url])).out);
  for (const { check, advice } of findings) {
    if (check === 'api roles') await owner.query(quotedIn(advice).join(';'));
  }
}

describe("on a server that grants new tables to a data API's roles", { timeout: 60_000 }, () => {
  it.each([
    ['one transaction of TypeORM', () => owner.runMigrations()],
    ['a transaction for each migration', () => owner.runMigrations({ transaction: 'each' })],
    ['the scripts', () => owner.query(outboxSchemaSql() + inboxSchemaSql() + webhookSchemaSql())],
    ["migrate: 'auto'", () => start(allModules('auto'))],
  ])("an installation with %s is closed to both, and the application's own tables are not", async (_, install) => {
    await install();
    expect(await usable()).toEqual([]);
    await owner.query('create table customers (id int)');
    expect(await owner.query("select has_table_privilege('anon', 'customers', 'select') as may")).toEqual([
      { may: true },
    ]);
    await start();
  });

  it('the partitioned log and its new partitions are closed to both', async () => {
    const app = await start(allModules('auto'));
    await app.get(PartitionService).partition();
    expect(await owner.query("select from pg_inherits where inhparent = 'outbox_event'::regclass")).not.toEqual([]);
    expect(await usable()).toEqual([]);
  });

  it('an open partition fails the start', async () => {
    await (await start(allModules('auto'))).get(PartitionService).partition();
    await owner.query(`create table outbox_event_later partition of outbox_event
      for values from ('04000000-0000-0000-0000-000000000000') to ('04000526-5c00-0000-0000-000000000000')`);
    expect(quotedIn(await refusalOf(start()))).toEqual([
      'revoke all on public.outbox_event_later from anon, authenticated',
    ]);
  });

  it.each(EACH_SCHEMA)(
    'an upgrade from $dump of $release revokes anon, and the application starts once its owner has revoked authenticated',
    async ({ release, dump }) => {
      await owner.query(`${releasedFile(release, dump)}; reset all`);
      await owner.query('grant select (payload) on outbox_event to anon');
      await owner.runMigrations();
      // Their secrets are sealed with another key.
      await owner.query('delete from outbox_webhook_endpoint');
      expect(await usableBy('anon')).toEqual([]);
      expect(await usableBy('authenticated')).toEqual(expect.arrayContaining(['outbox_event', 'processed_events']));

      expect(await refusalOf(start())).toMatch(
        /ConfigurationError: authenticated can use.*`revoke all on .*outbox_event/,
      );
      await followDoctor();
      expect(await usable()).toEqual([]);
      await start();
    },
  );

  it("migrate: 'auto' revokes anon on tables that an earlier release has created", async () => {
    await installRelease();
    await owner.query('revoke all on all tables in schema public from authenticated');
    await owner.query('revoke all on all sequences in schema public from authenticated');
    await start(allModules('auto'));
    expect(await usable()).toEqual([]);
  });

  it.each([
    ['select on outbox_event_status to anon', () => allModules('off')],
    ['select (payload) on outbox_event to public', allModules],
    ['usage on outbox_delivery_id_seq to authenticated', allModules],
    ['select on outbox_webhook_endpoint to anon', allModules],
    ['select on processed_events_failed to anon', allModules],
    ['select on processed_events to anon', () => [InboxModule.forRoot({ allowUnsigned: true })]],
  ])('a later grant of %s fails the start, with the statement that mends it', async (grant, modules) => {
    await owner.runMigrations();
    await owner.query(`grant ${grant}`);
    const statements = quotedIn(await refusalOf(start(modules())));
    expect(statements).toEqual([expect.stringMatching(/^revoke all on /)]);
    await owner.query(statements.join());
    await start(modules());
  });

  it('a table whose row-level security has no policy for the role does not fail the start', async () => {
    await owner.runMigrations();
    await owner.query('grant all on outbox_event to anon; alter table outbox_event enable row level security');
    await start();
    await owner.query('create policy everyone on outbox_event using (true)');
    expect(await findingOf('api roles', database.url)).toMatchObject({ status: 'problem' });
  });

  it("an inbox in a schema that the process cannot use does not fail the start with migrate: 'off'", async () => {
    await database.admin.query('create schema "Other.Inbox"');
    await start([InboxModule.forRoot({ schema: 'Other.Inbox', migrate: 'off' })]);
  });

  it("an application that emitted as authenticated works with the manual's separate role", async () => {
    await owner.runMigrations();
    await owner.query(`create table orders (id int); alter table orders enable row level security;
      create policy own on orders to authenticated using (id = 1)`);
    await database.admin.query(
      blockOf('operations/managed-postgresql.md', 'Supabase', 'sql role').replace('to postgres', `to ${database.role}`),
    );
    const outbox = (await start()).get(OutboxService);
    const place = (id: number): Promise<unknown> =>
      outbox.transaction(async (manager) => {
        await manager.query(`set local role app_user; insert into orders values (${id})`);
        await outbox.emit(noted(crypto.randomUUID()));
      });
    await place(1);
    await expect(place(2)).rejects.toThrow('row-level security');
    expect(await owner.query('select from outbox_event')).toHaveLength(1);
  });

  it.each([
    ['owns outbox_delivery_archive', 'alter table outbox_delivery_archive owner to OTHER', 'alter table'],
    ['owns processed_events_failed', 'alter table processed_events_failed owner to OTHER', 'alter table'],
    ['owns outbox_webhook_attempt', 'alter table outbox_webhook_attempt owner to OTHER', 'revoke all on'],
    ['owns outbox_event_status', 'alter view outbox_event_status owner to OTHER', 'revoke all on'],
    [
      'has granted a table to anon',
      'grant select on outbox_event to OTHER with grant option; set local role OTHER; grant select on outbox_event to anon',
      'revoke all on',
    ],
  ])(
    'if another role %s, the migration names the statement and the grant that lets it finish',
    async (_, change, verb) => {
      await installRelease();
      const other = `${database.role}_other`;
      await database.admin.query(`create role ${other}; ${change.replaceAll('OTHER', other)}`);
      const [statement, grant = ''] = quotedIn(await refusalOf(owner.runMigrations()));
      expect([statement, grant]).toEqual([expect.stringContaining(verb), `grant ${other} to ${database.role}`]);
      await database.admin.query(grant);
      await owner.runMigrations();
      expect(await usableBy('anon')).toEqual([]);
    },
  );
});
