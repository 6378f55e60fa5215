import { randomUUID } from 'node:crypto';
import {
  ConfigurationError,
  EmitsEvent,
  outsideTransaction,
  RelayService,
  ReplayService,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { RelaySlots } from '../../libs/outbox/src/wal/control/relay-slots.js';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { eventually } from '../support/eventually.js';
import { noted, Order, OrderStep, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import {
  closeWalApp,
  hasQueued,
  isReading,
  queuedSteps,
  relayRow,
  sendSteps,
  startWalApp,
  storeWalOnly,
} from '../support/wal-app.js';

const CHANGE = { by: 'test', reason: 'to see it' };

/** Of the table, beside what the reader has stored. */
const logged = async ({ database }: OutboxApp): Promise<number> => {
  const [row] = await database.query<{ count: number }>('select count(*)::int as count from outbox_event');
  return row?.count ?? -1;
};

describe('messages in wal-only mode', () => {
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

  const send = (aggregate: string, ...numbers: number[]): Promise<void> =>
    sendSteps(app.dataSource, aggregate, ...numbers);

  it('are not written by an emit, which queues its events in its own transaction', async () => {
    await app.outbox.transaction(async (manager) => {
      await app.outbox.emit(noted(randomUUID()));
      await app.outbox.emit([noted(randomUUID()), noted(randomUUID())]);
      await app.outbox.emit(noted(randomUUID()), { dedupeKey: 'k' });
      expect(await manager.query('select from outbox_delivery')).toHaveLength(4);
    });
    await send('a', 1);
    await hasQueued(app, 5);
    expect(await app.database.query('select from outbox_event where wal_xid is not null')).toEqual([]);
  });

  it('are numbered and queued in the order of their commits', async () => {
    const ids = [randomUUID(), randomUUID()];
    await Promise.all(Array.from({ length: 40 }, (_, number) => send(ids[number % 2] ?? '', number)));
    await hasQueued(app, 40);
    const queued = await queuedSteps(app);
    for (const id of ids) {
      const sequences = queued.filter(({ orderId }) => orderId === id).map(({ sequence }) => sequence);
      expect(sequences).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
    }
  });

  it('are replayed by sequence when their transactions committed in reverse order', async () => {
    await app.dataSource.transaction(async (manager) => {
      await sendSteps(manager, 'a', 2);
      await send('a', 1);
    });
    await hasQueued(app, 2);
    await app.dispatcher.drain();
    await app.module.get(ReplayService).replay({ aggregateId: 'a' }, CHANGE);
    expect((await queuedSteps(app)).map(({ sequence }) => sequence)).toEqual([1, 2]);
  });

  it('have created_at in sequence order, even if their transactions committed in the reverse order of the emits', async () => {
    await app.dataSource.transaction(async (manager) => {
      await sendSteps(manager, 'a', 2);
      await send('a', 1);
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
    await send('large', ...Array.from({ length: 2000 }, (_, number) => number));
    await hasQueued(app, 2000);
    expect(batches).toBeGreaterThan(3);
    expect((await queuedSteps(app)).map(({ step, sequence }) => [step, sequence])).toEqual(
      Array.from({ length: 2000 }, (_, index) => [index, index + 1]),
    );
  });

  it.each(['wal', 'poll'] as const)('an emit that commits after a switch to %s is queued once', async (to) => {
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, noted(randomUUID()));
      await outsideTransaction(() => relay.switchTo(to, CHANGE));
    });
    await app.outbox.transaction(() => app.outbox.emit(step('a', 1)));
    await hasQueued(app, 2);
  });

  it('are skipped and recorded in the audit log if they are unreadable, and later events are read', async () => {
    const prefix = '"public"."outbox_event" event';
    await app.database.query('select pg_logical_emit_message(true, $1, $2)', [prefix, '{"format":1,"id":"no']);
    await app.database.query('select pg_logical_emit_message(true, $1, $2)', [prefix, '{"format":99}']);
    await send('after', 1);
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

  it('a switch to polling succeeds on an idle database', async () => {
    await send('a', 1);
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
    await send('a', 1);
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
    await app.dataSource.transaction((manager) => sendSteps(manager, 'lost', 1));
    const { slot } = await relayRow(app);
    await app.database.query('select pg_drop_replication_slot($1)', [slot]);
    reader = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await isReading(app);
    expect((await relayRow(app)).mode).toBe(3);
    await app.dataSource.transaction((manager) => sendSteps(manager, 'read', 1));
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
          await sendSteps(app.dataSource, 'read', 1);
          expect(Number((await relay.status()).readUntil)).toBeGreaterThan(switchedAt);
        });
        await reader.module.close();
        const stoppedAt = await now();
        await sendSteps(app.dataSource, 'lost', 1);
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
    'loses no row while the slot is %s',
    { timeout: 90_000 },
    async (fault) => {
      const app = await startOutboxApp();
      let reader = await startWalApp({ database: app.database });
      try {
        await storeWalOnly(app);
        await reader.module.close();
        const { slot } = await relayRow(app);
        await eventually(() => app.database.query('select pg_drop_replication_slot($1)', [slot]));
        if (fault !== 'missing')
          await app.database.query("select pg_create_logical_replication_slot($1, 'pgoutput')", [slot]);
        await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
        reader = await startWalApp({ database: app.database });
        await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
        await hasQueued(app, 2);
      } finally {
        await reader.module.close();
        await closeWalApp(app);
      }
    },
  );
});

describe('an ordered event in wal-only mode', () => {
  class Steps {
    constructor(readonly dataSource: DataSource) {}

    @EmitsEvent(OrderStep, (order: Order) => ({ orderId: order.id, step: 1 }))
    place(): Promise<Order> {
      return this.dataSource.getRepository(Order).save({ id: randomUUID(), amountCents: 1 });
    }
  }

  let app: OutboxApp;
  beforeAll(async () => {
    const steps = {
      provide: Steps,
      useFactory: (dataSource: DataSource) => new Steps(dataSource),
      inject: [DataSource],
    };
    app = await startOutboxApp({ providers: [steps] });
    await storeWalOnly(app);
    return () => app.close();
  });

  async function expectNothingStored(): Promise<void> {
    for (const table of ['orders', 'outbox_event', 'outbox_aggregate', 'outbox_event_dedupe'])
      expect(await app.database.query(`select from ${table}`)).toEqual([]);
  }

  it.each([{}, { dedupeKey: 'k' }])('is refused with the command to run, with the options %j', async (options) => {
    const emitting = app.dataSource.transaction(async (manager) => {
      await manager.insert(Order, { id: randomUUID(), amountCents: 1 });
      await app.outbox.emit(manager, [noted(randomUUID()), step('a', 1)], options);
    });
    await expect(emitting).rejects.toThrow(ConfigurationError);
    await expect(emitting).rejects.toThrow(/Nothing was stored.*`outbox relay switch poll --reason durability`/);
    await expectNothingStored();
  });

  it('rolls back a method with @EmitsEvent', async () => {
    await expect(app.module.get(Steps).place()).rejects.toThrow(ConfigurationError);
    await expectNothingStored();
  });

  it('keeps its transaction from committing if the error is caught', async () => {
    const emitting = app.dataSource.transaction(async (manager) => {
      await manager.insert(Order, { id: randomUUID(), amountCents: 1 });
      await app.outbox.emit(manager, step('a', 1)).catch(() => undefined);
    });
    await expect(emitting).rejects.toThrow(TransactionNotCommittedError);
    await expectNothingStored();
  });
});
