import { DeadLetterService, type OnOutboxEventOptions, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { sell, useApplications } from './listener-app.js';
import { automatic, type RecordingListener, recordingListener } from './recording-listener.js';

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
    expect(await second.attemptLasting(75_000)).toMatchObject({ delivered: 1 });
    expect(await second.query('select count from imports')).toEqual([{ count: 1 }]);
  });

  it('gets 2, 5 and then 15 minutes if it keeps hanging, and is rolled back each time', async () => {
    const { app, query, attemptLasting } = await startImporter();
    await sell(app);
    for (const minutes of [1, 2, 5, 15, 15]) {
      expect(await attemptLasting(minutes * MINUTE_MS)).toMatchObject({ retried: 1 });
      expect(await query('select count from imports for update')).toEqual([{ count: 0 }]);
      expect(await query('select last_error from outbox_delivery')).toEqual([
        { last_error: expect.stringContaining(`no response within ${minutes * MINUTE_MS} ms`) },
      ]);
    }
    expect(await attemptLasting(14 * MINUTE_MS)).toMatchObject({ delivered: 1 });
  });

  it('keeps the limit of a minute after an ordinary error', async () => {
    const { app, listener, attemptLasting } = await startImporter();
    listener.work = () => Promise.reject(new Error('no response within 2 s'));
    await sell(app);
    await app.get(OutboxDispatcher).dispatchOnce();
    expect(await attemptLasting(MINUTE_MS)).toMatchObject({ retried: 1 });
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
    const explanation = /no response within 60000 ms.*Set timeoutMs/;
    expect(await query('select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringMatching(explanation) },
    ]);
    expect(await attemptLasting(75_000)).toMatchObject({ delivered: 1 });
    expect(logs.join('\n')).toMatch(explanation);
    expect(logs.join('\n')).not.toContain('10000 ms');
  });
});

describe('the retries of several events that have timed out', () => {
  /** Two listeners, each with events whose history has timeouts that only their text identifies. Their retries hang. */
  async function startRetries({ events, timeouts, age = '0' }: { events: number; timeouts: number; age?: string }) {
    const provider = gate();
    const listeners = [recordingListener('stock'), recordingListener('import')];
    for (const listener of listeners) listener.work = ({ number }) => (number > 1 ? provider.opened : undefined);
    const app = await start({ outbox: automatic(), providers: listeners.map((listener) => listener.provider) });
    const query = (sql: string, ...values: unknown[]) => app.get(DataSource).query(sql, values);
    await sell(app, events);
    const history = Array(timeouts).fill({ at: new Date(), error: 'no response within 60000 ms' });
    await query('update outbox_delivery set attempts = $1, history = $2', timeouts, JSON.stringify(history));
    await query('update outbox_delivery set created_at = created_at - $1::interval', age);
    const dispatch = () => app.get(OutboxDispatcher).dispatchOnce();
    const retryCalls = () => listeners.flatMap(({ calls }) => calls).filter(({ number }) => number > 1);
    return { app, query, provider, dispatch, retryCalls, retries: dispatch() };
  }

  it('run at the same time while their limits are short', async () => {
    const { provider, retries, retryCalls } = await startRetries({ events: 2, timeouts: 2 });
    await eventually(() => expect(retryCalls()).toHaveLength(4)).finally(provider.open);
    expect(await retries).toMatchObject({ delivered: 4 });
  });

  it('do not wait for a turn if a deferral would make them dead letters', async () => {
    const { provider, retries, retryCalls } = await startRetries({ events: 2, timeouts: 3, age: '8 days' });
    await eventually(() => expect(retryCalls()).toHaveLength(4)).finally(provider.open);
    expect(await retries).toMatchObject({ delivered: 4, dead: 0 });
  });

  it('take turns at the longest limit, so that new events are delivered while one hangs', async () => {
    const { app, query, provider, dispatch, retries, retryCalls } = await startRetries({ events: 5, timeouts: 3 });
    try {
      const waiting = "select from outbox_delivery where attempts = 3 and last_error like 'deferred%'";
      await eventually(async () => expect(await query(waiting)).toHaveLength(8));
      await sell(app);
      expect(await dispatch()).toMatchObject({ delivered: 2 });
    } finally {
      provider.open();
    }
    expect(await retries).toMatchObject({ delivered: 2, deferred: 8 });
    await eventually(async () => {
      await makeRetriesDue(app);
      await dispatch();
      expect(await query('select from outbox_delivery')).toEqual([]);
    });
    expect(retryCalls()).toHaveLength(10);
  });
});

