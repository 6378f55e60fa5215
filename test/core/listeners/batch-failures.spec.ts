import {
  DestinationUnavailableError,
  NonRetryableError,
  OutboxDispatcher,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import {
  applied,
  byAccount,
  deliveries,
  entriesOf,
  type Ledger,
  ledgerStarter,
  listening,
  post,
  query,
} from './batch-app.js';
import { useApplications } from './listener-app.js';

const { start } = useApplications();
const startLedger = ledgerStarter(start);

const NAMES = entriesOf('abc', 3);
/** `b2` fails, and `b3` waits behind it. */
const UNAFFECTED = ['a1', 'a2', 'a3', 'b1', 'c1', 'c2', 'c3'];
const LATE_RETRY = { backoff: () => 60_000, maxOutageMs: 0 };

function doneAtFirstAttempt(names: string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, 'done 1']));
}

function failOn(culprit: string, error: Error): Ledger['work'] {
  return (names) => {
    if (names.includes(culprit)) throw error;
  };
}

describe('when one event of a batch fails', () => {
  it.each<{ cause: string; work?: Ledger['work']; sql?: string; culprit: string }>([
    { cause: 'an error', work: failOn('b2', new Error('rejected')), culprit: 'pending 1' },
    { cause: 'NonRetryableError', work: failOn('b2', new NonRetryableError('rejected')), culprit: 'dead 1' },
    { cause: 'RetryLaterError', work: failOn('b2', new RetryLaterError('not yet', 60_000)), culprit: 'pending 0' },
    {
      cause: 'an invalid payload',
      sql: `update outbox_event set payload = payload || '{"account": 7}' where payload ->> 'name' = 'b2'`,
      culprit: 'dead 1',
    },
    {
      cause: 'a constraint violation at the commit',
      sql: 'alter table entries add unique (name) deferrable initially deferred',
      work: (names, manager) => names.includes('b2') && manager.query("insert into entries (name) values ('b2')"),
      culprit: 'pending 1',
    },
    {
      cause: 'a database error that the listener swallows',
      work: (names, manager) => names.includes('b2') && manager.query('select 1 / 0').catch(() => undefined),
      culprit: 'pending 1',
    },
  ])(
    'after $cause, the failed event blocks only its own aggregate, and the other events are applied once',
    async ({ work, sql, culprit }) => {
      const { app, ledger } = await startLedger(LATE_RETRY);
      await post(app, NAMES);
      if (sql) await query(app, sql);
      if (work) ledger.work = work;
      await drain(app);
      expect(byAccount(await applied(app))).toEqual(UNAFFECTED);
      expect(await deliveries(app)).toEqual({ ...doneAtFirstAttempt(UNAFFECTED), b2: culprit, b3: 'pending 0' });
    },
  );

  it('the other events are applied once after a timeout, and the timed-out call can no longer write', async () => {
    const { app, ledger } = await startLedger({ ...LATE_RETRY, publishTimeoutMs: 700 });
    const hang = gate();
    const lateWrites: Promise<unknown>[] = [];
    ledger.work = (names) => {
      if (!names.includes('b1')) return undefined;
      const write = hang.opened.then(() => query(app, "insert into entries (name) values ('late')"));
      lateWrites.push(write);
      return write;
    };
    await post(app, ['a1', 'b1', 'b2', 'c1']);
    await drain(app, { timeoutMs: 20_000 });
    hang.open();
    await Promise.allSettled(lateWrites);
    expect(byAccount(await applied(app))).toEqual(['a1', 'c1']);
    expect(await deliveries(app)).toEqual({ a1: 'done 1', b1: 'pending 1', b2: 'pending 0', c1: 'done 1' });
  });
});

describe('an event that has timed out', () => {
  it('is retried alone, so that it cannot make another batch time out', async () => {
    const { app, ledger } = await startLedger({ ...LATE_RETRY, publishTimeoutMs: 500 });
    ledger.work = () => gate().opened;
    await post(app, ['a1']);
    await drain(app);
    ledger.work = () => undefined;
    await post(app, ['b1', 'c1']);
    await query(app, 'update outbox_delivery set available_at = now()');
    await drain(app, { retries: 'now' });
    expect(ledger.calls.filter((names) => names.includes('a1'))).toEqual([['a1'], ['a1']]);
    expect(byAccount(await applied(app))).toEqual(['a1', 'b1', 'c1']);
  });
});

