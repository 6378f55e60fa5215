import { outboxSchemaSql } from 'nestjs-transactional-outbox';
import type pg from 'pg';
import { DataSource } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { diagnose } from '../../libs/outbox/src/operations/doctor/examine.js';
import { examinedAt } from '../../libs/outbox/src/operations/doctor/examined.js';
import type { Finding } from '../../libs/outbox/src/operations/doctor/finding.js';
import { serverVersion, type TestDatabase } from '../support/database.js';
import { connectWalSender, dropSlots, type LogicalServer, startLogicalServer } from '../support/logical-server.js';
import { tableNames } from '../support/outbox-queue.js';
import { INBOX_CONFIG, outboxHere } from './outbox-cli.js';

const SLOT = 'outbox';
const PUBLICATION = 'outbox_event_publication';

const MAKE_SLOT = `select pg_create_logical_replication_slot('${SLOT}', 'pgoutput')`;
const DROP_SLOT = `select pg_drop_replication_slot('${SLOT}')`;
const PARTITIONED = `drop table outbox_event cascade;
  create table outbox_event (id uuid primary key, aggregatetype text, aggregateid text, type text, payload jsonb) partition by range (id);
  create table outbox_event_rest partition of outbox_event default`;
/** Views of the catalog as PostgreSQL 14 has them, found before those of this server. */
const AS_ON_14 = `create schema as_on_14;
  create view as_on_14.pg_publication_tables as select pubname, schemaname, tablename from pg_catalog.pg_publication_tables;
  create view as_on_14.pg_replication_slots as
    select slot_name, plugin, slot_type, datoid, database, temporary, active, active_pid, xmin, catalog_xmin, restart_lsn,
      confirmed_flush_lsn, wal_status, safe_wal_size, two_phase from pg_catalog.pg_replication_slots`;
/** Cheaper than another database. */
const AS_IN_THE_BEGINNING = `drop schema public cascade; create schema public; grant usage on schema public to public;
  drop schema if exists elsewhere, as_on_14 cascade; drop publication if exists ${PUBLICATION};
  do $$ begin
    execute format('alter database %I reset all', current_database());
    execute (select coalesce(string_agg(format('drop role %I;', rolname), ' '), 'select 1') from pg_roles
      where rolname like 'dbz%' or rolname = 'rds_replication');
  end $$`;
const publish = (what: string): string => `create publication ${PUBLICATION} for ${what}`;
const INSERTS = `with (publish = 'insert')`;

