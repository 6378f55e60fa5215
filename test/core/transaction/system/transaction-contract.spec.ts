import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  DatabaseUnreachableError,
  DestinationService,
  EmitsEvent,
  InboxModule,
  InboxService,
  InboxUnavailableError,
  OutboxHealthService,
  outsideTransaction,
  RetentionService,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import type { EntityManager, QueryRunner } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../../../support/by-hand.js';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { emitSteps, noted, OrderNoted, type OutboxApp, startOutboxApp, step } from '../../../support/outbox-app.js';
import { startTcpProxy, type TcpProxy } from '../../../support/tcp-proxy.js';

type Work = () => Promise<unknown>;
type Call = (work: Work, manager?: EntityManager) => Promise<unknown>;

@Injectable()
class Decorated {
  @EmitsEvent(OrderNoted, () => noted(randomUUID()))
  call(work: Work, _manager?: EntityManager): Promise<unknown> {
    return work();
  }
}

const POOL_SIZE = 2;
const ANY = /./;
const failure = new Error('the work failed');
let database: TestDatabase;
let proxy: TcpProxy;
let app: OutboxApp;

beforeAll(async () => {
  database = await createMigratedDatabase();
  await database.query('create table effects (name text)');
});
afterAll(() => database.drop());
beforeEach(async () => {
  await database.query('truncate effects, outbox_event, processed_events, outbox_destination');
  proxy = await startTcpProxy(database.url);
  app = await startOutboxApp({
    database: { ...database, url: proxy.through(database.url) },
    poolSize: POOL_SIZE,
    providers: [Decorated],
    outbox: { databaseTimeoutMs: 1500 },
    imports: [InboxModule.forRoot({ allowUnsigned: true })],
  });
});
afterEach(async () => {
  await proxy.close();
  await app.close();
});

const write = (name: string, on: Pick<EntityManager, 'query'> = app.dataSource): Promise<unknown> =>
  on.query('insert into effects values ($1)', [name]);
const writeAndFail = (name: string): Promise<never> => write(name).then(() => Promise.reject(failure));
const decorated: Call = (work, manager) => app.module.get(Decorated).call(work, manager);
/** Takes no manager: it joins the ambient transaction. */
const explicit: Call = (work, manager) =>
  manager?.queryRunner === undefined
    ? app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())).then(work))
    : app.outbox.enlist(manager.queryRunner, () => explicit(work));
const receive = (work: Work, manager?: EntityManager, id: string = randomUUID()): Promise<unknown> =>
  app.module.get(InboxService).process({ consumer: 'c', event: { id, type: 't', payload: {} } }, work, { manager });

/** @param records number of events and inbox records. */
async function expectCommitted(effects: readonly string[], records: number): Promise<void> {
  const rows = await database.query(`select array(select name from effects order by name) as effects,
    ((select count(*) from outbox_event) + (select count(*) from processed_events))::int as records`);
  expect(rows).toEqual([{ effects, records }]);
}

async function withWholePool(use: (runners: readonly QueryRunner[]) => Promise<unknown>): Promise<void> {
  const runners = Array.from({ length: POOL_SIZE }, () => app.dataSource.createQueryRunner());
  await Promise.all(runners.map((runner) => runner.connect()));
  await use(runners).finally(() => Promise.all(runners.map((runner) => runner.release())));
}

const leaveInPool = (sql: string): Promise<void> =>
  withWholePool((runners) => Promise.allSettled(runners.map((runner) => runner.query(sql))));

const ABANDONED = [
  ['an open', "begin; insert into effects values ('abandoned')"],
  ['an aborted', 'begin; select 1 / 0'],
];