describe('an outage during a batch', () => {
  it('DestinationUnavailableError prevents further listener calls for the claimed events, and spends no attempt', async () => {
    const { app, ledger } = await startLedger({ maxAttempts: 1, batch: { groupBy: (event) => event.aggregateId } });
    ledger.work = () => Promise.reject(new DestinationUnavailableError('the search index is down'));
    await post(app, NAMES);
    await drain(app);
    expect(ledger.calls).toEqual([['a1', 'a2', 'a3']]);
    ledger.work = () => undefined;
    await drain(app, { retries: 'now' });
    expect(byAccount(await applied(app))).toEqual(byAccount(NAMES));
    expect(await deliveries(app)).toEqual(doneAtFirstAttempt(NAMES));
  });

  it('no attempt is spent if the database terminates the session during a call and refuses new ones', async () => {
    const { app, ledger } = await startLedger({ maxAttempts: 1 });
    const { driver } = app.get(DataSource);
    ledger.work = (_, manager) => {
      const refusal = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
      vi.spyOn(driver, 'obtainMasterConnection').mockRejectedValue(refusal);
      return manager.query('select pg_terminate_backend(pg_backend_pid())');
    };
    await post(app, NAMES);
    expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ delivered: 0, dead: 0 });
    vi.mocked(driver.obtainMasterConnection).mockRestore();
    ledger.work = () => undefined;
    await drain(app, { retries: 'now' });
    expect(byAccount(await applied(app))).toEqual(byAccount(NAMES));
    expect(await deliveries(app)).toEqual(doneAtFirstAttempt(NAMES));
  });
});

describe('two dispatchers', () => {
  it('keep the order of each aggregate while events fail', async () => {
    const options = { batch: { size: 7 }, backoff: () => 1 };
    const [one, other] = [await startLedger(options), await startLedger(options)];
    const names = entriesOf('abcdefgh', 15);
    const failing = new Set(names.filter((_, index) => index % 11 === 0));
    const failUntilAlone: Ledger['work'] = (batch) => {
      const fails = batch.length === 1 ? failing.delete(batch.join()) : batch.some((name) => failing.has(name));
      if (fails) throw new Error('rejected');
    };
    one.ledger.work = other.ledger.work = failUntilAlone;
    await post(one.app, names);
    await Promise.all([one, other].map(({ app }) => drain(app, { retries: 'now', timeoutMs: 25_000 })));
    await eventually(async () => expect(byAccount(await applied(one.app))).toEqual(byAccount(names)));
    expect(failing.size).toBe(0);
  });
});

describe('a shutdown during a batch', () => {
  async function startRunningBatch(shutdownGraceMs: number) {
    const { app: observer } = await startLedger();
    const { app, ledger } = await startLedger({}, { outbox: listening({ shutdownGraceMs }) });
    const [entered, finish] = [gate(), gate()];
    ledger.work = () => {
      entered.open();
      return finish.opened;
    };
    await post(app, NAMES);
    await entered.opened;
    return { observer, app, finish };
  }

  it('lets the batch commit within the grace period', async () => {
    const { observer, app, finish } = await startRunningBatch(20_000);
    const closed = app.close();
    await deliveries(observer);
    finish.open();
    await closed;
    expect(await applied(observer)).toEqual(NAMES);
    expect(await deliveries(observer)).toEqual(doneAtFirstAttempt(NAMES));
  });

  it('rolls the batch back after the grace period, and spends no attempt', async () => {
    const { observer, app } = await startRunningBatch(50);
    await app.close();
    expect(await applied(observer)).toEqual([]);
    await drain(observer);
    expect(await applied(observer)).toEqual(NAMES);
    expect(await deliveries(observer)).toEqual(doneAtFirstAttempt(NAMES));
  });
});

describe('SIGKILL in the middle of a batch', () => {
  it('still applies each event exactly once', async () => {
    const { app, ledger } = await startLedger();
    await post(app, NAMES);
    const { url } = app.get(DataSource).options as { url: string };
    const child = startChild(new URL('../../processes/bundled/crash-in-batch.js', import.meta.url), {
      env: { DATABASE: url, DIE_AFTER: 'b2' },
    });
    onTestFinished(() => child.kill('SIGKILL'));
    expect(await child.exited, child.lines.join('\n')).toBeUndefined();
    // The first call has committed, and the queue does not know it.
    expect(await applied(app)).toEqual(['a1', 'a2', 'a3']);
    expect(Object.values(await deliveries(app))).not.toContain('done 1');

    await eventually(async () => expect((await drain(app)).left).toEqual([]));
    expect(byAccount(await applied(app))).toEqual(byAccount(NAMES));
    expect(byAccount(ledger.calls.flat())).toEqual(['b1', 'b2', 'b3', 'c1', 'c2', 'c3']);
  });
});
