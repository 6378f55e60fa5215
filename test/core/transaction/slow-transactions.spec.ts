import { randomUUID } from 'node:crypto';
import { ValidateBy } from 'class-validator';
import {
  AggregateId,
  ConfigurationError,
  DatabaseUnreachableError,
  InboxModule,
  InboxService,
  OutboxEvent,
  outsideTransaction,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { gate } from '../../support/gate.js';
import { noted, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { SkippingClock, sleep } from '../../support/skipping-clock.js';
import { wrapConnect } from './reserve/pool-app.js';

type Work = () => Promise<unknown>;
type Call = (work: Work) => Promise<unknown>;

const POOL_SIZE = 4;
const STALL_LIMIT_MS = 300_000;
const INSERT_AUDIT = 'insert into audit default values';
const slowStep: Work = () => sleep(100_000);

@OutboxEvent('order.slow', { aggregate: 'order', ordered: true })
class SlowlyValidated {
  @AggregateId()
  @ValidateBy({ name: 'slow', validator: { validate: () => slowStep().then(() => true) } })
  orderId = 'one';
}

let app: OutboxApp;
let clock: SkippingClock;

function useApp(databaseTimeoutMs?: number): void {
  beforeAll(async () => {
    app = await startOutboxApp({
      poolSize: POOL_SIZE,
      events: [SlowlyValidated],
      outbox: { databaseTimeoutMs, dispatcher: { enabled: false } },
      imports: [InboxModule.forRoot({ allowUnsigned: true })],
    });
    // The limits of this file apply to code that cannot borrow from the reserve.
    wrapConnect(app.dataSource);
    await app.database.query(
      'create table audit (); create table account as select generate_series(1, 2) as id, 0 as balance',
    );
    clock = await SkippingClock.start(app.database.url);
  });
  afterAll(async () => {
    await clock.stop();
    await app.close();
  });
  afterEach(() => app.database.query('delete from audit; delete from outbox_event; update account set balance = 0'));
}

const call: Call = (work) => app.outbox.transaction(work);
const plainTransaction: Call = (work) => app.dataSource.transaction(work);
const receive: Call = (work) =>
  app.module.get(InboxService).process({ consumer: 'c', event: { id: randomUUID(), type: 't', payload: {} } }, work);
const audit: Work = () => app.dataSource.query(INSERT_AUDIT);
const countAudits = async (): Promise<number> => (await app.database.query('select from audit')).length;
const deposit = (id = 1): Promise<unknown> =>
  app.dataSource.query('update account set balance = balance + 10 where id = $1', [id]);
const balances = async (): Promise<unknown[]> =>
  (await app.database.query('select balance from account order by id')).map(({ balance }) => balance);

/** Starts `work` in one transaction for each connection, once all of them are open. */
function fillPool(open: Call, work: Work): Promise<unknown>[] {
  const full = gate();
  let started = 0;
  return Array.from({ length: POOL_SIZE }, () =>
    open(() => {
      if (++started === POOL_SIZE) full.open();
      return full.opened.then(work);
    }),
  );
}

describe('a slow transaction with default settings', () => {
  useApp();

  it.each<[string, Call, Work]>([
    ['a statement beside a call', call, audit],
    ['a transaction beside a call', call, () => app.dataSource.transaction((manager) => manager.query(INSERT_AUDIT))],
    ['a call beside a call', call, () => call(audit)],
    ['a statement beside an inbox handler', receive, audit],
    [
      'a statement beside a plain transaction with an emit',
      (work) => app.dataSource.transaction((manager) => app.outbox.emit(manager, noted(randomUUID())).then(work)),
      audit,
    ],
  ])('loses no unawaited work while the pool is full: %s', async (_, open, write) => {
    const audits: Promise<unknown>[] = [];
    const pay: Work = () => {
      audits.push(outsideTransaction(write).catch(String));
      return slowStep();
    };
    await Promise.all(fillPool(open, pay));
    await Promise.all(audits);
    expect(await countAudits()).toBe(POOL_SIZE);
  });

  it('gets a second connection after long reports have ended', async () => {
    const reports = Array.from({ length: POOL_SIZE - 1 }, () => plainTransaction(slowStep));
    await Promise.all([...reports, call(() => outsideTransaction(audit))]);
    expect(await countAudits()).toBe(1);
  });

  it('lets an unawaited statement wait for one of its locks', async () => {
    let late: Promise<unknown> | undefined;
    await call(async () => {
      await deposit();
      late = outsideTransaction(deposit).catch(String);
      await slowStep();
    });
    await late;
    expect(await balances()).toEqual([20, 0]);
  });

  it.each<[string, (id: number) => Promise<unknown>]>([
    ['before', (id) => deposit(id).then(slowStep)],
    ['after', (id) => slowStep().then(() => deposit(id))],
  ])('commits concurrent nested calls that update different rows %s a slow step', async (_, work) => {
    await call(() => Promise.all([1, 2].map((id) => call(() => work(id)))));
    expect(await balances()).toEqual([10, 10]);
  });

  it('loses no update of nested calls that read one row, even if together they exceed the stall limit', async () => {
    const readThenWrite: Work = async () => {
      const [{ balance }] = await app.dataSource.query('select balance from account where id = 1');
      await slowStep();
      await app.dataSource.query('update account set balance = $1 where id = 1', [balance + 10]);
    };
    await call(() => Promise.all(Array.from({ length: 5 }, () => call(readThenWrite))));
    expect(await balances()).toEqual([50, 0]);
  });

  it('commits a slow nested call that was not awaited', async () => {
    await call(async () => void call(() => slowStep().then(audit)));
    expect(await countAudits()).toBe(1);
  });

  it('stores an emit behind one whose validation is slow', async () => {
    await call(() => Promise.all([new SlowlyValidated(), step('one', 2)].map((event) => app.outbox.emit(event))));
    const stored = await app.database.query('select type from outbox_event order by sequence');
    expect(stored).toEqual([{ type: 'order.slow' }, { type: 'order.step' }]);
  });

  it('logs one warning with the limit and its option, and only if other work is waiting', async () => {
    const warnings = captureLog('warn');
    await call(() => call(slowStep));
    expect(warnings).toEqual([]);
    await call(() => Promise.all([call(slowStep), call(slowStep), call(audit)]));
    expect(warnings).toEqual([expect.stringMatching(/nested.* 300000 ms.*databaseTimeoutMs/)]);
  });
});

describe.each([
  ['five minutes by default', undefined, STALL_LIMIT_MS],
  ['databaseTimeoutMs if it is set', 30_000, 30_000],
])('a deadlock in the application ends after %s:', (_, databaseTimeoutMs, limitMs) => {
  useApp(databaseTimeoutMs);

  /** Measures the time on the skipping clock, which does not depend on the machine. */
  async function endingAtLimit<T>(work: () => Promise<T>): Promise<T> {
    const startMs = clock.nowMs;
    return work().finally(() => expect(clock.nowMs - startMs).toBeOneOf([limitMs, limitMs + 30_000]));
  }

  it.each<[string, Work]>([
    ['a statement', audit],
    ['a call', () => call(audit)],
  ])('calls that hold the pool and await %s on a second connection', async (_, write) => {
    const results = await endingAtLimit(() => Promise.allSettled(fillPool(call, () => outsideTransaction(write))));
    const error = results.find((result) => result.status === 'rejected')?.reason;
    expect(error).toBeInstanceOf(DatabaseUnreachableError);
    expect(error.message).toContain(`waited ${limitMs} ms for a second one`);
    await call(() => outsideTransaction(write));
  });

  it('a call that awaits a statement which needs its lock', async () => {
    const outer = endingAtLimit(() => call(() => deposit().then(() => outsideTransaction(deposit))));
    await expect(outer).rejects.toThrow(ConfigurationError);
    expect(await balances()).toEqual([0, 0]);
  });

  it('a nested call that waits for the next one', async () => {
    const second = gate();
    const both: Work = () =>
      Promise.all([call(() => audit().then(() => second.opened)), call(() => audit().then(second.open))]);
    await endingAtLimit(() => call(both));
    expect(await countAudits()).toBe(2);
  });

  it('an unawaited nested call that never ends', async () => {
    const outer = endingAtLimit(() => call(async () => void call(() => gate().opened)));
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
  });
});
