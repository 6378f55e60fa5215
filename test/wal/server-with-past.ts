import { randomUUID } from 'node:crypto';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { PartitionService, RelayService, RetentionService } from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { Finding } from '../../libs/outbox/src/operations/doctor/finding.js';
import { type CliResult, outboxHere } from '../cli/outbox-cli.js';
import { connectTestDatabase, createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { type OutboxApp, type OutboxAppOptions, startOutboxApp } from '../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay, partitionOf, partitionsOf } from '../support/partitioned-log.js';
import { storeWalOnly } from '../support/wal-app.js';

export const nameOf = ({ url }: TestDatabase): string => new URL(url).pathname.slice(1);

export const cli = ({ url }: TestDatabase, ...args: string[]): Promise<CliResult> =>
  outboxHere(args, { env: { DATABASE_URL: url } });

export async function findingOf(
  database: TestDatabase,
  check: string,
  ...flags: string[]
): Promise<Finding | undefined> {
  const findings: Finding[] = JSON.parse((await cli(database, 'doctor', '--json', ...flags)).out).findings;
  return findings.find((finding) => finding.check === check);
}

export function slotsOf(database: TestDatabase): Promise<{ name: string; pid: number | null }[]> {
  return database.query(
    'select slot_name as name, active_pid as pid from pg_replication_slots where database = current_database()',
  );
}

/** A server for one spec file. Its applications and slots are removed after each test. */
export function useServerWithPast() {
  let server: EmbeddedPostgres;
  let admin: TestDatabase;
  const apps = new Set<OutboxApp>();

  beforeAll(async () => {
    server = await startEmbeddedPostgres({ settings: { wal_level: 'logical', max_replication_slots: '3' } });
    admin = connectTestDatabase(server.url, 'postgres');
  });
  afterEach(async () => {
    for (const app of apps) await app.module.close();
    apps.clear();
    await eventually(() => admin.query('select pg_drop_replication_slot(slot_name) from pg_replication_slots'));
  });
  afterAll(() => server.stop());

  async function start(database: TestDatabase, options: OutboxAppOptions = {}): Promise<OutboxApp> {
    const app = await startOutboxApp({ database, ...options });
    apps.add(app);
    return app;
  }

  /** Resolves when the server has noticed that the database has no reader. */
  async function stop(app: OutboxApp): Promise<void> {
    apps.delete(app);
    await app.module.close();
    await expect.poll(async () => (await slotsOf(app.database)).filter(({ pid }) => pid !== null)).toEqual([]);
  }

  async function startReader(database: TestDatabase, mode?: 'wal' | 'wal-only'): Promise<OutboxApp> {
    const app = await start(database, { outbox: { relay: 'wal' } });
    const relay = app.module.get(RelayService);
    await expect
      .poll(() => relay.status())
      .toMatchObject({ relay: expect.stringMatching(/^wal/), slotState: 'active' });
    if (mode === 'wal-only') await storeWalOnly(app);
    return app;
  }

  /** A database with old delivered events, a retired destination, and partitions of which the oldest was dropped. */
  async function createWithPast(): Promise<TestDatabase> {
    const database = await createTestDatabase(server.url);
    const app = await start(database);
    await app.module.get(PartitionService).partition();
    for (const daysAgo of [40, 5]) {
      await makeDay(app, daysAgo);
      await logEvents(app, { daysAgo, delivered: 3 });
    }
    await logEvents(app, { daysAgo: 5, pending: 2 });
    await database.query(
      `update outbox_event set destinations = '{memory,receipts}'; update outbox_delivery set destination = 'receipts'`,
    );
    expect(await cli(database, 'retire', 'receipts', '--reason', 'removed', '--yes')).toMatchObject({ code: 0 });
    await app.module.get(RetentionService).enforce({ deliveredForMs: 30 * DAY_MS });
    expect(await partitionsOf(app)).not.toContain(partitionOf(40));
    await stop(app);
    return database;
  }

  /** Runs a statement that needs `source` without sessions, and that yields a database of a new name. */
  async function derive(source: TestDatabase, statement: (name: string) => string): Promise<TestDatabase> {
    const name = `test_${randomUUID().replaceAll('-', '')}`;
    await admin.query('select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = $1', [
      nameOf(source),
    ]);
    await admin.query(statement(name));
    return connectTestDatabase(server.url, name);
  }

  /** Renames the database, and returns it. From then on, `database` is a copy under the former name. */
  async function replaceWithCopy(database: TestDatabase): Promise<TestDatabase> {
    const original = await derive(database, (name) => `alter database ${nameOf(database)} rename to ${name}`);
    await admin.query(`create database ${nameOf(database)} template ${nameOf(original)}`);
    return original;
  }

  return {
    start,
    stop,
    startReader,
    createWithPast,
    replaceWithCopy,
    createEmpty: () => createTestDatabase(server.url),
    copy: (source: TestDatabase) => derive(source, (name) => `create database ${name} template ${nameOf(source)}`),
  };
}
