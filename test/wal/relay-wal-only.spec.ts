import { randomUUID } from 'node:crypto';
import { RelayService, ReplayService } from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { RelaySlots } from '../../libs/outbox/src/wal/control/relay-slots.js';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { serverVersion } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, noted, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { skipLoudly } from '../support/skip-loudly.js';
import {
  closeWalApp,
  hasQueued,
  isReading,
  queuedSteps,
  relayRow,
  startWalApp,
  storeWalOnly,
} from '../support/wal-app.js';

const CHANGE = { by: 'test', reason: 'to see it' };

/** Of the table, beside what the reader has stored. */
const logged = async ({ database }: OutboxApp): Promise<number> => {
  const [row] = await database.query<{ count: number }>('select count(*)::int as count from outbox_event');
  return row?.count ?? -1;
};

describe('events in wal-only mode', () => {
  let app: OutboxApp;
  let relay: RelayService;
  beforeAll(async () => {
    app = await startWalApp();
    relay = app.module.get(RelayService);
  });
  beforeEach(async () => {
    await relay.switchTo('wal', CHANGE);
    await storeWalOnly(app);
    await app.database.query('truncate outbox_event, outbox_delivery, outbox_aggregate');
    app.memory.clear();
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => closeWalApp(app));

  const emit = (...events: object[]): Promise<string[]> =>
    app.dataSource.transaction((manager) => app.outbox.emit(manager, events));

  it('write no row in the transaction that emits them, and are stored, queued and delivered unchanged', async () => {
    const event = { ...step('äöü \u{1F980} "quoted"', 7), note: 'n'.repeat(1_000_000), nothing: null };
    const headers = { 'x-trace': 'ä', other: '"' };
    const ids = await app.dataSource.transaction(async (manager) => {
      const emitted = await app.outbox.emit(manager, Object.assign(step('', 0), event), { headers });
      const [row] = await manager.query(
        `select (select count(*) from outbox_event)::int as events, (select count(*) from outbox_delivery)::int as deliveries,
           (select count(*) from outbox_aggregate)::int as counters`,
      );
      expect(row).toEqual({ events: 0, deliveries: 0, counters: 0 });
      return emitted;
    });
    await hasQueued(app, 1);
    await app.dispatcher.drain();
    const [received] = app.memory.received;
    expect(received?.envelope).toMatchObject({ id: ids[0], type: 'order.step', payload: event, sequence: 1n });
    expect(received?.envelope.headers).toMatchObject(headers);
  });

  it('are discarded when their transaction or savepoint is rolled back', async () => {
    const failing = app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('rolled back', 1));
      throw new Error('no');
    });
    await expect(failing).rejects.toThrow('no');
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('kept', 1));
      await manager
        .transaction(async (inner) => {
          await app.outbox.emit(inner, step('kept', 2));
          throw new Error('only this');
        })
        .catch(() => undefined);
      await app.outbox.emit(manager, step('kept', 3));
    });
    await hasQueued(app, 2);
    expect(await queuedSteps(app)).toEqual([
      { orderId: 'kept', step: 1, sequence: 1 },
      { orderId: 'kept', step: 3, sequence: 2 },
    ]);
  });

  it('are numbered and queued in the order of their commits', async () => {
    const ids = [randomUUID(), randomUUID()];
    await Promise.all(
      Array.from({ length: 40 }, (_, number) => emit(step(ids[number % 2] ?? '', number), noted(randomUUID()))),
    );
    await hasQueued(app, 80);
    const queued = await queuedSteps(app);
    for (const id of ids) {
      const sequences = queued.filter(({ orderId }) => orderId === id).map(({ sequence }) => sequence);
      expect(sequences).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
    }
  });

  it('are replayed by sequence when their transactions committed in reverse order', async () => {
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('a', 2));
      await emit(step('a', 1));
    });
    await hasQueued(app, 2);
    await app.dispatcher.drain();
    await app.module.get(ReplayService).replay({ aggregateId: 'a' }, CHANGE);
    expect((await queuedSteps(app)).map(({ sequence }) => sequence)).toEqual([1, 2]);
  });

  it('have created_at in sequence order, even if their transactions committed in the reverse order of the emits', async () => {
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('a', 2));
      await emit(step('a', 1));
      await hasQueued(app, 1);
    });
    await hasQueued(app, 2);
    const inTimeOrder = 'select sequence::int from outbox_event order by created_at, sequence';
    expect(await app.database.query(inTimeOrder)).toEqual([{ sequence: 1 }, { sequence: 2 }]);
  });

  it('are stored once each, even if the reader stops in the middle of a transaction with 2,000 events', async () => {
    let batches = 0;
    const original = PostgresReaderStore.prototype.queue;
    vi.spyOn(PostgresReaderStore.prototype, 'queue').mockImplementation(async function (
      this: PostgresReaderStore,
      ...args
    ) {
      const answer = await original.apply(this, args);
      if (args[1].messages.length > 0) batches += 1;
      // The commit succeeded, but its response was lost.
      if (batches === 2) throw new Error('connection lost');
      return answer;
    });
    await emit(...Array.from({ length: 2000 }, (_, number) => step('large', number)));
    await hasQueued(app, 2000);
    expect(batches).toBeGreaterThan(3);
    expect((await queuedSteps(app)).map(({ step, sequence }) => [step, sequence])).toEqual(
      Array.from({ length: 2000 }, (_, index) => [index, index + 1]),
    );
  });

  it.each(['wal', 'poll'] as const)(
    'are not lost, duplicated or reordered by a concurrent switch to %s',
    async (to) => {
      let isStopped = false;
      let emitted = 0;
      const one = async (aggregate: string): Promise<void> => {
        while (!isStopped) {
          await emit(step(aggregate, emitted));
          emitted += 1;
        }
      };
      const emitters = Promise.all(['a', 'b', 'c', 'c'].map(one));
      await expect.poll(() => emitted).toBeGreaterThan(20);
      expect(await relay.switchTo(to, CHANGE)).toMatchObject({ to, isChanged: true, queued: 0 });
      const atSwitch = emitted;
      await expect.poll(() => emitted).toBeGreaterThan(atSwitch + 20);
      isStopped = true;
      await emitters;
      await eventually(async () => expect((await queuedSteps(app)).length).toBe(emitted));
      const queued = await queuedSteps(app);
      for (const id of ['a', 'b', 'c']) {
        const sequences = queued.filter(({ orderId }) => orderId === id).map(({ sequence }) => sequence);
        expect(sequences).toEqual(sequences.map((_, index) => index + 1));
      }
    },
  );

  it('are skipped and recorded in the audit log if they are unreadable, and later events are read', async () => {
    const prefix = '"public"."outbox_event" event';
    await app.database.query('select pg_logical_emit_message(true, $1, $2)', [prefix, '{"format":1,"id":"no']);
    await app.database.query('select pg_logical_emit_message(true, $1, $2)', [prefix, '{"format":99}']);
    await emit(step('after', 1));
    await hasQueued(app, 1);
    const records = await app.database.query<{ reason: string; content: string }>(
      `select reason, convert_from(decode(details->>'content', 'base64'), 'UTF8') as content
       from outbox_delivery_operation where action = 'relay-event-passed-over' order by id`,
    );
    expect(records).toMatchObject([
      { reason: expect.stringContaining('it is not valid JSON'), content: '{"format":1,"id":"no' },
      { reason: 'it has format 99, this library reads 1', content: '{"format":99}' },
    ]);
  });

  it('do not depend on the publication on PostgreSQL 18 and later', async (context) => {
    // What happens before is in relay-dropped-publication.spec.ts.
    if ((await serverVersion(app.database)) < 18) skipLoudly(context, 'THIS POSTGRESQL IS OLDER THAN 18');
    const { slot } = await relayRow(app);
    await app.database.query(`drop publication "${slot}"`);
    await emit(step('without', 1));
    await hasQueued(app, 1);
    expect(await relay.switchTo('wal', CHANGE)).toMatchObject({ to: 'wal' });
    await emit(step('with', 1));
    await hasQueued(app, 2);
  });

  it('a switch to polling succeeds on an idle database', async () => {
    await emit(step('a', 1));
    await hasQueued(app, 1);
    const position = 'select position::text from outbox_delivery_relay';
    let last: unknown;
    await eventually(
      async () => {
        const before = last;
        last = await app.database.query(position);
        expect(last).toEqual(before);
      },
      { intervalMs: 1500 },
    );
    expect(await relay.switchTo('poll', CHANGE, { catchUpMs: 3000 })).toMatchObject({ to: 'poll', queued: 0 });
  });

  it('a switch to polling is rejected while the reader hangs, and no event is lost', async () => {
    vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });
    await emit(step('a', 1));
    await expect(relay.switchTo('poll', CHANGE, { catchUpMs: 50 })).rejects.toThrow('did not reach the end of the WAL');
    vi.restoreAllMocks();
    await hasQueued(app, 1);
    expect((await relay.status()).relay).toBe('wal-only');
  });
});

