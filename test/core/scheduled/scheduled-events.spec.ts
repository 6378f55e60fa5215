import { randomUUID } from 'node:crypto';
import { BacklogService, type EmitOptions, PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { advanceSchedule, clearOutbox } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { noted, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

const DAY_MS = 86_400_000;

describe('scheduled events', () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startOutboxApp();
  });
  beforeEach(async () => {
    await clearOutbox(app.module);
    app.memory.clear();
  });
  afterAll(() => app.close());

  const emit = (events: object, options?: EmitOptions) =>
    app.outbox.transaction(() => app.outbox.emit(events, options));
  const delivered = async () => {
    await app.dispatcher.drain();
    return app.memory.accepted.map(({ envelope }) => envelope.id);
  };

  it('do not count as backlog or block their aggregate, and get their sequence numbers when they become due', async () => {
    const last = await emit(step('a', 4), { deliverAt: new Date(Date.now() + 2 * DAY_MS), headers: { tenant: 'ä' } });
    const middle = await emit([step('a', 2), step('a', 3)], { delayMs: DAY_MS });
    expect(await delivered()).toEqual([]);
    expect(await app.database.query('select from outbox_event')).toEqual([]);
    expect(await app.module.get(BacklogService).read()).toEqual([]);
    const first = await emit(step('a', 1));
    expect(await delivered()).toEqual(first);

    expect(await advanceSchedule(app.module, 3 * DAY_MS)).toBe(3);
    expect(await delivered()).toEqual([...first, ...middle, ...last]);
    expect(app.memory.accepted[3]?.envelope).toMatchObject({
      sequence: 4n,
      payload: { orderId: 'a', step: 4 },
      headers: { tenant: 'ä' },
    });
  });

  it('are delivered by dispatchOnce() if their time is in the past', async () => {
    await emit(noted(randomUUID()), { deliverAt: new Date(0) });
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ delivered: 1 });
  });

  it('keep their order across batches and concurrent dispatchers', async () => {
    const other = await startOutboxApp({ database: app.database, memory: app.memory });
    const ids = await emit(
      Array.from({ length: 450 }, (_, number) => step('a', number)),
      { delayMs: 0 },
    );
    await Promise.all([app.dispatcher.drain(), other.dispatcher.drain()]).finally(() => other.close());
    expect(await delivered()).toEqual(ids);
  });

  it.each(['new', 'known'])(
    'are delivered while a transaction locks another, %s aggregate, and that transaction can still call cancel()',
    async (id) => {
      await emit(step('known', 0));
      await emit(step(id, 2), { delayMs: 0, cancelKey: 'held' });
      const [free] = await emit(step('free', 1), { delayMs: 0 });
      await app.outbox.transaction(async () => {
        await app.outbox.emit(step(id, 1));
        expect(await delivered()).toContain(free);
        expect(await app.outbox.cancel({ key: 'held' })).toBe(true);
      });
      expect(await delivered()).toHaveLength(3);
    },
  );

  it('keep their order if a transaction cancels the first event and then rolls back', async () => {
    const ids = await emit([step('a', 1), step('a', 2)], { delayMs: 0 });
    const canceling = app.dataSource.transaction(async (manager) => {
      expect(await app.outbox.cancel(manager, { id: String(ids[0]) })).toBe(true);
      expect(await delivered()).toEqual([]);
      throw new Error('rolled back');
    });
    await expect(canceling).rejects.toThrow('rolled back');
    expect(await delivered()).toEqual(ids);
  });

  it('are either canceled or delivered when a cancellation races the due time', async () => {
    const tooLate: string[] = [];
    for (let round = 0; round < 60; round += 1) {
      const [id = ''] = await emit(round % 2 ? step('a', round) : noted(randomUUID()), { delayMs: 0 });
      const cancel = () =>
        app.outbox.transaction(async (manager) => {
          for (let trips = round % 7; trips > 0; trips -= 1) await manager.query('select');
          return app.outbox.cancel({ id });
        });
      // The first two rounds force one outcome each.
      if (round === 0) await app.dispatcher.drain();
      const [isCanceled] = await Promise.all([cancel(), round === 1 || app.dispatcher.drain()]);
      if (round < 2) expect(isCanceled).toBe(round === 1);
      if (!isCanceled) tooLate.push(id);
    }
    expect(await delivered()).toEqual(tooLate);
  });

  it('stay scheduled if the insert into outbox_event fails, and are delivered once the insert succeeds', async () => {
    const ids = await emit(step('a', 1), { delayMs: 0 });
    await app.database.query('alter table outbox_event add constraint closed check (false)');
    expect(await delivered()).toEqual([]);
    await app.database.query('alter table outbox_event drop constraint closed');
    expect(await delivered()).toEqual(ids);
  });

  it('cannot be canceled outside a transaction', async () => {
    await expect(app.outbox.cancel({ key: 'a' })).rejects.toThrow('cancel() was called outside a transaction');
  });

  it('survive partitioning and retention', async () => {
    const ids = await emit(step('a', 1), { delayMs: 90 * DAY_MS });
    await app.module.get(PartitionService).partition();
    await app.module.get(RetentionService).enforce({ deliveredForMs: 0 });
    await advanceSchedule(app.module, 90 * DAY_MS);
    expect(await delivered()).toEqual(ids);
  });
});