describe.each<[string, Call, new (...args: never[]) => Error]>([
  ['inbox.process()', receive, InboxUnavailableError],
  ['@EmitsEvent', decorated, DatabaseUnreachableError],
  ['outbox.transaction()', explicit, DatabaseUnreachableError],
])('%s', (_, call, Unavailable) => {
  it('has its writes rolled back if it fails, even if the caller catches the error and commits', async () => {
    await app.dataSource.transaction(async (manager) => {
      await write('before', manager);
      await expect(call(() => writeAndFail('debit'), manager)).rejects.toBe(failure);
      await write('later', manager);
    });
    await expectCommitted(['before', 'later'], 0);
  });

  it('rejects, with OUTBOX_TRANSACTION_ENDED, an unawaited write that starts after the call has failed', async () => {
    const failed = gate();
    let late: Promise<unknown> | undefined;
    await app.dataSource.transaction(async (manager) => {
      await call(() => {
        late = failed.opened.then(() => write('late'));
        return Promise.reject(failure);
      }, manager).catch(failed.open);
      await expect(late).rejects.toMatchObject({ code: 'OUTBOX_TRANSACTION_ENDED' });
    });
    await expectCommitted([], 0);
  });

  it("rejects if it swallows an SQL error, and the caller's own writes still commit", async () => {
    await app.outbox.transaction(async () => {
      await write('before');
      const swallowing = call(() => app.dataSource.query('select 1 / 0').catch(() => undefined));
      await expect(swallowing).rejects.toThrow(TransactionNotCommittedError);
    });
    await expectCommitted(['before'], 0);
  });

  it('makes the commit reject when the caller swallows an SQL error afterwards', async () => {
    const outer = app.dataSource.transaction(async (manager) => {
      await call(() => write('a'), manager);
      await manager.query('select 1 / 0').catch(() => undefined);
    });
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
  });

  it('commits the writes of successful calls only, when calls run concurrently and are nested', async () => {
    await app.outbox.transaction(() =>
      Promise.allSettled([
        call(() => write('a')),
        call(() => call(() => write('b')).then(() => writeAndFail('c'))),
        call(() => Promise.allSettled([call(() => writeAndFail('d')), call(() => write('e'))])),
      ]),
    );
    await expectCommitted(['a', 'e'], 3);
  });

  it('completes concurrent calls that wait for each other', async () => {
    const second = gate();
    await app.outbox.transaction(() =>
      Promise.all([call(() => second.opened.then(() => write('a'))), call(() => write('b').then(second.open))]),
    );
    await expectCommitted(['a', 'b'], 2);
  });

  it('stores nothing of concurrent calls after the caller rolled back', async () => {
    let calls: Promise<unknown>[] = [];
    const outer = app.dataSource.transaction((manager) => {
      const works = [() => Promise.reject(failure), () => write('a').then(() => write('b')), () => write('c')];
      calls = works.map((work) => call(work, manager));
      return Promise.all(calls);
    });
    await expect(outer).rejects.toBe(failure);
    await Promise.allSettled(calls);
    await expectCommitted([], 0);
  });

  it('makes the outer commit reject if it fails after the caller wrote concurrently in the same transaction', async () => {
    const [started, written] = [gate(), gate()];
    const outer = app.dataSource.transaction(async (manager) => {
      const failing = call(async () => {
        started.open();
        await written.opened;
        await writeAndFail('debit');
      }, manager);
      await started.opened;
      await write('caller', manager).then(written.open);
      await expect(failing).rejects.toBe(failure);
    });
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
    await expectCommitted([], 0);
  });

  it('has all of its writes committed, even if the enclosing transaction does not await it', async () => {
    await app.dataSource.transaction(async (manager) => void call(() => write('a').then(() => write('b')), manager));
    await expectCommitted(['a', 'b'], 1);
  });

  it.each(ABANDONED)(
    'commits only its own writes if connections were returned to the pool in %s transaction',
    async (_, sql) => {
      await leaveInPool(sql);
      await call(() => write('own'));
      await expectCommitted(['own'], 1);
    },
  );

  it('replaces pooled connections that are dead', async () => {
    await leaveInPool('select 1');
    proxy.refuse(ANY);
    proxy.refuse(undefined);
    await call(() => write('own'));
    await expectCommitted(['own'], 1);
  });

  it.each(['opens', 'joins'])(
    'removes a read-only connection from the pool after a write fails in a transaction that it %s',
    async (how) => {
      const once = (manager?: EntityManager): Promise<unknown> => call(() => write('own'), manager);
      const attempt = how === 'opens' ? once : () => app.dataSource.transaction(once);
      await leaveInPool('set default_transaction_read_only = on');
      for (let used = 0; used < POOL_SIZE; used += 1) {
        await expect(attempt()).rejects.toThrow(call === receive ? InboxUnavailableError : Error);
      }
      await attempt();
      await expectCommitted(['own'], 1);
    },
  );

  it('stops waiting for an exhausted pool and leaks no connection', async () => {
    await withWholePool(() => expect(call(() => write('own'))).rejects.toThrow(Unavailable));
    await leaveInPool('select 1');
  });

  it('stops waiting on a black-holed connection and frees its locks', async () => {
    await expect(call(() => write('own').then(() => proxy.swallow(ANY, 'dead')))).rejects.toThrow(Unavailable);
    await database.query('begin; lock table effects; commit');
    await expectCommitted([], 0);
  });
});

