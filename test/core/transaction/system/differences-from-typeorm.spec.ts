import { AsyncResource } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import {
  ConfigurationError,
  DatabaseUnreachableError,
  EmitsEvent,
  outsideTransaction,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import { DataSource, type EntityManager, type EntitySubscriberInterface } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { noted, Order, OrderNoted, type OutboxApp, startOutboxApp } from '../../../support/outbox-app.js';
import { wrapConnect } from '../reserve/pool-app.js';

type Work = () => Promise<unknown>;
type Limit = (job: Work) => Promise<unknown>;

class Decorated {
  @EmitsEvent(OrderNoted, () => undefined)
  run(work: Work): Promise<unknown> {
    return work();
  }
}

const POOL_SIZE = 3;
const failure = new Error('the work failed');
let database: TestDatabase;
let dataSource: DataSource;
let app: OutboxApp;

beforeAll(async () => {
  database = await createMigratedDatabase();
  await database.query(`create table notes (name text, tenant text default nullif(current_setting('app.tenant', true), ''));
    create function switch_tenant(name text) returns text language sql as $$select set_config('app.tenant', name, true)$$;
    create table account as select 0 as balance`);
  const options = { url: database.url, entities: [Order], synchronize: true, cache: true, poolSize: POOL_SIZE };
  dataSource = await new DataSource({ type: 'postgres', ...options }).initialize();
  // The deadlines of this file apply to code that cannot borrow from the reserve.
  wrapConnect(dataSource);
  app = await startOutboxApp({ database, dataSource, providers: [Decorated], outbox: { databaseTimeoutMs: 1000 } });
});
afterAll(async () => {
  await app.close();
  await database.drop();
});
afterEach(async () => {
  dataSource.subscribers.length = 0;
  await database.query(
    'delete from notes; delete from orders; delete from outbox_event; update account set balance = 0',
  );
});

const call = <T>(work: (manager: EntityManager) => Promise<T>): Promise<T> => app.outbox.transaction(work);
const order = (amountCents = 1): Order => ({ id: randomUUID(), amountCents });
const note = (name: string, on: Pick<EntityManager, 'query'> = dataSource): Promise<unknown> =>
  on.query('insert into notes (name) values ($1)', [name]);
const notes = async (): Promise<object> =>
  Object.fromEntries((await database.query('select name, tenant from notes')).map((row) => [row.name, row.tenant]));
const subscribe = (subscriber: EntitySubscriberInterface): unknown => dataSource.subscribers.push(subscriber);

async function onOwnRunner(work: (manager: EntityManager) => Promise<unknown>): Promise<void> {
  const runner = dataSource.createQueryRunner();
  await work(runner.manager).finally(() => runner.release());
}

describe.each<[string, (sql: string) => Promise<unknown>]>([
  ['outsideTransaction()', (sql) => outsideTransaction(() => dataSource.query(sql))],
  ['a call in outsideTransaction()', (sql) => outsideTransaction(() => call(() => dataSource.query(sql)))],
  ['a query runner', (sql) => onOwnRunner((manager) => manager.query(sql))],
])('a second connection for %s', (_, query) => {
  it('times out with DatabaseUnreachableError if the transactions that wait for it hold every pooled connection', async () => {
    const full = gate();
    let started = 0;
    const calls = Array.from({ length: POOL_SIZE }, () =>
      call(async () => {
        if (++started === POOL_SIZE) full.open();
        await full.opened;
        await query('select 1');
      }),
    );
    await expect(Promise.all(calls)).rejects.toThrow(DatabaseUnreachableError);
    await expect(Promise.all(calls)).rejects.toThrow(/second (one|connection)/);
    await Promise.allSettled(calls);
    await call(() => note('served'));
    await eventually(() => expect(dataSource.driver).toMatchObject({ master: { idleCount: POOL_SIZE } }));
  });

  it('does not wait forever for a lock that the enclosing call holds', async () => {
    const update = 'update account set balance = balance + 1';
    await expect(call(() => dataSource.query(update).then(() => query(update)))).rejects.toThrow(ConfigurationError);
    expect(await database.query('select balance from account for update')).toEqual([{ balance: 0 }]);
  });
});

describe('a statement on a second connection', () => {
  it('fails if it needs a row that a decorated method has locked in the enclosing transaction', async () => {
    const placed = order();
    await app.orders.insert(placed);
    const outer = dataSource.transaction(async () => {
      await app.service.place({ ...placed, amountCents: 2 });
      await app.orders.update(placed.id, { amountCents: 3 });
    });
    await expect(outer).rejects.toThrow('waited for a lock of the transaction that it was started in');
    expect(await app.orders.find()).toEqual([placed]);
  });

  it('may wait longer than the timeout for the lock of another session', async () => {
    const held = database.query('select pg_advisory_xact_lock(7), pg_sleep(1.5)');
    await eventually(async () => {
      const locks = await dataSource.query("select from pg_locks where locktype = 'advisory' and objid = 7");
      expect(locks).toHaveLength(1);
    });
    await call(() => outsideTransaction(() => dataSource.query('select pg_advisory_xact_lock(7)')));
    await held;
  });

  it('does not wait for the full timeout again in each transaction that was queued behind an exhausted pool', async () => {
    const query: Work = () => outsideTransaction(() => dataSource.query('select 1'));
    const results = await Promise.allSettled(Array.from({ length: 4 * POOL_SIZE }, () => call(query)));
    const waited = results.filter((result) => result.status === 'rejected' && /waited 1000 ms/.test(result.reason));
    expect(waited.length).toBeLessThanOrEqual(POOL_SIZE);
    await eventually(() => expect(dataSource.driver).toMatchObject({ master: { idleCount: POOL_SIZE } }));
    await call(query);
  });

  it("succeeds again after a pool-exhaustion timeout, even if other queries keep the pool's queue non-empty", async () => {
    const query: Work = () => outsideTransaction(() => dataSource.query('select 1'));
    const full = gate();
    let started = 0;
    const burst = Array.from({ length: POOL_SIZE }, () =>
      call(() => {
        if (++started === POOL_SIZE) full.open();
        return full.opened.then(query);
      }),
    );
    await full.opened;
    let isBusy = true;
    const traffic = Array.from({ length: 4 * POOL_SIZE }, async () => {
      while (isBusy) await dataSource.query('select 1');
    });
    try {
      await expect(Promise.all(burst)).rejects.toThrow(DatabaseUnreachableError);
      await Promise.allSettled(burst);
      expect(await call(query)).toHaveLength(1);
    } finally {
      isBusy = false;
      await Promise.all(traffic);
    }
  });

  it('may wait for the pool longer than the timeout, as long as other waiting queries keep getting connections', async () => {
    const sleep: Work = () => outsideTransaction(() => dataSource.query('select pg_sleep(0.2)'));
    expect(await call(() => Promise.all(Array.from({ length: 16 }, sleep)))).toHaveLength(16);
  });

  it('may wait for a lock of the enclosing transaction while that transaction is still executing a statement', async () => {
    const { late } = await call(async () => {
      await dataSource.query('update account set balance = 1');
      const late = outsideTransaction(() => dataSource.query('update account set balance = balance + 1'));
      await dataSource.query('select pg_sleep(1.5)');
      return { late };
    });
    await late;
    expect(await database.query('select balance from account')).toEqual([{ balance: 2 }]);
  });
});

describe.each<[string, (manager: EntityManager, tenant: string) => Promise<unknown>]>([
  ['set_config()', (manager, tenant) => manager.query("select set_config('app.tenant', $1, true)", [tenant])],
  ['a bound name', (manager, tenant) => manager.query('select set_config($2, $1, true)', [tenant, 'app.tenant'])],
  ['SET LOCAL', (manager, tenant) => manager.query(`select 1; SET LOCAL "app.tenant" = '${tenant}'`)],
  ['SET LOCAL after a comment', (manager, tenant) => manager.query(`-- RLS\nSET LOCAL app.tenant = '${tenant}'`)],
])('a setting of a nested transaction, made with %s,', (_, set) => {
  const asTenant = (tenant: string, work: (manager: EntityManager) => Promise<unknown>): Promise<unknown> =>
    dataSource.transaction((manager) => set(manager, tenant).then(() => work(manager)));

  it('ends with that transaction', async () => {
    await call(async () => {
      await asTenant('north', async (manager) => {
        await asTenant('south', (inner) => note('inner', inner));
        await note('outer', manager);
      });
      await note('after');
    });
    expect(await notes()).toEqual({ inner: 'south', outer: 'north', after: null });
  });

  it('stays in effect after a nested manager.transaction() ends, as in plain TypeORM', async () => {
    await call((manager) => manager.transaction((inner) => set(inner, 'south')).then(() => note('after')));
    expect(await notes()).toEqual({ after: 'south' });
  });

  it('is not applied to a concurrent statement of another tenant', async () => {
    const [isSet, written] = [gate(), gate()];
    const outer = call(() =>
      asTenant('north', (manager) =>
        Promise.allSettled([
          asTenant('south', () => Promise.resolve(isSet.open()).then(() => written.opened)),
          isSet.opened.then(() => note('outer', manager)).finally(written.open),
        ]),
      ),
    );
    await expect(outer).rejects.toThrow('had replaced the setting "app.tenant"');
    expect(await notes()).toEqual({});
  });
});

describe('a statement beside a nested transaction that has changed the same setting', () => {
  const sql =
    (text: string, ...values: unknown[]): Work =>
    () =>
      dataSource.query(text, values);
  const bound = (tenant: unknown): Work => sql("select set_config('app.tenant', $1, true)", tenant);
  const computed = (end: string): Work => sql("select set_config('app.tenant', 'no' || $1, true)", end);
  const undone =
    (work: Work): Work =>
    () =>
      call(() => work().then(() => Promise.reject(failure))).catch(String);
  const random = sql("select set_config('app.tenant', gen_random_uuid()::text, true)");
  const [north, south] = [bound('north'), bound('south')];

  function runBeside(setOuter: Work, setInner: Work, statement: Work = () => note('beside')): Promise<unknown> {
    const [isSet, sent] = [gate(), gate()];
    const inner: Work = () =>
      setInner()
        .then(isSet.open)
        .then(() => sent.opened);
    return call(() =>
      dataSource.transaction(async () => {
        await setOuter();
        await Promise.all([dataSource.transaction(inner), isSet.opened.then(statement).finally(sent.open)]);
        await note('after');
      }),
    );
  }

  it.each<[string, Work, Work]>([
    ['parameters', north, north],
    ['a literal', north, sql("select set_config('app.tenant', 'north', true)")],
    ['a cast', north, sql('select set_config($1, $2::text, true)', 'app.tenant', 'north')],
    ['SET LOCAL', sql("SET LOCAL app.tenant = 'north';"), sql('set local app.tenant to North')],
    ['one expression', computed('rth'), computed('rth')],
    ['an expression and a parameter', computed('rth'), north],
    ['the latest outer value', () => south().then(north), north],
    ['an inner change that was rolled back', north, undone(south)],
  ])('commits if the values are equal: %s', async (_, setOuter, setInner) => {
    await runBeside(setOuter, setInner);
    expect(await notes()).toEqual({ beside: 'north', after: 'north' });
  });

  it('stores nothing for another tenant if its error is caught in a transaction that TypeORM opened', async () => {
    const [isSet, sent] = [gate(), gate()];
    const inner: Work = () =>
      south()
        .then(isSet.open)
        .then(() => sent.opened);
    const outer = dataSource.transaction(async (manager) => {
      const decorated = app.module.get(Decorated);
      await decorated.run(north);
      await Promise.allSettled([
        decorated.run(() => dataSource.transaction(inner)),
        isSet.opened.then(() => note('beside', manager)).finally(sent.open),
      ]);
    });
    await expect(outer).rejects.toThrow('had replaced the setting');
    expect(await notes()).toEqual({});
  });

  it.each<[string, Work]>([
    ['ends', async () => undefined],
    ['switches back', north],
  ])('is rejected if a subscriber delays it until the other has switched the tenant, which then %s', async (_, end) => {
    const [isSet, isDelayed, hasSwitched, hasRun, hasEnded] = [gate(), gate(), gate(), gate(), gate()];
    const pauseInsert = (reached: () => void, resumed: Promise<unknown>) => async (event: { query: string }) => {
      if (!event.query.startsWith('insert into notes')) return;
      reached();
      await resumed;
    };
    subscribe({
      beforeQuery: pauseInsert(isDelayed.open, hasSwitched.opened),
      afterQuery: pauseInsert(hasRun.open, hasEnded.opened),
    });
    const inner: Work = async () => {
      await north().then(isSet.open);
      await isDelayed.opened.then(south).then(hasSwitched.open);
      await hasRun.opened.then(end).finally(hasEnded.open);
    };
    const beside: Work = () => isSet.opened.then(() => note('beside'));
    const outer = call(() => north().then(() => Promise.allSettled([dataSource.transaction(inner), beside()])));
    await expect(outer).rejects.toThrow('had replaced the setting');
    expect(await notes()).toEqual({});
  });

  it('does not get the settings of one that has returned while an earlier statement is still running', async () => {
    const [isSet, mayFinish] = [gate(), gate()];
    let isRestored = false;
    subscribe({
      async afterQuery({ query }) {
        isRestored ||= query.includes('is distinct from');
        if (query === 'select 42') await mayFinish.opened;
      },
    });
    await call(async () => {
      const slow = isSet.opened.then(sql('select 42'));
      const nested = dataSource.transaction(() => south().then(isSet.open).then(sql('select 1')));
      await eventually(() => expect(isRestored).toBe(true))
        .then(() => note('later'))
        .finally(mayFinish.open);
      await Promise.all([slow, nested]);
    });
    expect(await notes()).toEqual({ later: null });
  });

  it('is not sent if it would change the tenant of the other', async () => {
    const sent: unknown[] = [];
    subscribe({ beforeQuery: ({ parameters }) => void sent.push(parameters) });
    await expect(runBeside(north, north, south)).rejects.toThrow('had replaced the setting');
    expect(sent).not.toContainEqual(['south']);
  });

  it('may set the same value again', async () => {
    await runBeside(north, north, north);
    expect(await notes()).toEqual({ after: 'north' });
  });

  it.each<[string, Work, Work, Work?]>([
    ['an expression with other parameters', computed('rth'), computed('ne')],
    ['lists with one start', sql('set local search_path = public, a'), sql('set local search_path = public, b')],
    ['objects', bound({ id: 1 }), bound({ id: 2 })],
    ['one expression with two results', random, random],
    [
      'an outer change whose condition was false',
      () => north().then(sql("select set_config('app.tenant', 'south', true) where false")),
      south,
    ],
    ['an outer change by a function', () => north().then(sql("select switch_tenant('south')")), north],
    ['an inner change by a function', north, () => north().then(sql("select switch_tenant('south')"))],
    ['a change back by the statement itself', north, south, north],
    ['another inner setting', north, () => north().then(sql('set local app.admin = yes'))],
    ['a later inner value', north, () => north().then(south)],
    ['an outer change that was rolled back', () => north().then(undone(south)), south],
    [
      'two changes in one query',
      sql("select set_config('app.tenant', 'south', true); set local app.tenant = north"),
      south,
    ],
    ['a change by the statement itself', north, north, south],
    ['a change that the end of the nested transaction would undo', sql('select 1'), north, north],
  ])('is rejected if the values differ: %s', async (_, setOuter, setInner, statement) => {
    await expect(runBeside(setOuter, setInner, statement)).rejects.toThrow('had replaced the setting');
    expect(await notes()).toEqual({});
  });
});

it('SET LOCAL ROLE and SET LOCAL TIME ZONE in a nested dataSource.transaction() are undone when it ends', async () => {
  const read = (): Promise<unknown> => dataSource.query("select current_user, current_setting('timezone') as zone");
  const change = "set local role pg_monitor; set local time zone 'Asia/Tokyo'";
  const inCall = await call(() => dataSource.transaction((manager) => manager.query(change)).then(read));
  expect(inCall).toEqual(await read());
});

it.each(['set local transaction_read_only = on', 'set local transaction read only', "select 'a; set local time'"])(
  'a call can write after a nested transaction that ran %s',
  async (sql) => {
    await call(() => dataSource.transaction((manager) => manager.query(sql)).then(() => note('after')));
    expect(await notes()).toEqual({ after: null });
  },
);

describe('concurrent nested transactions', () => {
  const deposit = (between: Work): Promise<unknown> =>
    dataSource.transaction(async (manager) => {
      const [{ balance }] = await manager.query('select balance from account for update');
      await between();
      await manager.query('update account set balance = $1', [balance + 10]);
    });

  it('run one after another while the first is slow', async () => {
    const slow: Work = async () => {
      for (let step = 0; step < 8; step += 1) await dataSource.query('select pg_sleep(0.2)');
    };
    await call(() => Promise.all([deposit(slow), deposit(async () => 0)]));
    expect(await database.query('select balance from account')).toEqual([{ balance: 20 }]);
  });

  it('make the outer transaction reject if the second runs while the first still holds a lock', async () => {
    const second = gate();
    const outer = call(() => Promise.allSettled([deposit(() => second.opened), deposit(async () => second.open())]));
    await expect(outer).rejects.toThrow('ran at the same time');
    expect(await database.query('select balance from account')).toEqual([{ balance: 0 }]);
  });

  it('make a concurrent read reject with an explanation if one of them has an SQL error and has not rolled back yet', async () => {
    const [failed, read] = [gate(), gate()];
    const failing: Work = () =>
      dataSource.query('select 1 / 0').finally(() => Promise.resolve(failed.open()).then(() => read.opened));
    const [, count] = await call(() =>
      Promise.allSettled([
        dataSource.transaction(failing),
        failed.opened.then(() => app.orders.count()).finally(read.open),
      ]),
    );
    expect(count).toMatchObject({
      reason: { message: expect.stringContaining('do not run other statements concurrently') },
    });
  });
});

describe('a write whose subscriber throws, and whose error is caught,', () => {
  const fail = (): Promise<never> => Promise.reject(failure);

  it.each<[string, Work]>([
    ['save()', () => app.orders.save(order())],
    [
      'a query builder with useTransaction()',
      () => app.orders.createQueryBuilder().insert().values(order()).useTransaction(true).execute(),
    ],
  ])('makes the transaction reject with TransactionNotCommittedError if the write used %s', async (_, write) => {
    subscribe({ afterInsert: fail });
    const outer = call(() => write().catch(() => undefined));
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
    await expect(outer).rejects.toMatchObject({ cause: failure });
    expect(await app.orders.count()).toBe(0);
  });

  it('makes the transaction reject if the subscriber emitted an event before it threw', async () => {
    subscribe({ beforeInsert: ({ manager }) => app.outbox.emit(manager, noted(randomUUID())).then(fail) });
    await expect(call(() => app.orders.save(order()).catch(() => undefined))).rejects.toThrow(
      TransactionNotCommittedError,
    );
  });

  it.each<[string, string, (manager: EntityManager) => Promise<unknown>, number]>([
    ['before it writes', 'beforeInsert', () => app.orders.save(order()), 0],
    ['in a nested transaction', 'afterInsert', () => dataSource.transaction(() => app.orders.save(order())), 0],
    ["on a transaction's manager", 'afterInsert', (manager) => manager.save(Order, order()), 1],
    ['with transaction: false', 'afterInsert', () => app.orders.save(order(), { transaction: false }), 1],
  ])('behaves as in plain TypeORM %s', async (_, hook, write, rows) => {
    subscribe({ [hook]: fail });
    await call((manager) => expect(write(manager)).rejects.toBe(failure));
    expect(await app.orders.count()).toBe(rows);
  });
});

describe('a session advisory lock', () => {
  const locked = async (work: Work): Promise<void> => {
    await dataSource.query('select pg_advisory_lock(1)');
    await work().finally(() => dataSource.query('select pg_advisory_unlock(1)'));
  };
  const failing: Work = () => locked(() => dataSource.query('select 1 / 0'));

  it.each<[string, Work]>([
    ['a call', () => call(failing)],
    ['a nested call whose error is caught', () => call(() => Promise.allSettled([call(failing)]))],
    [
      'a plain transaction',
      () => dataSource.transaction(({ queryRunner }) => app.outbox.enlist(Object(queryRunner), failing)),
    ],
  ])('is free after an SQL error in %s', async (_, run) => {
    await Promise.allSettled([run()]);
    expect(await database.query('select pg_try_advisory_xact_lock(1) as free')).toEqual([{ free: true }]);
  });
});

describe('the data option of save()', () => {
  const stamps = new Map<string, unknown>();
  const save = async (data?: object, on: EntityManager = dataSource.manager): Promise<unknown> =>
    stamps.get((await on.save(Order, order(), { data })).id);
  const stamp: EntitySubscriberInterface = {
    afterInsert: ({ entity, queryRunner }) => void stamps.set(entity.id, queryRunner.data.user),
  };

  it.each(['an injected manager', "the call's manager"])(
    'is separate for concurrent saves through %s',
    async (which) => {
      subscribe(stamp);
      const users = await call(async (manager) => {
        const on = which === 'an injected manager' ? undefined : manager;
        const concurrent = [{ user: 'a' }, undefined, { user: 'b' }, { user: 'c' }].map((data) => save(data, on));
        return [...(await Promise.all(concurrent)), await save(undefined, on)];
      });
      expect(users).toEqual(['a', undefined, 'b', 'c', undefined]);
    },
  );

  it('leaves what the application has put into the data of the runner', async () => {
    subscribe(stamp);
    const users = await call(async ({ queryRunner }) => {
      Object.assign(queryRunner?.data ?? {}, { user: 'own' });
      const concurrent = await Promise.all([save({ user: 'a' }), save(), save({ user: 'b' })]);
      Object.assign(queryRunner ?? {}, { data: { user: `${queryRunner?.data.user}, replaced` } });
      return [...concurrent, await save()];
    });
    expect(users).toEqual(['a', 'own', 'b', 'own, replaced']);
  });

  it("reaches a subscriber's save through the manager of its event, and not through another manager", async () => {
    const nested: unknown[] = [];
    subscribe(stamp);
    subscribe({
      async afterInsert({ entity, manager }) {
        if (entity.amountCents === 2) nested.push(await save(undefined, manager), await save());
      },
    });
    const work = () => app.orders.save(order(2), { data: { user: 'a' } });
    await work();
    await call(work);
    expect(nested).toEqual(['a', undefined, 'a', undefined]);
  });
});

describe('an isolation level in another spelling', () => {
  const nest = (level: string) =>
    dataSource.transaction(level as 'SERIALIZABLE', (manager) => manager.query('show transaction_isolation'));

  it('is accepted if the transaction has that level', async () => {
    const serializable = await app.outbox.transaction(() => nest('serializable'), { isolation: 'SERIALIZABLE' });
    expect(serializable).toEqual([{ transaction_isolation: 'serializable' }]);
    expect(await call(() => nest('read committed'))).toEqual([{ transaction_isolation: 'read committed' }]);
  });

  it.each(['serializable', ' Repeatable  Read', 'serialisable', 'SERIALIZABLE READ ONLY'])(
    'is refused in a weaker transaction: %j',
    async (level) => {
      await expect(call(() => nest(level))).rejects.toThrow(/runs at READ COMMITTED\. Set it on the outermost/);
    },
  );
});

describe('the query cache', () => {
  it.each<[string, (id: string) => Promise<void> | undefined]>([
    ['remove()', (id) => dataSource.queryResultCache?.remove([id])],
    ['clear()', () => dataSource.queryResultCache?.clear()],
  ])('%s also drops the entries that were cached earlier in the same transaction', async (_, invalidate) => {
    const placed = await app.orders.save(order(1));
    const read = () =>
      app.orders.findOneOrFail({ where: { id: placed.id }, cache: { id: placed.id, milliseconds: 60_000 } });
    const inCall = await call(async () => {
      await read();
      await app.orders.update(placed.id, { amountCents: 2 });
      await invalidate(placed.id);
      return read();
    });
    expect([inCall.amountCents, (await read()).amountCents]).toEqual([2, 2]);
  });

  it('drops an entry that another connection cached between the invalidation and the commit', async () => {
    const placed = await app.orders.save(order(1));
    const read = () =>
      app.orders.findOneOrFail({ where: { id: placed.id }, cache: { id: placed.id, milliseconds: 60_000 } });
    await call(async () => {
      await app.orders.update(placed.id, { amountCents: 2 });
      await dataSource.queryResultCache?.remove([placed.id]);
      await outsideTransaction(read);
    });
    await eventually(async () => expect(await read()).toMatchObject({ amountCents: 2 }));
  });
});

// The two remedies in docs/guides/transaction-rules.md.

function limitInContext(limit: Limit, job: Work): Promise<unknown> {
  return limit(AsyncResource.bind(job));
}

function limitWithManager(limit: Limit, manager: EntityManager, order: Order): Promise<unknown> {
  return limit(() => manager.save(Order, order));
}

describe('two calls that share a limiter which starts each job from the previous one', () => {
  function createLimiter(): Limit {
    const waiting: (() => void)[] = [];
    return (job) =>
      new Promise((resolve, reject) => {
        const startNext = (): void => {
          waiting.shift();
          waiting[0]?.();
        };
        const start = (): void => void job().then(resolve, reject).finally(startNext);
        if (waiting.push(start) === 1) start();
      });
  }

  it.each<[string, (limit: Limit, manager: EntityManager) => Promise<unknown>, number]>([
    ["lose the second call's row when the first rolls back", (limit) => limit(() => app.orders.save(order())), 0],
    [
      "keep the second call's row with AsyncResource.bind()",
      (limit) => limitInContext(limit, () => app.orders.save(order())),
      1,
    ],
    [
      "keep the second call's row with an explicit manager",
      (limit, manager) => limitWithManager(limit, manager, order()),
      1,
    ],
  ])('%s', async (_, save, rows) => {
    const limit = createLimiter();
    const [running, queued, saved] = [gate(), gate(), gate()];
    const first = call(async () => {
      await limit(() => Promise.resolve(running.open()).then(() => queued.opened));
      await saved.opened;
      throw failure;
    });
    await running.opened;
    const second = call(async (manager) => {
      const saving = save(limit, manager);
      queued.open();
      await saving.finally(saved.open);
    });
    await Promise.all([expect(first).rejects.toBe(failure), second]);
    expect(await app.orders.count()).toBe(rows);
  });

  it('keep the row of a plain transaction that passes its manager', async () => {
    const limit = createLimiter();
    const [running, queued, saved] = [gate(), gate(), gate()];
    const first = call(() =>
      limit(() => Promise.resolve(running.open()).then(() => queued.opened)).then(() => saved.opened),
    );
    await running.opened;
    const second = dataSource.transaction((manager) => {
      const saving = limitWithManager(limit, manager, order());
      queued.open();
      return saving.finally(saved.open);
    });
    await Promise.all([first, second]);
    expect(await app.orders.count()).toBe(1);
  });
});
