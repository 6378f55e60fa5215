import { randomUUID } from 'node:crypto';
import { type CancelTarget, EventLogService, type IsolationLevel } from 'nestjs-transactional-outbox';
import { clearOutbox, emittedEvents } from 'nestjs-transactional-outbox/testing';
import type { EntityManager } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { noted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { beginTransaction, hasLockWaiters } from './open-transactions.js';

const key = 'reminder';
const LATER = { delayMs: 3_600_000, cancelKey: key };

describe('concurrent transactions that cancel with one key', () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startOutboxApp();
  });
  beforeEach(() => clearOutbox(app.module));
  afterAll(() => app.close());

  const scheduledIds = async () => (await emittedEvents(app.dataSource)).map(({ id }) => id);
  const schedule = () => app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()), LATER));

  async function reschedule(manager: EntityManager, target: CancelTarget = { key }): Promise<string[]> {
    await app.outbox.cancel(manager, target);
    return app.outbox.emit(manager, noted(randomUUID()), LATER);
  }

  it.each([0, 1])(
    'if both schedule a replacement, only the second replacement remains (%i events scheduled beforehand)',
    async (before) => {
      if (before > 0) await schedule();
      const first = await beginTransaction(app);
      await reschedule(first.manager);
      const second = app.dataSource.transaction((manager) => reschedule(manager));
      await hasLockWaiters(app, 1);
      await first.commitTransaction();
      expect(await second).toEqual(await scheduledIds());
    },
  );

  it.each(['key', 'id'])(
    'if the first cancels an event by %s and schedules a replacement, the second cancels the replacement',
    async (by) => {
      const [id = ''] = await schedule();
      const first = await beginTransaction(app);
      await reschedule(first.manager, by === 'id' ? { id } : { key });
      const second = app.outbox.transaction(() => app.outbox.cancel({ key }));
      await hasLockWaiters(app, 1);
      await first.commitTransaction();
      expect(await second).toBe(true);
      expect(await scheduledIds()).toEqual([]);
    },
  );

  it('cancel the original event if the first transaction rolls back', async () => {
    await schedule();
    const first = await beginTransaction(app);
    await reschedule(first.manager);
    const second = app.outbox.transaction(() => app.outbox.cancel({ key }));
    await hasLockWaiters(app, 1);
    await first.rollbackTransaction();
    expect(await second).toBe(true);
    expect(await scheduledIds()).toEqual([]);
  });

  it('EventLogService.cancel() returns false for an event that was concurrently replaced, and keeps the replacement', async () => {
    const [id = ''] = await schedule();
    const first = await beginTransaction(app);
    const replacement = await reschedule(first.manager);
    const byOperator = app.module.get(EventLogService).cancel(id, { by: 'test', reason: 'not needed' });
    await hasLockWaiters(app, 1);
    await first.commitTransaction();
    expect(await byOperator).toBe(false);
    expect(await scheduledIds()).toEqual(replacement);
  });

  it.each<IsolationLevel>(['REPEATABLE READ', 'SERIALIZABLE'])(
    'at %s, the second fails with a retryable error if its snapshot predates the commit of the first',
    async (isolation) => {
      const second = await beginTransaction(app, isolation);
      await second.query('select 1');
      const ids = await app.dataSource.transaction((manager) => reschedule(manager));
      await app.dispatcher.drain();
      await expect(reschedule(second.manager)).rejects.toMatchObject({ name: 'EventNotStoredError', retryable: true });
      expect(await scheduledIds()).toEqual(ids);
    },
  );

  it('leave exactly one scheduled event, without a deadlock, when six callers repeatedly cancel and reschedule', async () => {
    const rescheduleOften = async (): Promise<void> => {
      for (let round = 0; round < 10; round += 1) await app.dataSource.transaction((manager) => reschedule(manager));
    };
    await Promise.all(Array.from({ length: 6 }, rescheduleOften));
    expect(await scheduledIds()).toHaveLength(1);
  });

  it('an uncommitted cancel() blocks neither an emit with the same cancelKey nor a cancel() with another key', async () => {
    const first = await beginTransaction(app);
    await app.outbox.cancel(first.manager, { key });
    expect(await schedule()).toEqual(await scheduledIds());
    expect(await app.outbox.transaction(() => app.outbox.cancel({ key: 'other' }))).toBe(false);
  });

  it('cancel() does not remove an event that its own transaction emits while the cancel() is still pending', async () => {
    await schedule();
    const [, ids] = await app.outbox.transaction(() =>
      Promise.all([app.outbox.cancel({ key }), app.outbox.emit(noted(randomUUID()), LATER)]),
    );
    expect(await scheduledIds()).toEqual(ids);
  });

  it('use no more of the shared lock table for many keys than for one', async () => {
    const runner = await beginTransaction(app);
    const locks = () => runner.query('select count(*) from pg_locks where pid = pg_backend_pid()');
    await app.outbox.cancel(runner.manager, { key });
    await locks();
    const forOneKey = await locks();
    for (let item = 0; item < 100; item += 1) await app.outbox.cancel(runner.manager, { key: `item:${item}` });
    expect(await locks()).toEqual(forOneKey);
  });
});
