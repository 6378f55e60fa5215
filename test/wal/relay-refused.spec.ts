import { randomUUID } from 'node:crypto';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { type OutboxRootOptions, RelayService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { poolerSettings } from '../docs/pages.js';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase, serverVersion, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { Order, type OutboxApp, type OutboxAppOptions, startOutboxApp, step } from '../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../support/pgbouncer.js';
import { closeWalApp, hasQueued, isReading, relayRow } from '../support/wal-app.js';

const CHANGE = { by: 'test', reason: 'to see it' };
/** What the documentation tells people to write. */
const DOCUMENTED = poolerSettings();
const POLLED = 'cannot switch to the WAL relay, polling continues';

const emit = (app: OutboxApp, number = 1): Promise<unknown> =>
  app.dataSource.transaction((manager) => app.outbox.emit(manager, step('a', number)));

const saying = (lines: readonly string[], text: string): Promise<void> =>
  eventually(async () => expect(lines.join('\n')).toContain(text));

describe.each(['replica', 'minimal'])(
  'a server that does not allow logical replication with wal_level = %s',
  (level) => {
    let server: EmbeddedPostgres;
    let database: TestDatabase;
    beforeAll(async () => {
      server = await startEmbeddedPostgres({
        settings: { wal_level: level, max_wal_senders: level === 'minimal' ? '0' : '10' },
      });
      database = await createTestDatabase(server.url);
    }, 60_000);
    afterAll(async () => {
      await database.drop();
      await server.stop();
    });

    it('the relay falls back to polling, and the log, the doctor and "outbox relay switch" name the setting to change', async ({
      skip,
    }) => {
      skip(level === 'replica' && (await serverVersion(database)) >= 19, 'PostgreSQL 19 allows it');
      const lines = captureLog('warn', 'error');
      const app = await startOutboxApp({ database, outbox: { relay: 'wal' } });
      await saying(lines, POLLED);
      expect(lines.join('\n')).toContain(`wal_level is \\"${level}\\": set it to \\"logical\\" in postgresql.conf`);
      expect(lines.join('\n')).toContain('startup check found a problem check="relay server"');
      await emit(app);
      await hasQueued(app, 1);
      await expect(app.module.get(RelayService).switchTo('wal', CHANGE)).rejects.toThrow('nothing was changed');
      const { code, err } = await outboxHere(['relay', 'switch', 'wal', '--reason', 'to see it', '--yes'], {
        env: { DATABASE_URL: database.url },
      });
      expect([code, err]).toEqual([1, expect.stringContaining(`wal_level is "${level}"`)]);
      expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null });
      await app.close();
    });
  },
);

