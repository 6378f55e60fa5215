import { RelayNotChangedError, RelayService } from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { PostgresRelayControl } from '../../libs/outbox/src/wal/control/postgres-relay-control.js';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { tableNames } from '../support/outbox-queue.js';
import { closeWalApp, hasQueued, isReading, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

const CHANGE = { by: 'test', reason: 'to see it' };

describe('a switch of the relay, while events are emitted', { timeout: 90_000 }, () => {
  let app: OutboxApp;
  let relay: RelayService;
  beforeAll(async () => {
    app = await startWalApp();
    relay = app.module.get(RelayService);
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await relay.switchTo('wal', CHANGE);
    await app.database.query('truncate outbox_event, outbox_delivery, outbox_aggregate');
  });
  afterAll(() => closeWalApp(app));

  /** Emits to a few aggregates until told to stop; returns how many events were committed. */
  function emitAllTheTime(): { stop(): Promise<number> } {
    let isStopped = false;
    let emitted = 0;
    const one = async (aggregate: string): Promise<void> => {
      while (!isStopped) {
        await app.dataSource.transaction((manager) => app.outbox.emit(manager, step(aggregate, emitted)));
        emitted += 1;
      }
    };
    const emitters = Promise.all(['a', 'b', 'c', 'c'].map(one));
    return {
      async stop() {
        isStopped = true;
        await emitters;
        return emitted;
      },
    };
  }

  async function expectEachQueuedOnceInOrder(count: number): Promise<void> {
    await eventually(async () => expect((await queuedSteps(app)).length).toBe(count));
    const queued = await queuedSteps(app);
    for (const id of ['a', 'b', 'c']) {
      const sequences = queued.filter(({ orderId }) => orderId === id).map(({ sequence }) => sequence);
      expect(sequences).toEqual(sequences.map((_, index) => index + 1));
    }
  }

  it('repeated switches to polling and back do not lose, duplicate or reorder events', async () => {
    const emitters = emitAllTheTime();
    for (let round = 0; round < 3; round += 1) {
      const toPoll = await relay.switchTo('poll', CHANGE);
      expect(toPoll).toMatchObject({ from: 'wal', to: 'poll', isChanged: true, queued: 0 });
      expect((await relayRow(app)).slot).toBeNull();
      const toWal = await relay.switchTo('wal', CHANGE);
      expect(toWal).toMatchObject({ from: 'poll', to: 'wal', isChanged: true, reader: expect.any(String) });
    }
    await expectEachQueuedOnceInOrder(await emitters.stop());
  });

  it('reports every committed event as delivered, pending, dead, discarded or unread', async () => {
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, [step('a', 1), step('a', 2), step('b', 1)]));
    await eventually(async () => expect((await queuedSteps(app)).length).toBe(3));
    const { tallies } = await relay.switchTo('poll', CHANGE);
    expect(tallies).toEqual([
      { destination: 'memory', committed: 3, delivered: 0, pending: 3, dead: 0, discarded: 0, unread: 0 },
    ]);
    await app.dispatcher.drain();
    const since = new Date(Date.now() - 60_000);
    const { tallies: later } = await relay.switchTo('poll', CHANGE, { since });
    expect(later).toMatchObject([{ committed: 3, delivered: 3, pending: 0, unread: 0 }]);
  });

  it('a switch to polling queues the events that a stalled reader has not read, once each and in order', async () => {
    vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, [step('a', 1), step('a', 2)]));
    const report = await relay.switchTo('poll', CHANGE, { catchUpMs: 100 });
    expect(report).toMatchObject({ to: 'poll', queued: 2 });
    await expectEachQueuedOnceInOrder(2);
  });

  it('a switch to polling reads the remaining WAL and keeps the slot while unrelated tables are written', async () => {
    // After an event, an idle reader stores its position twice. From then on it only renews its lease.
    const queue = vi.spyOn(PostgresReaderStore.prototype, 'queue');
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, step('a', 1)));
    await hasQueued(app, 1);
    const positionUpdates = (): number => {
      const lastEvent = queue.mock.calls.findLastIndex(([, { events }]) => events.length > 0);
      return queue.mock.settledResults.slice(lastEvent + 1).filter(({ type }) => type === 'fulfilled').length;
    };
    await eventually(() => expect(positionUpdates()).toBeGreaterThanOrEqual(2), { timeoutMs: 45_000 });
    const { epoch } = await relayRow(app);
    await app.database.query(
      'create table other as select g, repeat(md5(g::text), 30) from generate_series(1, 2000) g',
    );
    await relay.switchTo('poll', CHANGE);
    expect(Number((await relayRow(app)).epoch) - Number(epoch), 'the end, and no seizure before').toBe(1);
  });

  it('reading resumes immediately if a switch to polling fails after it stopped waiting for a stalled reader', async () => {
    const hanging = vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    await app.outbox.emit(runner.manager, step('a', 1));
    const refused = relay.switchTo('poll', CHANGE, { catchUpMs: 100, lockTimeoutMs: 50 });
    await expect(refused).rejects.toThrow(RelayNotChangedError);
    await expect(refused).rejects.toThrow('an emitting transaction did not end in time');
    hanging.mockRestore();
    await runner.commitTransaction();
    await runner.release();
    await isReading(app);
    await expectEachQueuedOnceInOrder(1);
  });

  it("abandoning a switch to polling does not release another process's switch", async () => {
    const seized = `update outbox_delivery_relay set epoch = epoch + 1, owner = $1, lease_until = now() + $2::interval`;
    await app.database.query(seized, ['switch to polling', '1 minute']);
    await new PostgresRelayControl(app.dataSource, tableNames).abandonSwitchToPoll();
    expect((await relayRow(app)).owner).toBe('switch to polling');
    await app.database.query(seized, [null, '0']);
    await isReading(app);
  });

  it('switchTo() rejects and changes nothing if an emitting transaction outlasts lockTimeoutMs', async () => {
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    await app.outbox.emit(runner.manager, step('a', 1));
    await expect(relay.switchTo('poll', CHANGE, { lockTimeoutMs: 50 })).rejects.toThrow(
      'an emitting transaction did not end in time',
    );
    await runner.commitTransaction();
    await runner.release();
    await isReading(app);
    await expectEachQueuedOnceInOrder(1);
  });

  it('switchTo() reports when the mode is unchanged, and records a change in the audit log', async () => {
    expect(await relay.switchTo('wal', CHANGE)).toMatchObject({ isChanged: false, to: 'wal' });
    await relay.switchTo('poll', { by: 'mara', reason: 'the server moves' });
    const [last] = await app.database.query(
      'select actor, action, reason from outbox_delivery_operation order by id desc limit 1',
    );
    expect(last).toEqual({ actor: 'mara', action: 'relay-poll', reason: 'the server moves' });
  });

  it('a switch to polling drops the slot, and an application that starts later with relay: "wal" creates no new slot', async () => {
    await relay.switchTo('poll', CHANGE);
    const other = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await other.dataSource.transaction((manager) => other.outbox.emit(manager, step('a', 1)));
    expect((await queuedSteps(app)).length).toBe(1);
    expect(await app.database.query('select from pg_replication_slots where database = current_database()')).toEqual(
      [],
    );
    await other.close();
  });
});