describe('an @EmitsEvent method', () => {
  const call = decorated;

  it('joins a plain dataSource.transaction() even if the manager is not passed as an argument', async () => {
    const outer = app.dataSource.transaction(async () => {
      await call(() => write('joined'));
      await outsideTransaction(() => call(() => write('outside')));
      await writeAndFail('plain TypeORM');
    });
    await expect(outer).rejects.toBe(failure);
    await expectCommitted(['outside', 'plain TypeORM'], 1);
  });

  it('needs no second connection inside plain transactions that fill the pool', async () => {
    await Promise.all(['a', 'b'].map((name) => app.dataSource.transaction(() => call(() => write(name)))));
    await expectCommitted(['a', 'b'], 2);
  });
});

describe('the inbox', () => {
  it('reports an outage if the connection is lost during the handler, whatever the handler throws', async () => {
    const cutOff = receive(async () => {
      proxy.refuse(ANY);
      await write('own').catch(() => Promise.reject(failure));
    });
    await expect(cutOff).rejects.toThrow(InboxUnavailableError);
  });

  it('reports an outage if the server does not respond and accepts no new connection', async () => {
    await leaveInPool('select 1');
    proxy.swallow(ANY, 'dead');
    proxy.swallowFrames('R');
    await expect(receive(() => write('own'))).rejects.toThrow(InboxUnavailableError);
  });

  it.each(['25006', '53100', '53300', '57P01', '58030'])(
    'reports an outage after a wrapped SQLSTATE %s',
    async (code) => {
      const raise = `do $$ begin raise sqlstate '${code}'; end $$`;
      const wrapping = () =>
        app.dataSource.query(raise).catch((cause) => Promise.reject(new Error('failed', { cause })));
      await expect(receive(wrapping)).rejects.toThrow(InboxUnavailableError);
    },
  );

  it("does not report a handler's own faults as an outage", async () => {
    const refused = Object.assign(new Error('another service is down'), { code: 'ECONNREFUSED' });
    await expect(receive(() => Promise.reject(refused))).rejects.toBe(refused);
    await expect(receive(() => app.dataSource.query('select $1::int', [1, 2]))).rejects.toMatchObject({
      code: '08P01',
    });
  });

  it('lets a statement of the handler run longer than the timeout', async () => {
    await receive(() => app.dataSource.query('select pg_sleep(3)'));
    await expectCommitted([], 1);
  });
});

describe('emit()', () => {
  it('stops waiting for an aggregate that another transaction holds', async () => {
    await app.outbox.transaction(async () => {
      await app.outbox.emit(step('held', 1));
      await expect(outsideTransaction(() => emitSteps(app, 'held', 2))).rejects.toMatchObject({ retryable: true });
    });
    await expectCommitted([], 1);
  });
});

describe('a commit', () => {
  it('waits longer than the timeout for a statement that the server is executing', async () => {
    await decorated(async () => void app.dataSource.query("insert into effects select 'slow' from pg_sleep(2)"));
    await expectCommitted(['slow'], 1);
  });

  it('stops waiting for a call that does not finish', async () => {
    const over = gate();
    let late: Promise<unknown> | undefined;
    const outer = decorated(async () => {
      late = decorated(() => write('a').then(() => over.opened));
    });
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
    over.open();
    await expect(late).rejects.toThrow('outsideTransaction()');
    await expectCommitted([], 0);
  });
});

describe('operator services', () => {
  it.each(ABANDONED)('commit only their own work when pooled connections are in %s transaction', async (_, sql) => {
    await leaveInPool(sql);
    await app.module.get(DestinationService).pause('memory', byHand);
    expect(await database.query('select from outbox_destination where paused_at is not null')).toHaveLength(1);
    await leaveInPool(sql);
    await app.module.get(RetentionService).prune({ olderThanMs: 1000 });
    await expectCommitted([], 0);
  });

  it('stop waiting on a black-holed connection and recover', async () => {
    const health = app.module.get(OutboxHealthService);
    proxy.swallow(ANY, 'dead');
    await expect(health.check()).rejects.toThrow(/no response/);
    await eventually(() => health.check());
  });

  it('stop waiting for a locked table', async () => {
    await app.dataSource.transaction(async (manager) => {
      await manager.query('lock table outbox_delivery');
      await expect(app.module.get(OutboxHealthService).check()).rejects.toMatchObject({ code: '57014' });
    });
  });
});
