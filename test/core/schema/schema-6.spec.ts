import { randomUUID } from 'node:crypto';
import { outboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DONE } from '../../../libs/outbox/src/core/database/fragments.sql.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { startOutboxApp } from '../../support/outbox-app.js';

const DATA_OF_SCHEMA_5 = `
insert into outbox_event (id, aggregatetype, aggregateid, type, payload, sequence, destinations)
select gen_random_uuid(), 'order', 'A', 'order.step', jsonb_build_object('orderId', 'A', 'step', n), n, '{memory}'
from generate_series(1, 3) n;
insert into outbox_delivery
  (event_id, destination, ordering_key, lane, payload_bytes, attempts, last_error, holds_key, has_waiters, is_waiting)
select id, 'memory', 7, 7, 20, (sequence = 1)::int, case when sequence = 1 then 'HTTP 500' end, sequence = 1, sequence = 1, sequence > 1
from outbox_event order by sequence;
insert into outbox_delivery (event_id, destination, payload_bytes, status, attempts, last_error, history)
values (gen_random_uuid(), 'other', 20, 1, 12, 'HTTP 422', '[{"attempt": 12, "error": "HTTP 422"}]');
insert into outbox_destination (destination, failures, resume_at, last_error, delivered, paused_at, paused_by, pause_reason)
values ('other', 3, now(), 'connection refused', 42, now(), 'anna', 'maintenance')`;

const ROWS = `select (select jsonb_agg(e order by e.sequence) from outbox_event e) as events,
  (select jsonb_agg(d order by d.id) from outbox_delivery d) as deliveries,
  (select jsonb_agg(t) from outbox_destination t) as destinations`;

const OBJECTS = `select c.relname, array(
    select attname::text from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum) as columns
  from pg_class c where c.relnamespace = 'public'::regnamespace and c.relname like 'outbox%' order by 1`;

describe('outbox migration 6', () => {
  let database: TestDatabase;
  beforeEach(async () => {
    database = await createTestDatabase();
    await withMigrations(5, (source) => source.runMigrations());
    await database.query(DATA_OF_SCHEMA_5);
  });
  afterEach(() => database.drop());

  async function withMigrations(version: number, work: (source: DataSource) => Promise<unknown>): Promise<void> {
    const migrations = outboxMigrations().slice(0, version);
    const source = await new DataSource({ type: 'postgres', url: database.url, migrations }).initialize();
    await work(source).finally(() => source.destroy());
  }
  const migrate = () => withMigrations(6, (source) => source.runMigrations());

  it('keeps every value of schema 5, and its events are then delivered in order', async () => {
    const before = await database.query(ROWS);
    await migrate();
    const after = await database.query(ROWS);
    expect(after).toMatchObject(before);
    expect(after).toMatchObject([{ destinations: [{ failing_since: null, failed_count: 0, is_down: false }] }]);

    const app = await startOutboxApp({ database });
    await app.dispatcher.drain().finally(() => app.close());
    expect(app.memory.accepted.map(({ envelope }) => envelope.sequence)).toEqual([1n, 2n, 3n]);
  });

  it('reverts to the tables, the rows and the version of schema 5', async () => {
    // A revert is refused while events wait.
    await database.query(`update outbox_delivery set status = ${DONE}`);
    const [objects, rows] = [await database.query(OBJECTS), await database.query(ROWS)];
    await migrate();
    await database.query(`update outbox_delivery set endpoint = 'acme', receiver = 'acme', is_postponed = true`);
    await withMigrations(6, (source) => source.undoLastMigration());
    expect(await database.query(OBJECTS)).toEqual(objects);
    expect(await database.query(ROWS)).toEqual(rows);
    expect(await database.query('select version from outbox_schema_version')).toEqual([{ version: 5 }]);
  });

  it.each([
    ['select, insert, update', ['select', 'insert', 'update', 'delete']],
    ['select', ['select']],
    ['references', []],
  ])(
    'gives a role that has %s on outbox_destination the corresponding privileges on outbox_destination_receiver',
    async (granted, expected) => {
      const role = `Role ${randomUUID()}`;
      await database.query(`create role "${role}"; grant ${granted} on outbox_destination to "${role}"`);
      try {
        await migrate();
        const rows = await database.query(
          `select privilege from unnest('{select,insert,update,delete}'::text[]) as privilege
        where has_table_privilege($1, 'outbox_destination_receiver', privilege)`,
          [role],
        );
        expect(rows.map(({ privilege }) => privilege)).toEqual(expected);
      } finally {
        await database.query(`drop owned by "${role}"; drop role "${role}"`);
      }
    },
  );
});
