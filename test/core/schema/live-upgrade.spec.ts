import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { createPartitionService } from '../../../libs/outbox/src/operations/operations.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { findProgram } from '../../support/find-program.js';
import { tableNames } from '../../support/outbox-queue.js';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';
import {
  CURRENT,
  CURRENT_VERSIONS,
  connect,
  FILL_QUEUE,
  FIRST_RELEASE,
  migrationWaits,
  openTransaction,
  versionsIn,
} from './upgrade-database.js';

const PSQL = findProgram('psql');
const WRITE = `${FILL_QUEUE}; insert into processed_events (consumer_name, event_id, event_type, content_digest)
values ('billing', gen_random_uuid(), 'order.noted', '')`;

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
beforeEach(async () => {
  await database.query('drop schema public cascade; create schema public');
  await (await connect(database.url, FIRST_RELEASE)).runMigrations();
});
afterAll(() => database.drop());

async function withTypeOrm(url: string): Promise<void> {
  await (await connect(url, CURRENT)).runMigrations();
}

async function withCli(url: string): Promise<void> {
  expect(await outboxHere(['migrate', '--inbox', '--yes', '--url', url])).toMatchObject({ code: 0 });
}

async function withPsql(url: string): Promise<void> {
  const scripts = [await outboxHere(['sql', '--from', '3']), await outboxHere(['sql', '--inbox', '--from', '1'])];
  const running = promisify(execFile)(PSQL ?? 'psql', ['-X', '-v', 'ON_ERROR_STOP=1', '-f', '-', url]);
  running.child.stdin?.end(scripts.map(({ out }) => out).join('\n'));
  await running;
}

/** Writes while the migration waits for a reader of the queue, and then for a reader of the inbox. */
async function upgradeBehindReaders(upgrade: () => Promise<void>, waitMs = 0): Promise<void> {
  await database.query(WRITE);
  const readers = [
    await openTransaction(database.url, 'select from outbox_delivery limit 1'),
    await openTransaction(database.url, 'select from processed_events limit 1'),
  ];
  // Without the snapshot of its last statement, the second reader does not delay the index builds.
  await readers[1]?.query('select');
  const upgraded = upgrade();
  for (const reader of readers) {
    await Promise.race([migrationWaits(database, waitMs), upgraded]);
    await database.query(WRITE);
    await reader.query('commit');
  }
  await upgraded;
  expect(await versionsIn(database)).toEqual(CURRENT_VERSIONS);
  expect(await database.query('select from pg_index where not indisvalid')).toEqual([]);
}

it.for([
  ['TypeORM', withTypeOrm],
  ['the CLI', withCli],
  ['psql', withPsql],
] as const)(
  '%s waits for readers longer than statement_timeout, without blocking writers',
  async ([name, upgrade], test) => {
    if (name === 'psql' && PSQL === undefined && !process.env.CI) test.skip('psql is not installed');
    const url = new URL(database.url);
    url.search = `options=${encodeURIComponent('-c statement_timeout=1200')}`;
    await upgradeBehindReaders(() => upgrade(url.href), 1300);
  },
);

it('an outbox with a partitioned log upgrades while readers hold locks', async () => {
  await createPartitionService(await connect(database.url, []), tableNames).partition();
  expect(await database.query("select relkind from pg_class where relname = 'outbox_event'")).toEqual([
    { relkind: 'p' },
  ]);
  await upgradeBehindReaders(() => withTypeOrm(database.url));
});

it.skipIf(mayLackPgBouncer)('an upgrade through PgBouncer leaves no setting on its server connection', async () => {
  const bouncer = await startPgBouncer(database.url, 'pool_mode = transaction\ndefault_pool_size = 1');
  onTestFinished(() => bouncer.close());
  const url = bouncer.through(database.url);
  await upgradeBehindReaders(() => withTypeOrm(url));
  const changed = `select name from pg_settings where source = 'session' and name like '%timeout'`;
  expect(await (await connect(url, [])).query(changed)).toEqual([]);
});

it("an owner that cannot see other sessions' activity upgrades while readers hold locks", async () => {
  const role = `owner_${randomUUID().slice(0, 8)}`;
  await database.query(`drop schema public cascade; create role ${role}; create schema public authorization ${role}`);
  onTestFinished(async () => {
    await database.query(`drop owned by ${role} cascade; drop role ${role}; create schema public`);
  });
  const asOwner = { options: `-c role=${role}` };
  await (await connect(database.url, FIRST_RELEASE, asOwner)).runMigrations();
  const source = await connect(database.url, CURRENT, asOwner);
  await upgradeBehindReaders(async () => void (await source.runMigrations()));
});
