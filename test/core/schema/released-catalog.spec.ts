import { inboxMigrations, inboxSchemaSql, outboxMigrations, outboxSchemaSql } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { releasedScript } from '../../release/released-files.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';

const CATALOG = `select concat_ws(' ', c.relname, c.relkind, c.reloptions, c.relacl, pg_get_indexdef(c.oid), pg_get_viewdef(c.oid),
  (select indisvalid from pg_index where indexrelid = c.oid),
  (select (seqtypid, seqstart, seqmin, seqmax) from pg_sequence where seqrelid = c.oid),
  array(select (column_name, udt_name, is_nullable, column_default)::text from information_schema.columns
    where table_name = c.relname order by ordinal_position),
  array(select pg_get_constraintdef(oid) from pg_constraint where conrelid = c.oid order by 1),
  array(select pg_get_triggerdef(oid) || pg_get_functiondef(tgfoid) from pg_trigger where tgrelid = c.oid order by 1))
from pg_class c where relnamespace = 'public'::regnamespace and relname ~ '^(outbox|processed)' order by 1`;
const FILL = `insert into outbox_delivery (event_id, destination, payload_bytes)
select gen_random_uuid(), 'memory', 2 from generate_series(1, 6000)`;
const script = (name: 'outbox' | 'inbox' | 'webhooks', release = '1187aa8') => releasedScript(release, name);
const released = (version: number) => [...outboxMigrations().slice(0, version), ...inboxMigrations().slice(0, 2)];

let database: TestDatabase;
let catalog: unknown;
beforeAll(async () => {
  database = await createTestDatabase();
  await database.query(script('outbox') + script('inbox'));
  catalog = await database.query(CATALOG);
});
beforeEach(() => database.query('drop schema public cascade; create schema public'));
afterAll(() => database.drop());

async function connect(migrations: ReturnType<typeof released>): Promise<DataSource> {
  const source = await new DataSource({ type: 'postgres', url: database.url, migrations, poolSize: 1 }).initialize();
  onTestFinished(() => source.destroy());
  return source;
}

async function openReader(): Promise<pg.Client> {
  const reader = new pg.Client({ connectionString: database.url, application_name: 'report' });
  await reader.connect();
  await reader.query('begin isolation level repeatable read; select from outbox_delivery limit 1');
  return reader;
}

it.each(['all', 'each', 'none'] as const)(
  'a migration in mode %s does not block writers while it waits for a reader, and produces the same catalog',
  async (transaction) => {
    await (await connect(released(3))).runMigrations();
    await database.query(FILL);
    const reader = await openReader();
    const migrated = (await connect(released(5))).runMigrations({ transaction });
    const waiting = `select from pg_stat_activity where datname = current_database() and (wait_event = 'PgSleep' or wait_event_type = 'Lock')`;
    await eventually(async () => expect(await database.query(waiting)).toHaveLength(1));
    await database.query(`set local lock_timeout = '10s'; ${FILL}`).finally(() => reader.end());
    await migrated;
    expect(await database.query(CATALOG)).toEqual(catalog);
  },
);

it('the migrations up to outbox schema 6 and inbox schema 3 create the same catalog as commit 2825882', async () => {
  await database.query(script('outbox', '2825882') + script('inbox', '2825882'));
  const expected = await database.query(CATALOG);
  await database.query('drop schema public cascade; create schema public');
  await (await connect([...outboxMigrations().slice(0, 6), ...inboxMigrations().slice(0, 3)])).runMigrations();
  expect(await database.query(CATALOG)).toEqual(expected);
});

it.each([
  [1, '4a6c54e3'],
  [2, '690a90cd'],
])(
  'the migrations up to outbox schema 7 and webhook schema %i create the same catalog as commit %s',
  async (version, release) => {
    for (const name of ['outbox', 'inbox', 'webhooks'] as const) await database.query(script(name, release));
    const expected = await database.query(CATALOG);
    await database.query('drop schema public cascade; create schema public');
    const migrations = [
      outboxMigrations().slice(0, 7),
      inboxMigrations().slice(0, 3),
      webhookMigrations().slice(0, version),
    ];
    await (await connect(migrations.flat())).runMigrations();
    expect(await database.query(CATALOG)).toEqual(expected);
  },
);

it('a migration stops waiting for a reader that never finishes, and names its session', async () => {
  await (await connect(released(3))).runMigrations();
  const reader = await openReader();
  const source = await connect(released(5));
  await source.query(`set lock_timeout = '1s'`);
  await expect(source.runMigrations()).rejects.toThrow(/outbox 5 stopped after waiting .*\(report\)/);
  await reader.end();
});

it('two processes replace the invalid index of an interrupted build', async () => {
  await database.query(outboxSchemaSql());
  const expected = await database.query(CATALOG);
  await database.query(`update pg_index set indisvalid = false where indexrelid = 'outbox_delivery_key'::regclass`);
  const results = await Promise.all([1, 2].map(() => outboxHere(['migrate', '--yes', '--url', database.url])));
  expect(results).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(await database.query(CATALOG)).toEqual(expected);
});

it.each([{}, { tables: { delivery: 'Queue' } }])(
  'the tables are created again after TypeORM dropped them (%j)',
  async (names) => {
    const source = await connect([...outboxMigrations(names), ...inboxMigrations()]);
    const mode = `"${names.tables?.delivery ?? 'outbox_delivery'}_relay_mode"`;
    await source.runMigrations();
    for (const create of [
      () => source.runMigrations(),
      () => source.query(outboxSchemaSql(names) + inboxSchemaSql()),
    ]) {
      await source.query(`select setval('${mode}', 3)`);
      await source.synchronize(true);
      await create();
      expect(await source.query(`select last_value::int as mode from ${mode}`)).toEqual([{ mode: 1 }]);
    }
  },
);
