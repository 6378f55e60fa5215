import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { RelayService } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { captureLog } from '../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { hasQueued, isReading, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

// A server of its own, because commits of everybody wait here, and its slots are taken away.
describe('the WAL reader', () => {
  let server: EmbeddedPostgres;
  let database: TestDatabase;
  let app: OutboxApp;
  let reader: OutboxApp;
  beforeAll(async () => {
    server = await startEmbeddedPostgres({ settings: { min_wal_size: '32MB', max_wal_size: '48MB' } });
    database = await createTestDatabase(server.url);
    app = await startOutboxApp({ database, outbox: { migrate: 'auto' } });
    reader = await startWalApp({ database });
  }, 90_000);
  beforeEach(() => database.query('truncate outbox_event, outbox_delivery, outbox_aggregate'));
  afterEach(() => vi.restoreAllMocks());
  afterAll(async () => {
    await reader.module.close();
    await app.module.close();
    await database.query('select pg_drop_replication_slot(slot_name) from pg_replication_slots');
    await database.drop();
    await server.stop();
  });

  const emit = (...steps: number[]): Promise<unknown> => emitSteps(app, 'a', ...steps);
  const events = async (): Promise<number> => (await database.query('select from outbox_event')).length;

  /** Changes a setting of the whole server, on a connection whose own commits do not wait for a standby. */
  async function set(setting: string): Promise<void> {
    const admin = new pg.Client({ connectionString: server.url });
    await admin.connect();
    try {
      await admin.query('set synchronous_commit = local');
      await admin.query(`alter system ${setting}`);
      await admin.query('select pg_reload_conf()');
    } finally {
      await admin.end();
    }
  }
  const commitsWait = (): Promise<unknown> =>
    eventually(async () =>
      expect(await database.query('show synchronous_standby_names')).toEqual([{ synchronous_standby_names: 'nobody' }]),
    );

  it('does not queue an event while its commit waits for a synchronous standby, and queues it once afterwards', async () => {
    const asked: string[] = [];
    const original = PostgresReaderStore.prototype.queue;
    vi.spyOn(PostgresReaderStore.prototype, 'queue').mockImplementation(async function (
      this: PostgresReaderStore,
      ...args
    ) {
      const answer = await original.apply(this, args);
      if (args[1].events.length > 0) asked.push(answer.kind);
      return answer;
    });
    await set("set synchronous_standby_names = 'nobody'");
    await commitsWait();
    let isDone = false;
    const waiting = emit(1, 2).then(() => {
      isDone = true;
    });
    await eventually(async () => expect(asked.filter((kind) => kind === 'not visible yet').length).toBeGreaterThan(1));
    expect([isDone, await events()]).toEqual([false, 0]);
    await set('reset synchronous_standby_names');
    await waiting;
    await hasQueued(app, 2);
    await emit(3);
    await hasQueued(app, 3);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 2, 3]);
  });

  it('queues an event once if the previous reader stopped while waiting for the commit to become visible', async () => {
    await set("set synchronous_standby_names = 'nobody'");
    await commitsWait();
    const waiting = emit(1);
    await eventually(async () =>
      expect(
        await database.query(
          "select from pg_stat_activity where wait_event = 'SyncRep' and datname = current_database()",
        ),
      ).not.toEqual([]),
    );
    await database.query('select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = $1', [
      (await relayRow(app)).slot,
    ]);
    await set('reset synchronous_standby_names');
    await waiting;
    await isReading(app);
    await emit(2);
    await hasQueued(app, 2);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 2]);
  });

  it('reports an event that was deleted from the event log, and reads the later events', async () => {
    const lines = captureLog('error');
    await reader.module.close();
    await emit(1, 2);
    const [gone] = await database.query("delete from outbox_event where payload->>'step' = '1' returning id");
    await emit(3);
    reader = await startWalApp({ database });
    await hasQueued(app, 2);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([2, 3]);
    expect(lines.join('\n')).toContain(
      `events were deleted from the event log before they were read ids="${gone?.id}"`,
    );
  });

  it('replaces a slot that exceeded max_slot_wal_keep_size, and loses no event', async () => {
    await reader.module.close();
    await emit(1, 2);
    await set("set max_slot_wal_keep_size = '1MB'");
    await eventually(
      async () => {
        await database.query("select pg_logical_emit_message(false, 'filler', repeat('x', 4000000))");
        await database.query('select pg_switch_wal()');
        await database.query('checkpoint');
        expect((await app.module.get(RelayService).status()).lost).toBe('the server has removed the WAL that it needs');
      },
      { timeoutMs: 30_000 },
    );
    await emit(3);
    reader = await startWalApp({ database });
    await emit(4);
    await hasQueued(app, 4);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 2, 3, 4]);
    await set('reset max_slot_wal_keep_size');
  });
});
