import { randomUUID } from 'node:crypto';
import { type CancelTarget, type EmitOptions, type OutboxService, PartitionService } from 'nestjs-transactional-outbox';
import { clearOutbox, emittedEvents, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { noted, Order, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

function emitOnce(outbox: OutboxService, event: object, requestId: string): Promise<string[]> {
  return outbox.transaction(() => outbox.emit(event, { dedupeKey: requestId, dedupeWindowMs: 3_600_000 }));
}

function remindOnce(outbox: OutboxService, reminder: object, tenant: string, invoiceId: string): Promise<string[]> {
  return outbox.transaction(() => outbox.emit(reminder, { dedupeKey: JSON.stringify([tenant, invoiceId]) }));
}

const recording = new RecordingOutbox();
let app: OutboxApp;
let pipelining: OutboxApp;
beforeAll(async () => {
  app = await startOutboxApp();
  await app.module.get(PartitionService).partition();
  // Takes the same path as old versions of pg.
  const source = new DataSource({
    type: 'postgres',
    url: app.database.url,
    entities: [Order],
    extra: { pipeline: true },
  });
  pipelining = await startOutboxApp({ database: app.database, dataSource: await source.initialize() });
});
beforeEach(async () => {
  recording.clear();
  await clearOutbox(app.module);
});
afterAll(async () => {
  await pipelining.close();
  await app.close();
});

describe.each([
  ['a partitioned log', () => app.outbox],
  ['a pipelining client', () => pipelining.outbox],
  ['RecordingOutbox', () => recording],
])('emit options with %s', (_name, outbox: () => OutboxService) => {
  const emit = (events: object, options: EmitOptions) => outbox().transaction(() => outbox().emit(events, options));
  const cancel = (target: CancelTarget) => outbox().transaction(() => outbox().cancel(target));
  const events = () => emittedEvents(outbox() === recording ? recording : app.dataSource);
  const stored = async () => (await events()).map(({ id }) => id);

  it('concurrent emits with one dedupe key store one event and return its id', async () => {
    const ids = await Promise.all([1, 2, 3, 4, 5, 6].map(() => emitOnce(outbox(), noted(randomUUID()), 'k')));
    expect(ids).toEqual(Array(6).fill(await stored()));
    expect(await stored()).toHaveLength(1);
  });

  it("the guide's dedupe key stores one event for each tenant that has the same invoice id", async () => {
    const north = await remindOnce(outbox(), noted(randomUUID()), 'north', '1');
    const south = await remindOnce(outbox(), noted(randomUUID()), 'south', '1');
    expect(await remindOnce(outbox(), noted(randomUUID()), 'north', '1')).toEqual(north);
    expect(await stored()).toEqual([...north, ...south]);
  });

  it('a duplicate leaves the transaction usable and takes no sequence number', async () => {
    await outbox().transaction(async () => {
      const first = await outbox().emit([step('a', 1), step('a', 2)], { dedupeKey: 'k' });
      expect(await outbox().emit(step('a', 9), { dedupeKey: 'k' })).toEqual(first);
      await outbox().emit(step('a', 3));
    });
    expect((await events()).map(({ sequence }) => sequence)).toEqual([1n, 2n, 3n]);
  });

  it('a dedupeKey can be reused for another event type, or after dedupeWindowMs has passed', async () => {
    await emit(step('a', 1), { dedupeKey: 'k' });
    const first = await emit(noted(randomUUID()), { dedupeKey: 'k', dedupeWindowMs: 1 });
    await eventually(async () => expect(await emitOnce(outbox(), noted(randomUUID()), 'k')).not.toEqual(first));
    await emitOnce(outbox(), noted(randomUUID()), 'k');
    expect(await stored()).toHaveLength(3);
  });

  it('a rollback frees a dedupe key and restores a canceled event', async () => {
    const [id = ''] = await emit(step('a', 1), { delayMs: 60_000 });
    const failing = outbox().transaction(async () => {
      await emitOnce(outbox(), step('b', 1), 'k');
      await cancel({ id });
      throw new Error('rolled back');
    });
    await expect(failing).rejects.toThrow('rolled back');
    expect(await cancel({ id })).toBe(true);
    expect(await emitOnce(outbox(), step('b', 1), 'k')).toEqual(await stored());
  });

  it('cancel() removes every event with the key, and frees their dedupe key', async () => {
    const options = { deliverAt: new Date('9999-12-31T23:59:59.999Z'), cancelKey: '😀'.repeat(255), dedupeKey: 'k' };
    const first = await emit([step('a', 1), step('b', 1)], options);
    expect(await emit(step('a', 1), options)).toEqual(first);
    expect(await cancel({ key: 'other' })).toBe(false);
    expect(await cancel({ key: options.cancelKey })).toBe(true);
    expect(await cancel({ key: options.cancelKey })).toBe(false);
    const [id] = await emit(step('a', 1), options);
    expect(await events()).toMatchObject([{ id, deliverAt: options.deliverAt, sequence: undefined }]);
  });

  it.each([{ delayMs: -75_600_000 }, { delayMs: -1e16 }, { deliverAt: new Date(-8.64e15) }])(
    'a time in the past is due now: %o',
    async (options) => {
      const [id] = await emit(step('a', 1), options);
      const [event] = await events();
      expect(event?.id).toBe(id);
      expect(event?.deliverAt?.getTime()).toBeLessThanOrEqual(Date.now());
    },
  );

  it('an invalid option is rejected with its name, and the transaction stays usable', async () => {
    const keys = ['', 'k'.repeat(256), '\u0000', '\ud800', 7, null];
    const bad = {
      delayMs: [Number.NEGATIVE_INFINITY, Number.NaN, Number.POSITIVE_INFINITY, 1e16, '5', 5n, null],
      deliverAt: [new Date('never'), new Date(8.64e15), '2030-01-01', 5, null],
      dedupeKey: keys,
      dedupeWindowMs: [0, Number.NaN, '5'],
      cancelKey: ['not scheduled'],
    };
    const ids = await outbox().transaction(async () => {
      const rejects = (options: object, text: string) =>
        expect(outbox().emit(step('a', 1), options)).rejects.toThrow(text);
      for (const [name, values] of Object.entries(bad))
        for (const value of values) await rejects({ [name]: value }, name);
      for (const cancelKey of keys) await rejects({ cancelKey, delayMs: 1 }, 'cancelKey');
      await rejects({ delayMs: 1, deliverAt: new Date() }, 'not both');
      for (const target of [
        undefined,
        'a',
        {},
        { id: 'a' },
        { id: randomUUID(), key: 'a' },
        ...keys.map((key) => ({ key })),
      ])
        await expect(outbox().cancel(target as never)).rejects.toThrow(/"id"|key/);
      return outbox().emit(step('a', 1));
    });
    expect(await stored()).toEqual(ids);
  });
});

it.each(['commitTransaction', 'rollbackTransaction'] as const)(
  'an emit with a dedupeKey waits until the open transaction that used the same key calls %s()',
  async (end) => {
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    const [first] = await app.outbox.emit(runner.manager, step('a', 1), { dedupeKey: 'k' });
    const second = emitOnce(app.outbox, step('b', 1), 'k');
    const waiting = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
    await eventually(async () => expect(await app.database.query(waiting)).toHaveLength(1));
    await runner[end]();
    await runner.release();
    const [id] = await second;
    expect(id === first).toBe(end === 'commitTransaction');
    expect(await emittedEvents(app.dataSource)).toMatchObject([{ id }]);
  },
);

it('the dispatcher deletes expired dedupe keys only', async () => {
  await emitOnce(app.outbox, step('a', 1), 'old');
  await app.database.query(`update outbox_event_dedupe set expires_at = now() - interval '1 hour'`);
  const ids = await emitOnce(app.outbox, step('a', 2), 'new');
  await app.dispatcher.drain();
  expect(await app.database.query('select event_ids as ids from outbox_event_dedupe')).toEqual([{ ids }]);
});
