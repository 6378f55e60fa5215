import { once } from 'node:events';
import { Injectable } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
  DestinationUnavailableError,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxEvent,
  OutboxService,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { ItemSold, sell, useApplications } from './listener-app.js';
import { automatic, type Call, recordingListener } from './recording-listener.js';

@OutboxEvent('payment.changed', { aggregate: 'payment', ordered: true })
class PaymentChanged {
  @AggregateId()
  payment = 'p1';

  state = '';
}

const { start } = useApplications();
const RETRY_NOW = { retries: 'now', timeoutMs: 25_000 } as const;
const never = () => new Promise<never>(() => undefined);
const untilAborted = ({ signal }: Call) => (signal.aborted ? undefined : once(signal, 'abort'));
const query = (app: TestingModule, sql: string) => app.get(DataSource).query(sql);

async function startMail(options: OnOutboxEventOptions, hooks = {}) {
  const mail = recordingListener('mail', { transaction: false, ...options });
  return { mail, app: await start({ outbox: { ...automatic(), hooks }, providers: [mail.provider] }) };
}

describe('a listener that outlasts its timeout', () => {
  it('is called once if it succeeds, and blocks its aggregate until then', async () => {
    const payments = recordingListener('payments', { transaction: false, publishTimeoutMs: 500 }, PaymentChanged);
    const app = await start({ outbox: automatic(), providers: [payments.provider] });
    payments.work = async (call) => {
      if (payments.calls.length > 1) return;
      await untilAborted(call);
      await query(app, 'select pg_sleep(0.3)');
    };
    const outbox = app.get(OutboxService);
    const events = ['paid', 'refunded'].map((state) => Object.assign(new PaymentChanged(), { state }));
    await outbox.transaction(() => outbox.emit(events));
    expect(await drain(app, RETRY_NOW)).toMatchObject({ claimed: 2, delivered: 2, left: [] });
    expect(payments.calls.map(({ event }) => event)).toEqual(events);
    expect(payments.mostAtOnce).toBe(1);
  });

  it.each([
    ['fails', () => Promise.reject(new Error('no response'))],
    ['reports an outage', () => Promise.reject(new DestinationUnavailableError('no response'))],
    ['never returns', never],
  ])('is called 12 times before its event becomes a dead letter if, after each timeout, it %s', async (_, end) => {
    const { app, mail } = await startMail({ publishTimeoutMs: 10 });
    mail.work = async (call) => {
      await untilAborted(call);
      await end();
    };
    await sell(app);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ retried: 11, dead: 1 });
    await eventually(() =>
      expect(mail.calls.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]),
    );
  });

  it.each([
    ['its delay', 3_600_000, 60],
    ['the backoff', 1, 10],
  ])('spends an attempt for a RetryLaterError, and waits for %s', async (_, delayMs, minutes) => {
    const { app, mail } = await startMail({ transaction: false, publishTimeoutMs: 1000, backoff: () => 600_000 });
    mail.work = async (call) => {
      await untilAborted(call);
      throw new RetryLaterError('quota exceeded', delayMs);
    };
    await sell(app);
    expect(await app.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ retried: 1 });
    const waitSql =
      'select attempts, ceil(extract(epoch from available_at - now()) / 60)::int as minutes from outbox_delivery';
    expect(await query(app, waitSql)).toEqual([{ attempts: 1, minutes }]);
  });

  it('opens the circuit breaker, and onCircuitClosed is called only after a successful delivery', async () => {
    const hooks = { onCircuitOpened: vi.fn(), onCircuitClosed: vi.fn() };
    const { app, mail } = await startMail({ publishTimeoutMs: 100, maxAttempts: 3 }, hooks);
    mail.work = (call) => (call.number === 1 ? never() : Promise.reject(new Error('reset')));
    await sell(app, 5);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ dead: 5 });
    expect([hooks.onCircuitOpened.mock.calls.length, hooks.onCircuitClosed.mock.calls.length]).toEqual([1, 0]);
    mail.work = () => undefined;
    await sell(app);
    await drain(app);
    await eventually(() => expect(hooks.onCircuitClosed).toHaveBeenCalledOnce());
  });
});

