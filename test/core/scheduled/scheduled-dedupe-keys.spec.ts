import { readFile } from 'node:fs/promises';
import { type EmitOptions, EventLogService, type OutboxService } from 'nestjs-transactional-outbox';
import { advanceSchedule, clearOutbox, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { beginTransaction, hasLockWaiters } from './open-transactions.js';

const HOUR_MS = 3_600_000;
const WEEK_MS = 168 * HOUR_MS;
const REMINDER = { delayMs: WEEK_MS, dedupeKey: 'reminder' };

const recording = new RecordingOutbox();
let app: OutboxApp;
beforeAll(async () => {
  app = await startOutboxApp();
});
beforeEach(async () => {
  recording.clear();
  await clearOutbox(app.module);
});
afterEach(() => vi.useRealTimers());
afterAll(() => app.close());

function remind(outbox: OutboxService, options: EmitOptions = {}): Promise<string[]> {
  return outbox.transaction(() => outbox.emit([step('a', 1), step('b', 1)], { ...REMINDER, ...options }));
}

async function advanceDatabase(ms: number): Promise<void> {
  await advanceSchedule(app.module, ms);
  await app.dispatcher.drain();
}

async function advanceClock(ms: number): Promise<void> {
  vi.setSystemTime(Date.now() + ms);
}

describe.each([
  ['PostgreSQL', () => app.outbox, advanceDatabase],
  ['RecordingOutbox', () => recording, advanceClock],
])('the dedupe key of scheduled events in %s', (_name, outbox: () => OutboxService, advance) => {
  const cancel = (id = '') => outbox().transaction(() => outbox().cancel({ id }));

  it('stays in use beyond dedupeWindowMs until the events are due', async () => {
    const first = await remind(outbox());
    await advance(25 * HOUR_MS);
    expect(await remind(outbox())).toEqual(first);
    expect(await remind(outbox(), { delayMs: undefined })).toEqual(first);
    await advance(WEEK_MS);
    expect(await remind(outbox())).not.toEqual(first);
  });

  it('stays in use for all of dedupeWindowMs, even if the events are due earlier', async () => {
    const first = await remind(outbox(), { delayMs: HOUR_MS });
    await advance(2 * HOUR_MS);
    expect(await remind(outbox())).toEqual(first);
    await advance(23 * HOUR_MS);
    expect(await remind(outbox())).not.toEqual(first);
  });

  it.each([1, 25])(
    'can be reused only after all of its events are canceled, starting %i hours after the emit',
    async (hours) => {
      const first = await remind(outbox());
      await advance(hours * HOUR_MS);
      await cancel(first[0]);
      await advance(HOUR_MS);
      expect(await remind(outbox())).toEqual(first);
      await cancel(first[1]);
      expect(await remind(outbox())).not.toEqual(first);
    },
  );
});

describe('the dedupe key of scheduled events', () => {
  const endWindow = () => app.database.query(`update outbox_event_dedupe set expires_at = now() - interval '1 hour'`);

  it('stays in use while the events are overdue, and is deleted once they are dispatched', async () => {
    const first = await remind(app.outbox);
    await advanceSchedule(app.module, 2 * WEEK_MS);
    expect(await remind(app.outbox)).toEqual(first);
    await app.dispatcher.drain();
    expect(await app.database.query('select from outbox_event_dedupe')).toEqual([]);
  });

  it('deduplicates a concurrent emit that waited for the first emit to commit, even with dedupeWindowMs 1', async () => {
    const runner = await beginTransaction(app);
    const first = await app.outbox.emit(runner.manager, [step('a', 1)], { ...REMINDER, dedupeWindowMs: 1 });
    const second = remind(app.outbox);
    await hasLockWaiters(app, 1);
    await runner.commitTransaction();
    expect(await second).toEqual(first);
  });

  it('can be reused after an operator and the application each cancel one of its two events concurrently', async () => {
    const first = await remind(app.outbox);
    await advanceDatabase(25 * HOUR_MS);
    const runner = await beginTransaction(app);
    await app.outbox.cancel(runner.manager, { id: String(first[0]) });
    const byOperator = app.module.get(EventLogService).cancel(String(first[1]), { by: 'test', reason: 'not needed' });
    expect(await byOperator).toBe(true);
    await runner.commitTransaction();
    expect(await remind(app.outbox)).not.toEqual(first);
  });

  it('stays in use even if it is stored with an expiry before the events are due', async () => {
    const first = await remind(app.outbox);
    await endWindow();
    expect(await remind(app.outbox)).toEqual(first);
    await app.dispatcher.drain();
    expect(await remind(app.outbox)).toEqual(first);
  });

  it('is restored by the SQL of the upgrade page after it was deleted', async () => {
    const page = await readFile(new URL('../../../docs/guides/upgrading.md', import.meta.url), 'utf8');
    const [statement = ''] = /insert into outbox_event_dedupe[^;]+/.exec(page) ?? [];
    const first = await remind(app.outbox);
    await app.database.query('delete from outbox_event_dedupe');
    await app.database.query(statement);
    expect(await remind(app.outbox)).toEqual(first);
  });
});