describe('the database role of an application with the WAL relay', () => {
  let database: TestDatabase;
  let role: string;
  let app: OutboxApp | undefined;
  beforeAll(async () => {
    database = await createTestDatabase();
    role = `role_${randomUUID().replaceAll('-', '')}`;
    // The tables are another's, as where a role of its own migrates.
    const migrated = await startOutboxApp({ database });
    await migrated.close();
    await database.query(`create role ${role} login password 'secret'`);
  });
  afterEach(async () => {
    await app?.module.close();
    app = undefined;
  });
  afterAll(async () => {
    await database.query(
      `select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database()`,
    );
    await database.query(`drop owned by ${role} cascade`);
    await database.query(`drop role ${role}`);
    await database.drop();
  });

  const start = async (outbox: OutboxRootOptions): Promise<OutboxApp> => {
    const url = new URL(database.url);
    url.username = role;
    url.password = 'secret';
    const dataSource = await new DataSource({ type: 'postgres', url: url.href, entities: [Order] }).initialize();
    return startOutboxApp({ database, dataSource, outbox: { migrate: 'verify', ...outbox } });
  };

  it('can emit and dispatch by polling without privileges on the tables of the relay', async () => {
    await database.query(
      `grant select, insert, update, delete on outbox_event, outbox_delivery, outbox_aggregate, outbox_destination,
         outbox_lane, outbox_schema_version to ${role}`,
    );
    await database.query(`grant insert on outbox_delivery_archive to ${role}`);
    await database.query(`grant usage on sequence outbox_delivery_id_seq, outbox_delivery_token to ${role}`);
    app = await start({});
    await emit(app);
    await hasQueued(app, 1);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
  });

  it('falls back to polling without REPLICATION, and the reason is logged', async () => {
    await database.query(`grant select, update on outbox_delivery_relay to ${role}`);
    const lines = captureLog('warn', 'error');
    app = await start({ relay: 'wal' });
    await saying(lines, POLLED);
    expect(lines.join('\n')).toContain('the role lacks the replication privilege: run `alter role … replication`');
    await emit(app, 2);
    await hasQueued(app, 1);
    await app.dispatcher.drain();
  });

  it('gets the SQL for the table owner in the log if it cannot create the publication', async () => {
    await database.query(`alter role ${role} replication`);
    const lines = captureLog('warn', 'error');
    app = await start({ relay: 'wal' });
    await saying(lines, 'could not be created');
    expect(lines.join('\n')).toContain('run as the owner: drop publication if exists');
  });

  it('can read the WAL with REPLICATION and the table privileges, after another role has switched the relay', async () => {
    const owner = await startOutboxApp({ database });
    const [reader] = await Promise.all([
      start({ relay: 'wal' }),
      owner.module.get(RelayService).switchTo('wal', CHANGE),
    ]);
    app = reader;
    await isReading(app);
    await emit(app, 3);
    await hasQueued(app, 1);
    await owner.module.get(RelayService).switchTo('poll', CHANGE);
    await owner.close();
    await app.dispatcher.drain();
  });

  it('can switch the relay with REPLICATION, an existing publication, and write access to the mode and the audit log', async () => {
    const { slot } = await named(database);
    await database
      .query(
        `create publication "${slot}" for table outbox_event with (publish = 'insert', publish_via_partition_root = true)`,
      )
      .catch(() => undefined); // the switch before has made it
    await database.query(`grant update on sequence outbox_delivery_relay_mode to ${role}`);
    await database.query(`grant select, insert on outbox_delivery_operation to ${role}`);
    await database.query(`grant select on outbox_event_status to ${role}`);
    await database.query(`grant usage on sequence outbox_delivery_operation_id_seq to ${role}`);
    app = await start({ relay: 'wal' });
    const relay = app.module.get(RelayService);
    expect(await relay.switchTo('wal', CHANGE)).toMatchObject({ to: 'wal', reader: expect.any(String) });
    await emit(app, 4);
    await hasQueued(app, 1);
    expect(await relay.switchTo('poll', CHANGE)).toMatchObject({ to: 'poll', queued: 0 });
  });
});

describe.skipIf(mayLackPgBouncer)('behind PgBouncer', () => {
  it('reading the WAL fails with an error that names "wal.connection", and works with that option', async () => {
    const database = await createTestDatabase();
    const bouncer = await startPgBouncer(database.url, DOCUMENTED ?? '');
    const through: OutboxAppOptions = { database: { ...database, url: bouncer.through(database.url) } };
    const lines = captureLog('warn', 'error');
    const app = await startOutboxApp({ ...through, outbox: { relay: 'wal' } });
    await saying(lines, 'Set \\"wal.connection\\" to a direct PostgreSQL URL');
    await app.module.close();
    const reading = await startOutboxApp({ ...through, outbox: { relay: 'wal', wal: { connection: database.url } } });
    await isReading(reading);
    await emit(reading);
    await hasQueued(reading, 1);
    await reading.module.close();
    await bouncer.close();
    await closeWalApp({ ...reading, database });
  });
});

async function named(database: TestDatabase): Promise<{ slot: string }> {
  const [row] = await database.query<{ slot: string }>(
    `select 'outbox_' || left(encode(sha256(convert_to(current_database() || '."public"."outbox_event"', 'UTF8')), 'hex'), 16) as slot`,
  );
  return row ?? { slot: '' };
}
