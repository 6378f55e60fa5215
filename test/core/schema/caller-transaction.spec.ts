import { randomUUID } from 'node:crypto';
import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import type { QueryRunner } from 'typeorm';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { captureLog } from '../../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import {
  CURRENT,
  CURRENT_VERSIONS,
  connect,
  FILL_QUEUE,
  FIRST_RELEASE,
  migrationWaits,
  openTransaction,
  ownMigration,
  versionsIn,
} from './upgrade-database.js';

const [BEFORE_OURS, AFTER_OURS] = [1_700_000_000_000, 1_800_000_000_000];
const failing = ownMigration(AFTER_OURS + 1, () => Promise.reject(new Error('own failure')));

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
beforeEach(async () => {
  await database.query('drop schema public cascade; create schema public; create table orders (id int)');
  await (await connect(database.url, FIRST_RELEASE)).runMigrations();
});
afterAll(() => database.drop());

async function callUp(runner: QueryRunner, migrations: typeof CURRENT): Promise<void> {
  for (const Migration of migrations) await new Migration().up(runner);
}

it('a later migration that fails is rolled back, and the next run completes the history', async () => {
  const insert = ownMigration(AFTER_OURS, (runner) => runner.query('insert into orders values (1)'));
  const source = await connect(database.url, [...CURRENT, insert, failing]);
  await expect(source.runMigrations()).rejects.toThrow('own failure');
  expect(await database.query('select from orders')).toEqual([]);
  await (await connect(database.url, [...CURRENT, insert])).runMigrations();
  expect(await database.query('select from orders')).toHaveLength(1);
  expect(await database.query('select from migrations')).toHaveLength(CURRENT.length + 1);
});

it.each([
  ['insert into orders values (1)', 'select from orders'],
  [`create type own as enum ('a')`, `select from pg_type where typname = 'own'`],
  [`create function own() returns int as 'select 1' language sql`, `select from pg_proc where proname = 'own'`],
  ['create sequence own', `select from pg_class where relname = 'own'`],
])('a library migration does not commit "%s" of the migration that calls it', async (change, find) => {
  const wrapper = ownMigration(AFTER_OURS, async (runner) => {
    await callUp(runner, outboxMigrations());
    await runner.query(change);
    await callUp(runner, inboxMigrations());
  });
  await expect((await connect(database.url, [wrapper, failing])).runMigrations()).rejects.toThrow('own failure');
  expect(await database.query(find)).toEqual([]);
});

it("a library migration keeps the caller's advisory lock", async () => {
  let others: unknown;
  const wrapper = ownMigration(AFTER_OURS, async (runner) => {
    await runner.query('select pg_advisory_xact_lock(7)');
    await callUp(runner, CURRENT);
    others = await database.query('select pg_try_advisory_xact_lock(7) as locked');
  });
  await (await connect(database.url, [wrapper])).runMigrations();
  expect(others).toEqual([{ locked: false }]);
});

it("the caller's local role and settings apply during and after a library migration", async () => {
  const role = `owner_${randomUUID().slice(0, 8)}`;
  await database.query(`create role ${role} superuser`);
  onTestFinished(async () => void (await database.query(`drop owned by ${role} cascade; drop role ${role}`)));
  let after: unknown;
  const wrapper = ownMigration(AFTER_OURS, async (runner) => {
    await runner.query(`set local role ${role}; set local lock_timeout = '77s'`);
    await callUp(runner, CURRENT);
    after = await runner.query(`select current_user as role, current_setting('lock_timeout') as timeout`);
  });
  await (await connect(database.url, [wrapper])).runMigrations();
  expect(after).toEqual([{ role, timeout: '77s' }]);
  const owners = await database.query(`select tableowner from pg_tables where tablename = 'outbox_event_scheduled'`);
  expect(owners).toEqual([{ tableowner: role }]);
});

it("a library migration fails instead of waiting for a session that is blocked by the migration's own transaction", async () => {
  const writer = await openTransaction(database.url, FILL_QUEUE);
  const altered = gate();
  const alter = ownMigration(BEFORE_OURS, async (runner) => {
    await runner.query('alter table orders add column note text');
    altered.open();
  });
  const source = await connect(database.url, [alter, ...CURRENT], { lock_timeout: 20_000 });
  const outcome = source.runMigrations().catch((error: Error) => error.message);
  await altered.opened;
  await writer.query('insert into orders values (1); commit');
  expect(await outcome).toMatch(/outbox 4 stopped because its transaction blocks .*\(report\)/);
  expect(await versionsIn(database)).toEqual({ outbox: 3, inbox: 1 });
});

it('a migration of existing tables warns that it holds its locks if the same transaction has created other outbox tables', async () => {
  const warnings = captureLog('warn');
  const named = { tables: { event: 'e', delivery: 'd', lane: 'l', aggregate: 'a', destination: 't' } };
  await (await connect(database.url, [...outboxMigrations(named), ...outboxMigrations()])).runMigrations();
  const warned = warnings.map((line) => /holds its locks.*(outbox \d)/.exec(line)?.[1]);
  expect(warned).toEqual(['outbox 4', 'outbox 5', 'outbox 6', 'outbox 7', 'outbox 8']);
});

it('a migration fails if the preceding migration was only recorded with fake: true', async () => {
  await database.query(FILL_QUEUE);
  await (await connect(database.url, outboxMigrations().slice(0, 5))).runMigrations({ fake: true });
  await expect((await connect(database.url, CURRENT)).runMigrations()).rejects.toThrow(/outbox 6 requires migration 5/);
  expect(await versionsIn(database)).toEqual({ outbox: 3, inbox: 1 });
});

it("a revert fails instead of dropping rows from a table of a later migration that is missing from TypeORM's history", async () => {
  await database.query(`delete from migrations where name like 'Inbox%'`);
  await outboxHere(['migrate', '--yes', '--url', database.url]);
  await database.query(`insert into outbox_event_dedupe values ('a', '{}', now())`);
  const source = await connect(database.url, CURRENT);
  await expect(source.undoLastMigration()).rejects.toThrow(/outbox 3 .*outbox_event_dedupe/);
  expect(await database.query('delete from outbox_event_dedupe returning digest')).toHaveLength(1);
  await source.undoLastMigration();
  expect(await versionsIn(database)).toMatchObject({ outbox: 2 });
});

it('a revert does not block writers while it waits for a reader', async () => {
  const source = await connect(database.url, outboxMigrations());
  await source.runMigrations();
  const reader = await openTransaction(database.url, 'select from outbox_delivery');
  const reverted = source.undoLastMigration();
  await migrationWaits(database);
  await database.query(FILL_QUEUE);
  await reader.query('commit');
  await reverted;
  expect(await versionsIn(database)).toMatchObject({ outbox: CURRENT_VERSIONS.outbox - 1 });
});