describe('a switch to the WAL', { timeout: 90_000 }, () => {
  it('keeps the order of an aggregate when a transaction from before the switch emits after a newer transaction', async () => {
    const app = await startOutboxApp();
    await (await startWalApp({ database: app.database })).module.close();
    await app.database.query("select setval('outbox_delivery_relay_mode', 1)");
    const first = app.dataSource.createQueryRunner();
    await first.startTransaction();
    await app.outbox.emit(first.manager, step('a', 1));
    const early = app.dataSource.transaction((manager) => app.outbox.emit(manager, [step('a', 2), step('b', 2)]));
    await eventually(async () =>
      expect(
        await app.database.query(
          "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
        ),
      ).toHaveLength(1),
    );
    await app.database.query("select setval('outbox_delivery_relay_mode', 2)");
    await emitSteps(app, 'b', 1);
    await first.commitTransaction();
    await first.release();
    await early;
    const reader = await startWalApp({ database: app.database });
    await hasQueued(app, 4);
    const queued = await queuedSteps(app);
    expect(queued.filter(({ orderId }) => orderId === 'b').map(({ sequence }) => sequence)).toEqual([1, 2]);
    await reader.module.close();
    await closeWalApp(app);
  });

  it('is reverted if no process reads the WAL, and no event is lost', async () => {
    const app = await startOutboxApp();
    const relay = app.module.get(RelayService);
    await expect(relay.switchTo('wal', CHANGE, { readerWithinMs: 300 })).rejects.toThrow('no WAL reader started');
    expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null });
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, step('a', 1)));
    expect((await queuedSteps(app)).length).toBe(1);
    await closeWalApp(app);
  });

  it('fails without a WAL reader and asks for a retry, which succeeds with pausedMs 0 once a reader runs', async () => {
    const app = await startOutboxApp();
    const relay = app.module.get(RelayService);
    const failure = await relay.switchTo('wal', CHANGE, { readerWithinMs: 300 }).catch((error) => error);
    expect.soft(failure.message).toContain('then repeat the switch');
    // A reader asks for the lease after it has decided whether to activate the relay.
    const takeLease = vi.spyOn(PostgresReaderStore.prototype, 'takeLease');
    const reader = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await eventually(() => expect(takeLease).toHaveBeenCalled());
    takeLease.mockRestore();
    expect.soft(await relay.switchTo('wal', CHANGE)).toMatchObject({ from: 'poll', to: 'wal', pausedMs: 0 });
    await reader.module.close();
    await closeWalApp(app);
  });

  it('reports that emits were blocked when it replaces a lost slot', async () => {
    const app = await startOutboxApp();
    const first = await startWalApp({ database: app.database });
    await first.module.close();
    const { slot } = await relayRow(app);
    await eventually(() => app.database.query('select pg_drop_replication_slot($1)', [slot]));
    const relay = app.module.get(RelayService);
    const switched = relay.switchTo('wal', CHANGE);
    const replaced = "select from outbox_delivery_operation where action = 'relay-slot-replaced'";
    await eventually(async () => expect(await app.database.query(replaced)).toHaveLength(1), { timeoutMs: 45_000 });
    const reader = await startWalApp({ database: app.database });
    expect((await switched).pausedMs).toBeGreaterThan(0);
    await reader.module.close();
    await closeWalApp(app);
  });
});