describe('the turns of events that have timed out three times', () => {
  const HISTORY = JSON.stringify(Array(3).fill({ at: new Date(), error: 'no response within 60000 ms' }));

  async function startWith(...listeners: RecordingListener[]) {
    const app = await start({ outbox: automatic(), providers: listeners.map(({ provider }) => provider) });
    const query = (sql: string, ...values: unknown[]) => app.get(DataSource).query(sql, values);
    return {
      app,
      query,
      async queue(count: number) {
        await sell(app, count);
        await query('update outbox_delivery set attempts = 3, history = $1 where attempts = 0', HISTORY);
      },
      dispatch: () => app.get(OutboxDispatcher).dispatchOnce(),
      untilDeferred: (count: number) =>
        eventually(async () =>
          expect(await query("select from outbox_delivery where last_error like 'deferred%'")).toHaveLength(count),
        ),
    };
  }

  it('end for a listener that has recovered, while an event of another listener hangs', async () => {
    const [mail, importer] = [recordingListener('mail', { transaction: false }), recordingListener('import')];
    const { app, query, queue, dispatch, untilDeferred } = await startWith(mail, importer);
    const finishImport = importer.block();
    await queue(1);
    await query("delete from outbox_delivery where destination = 'mail'");
    const hanging = dispatch();
    await eventually(() => expect(importer.running).toBe(1));

    const recover = mail.block();
    await queue(6);
    await query("delete from outbox_delivery where destination = 'import' and lease_until is null");
    const first = dispatch();
    await untilDeferred(5);
    recover();
    expect(await first).toMatchObject({ delivered: 1 });

    const finish = mail.block();
    await makeRetriesDue(app);
    const rest = dispatch();
    await eventually(() => expect(mail.running).toBe(5)).finally(finish);
    expect(await rest).toMatchObject({ delivered: 5, deferred: 0 });
    finishImport();
    expect(await hanging).toMatchObject({ delivered: 1 });
  });

  it.each<[string, (started: Awaited<ReturnType<typeof startWith>>, mail: RecordingListener) => Promise<void>]>([
    [
      'a success of another event',
      async ({ app, dispatch }) => {
        await sell(app);
        expect(await dispatch()).toMatchObject({ delivered: 1 });
      },
    ],
    [
      'a failure of the event that has the turn',
      async ({ query, queue, dispatch }, mail) => {
        mail.work = () => Promise.reject(new Error('reset'));
        await queue(1);
        expect(await dispatch()).toMatchObject({ retried: 1 });
        await query('delete from outbox_delivery');
      },
    ],
    [
      'a recovery that is followed by another timeout',
      async ({ app, query, queue, dispatch }, mail) => {
        await queue(1);
        expect(await dispatch()).toMatchObject({ delivered: 1 });
        const finish = mail.block();
        await sell(app);
        vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
        const hanging = dispatch();
        await eventually(() => expect(mail.running).toBe(1));
        vi.advanceTimersByTime(MINUTE_MS);
        expect(await hanging).toMatchObject({ retried: 1 });
        vi.useRealTimers();
        finish();
        await query('delete from outbox_delivery');
      },
    ],
  ])('continue after %s', async (_, before) => {
    const mail = recordingListener('mail', { transaction: false });
    const started = await startWith(mail);
    await before(started, mail);
    const finish = mail.block();
    await started.queue(4);
    const retries = started.dispatch();
    await started.untilDeferred(3).finally(finish);
    expect(await retries).toMatchObject({ delivered: 1, deferred: 3 });
  });

  it('leave the application a connection if more listeners hang than the pool has connections', async () => {
    const listeners = Array.from({ length: 12 }, (_, index) => recordingListener(`import-${index}`));
    const { query, queue, dispatch, untilDeferred } = await startWith(...listeners);
    const finishes = listeners.map((listener) => listener.block());
    await queue(1);
    const retries = dispatch();
    await untilDeferred(4);
    await eventually(() => expect(listeners.filter(({ running }) => running > 0)).toHaveLength(8));
    expect(await query('select 1 as one')).toEqual([{ one: 1 }]);
    for (const finish of finishes) finish();
    expect(await retries).toMatchObject({ delivered: 8, deferred: 4 });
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