describe('outbox doctor --debezium', () => {
  let server: LogicalServer;
  let database: TestDatabase;
  /** Since then PostgreSQL tells since when a slot is not read, why it is lost, and copies it to standbys. */
  let isFrom17: boolean;
  const senders: pg.Client[] = [];

  beforeAll(async () => {
    server = await startLogicalServer({ max_replication_slots: '3', max_wal_senders: '2' });
    database = await server.createDatabase();
    isFrom17 = (await serverVersion(database)) >= 17;
  });
  afterAll(() => server.stop());
  beforeEach(async () => {
    await database.query(outboxSchemaSql());
    await database.query(publish(`table outbox_event ${INSERTS}`));
    await database.query(MAKE_SLOT);
  });
  afterEach(async () => {
    await Promise.all(senders.splice(0).map((sender) => sender.end()));
    await expect.poll(() => database.query('select from pg_replication_slots where active')).toEqual([]);
    await dropSlots(database);
    await database.query(AS_IN_THE_BEGINNING);
  });

  const run = async (...statements: string[]): Promise<void> => {
    for (const statement of statements) await database.query(statement);
  };
  const sender = async (): Promise<pg.Client> => {
    const client = await connectWalSender(database);
    senders.push(client);
    return client;
  };
  /** Starts a reader on the slot. */
  const read = async (): Promise<void> => {
    const client = await sender();
    // The query settles only when streaming ends, with an error when the server stops it.
    client
      .query(`START_REPLICATION SLOT ${SLOT} LOGICAL 0/0 (proto_version '1', publication_names '${PUBLICATION}')`)
      .catch(() => undefined);
    await expect
      .poll(() => database.query(`select from pg_replication_slots where slot_name = '${SLOT}' and active`))
      .toHaveLength(1);
  };
  /** Sets what the server reads without a restart, and sees it done. */
  const set = async (name: string, value: string): Promise<void> => {
    await run(`alter system set ${name} = '${value}'`, 'select pg_reload_conf()');
    await expect
      .poll(() => database.query(`select from pg_settings where name = '${name}' and source = 'configuration file'`))
      .toHaveLength(1);
  };
  /** Four unread segments of WAL, 64 MiB. */
  const writeSegments = async (): Promise<void> => {
    for (let n = 0; n < 4; n += 1) {
      await run(`select pg_logical_emit_message(false, 'test', 'x')`, 'select pg_switch_wal()');
    }
    await run('checkpoint');
  };
  const askAll = async (role?: string): Promise<Map<string, Finding>> => {
    // A new connection each time, because a case may have changed what one begins with.
    const dataSource = await new DataSource({ type: 'postgres', url: database.url }).initialize();
    try {
      const debezium = { slot: SLOT, publication: PUBLICATION, role };
      const findings = await diagnose(examinedAt(dataSource, { names: tableNames }, undefined, debezium));
      return new Map(findings.map((finding) => [finding.check.replace('debezium ', ''), finding]));
    } finally {
      await dataSource.destroy();
    }
  };
  const ask = async (check: string, role?: string): Promise<Finding | undefined> => (await askAll(role)).get(check);

  type Case = readonly [check: string, status: string, says: string, spoil: () => Promise<unknown>, role?: string];
  const CASES: readonly Case[] = [
    [
      'server',
      'problem',
      '"wal_level" is replica',
      () =>
        run(
          `create schema elsewhere`,
          `create function elsewhere.current_setting(text) returns text language sql
             as $$ select case $1 when 'wal_level' then 'replica' else pg_catalog.current_setting($1) end $$`,
          lookFirstIn('elsewhere'),
        ),
    ],
    [
      'server',
      'problem',
      'all 3 replication slots',
      () => run(DROP_SLOT, ...['a', 'b', 'c'].map((name) => `select pg_create_physical_replication_slot('${name}')`)),
    ],
    ['server', 'problem', 'all 2 WAL senders', () => Promise.all([sender(), sender()])],
    ['publication', 'problem', 'there is no publication', () => run(`drop publication ${PUBLICATION}`)],
    [
      'publication',
      'problem',
      'does not include the event log',
      () => run(`alter publication ${PUBLICATION} set table outbox_delivery`),
    ],
    [
      'publication',
      'problem',
      "each partition of the event log under the partition's name",
      () => run(PARTITIONED, `alter publication ${PUBLICATION} add table outbox_event`),
    ],
    [
      'publication',
      'problem',
      'future partitions will not be published',
      () =>
        run(
          PARTITIONED,
          `alter publication ${PUBLICATION} add table outbox_event_rest`,
          `alter publication ${PUBLICATION} set (publish_via_partition_root = true)`,
        ),
    ],
    [
      'publication',
      'problem',
      'does not publish inserts',
      () => run(`alter publication ${PUBLICATION} set (publish = 'update')`),
    ],
    [
      'publication',
      'problem',
      'leaves out columns that the router reads: aggregateid',
      () =>
        run(`alter publication ${PUBLICATION} set table outbox_event (id, aggregatetype, type, payload, created_at)`),
    ],
    [
      'operations',
      'warning',
      'updates, deletes, truncates are published too',
      () => run(`alter publication ${PUBLICATION} set (publish = 'insert, update, delete, truncate')`),
    ],
    [
      'identity',
      'problem',
      'outbox_event: no replica identity',
      () =>
        run(
          `alter publication ${PUBLICATION} set (publish = 'insert, delete')`,
          'alter table outbox_event replica identity nothing',
        ),
    ],
    [
      'identity',
      'warning',
      'outbox_event_rest: replica identity full',
      () =>
        run(
          PARTITIONED,
          `alter publication ${PUBLICATION} add table outbox_event`,
          'alter table outbox_event_rest replica identity full',
        ),
    ],
    ['slot', 'problem', 'there is no slot "outbox"', () => run(DROP_SLOT)],
    [
      'slot',
      'problem',
      'is a physical one',
      () => run(DROP_SLOT, `select pg_create_physical_replication_slot('${SLOT}')`),
    ],
    [
      'slot',
      'problem',
      'read with test_decoding',
      () => run(DROP_SLOT, `select pg_create_logical_replication_slot('${SLOT}', 'test_decoding')`),
    ],
    ['slot', 'warning', 'the slot "outbox" has no reader', () => Promise.resolve()],
    [
      'failover',
      'warning',
      'the slot "outbox" is not copied to them',
      () => run(`select pg_create_physical_replication_slot('standby')`),
    ],
    ['role', 'problem', 'there is no role "dbz_nobody"', () => Promise.resolve(), 'dbz_nobody'],
    ['role', 'problem', 'lacks the replication privilege', () => run('create role dbz_plain login'), 'dbz_plain'],
    ['role', 'problem', 'cannot log in', () => run('create role dbz_group replication'), 'dbz_group'],
    ['role', 'warning', 'cannot read the event log', () => run('create role dbz_cdc login replication'), 'dbz_cdc'],
  ];

  for (const [check, status, says, spoil, role] of CASES) {
    it(`the ${check} check reports a ${status}: ${says}`, async () => {
      await spoil();
      const found = await ask(check, role);
      expect(found).toMatchObject({
        status,
        found: expect.stringContaining(says),
        advice: expect.stringMatching(/\S/),
      });
    });
  }

  it('the slot check reports how long the slot has been inactive, if PostgreSQL records it', async () => {
    const found = expect.stringContaining(
      isFrom17 ? '"outbox" has no reader (inactive for ' : '"outbox" has no reader; ',
    );
    expect(await ask('slot')).toMatchObject({ found });
  });

  it('the slot check reports a temporary slot or a slot of another database as a problem', async () => {
    const other = await server.createDatabase();
    const name = new URL(other.url).pathname.slice(1);
    try {
      await run(DROP_SLOT);
      await other.query(MAKE_SLOT);
      const found = expect.stringContaining(`database ${name}`);
      expect(await ask('slot')).toMatchObject({ status: 'problem', found });
    } finally {
      await dropSlots(other);
      await other.drop();
    }

    const session = await sender();
    await session.query(`CREATE_REPLICATION_SLOT ${SLOT} TEMPORARY LOGICAL pgoutput`);
    expect(await ask('slot')).toMatchObject({ status: 'problem', found: expect.stringContaining('is temporary') });
  });

  it('the growth check warns about retained WAL, reports a problem above the limit, and then reports the lost slot', async () => {
    expect(await ask('growth')).toMatchObject({ status: 'ok', found: expect.stringContaining('without a limit') });
    await writeSegments();
    try {
      await set('max_wal_size', '32MB');
      const found = expect.stringMatching(/^\d+ MiB of WAL are kept for the slot "outbox", without a limit/);
      expect(await ask('growth')).toMatchObject({ status: 'warning', found });
      await set('max_slot_wal_keep_size', '16MB');
      expect(await ask('growth')).toMatchObject({
        status: 'problem',
        found: expect.stringContaining('16 MiB at most'),
      });
      await run('checkpoint');
      expect(await ask('slot')).toMatchObject({
        status: 'problem',
        found: expect.stringContaining(`is lost (${isFrom17 ? 'wal_removed' : 'reason unknown'})`),
      });
      expect(await ask('growth')).toBeUndefined();
      await run(AS_ON_14, lookFirstIn('as_on_14'));
      expect(await ask('slot')).toMatchObject({ found: expect.stringContaining('is lost (reason unknown)') });
    } finally {
      await run('alter system reset all', 'select pg_reload_conf()');
    }
  });

  it.each([
    ['this PostgreSQL', undefined],
    ['PostgreSQL 14', AS_ON_14],
  ])('reports nothing for a correct setup on %s', async (_, views) => {
    await run(`select pg_create_physical_replication_slot('standby')`, DROP_SLOT);
    const copied = isFrom17 ? ', false, false, true' : '';
    await run(`select pg_create_logical_replication_slot('${SLOT}', 'pgoutput'${copied})`);
    if (views !== undefined) await run(views, lookFirstIn('as_on_14'));
    await read();
    const all = await askAll();
    const found = [...new Set(CASES.map(([name]) => name))].map((name) => [name, all.get(name)?.status]);
    const failover = views === undefined && isFrom17 ? 'ok' : 'warning';
    expect(Object.fromEntries(found)).toEqual({
      server: 'ok',
      publication: 'ok',
      operations: 'ok',
      identity: 'ok',
      slot: 'ok',
      failover,
      role: 'ok',
    });
  });

  it.each([
    ['', 'warning', 'has all events'],
    ["where (type = 'order.noted')", 'warning', "only the events for which ((type)::text = 'order.noted'::text)"],
    ['where (not is_private)', 'ok', 'only the events for which (NOT is_private)'],
  ])('reports the filter "%s" as %s', async (filter, status, found) => {
    await run(`alter publication ${PUBLICATION} set table outbox_event ${filter}`);
    expect(await ask('filter')).toMatchObject({ status, found: expect.stringContaining(found) });
  });

  it('accepts a partitioned log with publish_via_partition_root, and a member of rds_replication', async () => {
    await run(
      PARTITIONED,
      `alter publication ${PUBLICATION} add table outbox_event`,
      `alter publication ${PUBLICATION} set (publish_via_partition_root = true)`,
      'create role rds_replication',
      'create role dbz_on_rds login in role rds_replication',
      'grant select on outbox_event to dbz_on_rds',
    );
    expect(await ask('publication')).toMatchObject({ status: 'ok' });
    expect(await ask('role', 'dbz_on_rds')).toMatchObject({ status: 'ok' });
  });

  it('uses the default names of Debezium', async () => {
    const doctor = async (...args: string[]): Promise<{ code: number | null; findings: Finding[] }> => {
      const { code, out } = await outboxHere(['doctor', '--json', ...args], { env: { DATABASE_URL: database.url } });
      return { code, findings: JSON.parse(out).findings };
    };
    const plain = await doctor();
    expect(plain.code).toBe(0);
    expect(plain.findings.filter(({ check }) => check.startsWith('debezium'))).toEqual([]);

    const byDefault = await doctor('--debezium');
    expect(byDefault.code).toBe(1);
    const found = (check: string, { findings }: { findings: Finding[] }) =>
      findings.find((finding) => finding.check === check)?.found;
    expect(found('debezium slot', byDefault)).toContain('"debezium"');
    expect(found('debezium publication', byDefault)).toContain('"dbz_publication"');

    const named = await doctor('--debezium-slot', SLOT, '--debezium-publication', PUBLICATION);
    expect(named.code).toBe(0);
    expect(found('debezium slot', named)).toContain(`"${SLOT}"`);
    expect(found('debezium publication', named)).toContain(`"${PUBLICATION}"`);

    await run('create role dbz_app login');
    expect(found('debezium role', await doctor('--debezium-role', 'dbz_app'))).toContain(
      '"dbz_app" lacks the replication privilege',
    );
  });

  it('fails if there is no event log', async () => {
    const { code, err } = await outboxHere(['doctor', '--debezium', '--config', INBOX_CONFIG], {
      env: { DATABASE_URL: database.url },
    });
    expect(code).toBe(2);
    expect(err).toContain('Debezium has nothing to read');
  });

  it('asks for --debezium-role if the connected role lacks the replication privilege', async () => {
    await run(`create role dbz_asks login password 'asks'`, 'grant select on all tables in schema public to dbz_asks');
    const url = new URL(database.url);
    url.username = 'dbz_asks';
    url.password = 'asks';
    const { out } = await outboxHere(['doctor', '--debezium', '--url', url.href, '--json']);
    expect(JSON.parse(out).findings).toContainEqual(
      expect.objectContaining({
        check: 'debezium role',
        status: 'warning',
        advice: 'Specify it with --debezium-role.',
      }),
    );
  });
});

/** Unqualified names are looked for there before they are in the catalog. */
function lookFirstIn(schema: string): string {
  return `do $$ begin execute format('alter database %I set search_path = ${schema}, pg_catalog, public', current_database()); end $$`;
}
