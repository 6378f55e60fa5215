import { RelayService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { closeWalApp, hasQueued, isReading, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

/** More than are queued in one piece. */
const MANY = 6000;

describe('a large backlog of unread events in the WAL', { timeout: 90_000 }, () => {
  let app: OutboxApp;
  beforeEach(async () => {
    app = await startOutboxApp();
    const reader = await startWalApp({ database: app.database });
    await reader.module.close();
    await emit(...Array.from({ length: MANY }, (_, index) => index + 1));
  });
  afterEach(() => closeWalApp(app));

  const emit = (...steps: number[]): Promise<unknown> => emitSteps(app, 'a', ...steps);

  /** Blocks the queueing of the events at the last one, and emits meanwhile. */
  async function emitWhileTheyAreQueued(queueing: Promise<unknown>): Promise<void> {
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    await runner.query(
      `insert into outbox_delivery (event_id, destination, payload_bytes) select id, 'memory', 0 from outbox_event where sequence = ${MANY}`,
    );
    const expectWaiting = async (): Promise<void> =>
      expect(
        await app.database.query(
          `select from pg_stat_activity
           where datname = current_database() and wait_event_type = 'Lock' and query like '%insert into%outbox_delivery%'`,
        ),
      ).toHaveLength(1);
    await eventually(expectWaiting, { timeoutMs: 30_000 });
    await emit(MANY + 1);
    await expectWaiting();
    await runner.rollbackTransaction();
    await runner.release();
    await queueing;
  }

  async function expectAllQueuedInOrder(): Promise<void> {
    await hasQueued(app, MANY + 1);
    const queued = await queuedSteps(app);
    expect(queued.map(({ sequence }) => sequence)).toEqual(queued.map((_, index) => index + 1));
  }

  it('is queued from the event log in order after the slot is lost, while emits continue', async () => {
    const { slot } = await relayRow(app);
    await app.database.query('select pg_drop_replication_slot($1)', [slot]);
    const starting = startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
    await emitWhileTheyAreQueued(starting);
    await isReading(app);
    await expectAllQueuedInOrder();
    await (await starting).module.close();
  });

  it('is queued from the event log in order after a switch to polling, while emits continue', async () => {
    const switching = app.module.get(RelayService).switchTo('poll', { by: 'test', reason: 'nobody reads' });
    await emitWhileTheyAreQueued(switching);
    expect(await switching).toMatchObject({ to: 'poll', queued: MANY + 1 });
    await expectAllQueuedInOrder();
  });
});
