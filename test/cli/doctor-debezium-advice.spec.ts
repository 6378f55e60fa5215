import { beforeEach, describe, expect, it } from 'vitest';
import { codeBlocks } from '../docs/pages.js';
import { serverVersion, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { connectWalSender } from '../support/logical-server.js';
import { partitionOf } from '../support/partitioned-log.js';
import { skipLoudly } from '../support/skip-loudly.js';
import { findingOf, nameOf, slotsOf, useServerWithPast } from '../wal/server-with-past.js';
import { quotedIn } from './database-with-past.js';

const { createWithPast, createEmpty } = useServerWithPast();
const VIA_ROOT = 'publish_via_partition_root = true';
const createSlot = (plugin = 'pgoutput', name = 'debezium'): string =>
  `select pg_create_logical_replication_slot('${name}', '${plugin}')`;

describe('the advice of outbox doctor --debezium, followed on a database with a past', () => {
  let database: TestDatabase;
  beforeEach(async () => {
    database = await createWithPast();
    await database.query('create table customers (id int primary key)');
  });

  const ask = (check: string) => findingOf(database, `debezium ${check}`, '--debezium-role', 'connector');
  const publish = (what: string) => database.query(`create publication dbz_publication for ${what}`);
  /** @param blank what the operator writes in place of an ellipsis. */
  async function follow(check: string, blank = ''): Promise<void> {
    const finding = await ask(check);
    expect(finding?.advice).toBeDefined();
    for (const statement of quotedIn(finding?.advice)) await database.query(statement.replace('…', blank));
  }
  const expectOk = async (check: string) => expect(await ask(check)).toMatchObject({ status: 'ok' });
  const customerChanges = () =>
    database.query(`select pubupdate, pubdelete, pubtruncate from pg_publication join pg_publication_tables using (pubname)
      where tablename = 'customers'`);

  it('creates the publication, the slot and the role, and streams no old event', async () => {
    await follow('publication');
    await follow('slot');
    await follow('role', "'secret'");
    await database.query('alter role connector nologin noreplication');
    for (const _missing of ['replication', 'login', 'select']) await follow('role');
    for (const check of ['publication', 'role']) await expectOk(check);
    const changes = await database.query(`select from pg_logical_slot_peek_binary_changes('debezium', null, null,
      'proto_version', '1', 'publication_names', 'dbz_publication') where get_byte(data, 0) = ascii('I')`);
    expect(changes).toEqual([]);
  });

  it('says that a new publication does not cover what an existing slot holds', async () => {
    await database.query(createSlot());
    expect((await ask('publication'))?.advice).toContain('cannot stream what was written without the publication');
  });

  it.each([
    ['the event log', `table customers with (${VIA_ROOT})`],
    ['the name of the event log', 'table customers, outbox_event'],
    ['future partitions', `table customers, PARTITION with (${VIA_ROOT})`],
    ['inserts', `table customers, outbox_event with (publish = 'update, delete', ${VIA_ROOT})`],
    ['columns', `table customers, outbox_event (id, type) with (${VIA_ROOT})`],
  ])('adds %s to a publication, and keeps the changes of its other table', async (_, what) => {
    await publish(what.replace('PARTITION', partitionOf(0)));
    const before = await customerChanges();
    await follow('publication');
    await expectOk('publication');
    expect(await customerChanges()).toEqual(before);
  });

  it('keeps the row filter when it adds columns', async () => {
    await publish(`table outbox_event (id, type) where (type <> 'private') with (publish = 'insert', ${VIA_ROOT})`);
    await follow('publication');
    expect((await ask('filter'))?.found).toMatch(/only the events for which .*private/);
  });

  it("keeps a partition's row filter when it adds the event log", async () => {
    await publish(`table ${partitionOf(0)} where (type <> 'private') with (publish = 'insert', ${VIA_ROOT})`);
    await follow('publication');
    expect((await ask('filter'))?.found).toMatch(/only the events for which .*private/);
  });

  it('asks for a row filter wherever its statement would publish every event', async () => {
    expect((await ask('publication'))?.advice).toContain('add a row filter');
    await publish(`table customers with (${VIA_ROOT})`);
    expect((await ask('publication'))?.advice).toContain('add a row filter');
  });

  it.each(['all tables', 'table customers, outbox_event'])(
    'keeps the updates of a publication for %s',
    async (what) => {
      await publish(what);
      await follow('operations');
      expect(await customerChanges()).toEqual([{ pubupdate: true, pubdelete: true, pubtruncate: true }]);
    },
  );

  it('limits a publication of only the event log to inserts', async () => {
    await publish('table outbox_event');
    await follow('operations');
    await expectOk('operations');
  });

  it.each(['nothing', 'full'])('resets the replica identity %s of a partition', async (identity) => {
    const partition = partitionOf(0);
    await publish('all tables');
    await database.query(`alter table ${partition} replica identity ${identity}`);
    expect((await ask('identity'))?.advice).not.toContain('inserts only');
    await follow('identity', partition);
    await expectOk('identity');
  });

  it.each([
    ['a standby', "select pg_create_physical_replication_slot('debezium')"],
    ['another program', createSlot('test_decoding')],
  ])('does not say to drop the slot of %s', async (_, create) => {
    await database.query(create);
    expect(await ask('slot')).toMatchObject({ status: 'problem', advice: expect.not.stringContaining('drop') });
  });

  it.each(['pgoutput', 'test_decoding'])('advises no change to the %s slot of another database', async (plugin) => {
    const other = await createEmpty();
    await other.query(createSlot(plugin));
    await other.query("select pg_create_physical_replication_slot('standby')");
    expect(await ask('slot')).toMatchObject({
      found: expect.stringContaining(nameOf(other)),
      advice: expect.not.stringContaining('drop'),
    });
    expect([await ask('failover'), await ask('growth')]).toEqual([undefined, undefined]);
  });

  it('turns on failover without moving the slot', async (context) => {
    if ((await serverVersion(database)) < 17) skipLoudly(context, 'FAILOVER SLOTS NEED POSTGRESQL 17');
    await database.query(createSlot());
    await database.query("select pg_create_physical_replication_slot('standby')");
    const position = () =>
      database.query("select confirmed_flush_lsn from pg_replication_slots where slot_name = 'debezium'");
    const before = await position();
    const [command = ''] = quotedIn((await ask('failover'))?.advice);
    const sender = await connectWalSender(database);
    await sender.query(command).finally(() => sender.end());
    await expectOk('failover');
    expect(await position()).toEqual(before);
  });

  it("the guide's teardown drops the slot only in its own database", async () => {
    const [teardown] = codeBlocks('sql').filter(({ note }) => note === 'teardown');
    await database.query(createSlot('pgoutput', 'outbox_event'));
    for (const [target, left] of [
      [await createEmpty(), 1],
      [database, 0],
    ] as const) {
      await target.query(`create publication outbox_event_publication; ${teardown?.text}`);
      expect(await slotsOf(database)).toHaveLength(left);
    }
  });

  it('replaces a lost slot', async () => {
    const run = async (...statements: string[]): Promise<void> => {
      for (const statement of statements) await database.query(statement);
    };
    await run(createSlot(), 'alter system set max_slot_wal_keep_size = 0', 'select pg_reload_conf()');
    await eventually(async () => {
      await run('select pg_switch_wal()', 'checkpoint');
      expect((await ask('slot'))?.found).toContain('is lost');
    }).finally(() => run('alter system reset all', 'select pg_reload_conf()'));
    expect((await ask('slot'))?.advice).toContain('"Recovering with a snapshot"');
    await follow('slot');
    expect((await ask('slot'))?.found).toContain('has no reader');
  });
});