describe('the transaction of a listener that never returns', () => {
  const hangs = {
    'a promise': never,
    'a statement': (dataSource: DataSource) => dataSource.query('select pg_sleep(600)'),
    'an open stream': async (dataSource: DataSource) => {
      const rows = await dataSource
        .createQueryBuilder()
        .select('n')
        .from('(select generate_series(1, 520) n)', 'numbers')
        .stream();
      await rows[Symbol.asyncIterator]().next().then(never);
    },
    'an open stream without an error handler': async (dataSource: DataSource) => {
      const rows = await dataSource.manager.queryRunner?.stream('select generate_series(1, 520)');
      await once(rows?.resume() as NodeJS.ReadableStream, 'data');
      rows?.pause();
      await never();
    },
  };

  it.each([
    ['a promise', {}],
    ['a statement', {}],
    ['an open stream', {}],
    ['an open stream without an error handler', {}],
    ['a statement', { batch: {} }],
  ] as const)(
    'is eventually rolled back, which frees its locks and its connection, if the listener hangs on %s (options: %j)',
    async (hang, form) => {
      let calls = 0;
      @Injectable()
      class Stock {
        constructor(private readonly dataSource: DataSource) {}

        @OnOutboxEvent('stock', ItemSold, { publishTimeoutMs: 'batch' in form ? 1500 : 400, ...form })
        async onSold(): Promise<void> {
          await this.dataSource.query('update stock set sold = sold + 1');
          if (++calls === 1) await hangs[hang](this.dataSource);
        }
      }
      const app = await start({ outbox: automatic(), inbox: { listenerConcurrency: 1 }, providers: [Stock] });
      await query(app, 'create table stock as select 0 as sold');
      await sell(app);
      expect(await drain(app, RETRY_NOW)).toMatchObject({ retried: 1, delivered: 1, left: [] });
      expect(await query(app, 'select sold from stock')).toEqual([{ sold: 1 }]);
      const pool = Reflect.get(app.get(DataSource).driver, 'master');
      expect(pool.idleCount).toBe(pool.totalCount);
    },
  );
});

describe('a process whose listener slots are taken', () => {
  it('leaves the events that it cannot start to another process', async () => {
    const [stuck, healthy] = [recordingListener('stock'), recordingListener('stock')];
    const release = stuck.block();
    const inbox = { listenerConcurrency: 1 };
    const first = await start({ outbox: automatic(), inbox, providers: [stuck.provider] });
    const second = await start({ outbox: automatic(), inbox, providers: [healthy.provider] });
    await sell(first, 4);
    const drained = first.get(OutboxDispatcher).drain();
    await eventually(() => expect(stuck.running).toBe(1));
    await eventually(
      async () => {
        await drain(second);
        expect(healthy.calls.map(({ number }) => number)).toEqual([1, 1, 1]);
      },
      { timeoutMs: 20_000, intervalMs: 200 },
    );
    release();
    expect(await drained).toMatchObject({ claimed: 4, delivered: 1, released: 3 });
  });
});

describe('a running call', () => {
  it('is not disturbed when another event of its claim is deleted', async () => {
    const { app, mail } = await startMail({ leaseMs: 3000, publishTimeoutMs: 2900, maxAttempts: 1 });
    const release = mail.block();
    await sell(app, 9);
    const drained = drain(app);
    await eventually(() => expect(mail.running).toBe(9));
    await query(app, 'delete from outbox_delivery where id = (select min(id) from outbox_delivery)');
    const leaseEnd = async () => (await query(app, 'select max(lease_until) as at from outbox_delivery'))[0].at;
    const before = await leaseEnd();
    await eventually(async () => expect(await leaseEnd()).not.toEqual(before));
    await query(app, 'select pg_sleep(0.2)');
    release();
    expect(await drained).toMatchObject({ delivered: 9, dead: 0, left: [] });
    expect(mail.calls.filter(({ signal }) => signal.aborted && signal.reason.name !== 'TimeoutError')).toEqual([]);
  });

  it('is not duplicated when its lease expires and the same process claims the event again', async () => {
    const { app, mail } = await startMail({});
    const release = mail.block();
    await sell(app);
    const first = drain(app);
    await eventually(() => expect(mail.running).toBe(1));
    await query(app, "update outbox_delivery set lease_until = now() - interval '1 second'");
    const second = drain(app);
    await eventually(async () =>
      expect(await query(app, 'select attempts from outbox_delivery')).toEqual([{ attempts: 2 }]),
    );
    await query(app, 'select pg_sleep(0.2)');
    release();
    await Promise.all([first, second]);
    expect(mail.calls).toHaveLength(1);
    expect(await query(app, 'select from outbox_delivery')).toEqual([]);
  });
});