describe('a database in wal-only mode', () => {
  // A slot waits for the transactions of other files.
  it('records the WAL range and the time of the loss when its slot is lost', { timeout: 90_000 }, async () => {
    const app = await startOutboxApp();
    let reader = await startWalApp({ database: app.database });
    await storeWalOnly(app);
    await reader.module.close();
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, step('lost', 1)));
    const { slot } = await relayRow(app);
    await app.database.query('select pg_drop_replication_slot($1)', [slot]);
    reader = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await isReading(app);
    expect((await relayRow(app)).mode).toBe(3);
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, step('read', 1)));
    await hasQueued(app, 1);
    expect(await logged(app)).toBe(1);
    const [record] = await app.database.query<{ details: object }>(
      "select details from outbox_delivery_operation where action = 'relay-events-lost'",
    );
    const lsn = expect.stringMatching(/^[0-9A-F]+\/[0-9A-F]+$/);
    expect(record?.details).toMatchObject({ slot, fromPosition: lsn, toPosition: lsn, until: expect.any(String) });
    await reader.module.close();
    await closeWalApp(app);
  });

  it.each(['first', 'second'])(
    'reports a time range that includes the lost event, if the %s attempt replaces the slot',
    { timeout: 90_000 },
    async (attempt) => {
      const app = await startOutboxApp();
      const now = async () => Number((await app.database.query('select now()'))[0]?.now);
      let reader = await startWalApp({ database: app.database });
      const create = vi.spyOn(RelaySlots.prototype, 'create');
      try {
        const relay = reader.module.get(RelayService);
        await storeWalOnly(app);
        const switchedAt = await now();
        await eventually(async () => {
          await emitSteps(app, 'read', 1);
          expect(Number((await relay.status()).readUntil)).toBeGreaterThan(switchedAt);
        });
        await reader.module.close();
        const stoppedAt = await now();
        await emitSteps(app, 'lost', 1);
        const { slot } = await relayRow(app);
        await eventually(() => app.database.query('select pg_drop_replication_slot($1)', [slot]));
        if (attempt === 'second') {
          create.mockRejectedValueOnce(new Error('no free slot'));
          await expect(app.module.get(RelayService).switchTo('wal', CHANGE)).rejects.toThrow('no free slot');
        }
        reader = await startWalApp({ database: app.database });
        const [record] = await app.database.query<{ since: string }>(
          "select details ->> 'since' as since from outbox_delivery_operation where action = 'relay-events-lost'",
        );
        const since = Date.parse(String(record?.since));
        expect(since).toBeLessThanOrEqual(stoppedAt);
        // The transactions of other files can make the first attempt fail too.
        if (create.mock.calls.length === 1) expect(since).toBeGreaterThan(switchedAt);
      } finally {
        create.mockRestore();
        await reader.module.close();
        await closeWalApp(app);
      }
    },
  );

  it.each(['missing', 'ahead of the tables'])(
    'writes events as rows while the slot is %s, and loses none',
    { timeout: 90_000 },
    async (fault) => {
      const app = await startOutboxApp();
      let reader = await startWalApp({ database: app.database });
      try {
        await storeWalOnly(app);
        await emitSteps(app, 'a', 1);
        await hasQueued(app, 1);
        await reader.module.close();
        const { slot } = await relayRow(app);
        await eventually(() => app.database.query('select pg_drop_replication_slot($1)', [slot]));
        if (fault !== 'missing')
          await app.database.query("select pg_create_logical_replication_slot($1, 'pgoutput')", [slot]);
        for (let number = 2; number <= 11; number += 1) await emitSteps(app, 'a', number);
        reader = await startWalApp({ database: app.database });
        await emitSteps(app, 'a', 12);
        await hasQueued(app, 12);
        const inOrder = Array.from({ length: 12 }, (_, index) => ({ step: index + 1, sequence: index + 1 }));
        expect(await queuedSteps(app)).toMatchObject(inOrder);
        expect(await app.database.query('select from outbox_event where wal_xid is not null')).toHaveLength(10);
      } finally {
        await reader.module.close();
        await closeWalApp(app);
      }
    },
  );
});
