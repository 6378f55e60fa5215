import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { DataSource, type MigrationInterface, type QueryRunner } from 'typeorm';
import { expect, onTestFinished } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';

type Migration = new () => MigrationInterface;

/** Makes the queue large enough for concurrent index builds. */
export const FILL_QUEUE = `insert into outbox_delivery (event_id, destination, payload_bytes)
select gen_random_uuid(), 'other', 2 from generate_series(1, 6000)`;

export const FIRST_RELEASE = [...outboxMigrations().slice(0, 3), ...inboxMigrations().slice(0, 1)];
export const CURRENT = [...outboxMigrations(), ...inboxMigrations()];
export const CURRENT_VERSIONS = { outbox: outboxMigrations().length, inbox: inboxMigrations().length };

export async function connect(url: string, migrations: Migration[], extra: object = {}): Promise<DataSource> {
  const logger = 'debug'; // TypeORM's default logger prints every failed migration
  const source = await new DataSource({ type: 'postgres', url, migrations, extra, logger, poolSize: 1 }).initialize();
  onTestFinished(() => source.destroy());
  return source;
}

/** A session in an open transaction that has run `sql`. */
export async function openTransaction(url: string, sql: string): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: url, application_name: 'report' });
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(`begin; ${sql}`);
  return client;
}

/** A migration of the application. TypeORM sorts it by `timestamp`. */
export function ownMigration(timestamp: number, up: (runner: QueryRunner) => Promise<unknown>): Migration {
  return class implements MigrationInterface {
    readonly name = `Own${timestamp}`;
    readonly up = up;
    readonly down = () => Promise.resolve();
  };
}

export async function versionsIn(database: TestDatabase): Promise<Record<string, number>> {
  const rows = await database.query('select component, version from outbox_schema_version');
  return Object.fromEntries(rows.map(({ component, version }) => [component, version]));
}

/** Resolves when a session waits for a lock, with or without a request, in a statement older than `ms`. */
export function migrationWaits(database: TestDatabase, ms = 0): Promise<void> {
  const waiting = `select from pg_stat_activity where datname = current_database()
    and (wait_event = 'PgSleep' or wait_event_type = 'Lock') and query_start < now() - $1 * interval '1 ms'`;
  return eventually(async () => expect(await database.query(waiting, [ms])).not.toEqual([]));
}
