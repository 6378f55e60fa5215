import { randomUUID } from 'node:crypto';
import { EventLogService, InboxModule, outboxAndInboxMigrations, PartitionService } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { findingOf, quotedIn } from '../../cli/database-with-past.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { EACH_SCHEMA, releasedFile, releasedScript } from '../../release/released-files.js';
import { createTestDatabase, serverVersion, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { logEvents, makeDay } from '../../support/partitioned-log.js';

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

let database: TestDatabase;
/** Connects as the owner of the tables, which is no superuser. */
let url: string;
let owner: DataSource;
beforeEach(async () => {
  database = await createTestDatabase();
  const role = `role_${randomUUID().replaceAll('-', '')}`;
  await database.query(`create role ${role} login password 'secret'; grant all on schema public to ${role}`);
  url = Object.assign(new URL(database.url), { username: role, password: 'secret' }).href;
  owner = await connect(url);
  await owner.query('create table customers (description text)');
  return async () => {
    await owner.destroy();
    await database.query(`drop owned by ${role} cascade; drop role ${role}`);
    await database.drop();
  };
});

function connect(address: string): Promise<DataSource> {
  const migrations = [...outboxAndInboxMigrations(), ...webhookMigrations()];
  return new DataSource({ type: 'postgres', url: address, migrations }).initialize();
}

async function start(): Promise<OutboxApp> {
  return startOutboxApp({ database: { ...database, url }, imports: [InboxModule.forRoot({ migrate: 'auto' })] });
}

async function fill(): Promise<void> {
  for (const rows of [
    ...ROWS,
    "outbox_event (id, aggregatetype, aggregateid, type, destinations) select u, 'a', n, 't', '{}'",
  ]) {
    await owner.query(`insert into ${rows} from (select n, gen_random_uuid() u, '${PHONE}'::text t, '{"phone": "${PHONE}"}'::jsonb j
      from generate_series(1001, 1002) n) given`);
  }
  await analyze();
}

async function analyze(): Promise<void> {
  await database.query('update outbox_event set payload = $1, headers = $1', [{ phone: PHONE, 'correlation-id': 'c' }]);
  await owner.query('analyze');
}

/** The columns of tables and indexes whose statistics contain the number. */
async function sampled(): Promise<string[]> {
  const rows = await database.query<{ name: string }>(
    "select tablename || '.' || attname as name from pg_stats s where strpos(s::text, $1) > 0 or strpos(s::text, $2) > 0 order by 1",
    [PHONE, Buffer.from(PHONE).toString('hex')],
  );
  return rows.map(({ name }) => name);
}

it('a new installation samples nothing private, also in the partitioned log and in later partitions', async () => {
  await owner.runMigrations();
  const app = await start();
  try {
    await app.module.get(EventLogService).createIndex();
    await emitSteps(app, 'o', 1, 2);
    await app.module.get(PartitionService).partition();
    await makeDay(app, -30);
    for (const daysAgo of [-30, -100]) await logEvents(app, { daysAgo, delivered: 2 });
  } finally {
    await app.close();
  }
  await fill();
  expect(await sampled()).toEqual(OF_APPLICATION);
  expect(await findingOf('samples', url)).toBeUndefined();
});

it.each(EACH_SCHEMA)('an upgrade from $dump of $release stops the sampling', async ({ release, dump }) => {
  await owner.query(`${releasedFile(release, dump)}; reset all`);
  await owner.runMigrations();
  await fill();
  expect(await sampled()).toEqual(OF_APPLICATION);
});

describe.each(['database.sql', 'partitioned.sql'])('an upgrade of the %s of 0.10.0, which has samples,', (dump) => {
  beforeEach(async () => {
    await owner.query(`${releasedFile('0.10.0', dump)}; reset all`);
    if (dump === 'partitioned.sql') await owner.query(releasedScript('690a90cd', 'webhooks'));
    await fill();
    expect(await sampled()).toEqual(expect.arrayContaining(['outbox_event.payload', 'processed_events_failed.body']));
  });

  it('removes all of them as a superuser', async () => {
    const admin = await connect(database.url);
    onTestFinished(() => admin.destroy());
    await admin.runMigrations();
    await database.query('drop table if exists migrations');
    expect(await sampled()).toEqual(OF_APPLICATION);
    await analyze();
    expect(await sampled()).toEqual(OF_APPLICATION);
  });

  it('removes those of the payloads as an owner without rebuilding anything, and doctor prints the steps for the rest', async () => {
    await owner.query('alter view outbox_event_status set (security_barrier)');
    const relations = () =>
      database.query(`select relname, relfilenode, reloptions, pg_get_viewdef(oid) from pg_class
        where relnamespace = 'public'::regnamespace and relname ~ '^(outbox|processed)' order by relname`);
    const before = await relations();
    await owner.runMigrations();
    expect((await relations()).filter(({ relname }) => relname !== 'processed_events_hold')).toEqual(before);
    const left = (await sampled()).filter((name) => !OF_APPLICATION.includes(name));
    expect(
      left.filter((name) => !/^outbox_(event.*[.]headers|delivery.last_error|delivery_operation.details)$/.test(name)),
    ).toEqual([]);

    if ((await serverVersion(database)) < 18) {
      // A sample that cannot be removed is still replaced.
      await owner.query("update outbox_delivery set last_error = 'other'; analyze outbox_delivery");
      expect(await sampled()).not.toContain('outbox_delivery.last_error');
      const [steps = ''] = quotedIn((await findingOf('samples', url))?.advice);
      // Autovacuum can hold a lock.
      await eventually(() => owner.query(steps));
    }
    expect(await sampled()).toEqual(OF_APPLICATION);
    await analyze();
    expect(await sampled()).toEqual(OF_APPLICATION);
    expect((await outboxHere(['doctor', '--url', url])).out).not.toContain('samples');
    const isView = ({ relname }: Record<string, unknown>): boolean => relname === 'outbox_event_status';
    expect((await relations()).find(isView)).toEqual(before.find(isView));
  });

  it("keeps an application's view of the payloads, and a column's compression", async () => {
    await owner.query(`create view report as select payload from outbox_event;
      alter table outbox_event_scheduled alter payload set compression pglz`);
    await owner.runMigrations();
    expect(await owner.query('select from report')).not.toEqual([]);
    expect(
      await owner.query("select from pg_attribute where attcompression = 'p' and attname = 'payload'"),
    ).toHaveLength(1);
  });
});
