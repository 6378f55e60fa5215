import { once } from 'node:events';
import { type CallHandler, Injectable, UseInterceptors } from '@nestjs/common';
import {
  InboxAttempt,
  type ListenerAttempt,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { catchError, of } from 'rxjs';
import { DataSource, type QueryRunner } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';
import { query } from './batch-app.js';
import { ItemSold, type Setup, sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();
const LONG = { timeoutMs: 600_000 };
const INSERT = 'insert into imported default values';

/** `observer` is a second application on the same database, which outlives the first. */
async function startImport(options: OnOutboxEventOptions, typeOrm?: Setup['typeOrm']) {
  const listener = recordingListener('import', options);
  const observer = await start({});
  await query(observer, 'create table imported (id serial)');
  const app = await start({
    outbox: { ...automatic(), dispatcher: { schedule: false, shutdownGraceMs: 50 } },
    inbox: { shutdownGraceMs: 50 },
    providers: [listener.provider],
    typeOrm,
  });
  await sell(app);
  return {
    app,
    observer,
    listener,
    dispatch: () => app.get(OutboxDispatcher).dispatchOnce(),
    state: async () => ({
      rows: await query(observer, 'select id from imported'),
      queued: await query(observer, 'select attempts from outbox_delivery'),
    }),
    waitingIn: (event: string) =>
      query(observer, `select from pg_stat_activity where datname = current_database() and wait_event = '${event}'`),
  };
}

const ROLLED_BACK = { rows: [], queued: [{ attempts: 0 }] };

describe('when the grace period of a shutdown ends', () => {
  async function returnAtAbort(options: OnOutboxEventOptions) {
    const { app, listener, dispatch, state } = await startImport(options);
    await new Promise<void>((hasWritten) => {
      listener.work = async ({ signal }) => {
        await query(app, INSERT);
        hasWritten();
        await once(signal, 'abort');
      };
      void dispatch();
    });
    await app.close();
    return state();
  }

  it.each([{}, LONG])(
    'a listener with %j that returns early is rolled back, and spends no attempt',
    async (options) => {
      expect(await returnAtAbort(options)).toEqual(ROLLED_BACK);
      expect(logs.join('\n')).not.toContain('listener failed');
    },
  );

  it('a listener without a transaction that returns has succeeded', async () => {
    expect(await returnAtAbort({ ...LONG, transaction: false })).toEqual({ rows: [{ id: 1 }], queued: [] });
  });

  async function expectCanceled(
    typeOrm?: Setup['typeOrm'],
    wait = (statement: Promise<unknown>): unknown => statement,
  ) {
    const { app, listener, dispatch, state, waitingIn } = await startImport(LONG, typeOrm);
    listener.work = () => wait(query(app, `${INSERT}; select pg_sleep(600)`));
    void dispatch();
    await expect.poll(() => waitingIn('PgSleep')).toHaveLength(1);
    await app.close();
    await expect.poll(() => waitingIn('PgSleep')).toHaveLength(0);
    expect(await state()).toEqual(ROLLED_BACK);
    expect(logs.join('\n')).not.toMatch(/listener failed|open cancel requests/);
  }

  it('the statement of a listener with timeoutMs is canceled', () => expectCanceled());

  it('a statement that the listener has not awaited is canceled', () =>
    expectCanceled(undefined, (statement) => void Promise.allSettled([statement])));

  it.skipIf(mayLackPgBouncer)('that statement is canceled through PgBouncer, which keeps running', async () => {
    const { url } = Object((await start({})).get(DataSource).options);
    const bouncer = await startPgBouncer(url, 'pool_mode = transaction');
    onTestFinished(() => bouncer.close());
    const typeOrm = { url: bouncer.through(url) };
    await expectCanceled(typeOrm);
    expect(await query(await start({ typeOrm }), 'select 1 as alive')).toEqual([{ alive: 1 }]);
  });

  it('a COMMIT that was already sent is not canceled', async () => {
    const { app, observer, listener, dispatch, state, waitingIn } = await startImport(LONG);
    await query(
      observer,
      `create function hold() returns trigger language plpgsql as $$ begin perform pg_advisory_xact_lock(1); return null; end $$;
      create constraint trigger hold after insert on imported initially deferred for each row execute function hold()`,
    );
    listener.work = () => query(app, INSERT);
    const holder = observer.get(DataSource).createQueryRunner();
    await holder.query('select pg_advisory_lock(1)');
    void dispatch();
    await expect.poll(() => waitingIn('advisory')).toHaveLength(1);
    const closed = app.close();
    await expect.poll(() => logs.join('\n')).toContain('shutting down with unfinished listeners');
    await holder.query('select pg_advisory_unlock(1)');
    await holder.release();
    await closed;
    await expect.poll(async () => (await state()).rows).toHaveLength(1);
  });
});

describe('when its lease is lost', () => {
  async function loseLease(
    work: (attempt: ListenerAttempt, isLost: Promise<unknown>, write: () => unknown) => Promise<unknown>,
  ) {
    let isLost: Promise<unknown> | undefined;
    @Injectable()
    class Import {
      @OnOutboxEvent('import', ItemSold, { leaseMs: 1000, publishTimeoutMs: 900 })
      async onSold(_: ItemSold, @InboxAttempt() attempt: ListenerAttempt): Promise<void> {
        await query(app, INSERT);
        await outsideTransaction(() => query(observer, 'update outbox_delivery set lease_version = lease_version + 1'));
        await work(attempt, isLost ?? Promise.reject(new Error('the transport was not called')), () =>
          query(app, INSERT),
        );
      }
    }
    const outbox = automatic();
    const { transport } = outbox.listeners;
    const publish = transport.publish.bind(transport);
    transport.publish = (events, signal) => {
      isLost = once(signal, 'abort');
      return publish(events, signal);
    };
    const observer = await start({});
    await query(observer, 'create table imported (id serial)');
    const app = await start({ outbox, providers: [Import] });
    await sell(app);
    await app.get(OutboxDispatcher).dispatchOnce();
    return query(observer, 'select id from imported');
  }

  it('a listener with a transaction is not asked to stop, and commits all of its work', async () => {
    const rows = await loseLease(async ({ signal }, isLost, write) => {
      await isLost;
      if (!signal.aborted) await write();
    });
    expect(rows).toHaveLength(2);
  });
});

it('the signal of a listener aborts only when its run is given up, so a return commits nothing', async () => {
  const { app, listener, dispatch, state } = await startImport({ publishTimeoutMs: 100 });
  listener.work = async ({ signal }) => {
    await query(app, INSERT);
    await once(signal, 'abort');
  };
  expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
  expect(listener.calls[0]?.signal.reason.message).toContain('600 ms');
  expect(await state()).toEqual({ rows: [], queued: [{ attempts: 1 }] });
});

async function* importRows() {
  yield 1;
}

it.each([
  ['an error', () => new RangeError('no stock'), 'RangeError: no stock'],
  ['a generator that a wrapper hides from the startup', importRows, 'Recorder.onEvent returned a generator'],
])('a listener that returns %s fails, and is rolled back', async (_, result, text) => {
  const { app, listener, dispatch, state } = await startImport({});
  app.get(listener.provider).onEvent = () => query(app, INSERT).then<unknown>(result);
  expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
  expect(await state()).toEqual({ rows: [], queued: [{ attempts: 1 }] });
  expect(logs.find((line) => line.includes('listener failed'))).toContain(text);
});

it.each([
  [
    'catches its error',
    (next: CallHandler) => next.handle().pipe(catchError(() => of(null))),
    /an interceptor caught the error.*the mailbox is full/,
  ],
  ['does not call it', () => of(null), /An interceptor of Recorder.onEvent did not call the listener/],
])('the dead letter and the log of a listener say that an interceptor of its class %s', async (_, intercept, text) => {
  const listener = recordingListener('mail', { maxAttempts: 1 });
  UseInterceptors({ intercept: (_context, next) => intercept(next) })(listener.provider);
  listener.work = () => Promise.reject(new Error('the mailbox is full'));
  const app = await start({ outbox: automatic(), providers: [listener.provider] });
  await sell(app);
  expect(await app.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ dead: 1 });
  expect(await query(app, 'select last_error from outbox_delivery')).toEqual([
    { last_error: expect.stringMatching(text) },
  ]);
  expect(logs.find((line) => line.includes('listener failed'))).toMatch(text);
});

describe.each(['commitTransaction', 'query'] as const)(
  'if the connection is lost, and a wrapper skips %s() on the released runner',
  (method) => {
    async function startWithWrapper() {
      const started = await startImport({});
      const { driver } = started.app.get(DataSource);
      const create = driver.createQueryRunner.bind(driver);
      const runners: QueryRunner[] = [];
      driver.createQueryRunner = (mode) => {
        const runner = create(mode);
        const original = runner[method];
        runners.push(runner);
        return Object.assign(runner, {
          [method]: async (...args: unknown[]) =>
            runner.isReleased ? undefined : Reflect.apply(original, runner, args),
        });
      };
      async function writeAndDisconnect() {
        const [{ pid }] = await started.app.get(DataSource).query(`${INSERT} returning pg_backend_pid() as pid`);
        await query(started.observer, `select pg_terminate_backend(${pid})`);
        await expect.poll(() => runners.every(({ isReleased }) => isReleased)).toBe(true);
      }
      return { ...started, writeAndDisconnect };
    }

    it('outbox.transaction() rejects', async () => {
      const { app, writeAndDisconnect } = await startWithWrapper();
      await expect(app.get(OutboxService).transaction(writeAndDisconnect)).rejects.toThrow('did not commit');
    });

    it("a listener's event stays queued", async () => {
      const { listener, dispatch, state, writeAndDisconnect } = await startWithWrapper();
      listener.work = writeAndDisconnect;
      expect(await dispatch()).toMatchObject({ delivered: 0 });
      expect(await state()).toEqual({ rows: [], queued: [expect.anything()] });
    });
  },
);
