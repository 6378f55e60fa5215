import { RelayService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import type { QueryRunner } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { changed, OrderChanged } from '../core/dispatch/default-order/order-app.js';
import { byHand } from '../support/by-hand.js';
import { eventually } from '../support/eventually.js';
import { OrderNoted, OrderStep, type OutboxApp, step } from '../support/outbox-app.js';
import { closeWalApp, isReading, startWalApp } from '../support/wal-app.js';

describe('the WAL relay, with events whose class leaves `ordered` unset', { timeout: 90_000 }, () => {
  let app: OutboxApp;
  let relay: RelayService;
  beforeAll(async () => {
    const destinations = {
      memory: { transport: new MemoryTransport() },
      mail: { transport: new MemoryTransport(), ordered: false },
    };
    const routes = [{ events: [OrderChanged, OrderNoted, OrderStep], to: ['memory', 'mail'] }];
    app = await startWalApp({ outbox: { destinations, routes } });
    relay = app.module.get(RelayService);
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await relay.switchTo('wal', byHand);
    await isReading(app);
    await app.database.query('truncate outbox_event, outbox_delivery, outbox_aggregate');
  });
  afterAll(() => closeWalApp(app));

  const emit = (...events: object[]) => app.dataSource.transaction((manager) => app.outbox.emit(manager, events));
  const stallReader = () =>
    vi.spyOn(PostgresReaderStore.prototype, 'queue').mockResolvedValue({ kind: 'not visible yet' });

  async function emitUncommitted(event: object): Promise<QueryRunner> {
    const runner = app.dataSource.createQueryRunner();
    onTestFinished(() => runner.release());
    await runner.startTransaction();
    await app.outbox.emit(runner.manager, event);
    return runner;
  }

  /** Only `memory` may have ordered deliveries, and `mail` has the same number of unordered ones. */
  function expectQueued(steps: readonly number[]): Promise<void> {
    return eventually(async () => {
      const queued = await app.database.query(`select d.destination, count(d.ordering_key)::int as ordered,
          array_agg((e.payload ->> 'step')::int order by d.id) as steps
        from outbox_delivery d join outbox_event e on e.id = d.event_id group by 1 order by 1`);
      expect(queued).toEqual([
        { destination: 'mail', ordered: 0, steps: expect.objectContaining({ length: steps.length }) },
        { destination: 'memory', ordered: steps.length, steps },
      ]);
    });
  }

  it('queues them in commit order, also among numbered events', async () => {
    const slow = await emitUncommitted(changed('a', 4));
    await emit(changed('a', 1), step('a', 2), changed('a', 3));
    await app.outbox.emit(slow.manager, changed('a', 5));
    await slow.commitTransaction();
    await expectQueued([1, 2, 3, 4, 5]);
  });

  it('keeps the commit order of a transaction that is open during a switch to polling', async () => {
    const slow = await emitUncommitted(changed('a', 2));
    await emit(changed('a', 1));
    const switching = relay.switchTo('poll', byHand, { catchUpMs: 30_000, lockTimeoutMs: 30_000 });
    const waiting = "select from pg_locks where relation = 'outbox_event'::regclass and mode = 'ShareLock'";
    await expect.poll(() => app.database.query(waiting)).not.toEqual([]);
    await slow.commitTransaction();
    await switching;
    await emit(changed('a', 3));
    await expectQueued([1, 2, 3]);
  });

  it('keeps the order of the emits of a transaction that is open during a switch to the WAL', async () => {
    await relay.switchTo('poll', byHand);
    const before = await emitUncommitted(changed('a', 1));
    let during: QueryRunner | undefined;
    // The new slot does not wait for a transaction that begins after it.
    app.dataSource.subscribers.push({
      async beforeQuery({ query }) {
        if (query.includes('setval')) during ??= await emitUncommitted(changed('a', 2));
      },
    });
    onTestFinished(() => void app.dataSource.subscribers.pop());
    const switching = relay.switchTo('wal', byHand);
    await before.commitTransaction();
    await switching;
    if (during === undefined) throw new Error('the mode was not set');
    await app.outbox.emit(during.manager, changed('a', 3));
    await during.commitTransaction();
    await emit(changed('a', 4));
    await expectQueued([1, 2, 3, 4]);
  });

  it('queues the events of a stalled reader in the order of their emits, in more than one batch', async () => {
    stallReader();
    const steps = Array.from({ length: 5100 }, (_, index) => index);
    for (let from = 0; from < steps.length; from += 850)
      await emit(...steps.slice(from, from + 850).map((number) => (number % 100 ? changed : step)('a', number)));
    await relay.switchTo('poll', byHand, { catchUpMs: 100 });
    await expectQueued(steps);
  });
});
