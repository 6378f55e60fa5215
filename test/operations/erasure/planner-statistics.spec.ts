import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { EventLogService, InboxModule, PartitionService } from 'nestjs-transactional-outbox';
import { webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { beforeEach, describe, expect, it } from 'vitest';
import { findingOf } from '../../cli/database-with-past.js';
import { createTestDatabase, serverVersion, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { logEvents, makeDay, partitionOf } from '../../support/partitioned-log.js';

const script = (name: string) => readFileSync(new URL(`../../../docs/operations/${name}`, import.meta.url), 'utf8');
const STOP_SAMPLING = script('stop-sampling.sql');
const RESET_TYPES = script('remove-samples.sql');
const PHONE = '+1 555 0100';

/** Two rows for each table, with the number as text (`t`) or JSON (`j`) wherever more than an id is stored. */
const ROWS = [
  `outbox_event_scheduled (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
    select u, 'infinity', 'a', n, 't', j, 1, j, 1, '{}'`,
  'outbox_delivery (event_id, destination, payload_bytes, status, last_error, history) select u, n, 1, 1, t, j',
  'outbox_delivery_archive (id, event_id, destination, attempts, done_at, history) select n, u, n, 1, now(), j',
  "outbox_delivery_operation (actor, action, reason, details, affected) select t, 'redrive', t, j, 1",
  'outbox_destination (destination, last_error, paused_by, pause_reason) select n, t, t, t',
  "outbox_destination_receiver (destination, receiver, kind, name, last_error) select n, n, 'host', n, t",
  'outbox_webhook_endpoint (id, tenant, url, secrets, disabled_reason, description, headers) select u, n, t, j, t, t, j',
  'outbox_webhook_attempt (message_id, event_table, attempts) select u, n, j',
  "processed_events (consumer_name, event_id, event_type, content_digest, result) select n, n, n, '', j",
  'processed_events_failed (consumer_name, message_id, last_error, headers, body) select n, n, t, j, t::bytea',
  "processed_events_operation (actor, action, reason, details, affected) select t, 'redrive', t, j, 1",
  'customers (description) select t',
];
const OF_APPLICATION = ['customers.description'];

describe.each(['plain', 'partitioned'])("the manual's statements about statistics, on a %s log", (layout) => {
  let database: TestDatabase;
  let app: OutboxApp;
  const asOwner = (sql: string) => app.dataSource.query(sql);

  beforeEach(async () => {
    database = await createTestDatabase();
    const role = `role_${randomUUID().replaceAll('-', '')}`;
    await database.query(`create role ${role} login password 'secret'; grant all on schema public to ${role}`);
    const url = Object.assign(new URL(database.url), { username: role, password: 'secret' }).href;
    app = await startOutboxApp({ database: { ...database, url }, imports: [InboxModule.forRoot({ migrate: 'auto' })] });
    await asOwner(`${webhookSchemaSql()}; create table customers (description text)`);
    await app.module.get(EventLogService).createIndex();
    await emitSteps(app, 'o', 1, 2);
    if (layout === 'partitioned') await app.module.get(PartitionService).partition();
    for (const rows of ROWS) {
      await asOwner(`insert into ${rows} from (select n, gen_random_uuid() u, '${PHONE}'::text t, '{"phone": "${PHONE}"}'::jsonb j
        from generate_series(1, 2) n) given`);
    }
    await logAndAnalyze(100);
    return async () => {
      await app.close();
      await database.query(`drop owned by ${role}; drop role ${role}`);
      await database.drop();
    };
  });

  async function logAndAnalyze(daysAhead: number): Promise<void> {
    await logEvents(app, { daysAgo: -daysAhead, delivered: 2 });
    await database.query('update outbox_event set payload = $1, headers = $1', [
      { phone: PHONE, 'correlation-id': 'c' },
    ]);
    await asOwner('analyze');
  }

  /** The columns of tables and indexes whose statistics contain the number. */
  async function sampled(): Promise<string[]> {
    const rows = await database.query<{ name: string }>(
      "select tablename || '.' || attname as name from pg_stats s where strpos(s::text, $1) > 0 or strpos(s::text, $2) > 0",
      [PHONE, Buffer.from(PHONE).toString('hex')],
    );
    return rows.map(({ name }) => name);
  }

  it('remove, as a superuser, the samples that outlast an analysis of the empty log, and prevent new ones', async () => {
    await asOwner('delete from outbox_event; analyze outbox_event');
    expect(await sampled()).toEqual(expect.arrayContaining(['outbox_event.payload', 'processed_events_failed.body']));
    await database.query(STOP_SAMPLING);
    expect(await sampled()).toEqual(OF_APPLICATION);
    await logAndAnalyze(0);
    expect(await sampled()).toEqual(OF_APPLICATION);
  });

  it('remove and prevent them as an owner, without rebuilding the log or changing the view', async () => {
    await asOwner(
      'alter view outbox_event_status set (security_barrier); grant select on outbox_event_status to public',
    );
    const relations = () =>
      database.query(`select relname, relfilenode, reloptions, relacl, pg_get_viewdef(oid) from pg_class
        where relnamespace = 'public'::regnamespace and relname !~ '^outbox_delivery_op_' order by relname`);
    const before = await relations();
    const samples = await sampled();
    await asOwner(STOP_SAMPLING);
    expect(await sampled()).toHaveLength((await serverVersion(database)) >= 18 ? 1 : samples.length);

    // Autovacuum can hold a lock.
    await eventually(() => asOwner(RESET_TYPES));
    const ofLogHeaders = /^outbox_event(_legacy|_default)?\.headers$/;
    expect((await sampled()).filter((name) => !ofLogHeaders.test(name))).toEqual(OF_APPLICATION);
    expect(await relations()).toEqual(before);

    await eventually(() => asOwner(RESET_TYPES.replace(/.*'headers'.*/, '')));
    expect(await findingOf('indexes', database.url)).toMatchObject({ status: 'ok' });
    expect(await app.module.get(EventLogService).createIndex()).toBe(false);
    await emitSteps(app, 'o', 3);
    await logAndAnalyze(0);
    expect(await sampled()).toEqual(OF_APPLICATION);
  });

  it('fail if the tables are not in the search path', async () => {
    for (const sql of [STOP_SAMPLING, RESET_TYPES])
      await expect(asOwner(`set local search_path = pg_catalog; ${sql}`)).rejects.toThrow('search_path');
  });

  it('stop the sampling beside an open transaction that has emitted', async () => {
    await app.outbox.transaction(async () => {
      await app.outbox.emit(step('o', 3));
      await expect(database.query(STOP_SAMPLING)).resolves.toBeDefined();
    });
  });

  if (layout === 'partitioned') {
    it('cover the partitions of future days that exist, and must be repeated for later ones', async () => {
      await makeDay(app, -20);
      await database.query(STOP_SAMPLING);
      await logAndAnalyze(20);
      expect(await sampled()).toEqual(OF_APPLICATION);
      await makeDay(app, -30);
      await logAndAnalyze(30);
      expect(await sampled()).toContain(`${partitionOf(-30)}.payload`);
      await database.query(STOP_SAMPLING);
      expect(await sampled()).toEqual(OF_APPLICATION);
    });
  }
});
