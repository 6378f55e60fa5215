import { randomUUID } from 'node:crypto';
import { RetentionService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { LocalNotifier } from '../../libs/outbox/src/core/support/background.js';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { eventually } from '../support/eventually.js';
import { noted, type OutboxApp, step } from '../support/outbox-app.js';
import { closeWalApp, hasQueued, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

describe('events that are read from the WAL', () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startWalApp();
  });
  beforeEach(async () => {
    await app.dispatcher.drain();
    app.memory.clear();
    await eventually(async () => {
      await app.module.get(RetentionService).prune({ olderThanMs: 1 });
      expect(await app.database.query('select id from outbox_event')).toEqual([]);
    });
  });
  afterAll(() => closeWalApp(app));

  const emit = (...events: object[]): Promise<string[]> =>
    app.dataSource.transaction((manager) => app.outbox.emit(manager, events));

  const pruneAll = async (): Promise<number> =>
    (await app.module.get(RetentionService).prune({ olderThanMs: 1 })).events;

  it('are queued by the reader and not by their emitter, and are delivered', async () => {
    const id = randomUUID();
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, noted(id));
      const [row] = await manager.query('select count(*)::int as count from outbox_delivery');
      expect(row.count).toBe(0);
    });
    await hasQueued(app, 1);
    await app.dispatcher.drain();
    expect(app.memory.received.map(({ envelope }) => envelope.payload)).toMatchObject([{ orderId: id }]);
  });

  it('cause no wake-up until the reader has queued them', async () => {
    const waking = vi.spyOn(LocalNotifier.prototype, 'announce');
    const reading = vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });
    await emit(noted(randomUUID()), step('one', 1));
    await eventually(() => expect(reading.mock.calls.some(([, { events }]) => events.length > 0)).toBe(true));
    expect(waking).not.toHaveBeenCalled();
    reading.mockRestore();
    await eventually(() => expect(waking).toHaveBeenCalledWith('memory'));
    waking.mockRestore();
  });

  it('are discarded when their transaction is rolled back', async () => {
    const failing = app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('rolled back', 1));
      throw new Error('no');
    });
    await expect(failing).rejects.toThrow('no');
    await emit(step('committed', 1));
    await hasQueued(app, 1);
    expect(await queuedSteps(app)).toMatchObject([{ orderId: 'committed' }]);
  });

  it('keep the order of an aggregate when its transactions overlap', async () => {
    const ids = [randomUUID(), randomUUID()];
    await Promise.all(Array.from({ length: 40 }, (_, number) => emit(step(ids[number % 2] ?? '', number))));
    await hasQueued(app, 40);
    const queued = await queuedSteps(app);
    for (const id of ids) {
      const sequences = queued.filter(({ orderId }) => orderId === id).map(({ sequence }) => sequence);
      expect(sequences).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
    }
  });

  it('belong to the outer transaction if they are emitted in a nested transaction', async () => {
    await app.dataSource.transaction(async (manager) => {
      await manager.transaction((inner) => app.outbox.emit(inner, step('nested', 1)));
      await manager
        .transaction(async (inner) => {
          await app.outbox.emit(inner, step('nested', 2));
          throw new Error('only this');
        })
        .catch(() => undefined);
      await app.outbox.emit(manager, step('nested', 3));
    });
    await hasQueued(app, 2);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 3]);
  });

  it('are queued once each, even if the reader stops in the middle of a transaction with 2,000 events', async () => {
    let batches = 0;
    const original = PostgresReaderStore.prototype.queue;
    const broken = vi.spyOn(PostgresReaderStore.prototype, 'queue').mockImplementation(async function (
      this: PostgresReaderStore,
      ...args
    ) {
      const answer = await original.apply(this, args);
      if (args[1].events.length > 0) batches += 1;
      // The commit succeeded, but its response was lost.
      if (batches === 2) throw new Error('connection lost');
      return answer;
    });
    await emit(...Array.from({ length: 2000 }, (_, number) => step('large', number)));
    await hasQueued(app, 2000);
    broken.mockRestore();
    expect(batches).toBeGreaterThan(3);
    expect((await queuedSteps(app)).map(({ sequence }) => sequence)).toEqual(
      Array.from({ length: 2000 }, (_, index) => index + 1),
    );
  });

  it('are not pruned from the event log while they are unread, whatever their age', async () => {
    const held = vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });
    await emit(noted(randomUUID()));
    expect(await pruneAll()).toBe(0);
    expect(
      await app.database.query("select count(*)::int as count from outbox_event_status where state = 'unread'"),
    ).toEqual([{ count: 1 }]);
    held.mockRestore();
    await hasQueued(app, 1);
    await app.dispatcher.drain();
    await eventually(async () => expect(await pruneAll()).toBe(1));
  });

  it('are not queued again if an older library version queued them in emit()', async () => {
    await app.database.query(`with e as (
      insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
      values (gen_random_uuid(), 'order', 'old', 'order.noted', '{"orderId":"old"}', '{memory}') returning id)
      insert into outbox_delivery (event_id, destination, payload_bytes) select id, 'memory', 1 from e`);
    await emit(step('new', 1));
    await hasQueued(app, 2);
  });

  it('the slot does not retain WAL while only unrelated tables are written', async () => {
    const confirmed = async (): Promise<string> => {
      const [row] = await app.database.query<{ lsn: string }>(
        `select confirmed_flush_lsn::text as lsn from pg_replication_slots where slot_name = $1`,
        [(await relayRow(app)).slot],
      );
      return row?.lsn ?? '';
    };
    await app.database.query('create table if not exists busy (id int)');
    await app.database.query('insert into busy select generate_series(1, 1000)');
    const [row] = await app.database.query<{ lsn: string }>('select pg_current_wal_insert_lsn()::text as lsn');
    await eventually(
      async () => {
        const [later] = await app.database.query<{ is_past: boolean }>('select $1::pg_lsn >= $2::pg_lsn as is_past', [
          await confirmed(),
          row?.lsn,
        ]);
        expect(later?.is_past).toBe(true);
      },
      { timeoutMs: 25_000 },
    );
  });

  it('are read by another process after the reader loses its connection', async () => {
    await app.database.query(`select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = $1`, [
      (await relayRow(app)).slot,
    ]);
    await emit(step('after the cut', 1));
    await hasQueued(app, 1);
  });
});
