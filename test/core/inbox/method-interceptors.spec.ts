import { type CallHandler, UseInterceptors } from '@nestjs/common';
import { NonRetryableError, type OnOutboxEventOptions, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { catchError, concat, EMPTY, from, map, type Observable, of, retry, take, takeUntil, throwError } from 'rxjs';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { interceptor, NOTHING, ONCE, route } from '../../http/routes/scripted-route.js';
import { gate } from '../../support/gate.js';
import { sell, useApplications } from '../listeners/listener-app.js';
import { automatic, recordingListener } from '../listeners/recording-listener.js';
import { usePrograms } from './discovery/handler-app.js';
import { orderPlaced, PLATFORMS } from './inbox-app.js';

type Intercept = (next: CallHandler) => Observable<unknown>;

const retrying: Intercept = (next) => next.handle().pipe(retry(1));
const catching: Intercept = (next) => next.handle().pipe(catchError(() => of('fallback')));
const HIDING: [string, Intercept][] = [
  ['retries it', retrying],
  ['replaces its error with a value', catching],
  ['replaces its error with nothing', (next) => next.handle().pipe(catchError(() => EMPTY))],
];
const failingOnce = () => vi.fn().mockRejectedValueOnce(new Error('the carrier is down'));

describe.each(PLATFORMS)('an inbox route on %s', (platform) => {
  const start = usePrograms();

  it.each(HIDING)('that throws is rolled back, although an interceptor of its method %s', async (_, intercept) => {
    const app = await start({ platform, controllers: route(failingOnce(), UseInterceptors(interceptor(intercept))) });
    const event = orderPlaced();
    expect((await app.deliver(event)).status).toBe(500);
    expect(await app.counts()).toEqual(NOTHING);
    expect((await app.deliver(event)).status).toBe(201);
    expect(await app.counts()).toEqual(ONCE);
  });
});

describe('a listener', () => {
  const { start } = useApplications();

  /** Each call inserts a row, and then runs `finish`. */
  async function startListener(
    intercept: Intercept,
    finish: () => unknown,
    { isOnClass = false, ...options }: OnOutboxEventOptions & { isOnClass?: boolean } = {},
  ) {
    const listener = recordingListener('stock', { backoff: () => 0, ...options });
    const { prototype } = listener.provider;
    const decorate = UseInterceptors({ intercept: (_context, next) => intercept(next) });
    if (isOnClass) decorate(listener.provider);
    else decorate(prototype, 'onEvent', Object(Object.getOwnPropertyDescriptor(prototype, 'onEvent')));
    const app = await start({ outbox: automatic(), providers: [listener.provider] });
    const dataSource = app.get(DataSource);
    await dataSource.query('create table moves ()');
    listener.work = () => dataSource.query('insert into moves default values').then(finish);
    await sell(app);
    return {
      dispatch: () => app.get(OutboxDispatcher).dispatchOnce(),
      rows: async () => (await dataSource.query('select from moves')).length,
      lastError: async () => (await dataSource.query('select last_error from outbox_delivery'))[0].last_error,
    };
  }

  it.each(HIDING)('that throws is rolled back, although an interceptor of its method %s', async (_, intercept) => {
    const { dispatch, rows, lastError } = await startListener(intercept, failingOnce());
    expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
    expect([await rows(), await lastError()]).toEqual([0, 'Error: the carrier is down']);
    expect(await dispatch()).toMatchObject({ delivered: 1 });
    expect(await rows()).toBe(1);
  });

  it('is rolled back if an interceptor of its method calls it twice', async () => {
    const { dispatch, rows, lastError } = await startListener((next) => concat(next.handle(), next.handle()), vi.fn());
    expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
    expect([await rows(), await lastError()]).toEqual([0, expect.stringContaining('called it more than once')]);
  });

  it('is rolled back if an interceptor of its method stops waiting for it', async () => {
    const [written, finished] = [gate(), gate()];
    onTestFinished(finished.open);
    const { dispatch, rows, lastError } = await startListener(
      (next) => next.handle().pipe(takeUntil(from(written.opened))),
      () => {
        written.open();
        return finished.opened;
      },
    );
    expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
    expect([await rows(), await lastError()]).toEqual([0, expect.stringContaining('did not wait for it')]);
  });

  it('fails with the error of an interceptor that throws', async () => {
    const refuse = () => throwError(() => new NonRetryableError('the carrier is unknown'));
    const { dispatch, lastError } = await startListener(
      (next) => next.handle().pipe(catchError(refuse)),
      failingOnce(),
    );
    expect(await dispatch()).toMatchObject({ dead: 1 });
    expect(await lastError()).toContain('the carrier is unknown');
  });

  it.each<[string, Intercept]>([
    ['maps its result', (next) => next.handle().pipe(map(() => 'done'))],
    ['takes its first value', (next) => next.handle().pipe(take(1))],
    ['would catch an error', catching],
  ])('that returns commits if an interceptor of its method %s', async (_, intercept) => {
    const { dispatch, rows } = await startListener(intercept, vi.fn());
    expect(await dispatch()).toMatchObject({ delivered: 1 });
    expect(await rows()).toBe(1);
  });

  it('is retried in a new transaction by an interceptor of its class', async () => {
    const { dispatch, rows } = await startListener(retrying, failingOnce(), { isOnClass: true });
    expect(await dispatch()).toMatchObject({ delivered: 1 });
    expect(await rows()).toBe(1);
  });

  describe('without a transaction', () => {
    const options = { transaction: false, ordered: false };

    it("succeeds if an interceptor's retry succeeds, and is not called again", async () => {
      const send = failingOnce();
      const { dispatch } = await startListener(retrying, send, options);
      expect(await dispatch()).toMatchObject({ delivered: 1 });
      expect(send).toHaveBeenCalledTimes(2);
    });

    it('fails although an interceptor of its method catches its error', async () => {
      const { dispatch } = await startListener(catching, failingOnce(), options);
      expect(await dispatch()).toMatchObject({ delivered: 0, retried: 1 });
    });
  });
});
