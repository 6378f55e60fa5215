import { DeadLetterService, type OnOutboxEventOptions, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const MINUTE_MS = 60_000;
const { start, logs } = useApplications();
afterEach(() => void vi.useRealTimers());

async function startImporter(options: OnOutboxEventOptions = {}) {
  const listener = recordingListener('import', options);
  const app = await start({ outbox: automatic(), providers: [listener.provider] });
  const query = (sql: string) => app.get(DataSource).query(sql);
  await query('create table if not exists imports as select 0 as count');
  return {
    app,
    listener,
    query,

    /** Dispatches one attempt, which locks a row and then lasts this long on a simulated clock. */
    async attemptLasting(ms: number) {
      const [started, finished] = [gate(), gate()];
      listener.work = async () => {
        await query('update imports set count = count + 1');
        started.open();
        await finished.opened;
      };
      await makeRetriesDue(app);
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
      const dispatched = app.get(OutboxDispatcher).dispatchOnce();
      await started.opened;
      vi.advanceTimersByTime(ms);
      finished.open();
      return dispatched.finally(() => vi.useRealTimers());
    },
  };
}

describe('a listener without a chosen timeout', () => {
  it('is rolled back after a minute, and commits in its longer second attempt, also in another process', async () => {
    const first = await startImporter();
    await sell(first.app);
    expect(await first.attemptLasting(MINUTE_MS)).toMatchObject({ retried: 1 });
    expect(await first.query('select count from imports for update')).toEqual([{ count: 0 }]);

    const second = await startImporter();
    expect(await second.attemptLasting(14 * MINUTE_MS)).toMatchObject({ delivered: 1 });
    expect(await second.query('select count from imports')).toEqual([{ count: 1 }]);
  });

  it('is rolled back after 15 minutes if it hangs again', async () => {
    const { app, query, attemptLasting } = await startImporter();
    await sell(app);
    await attemptLasting(MINUTE_MS);
    expect(await attemptLasting(15 * MINUTE_MS)).toMatchObject({ retried: 1 });
    expect(await query('select count from imports for update')).toEqual([{ count: 0 }]);
    expect(logs.join('\n')).toContain('no response within 900000 ms');
  });

  it('keeps the limit of a minute after an ordinary error', async () => {
    const { app, listener, attemptLasting } = await startImporter();
    listener.work = () => Promise.reject(new Error('no response within 2 s'));
    await sell(app);
    await app.get(OutboxDispatcher).dispatchOnce();
    expect(await attemptLasting(MINUTE_MS)).toMatchObject({ retried: 1 });
  });

  it('makes one long call at a time, so that new events are delivered while it hangs', async () => {
    const { app, listener, query, attemptLasting } = await startImporter();
    await sell(app);
    await attemptLasting(MINUTE_MS);
    // Five more events with the same history would take every slot.
    await sell(app, 5);
    await query(
      'update outbox_delivery set (attempts, history) = (select 1, history from outbox_delivery order by id limit 1)',
    );
    await makeRetriesDue(app);
    const provider = gate();
    listener.work = ({ number }) => (number > 1 ? provider.opened : undefined);
    const retries = app.get(OutboxDispatcher).dispatchOnce();
    try {
      const waiting = 'select from outbox_delivery where attempts = 1 and available_at > now()';
      await eventually(async () => expect(await query(waiting)).toHaveLength(5));
      await sell(app);
      expect(await app.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ delivered: 1 });
    } finally {
      provider.open();
    }
    expect(await retries).toMatchObject({ delivered: 1, deferred: 5 });
    await eventually(async () => {
      await makeRetriesDue(app);
      await app.get(OutboxDispatcher).dispatchOnce();
      expect(await query('select from outbox_delivery')).toEqual([]);
    });
    expect(listener.calls.filter(({ number }) => number > 1)).toHaveLength(6);
  });

  it('gets the longer limit when an event that timed out is redriven', async () => {
    const { app, attemptLasting } = await startImporter({ maxAttempts: 1 });
    await sell(app);
    expect(await attemptLasting(75_000)).toMatchObject({ dead: 1 });
    await app.get(DeadLetterService).redrive({ destination: 'import' }, { by: 'operator', reason: 'slow' });
    expect(await attemptLasting(75_000)).toMatchObject({ delivered: 1 });
  });

  it.each([true, false])('reports the real limit and its option (transaction: %s)', async (transaction) => {
    const { app, query, attemptLasting } = await startImporter({ transaction });
    await sell(app);
    await attemptLasting(75_000);
    const explanation = /no response within 60000 ms.*publishTimeoutMs/;
    expect(await query('select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringMatching(explanation) },
    ]);
    expect(await attemptLasting(75_000)).toMatchObject({ delivered: 1 });
    expect(logs.join('\n')).toMatch(explanation);
    expect(logs.join('\n')).not.toContain('10000 ms');
  });
});

describe('a listener with a chosen timeout', () => {
  it('has the same hard limit in every attempt, even if it chose the default value', async () => {
    const { app, attemptLasting } = await startImporter({ publishTimeoutMs: 10_000 });
    await sell(app);
    expect(await attemptLasting(MINUTE_MS)).toMatchObject({ retried: 1 });
    expect(await attemptLasting(MINUTE_MS)).toMatchObject({ retried: 1 });
  });
});
