import { RelayService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { changed, OrderChanged } from '../core/dispatch/default-order/order-app.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { closeWalApp, hasQueued, isReading, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

const CHANGE = { by: 'test', reason: 'to see it' };

describe('recovery of the replication slot', { timeout: 90_000 }, () => {
  let app: OutboxApp;
  let reader: OutboxApp;
  beforeEach(async () => {
    // Emits, and is left when the reader ends.
    app = await startOutboxApp({ events: [OrderChanged] });
    reader = await startWalApp({ database: app.database });
  });
  afterEach(async () => {
    await reader.module.close();
    await closeWalApp(app);
  });

  const emit = (aggregate: string, ...steps: number[]): Promise<unknown> => emitSteps(app, aggregate, ...steps);

  async function dropSlot(): Promise<void> {
    const { slot } = await relayRow(app);
    await app.database.query('select pg_drop_replication_slot($1)', [slot]);
  }

  it('after the slot is lost, events without a sequence are queued in the order of their emits', async () => {
    const emitChanged = (number: number) => app.outbox.transaction(() => app.outbox.emit(changed('a', number)));
    await reader.module.close();
    await emitChanged(1);
    await emit('a', 2);
    await emitChanged(3);
    await dropSlot();
    reader = await startWalApp({ database: app.database });
    await hasQueued(app, 3);
    await emitChanged(4);
    await hasQueued(app, 4);
    expect((await queuedSteps(app)).map(({ step }) => step)).toEqual([1, 2, 3, 4]);
    expect(await app.database.query('select from outbox_delivery where ordering_key is null')).toEqual([]);
  });

  it('after the slot is lost, unread events are queued from the event log in order, and reading resumes', async () => {
    await emit('a', 1, 2);
    await hasQueued(app, 2);
    await reader.module.close();
    await emit('a', 3, 4);
    await emit('b', 1);
    await dropSlot();
    await emit('b', 2);
    reader = await startWalApp({ database: app.database });
    await hasQueued(app, 6);
    await emit('a', 5);
    await hasQueued(app, 7);
    const queued = await queuedSteps(app);
    expect(queued.filter(({ orderId }) => orderId === 'a').map(({ step }) => step)).toEqual([1, 2, 3, 4, 5]);
    expect(queued.filter(({ orderId }) => orderId === 'b').map(({ step }) => step)).toEqual([1, 2]);
    const [operation] = await app.database.query(
      "select actor, action, affected from outbox_delivery_operation where action = 'relay-slot-replaced'",
    );
    expect(operation).toMatchObject({ actor: 'the relay', affected: 4 });
  });

  it('the slot is replaced after a restore on another server, and events emitted on either server are delivered', async () => {
    await emit('a', 1);
    await hasQueued(app, 1);
    await reader.module.close();
    await emit('a', 2);
    await dropSlot();
    // The other server has begun to count anew: its positions and transactions are lower than those that the tables know.
    await app.database.query(
      `update outbox_delivery_relay set system_id = '1', position = 'FFFFFF/0', horizon = '900000000:900000000:', next_lsn = 'FFFFFF/0'`,
    );
    await app.database.query("update outbox_event set wal_xid = '900000001' where payload->>'step' = '2'");
    await emit('a', 3);
    reader = await startWalApp({ database: app.database });
    await emit('a', 4);
    await hasQueued(app, 4);
    expect((await queuedSteps(app)).map(({ step }) => step)).toEqual([1, 2, 3, 4]);
  });

  it('a slot that is ahead of the tables, as after a failover to a lagging standby, counts as lost, and the skipped events are queued', async () => {
    await emit('a', 1);
    await hasQueued(app, 1);
    const [before] = await app.database.query(
      'select position::text, horizon::text, horizon_at::text from outbox_delivery_relay',
    );
    await emit('a', 2);
    await hasQueued(app, 2);
    await eventually(async () =>
      expect(
        await app.database.query(
          'select from pg_replication_slots s join outbox_delivery_relay r on r.slot = s.slot_name where s.confirmed_flush_lsn > $1',
          [before?.position],
        ),
      ).toHaveLength(1),
    );
    await reader.module.close();
    // What the standby did not get: the commit that queued the second event.
    await app.database.query(
      "delete from outbox_delivery where event_id = (select id from outbox_event where payload->>'step' = '2')",
    );
    await app.database.query(
      `update outbox_delivery_relay set position = $1, horizon = $2, horizon_at = $3, next_horizon = null, next_horizon_at = null, next_lsn = null`,
      [before?.position, before?.horizon, before?.horizon_at],
    );
    reader = await startWalApp({ database: app.database });
    await emit('a', 3);
    await hasQueued(app, 3);
    expect((await queuedSteps(app)).map(({ step }) => step)).toEqual([1, 2, 3]);
  });

  it('a slot that retains too much WAL is dropped, unread events are queued from the event log, and the relay switches to polling', async () => {
    await reader.module.close();
    await emit('a', 1);
    await app.database.query('create table busy as select generate_series(1, 20000) as id');
    reader = await startOutboxApp({
      database: app.database,
      outbox: { relay: 'wal', wal: { warnRetainedBytes: 1, giveUpRetainedBytes: 100_000 } },
    });
    await eventually(async () => expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null }));
    await emit('a', 2);
    await hasQueued(app, 2);
    expect((await queuedSteps(app)).map(({ step }) => step)).toEqual([1, 2]);
    expect(await app.database.query('select from pg_replication_slots where database = current_database()')).toEqual(
      [],
    );
    expect((await app.module.get(RelayService).status()).relay).toBe('poll');
  });

  it('reading resumes from the intact slot after a switch to polling crashed before its commit', async () => {
    await reader.module.close();
    await emit('a', 1);
    // Emitters were told, and the rest was rolled back.
    await app.database.query("select setval('outbox_delivery_relay_mode', 1)");
    const switched = app.module.get(RelayService).switchTo('wal', CHANGE);
    reader = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await switched;
    await hasQueued(app, 1);
    await emit('a', 2);
    await hasQueued(app, 2);
  });

  it('a switch to the WAL reuses the slot of an interrupted switch', async () => {
    const relay = app.module.get(RelayService);
    await relay.switchTo('poll', CHANGE);
    const { slot } = await beginAndDie(app);
    await relay.switchTo('wal', CHANGE);
    await isReading(app);
    expect((await relayRow(app)).slot).toBe(slot);
    await emit('a', 1);
    await hasQueued(app, 1);
  });
});

/** A switch to the WAL that ends after the slot is noted and before emitters are told. */
async function beginAndDie(app: OutboxApp): Promise<{ slot: string | null }> {
  await app.module.get(RelayService).switchTo('wal', CHANGE);
  await app.database.query("select setval('outbox_delivery_relay_mode', 1)");
  return relayRow(app);
}
