import { inboxMigrations, outboxMigrations, SchemaVersionError } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { DEAD, DONE, PENDING } from '../../../libs/outbox/src/core/database/fragments.sql.js';
import { createTestDatabase } from '../../support/database.js';

const EVENT = `insert into outbox_event (id, aggregatetype, aggregateid, type, destinations)
  values (gen_random_uuid(), 'order', '1', 'order.placed', '{mail}')`;
const queued = (status: number): string =>
  `${EVENT}; insert into outbox_delivery (event_id, destination, payload_bytes, status) select id, 'mail', 0, ${status} from outbox_event`;
const SCHEDULED = `insert into outbox_event_scheduled (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
  values (gen_random_uuid(), 'infinity', 'order', '1', 'order.placed', '{}', 2, '{}', 1, '{mail}')`;
const UNREAD = `${EVENT}; update outbox_event set wal_xid = pg_current_xact_id(); update outbox_delivery_relay set slot = 'outbox'`;
const PARKED = `insert into processed_events_failed (consumer_name, message_id, attempts, last_error, parked_at) values ('mail', '1', 1, 'failed', now())`;

async function migrated(statements: string, schema = 'public'): Promise<DataSource> {
  const database = await createTestDatabase();
  const migrations = [...outboxMigrations({ schema }), ...inboxMigrations({ schema })];
  const dataSource = await new DataSource({ type: 'postgres', url: database.url, migrations }).initialize();
  onTestFinished(async () => {
    await dataSource.destroy();
    await database.drop();
  });
  await dataSource.runMigrations();
  await dataSource.query(`begin; set local search_path = ${schema}; ${statements}; commit`);
  return dataSource;
}

async function revertAll(dataSource: DataSource): Promise<void> {
  for (const _ of dataSource.migrations) await dataSource.undoLastMigration();
}

it.each([
  ['undelivered events', queued(PENDING), 'outbox_delivery'],
  ['dead letters', queued(DEAD), 'outbox_delivery'],
  ['scheduled events', SCHEDULED, 'outbox_event_scheduled'],
  ['events that the WAL relay has not read', UNREAD, 'outbox_event where wal_xid is not null'],
  ['parked messages', PARKED, 'processed_events_failed'],
])('reverting stops before it would lose %s, and the migrations can run again', async (text, statements, rows) => {
  const dataSource = await migrated(statements);
  const reverting = revertAll(dataSource);
  await expect(reverting).rejects.toThrow(SchemaVersionError);
  await expect(reverting).rejects.toThrow(text);
  expect(await dataSource.query('select from outbox_event_dedupe')).toEqual([]);
  await dataSource.runMigrations();
  expect(await dataSource.query(`select from ${rows}`)).toHaveLength(1);
});

it.each([
  ['retire', queued(PENDING)],
  ['relay switch poll', UNREAD],
  ['inbox parked', PARKED],
])('the advised `outbox %s` names the schema that is reverted', async (command, statements) => {
  const reverting = revertAll(await migrated(statements, 'shop'));
  await expect(reverting).rejects.toThrow(new RegExp(`outbox ${command}[^\`]* --schema shop\``));
});

it('delivered events do not prevent reverting every migration', async () => {
  const dataSource = await migrated(queued(DONE));
  await revertAll(dataSource);
  expect(await dataSource.query(`select to_regclass('outbox_event') as log`)).toEqual([{ log: null }]);
});
