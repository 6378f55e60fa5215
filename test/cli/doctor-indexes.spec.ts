import { outboxMigrations, outboxSchemaSql, PartitionService } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { startOutboxApp } from '../support/outbox-app.js';
import { logEvents } from '../support/partitioned-log.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { findingOf, LOGS, quotedIn, startWithPast } from './database-with-past.js';
import { outboxHere } from './outbox-cli.js';

const TIME_INDEXES = "pg_get_indexdef(indexrelid) like '%brin (created_at)'";

async function followAdvice(database: TestDatabase, found: string, ...flags: string[]): Promise<void> {
  const finding = await findingOf('indexes', database.url, ...flags);
  expect(finding).toMatchObject({ status: 'problem', found: expect.stringContaining(found) });
  for (const statement of quotedIn(finding?.advice)) await database.query(statement);
  expect(await findingOf('indexes', database.url, ...flags)).toMatchObject({ status: 'ok' });
}

async function timeIndexOf({ query }: TestDatabase): Promise<unknown> {
  const [row] = await query(
    `select indexrelid::regclass::text as name from pg_index where indrelid = 'outbox_event'::regclass and ${TIME_INDEXES}`,
  );
  return row?.name;
}

function timeIndexes({ query }: TestDatabase): Promise<unknown> {
  return query(`select indrelid, indisvalid from pg_index where ${TIME_INDEXES} order by indrelid`);
}

async function emptyDatabase(): Promise<TestDatabase> {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  return database;
}

describe.each(LOGS)('a log that is %s', (log) => {
  it("has its indexes, and starts with startUpChecks: 'refuse'", async () => {
    const { database } = await startWithPast(log);
    expect(await findingOf('indexes', database.url)).toMatchObject({ status: 'ok' });
    await (await startOutboxApp({ database, outbox: { startUpChecks: 'refuse' } })).close();
  });

  it('gets missing and invalid indexes back from the advised statements, each once', async () => {
    const { database } = await startWithPast(log);
    const before = await timeIndexes(database);
    await database.query(`drop index ${await timeIndexOf(database)}, outbox_delivery_event`);
    await followAdvice(database, 'missing');
    expect(await timeIndexes(database)).toEqual(before);

    await database.query(`update pg_index set indisvalid = false where ${TIME_INDEXES}`);
    await followAdvice(database, 'not valid');
    expect(await timeIndexes(database)).toEqual(before);
  });
});

it('the advice omits the partitions that already have the index', async () => {
  const { database } = await startWithPast();
  const before = await timeIndexes(database);
  await database.query(`drop index ${await timeIndexOf(database)}`);
  await database.query('create index on outbox_event_default using brin (created_at)');
  await followAdvice(database, 'missing');
  expect(await timeIndexes(database)).toEqual(before);
});

it('doctor and migrate find every index under another name', async () => {
  const { database } = await startWithPast('plain');
  const indexes = await database.query("select indexname from pg_indexes where schemaname = 'public'");
  for (const [place, { indexname }] of indexes.entries()) {
    await database.query(`alter index "${indexname}" rename to "a USING b ${place}"`);
  }
  expect((await outboxHere(['migrate', '--dry-run', '--url', database.url])).out).toContain('up to date');
  expect(await findingOf('indexes', database.url)).toMatchObject({ status: 'ok' });
});

it('migrate rebuilds an invalid index even if a valid one has the same definition', async () => {
  const { database } = await startWithPast('plain');
  const [index] = await database.query(`select pg_get_indexdef('outbox_delivery_ready'::regclass) as statement`);
  await database.query(String(index?.statement).replace('outbox_delivery_ready', 'twin'));
  await database.query(`update pg_index set indisvalid = false where indexrelid = 'outbox_delivery_ready'::regclass`);
  expect(await outboxHere(['migrate', '--yes', '--url', database.url])).toMatchObject({ code: 0 });
  expect(await database.query('select from pg_index where not indisvalid')).toEqual([]);
});

it.each([
  ['event', '(event_id, destination)'],
  ['dead', '(destination, id) where status = 0'],
  ['dead', '(id, destination) where status = 1'],
])('the index "%s" is not replaced by one on %s', async (suffix, definition) => {
  const database = await emptyDatabase();
  await database.query(outboxSchemaSql({ schema: 'My Shop' }));
  await database.query(`drop index "My Shop".outbox_delivery_${suffix};
    create index on "My Shop".outbox_delivery ${definition}`);
  await followAdvice(database, `outbox_delivery_${suffix}`, '--schema', 'My Shop');
});

it('doctor does not advise creating the indexes of a pending migration', async () => {
  const { url } = await emptyDatabase();
  const migrations = outboxMigrations().slice(0, 4);
  await (await new DataSource({ type: 'postgres', url, migrations, migrationsRun: true }).initialize()).destroy();
  expect(await findingOf('outbox tables', url)).toMatchObject({ status: 'problem' });
  expect(await findingOf('indexes', url)).toMatchObject({ status: 'ok' });
});

it("a role that cannot read the schema version gets no warning with migrate: 'off'", async () => {
  const { database } = await startWithPast();
  const log = captureLog('warn', 'error');
  const restrict = (role: string): string => `revoke all on outbox_schema_version from ${role}`;
  await withRestrictedRole(database, restrict, async (url) => {
    await (await startOutboxApp({ database: { ...database, url }, outbox: { migrate: 'off' } })).close();
  });
  expect(log.join()).not.toContain('indexes');
});

it('a role that cannot read the schema version is told about a missing index', async () => {
  const { database } = await startWithPast();
  await database.query('drop index outbox_delivery_dead');
  const log = captureLog('warn', 'error');
  const restrict = (role: string): string => `revoke all on outbox_schema_version from ${role}`;
  await withRestrictedRole(database, restrict, async (url) => {
    await (await startOutboxApp({ database: { ...database, url }, outbox: { migrate: 'off' } })).close();
  });
  expect(log.join()).toContain('create index concurrently outbox_delivery_dead');
});

it('the webhook migration can be reverted after the log was partitioned', async () => {
  const app = await startOutboxApp();
  const source = new DataSource({ type: 'postgres', url: app.database.url, migrations: webhookMigrations() });
  onTestFinished(() => source.destroy().then(() => app.close()));
  await (await source.initialize()).runMigrations();
  await logEvents(app, { daysAgo: 1, delivered: 1 });
  await app.module.get(PartitionService).partition();
  await source.undoLastMigration();
  await source.undoLastMigration();
  expect(await source.query("select from pg_indexes where indexdef like '%customer-webhooks%'")).toEqual([]);
});
