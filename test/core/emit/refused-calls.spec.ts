import { randomUUID } from 'node:crypto';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Controller, Injectable, Next, Post, Res } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
  afterCommit,
  EmitsEvent,
  EventLogService,
  InboxModule,
  InboxService,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outsideTransaction,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, RecordingOutbox, rollBackAfter } from 'nestjs-transactional-outbox/testing';
import { defer, lastValueFrom } from 'rxjs';
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { attachOutbox } from '../../../libs/outbox/src/core/emit/emits-event.decorator.js';
import type { TestDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { ModuleHarness, outboxOptions } from '../../support/module-harness.js';
import { noted, Order, OrderNoted, OrderStep, SkippableStep, skippable, step } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;

@OutboxEvent('order.saved', { aggregate: 'order' })
class OrderSaved {
  @AggregateId() id: string;
}

@Injectable()
class Shipping {
  work: Work;

  @OnOutboxEvent('shipping', OrderStep)
  async ship(): Promise<void> {
    await this.work();
  }
}

@Injectable()
class Indexing {
  work: Work;

  @OnOutboxEvent('indexing', SkippableStep, { batch: {} })
  async index(): Promise<void> {
    await this.work();
  }
}

const failure = new Error('the work failed');
const harness = new ModuleHarness();
let database: TestDatabase;
let app: TestingModule;
let dataSource: DataSource;
let other: DataSource;
let outbox: OutboxService;

beforeAll(async () => {
  database = await harness.database();
  other = await harness.dataSource(await harness.emptyDatabase());
  app = await harness.start({
    imports: [
      await harness.typeOrm(database),
      InboxModule.forRoot({ allowUnsigned: true }),
      OutboxModule.forRoot({
        listeners: true,
        destinations: { memory: { transport: new MemoryTransport() } },
        routes: [{ events: [OrderNoted, OrderSaved], to: ['memory'] }],
        dispatcher: { schedule: false },
      }),
    ],
    providers: [Shipping, Indexing],
  });
  dataSource = app.get(DataSource);
  outbox = app.get(OutboxService);
});
afterEach(() => {
  vi.restoreAllMocks();
});
afterAll(() => harness.end());

const order = (): Order => ({ id: randomUUID(), amountCents: 4711 });
const save = (manager: EntityManager) => manager.save(Order, order());

function decorated(work: Work, event: () => object | undefined = () => noted(randomUUID())): Work {
  class Orders {
    @EmitsEvent(OrderNoted, event as () => OrderNoted)
    place(): Promise<unknown> {
      return work();
    }
  }
  const orders = new Orders();
  attachOutbox(orders, outbox);
  return () => orders.place();
}

async function onRunner<T>(work: (runner: QueryRunner) => Promise<T>, source = dataSource): Promise<T> {
  const runner = source.createQueryRunner();
  return work(runner).finally(() => runner.release());
}

function inRunnerTransaction(work: (manager: EntityManager) => Promise<unknown>): Promise<void> {
  return onRunner(async (runner) => {
    await runner.startTransaction();
    await work(runner.manager).then(
      () => runner.commitTransaction(),
      (error) => runner.rollbackTransaction().then(() => Promise.reject(error)),
    );
  });
}

const ignore = () => undefined;
const refusal = (message: RegExp) => ({ name: 'ConfigurationError', message: expect.stringMatching(message) });
const stored = async () => ({
  orders: await dataSource.manager.count(Order),
  others: await other.manager.count(Order),
  events: (await database.query('select from outbox_event')).length,
});
const NOTHING = { orders: 0, others: 0, events: 0 };

beforeEach(async () => {
  await database.query('truncate orders, outbox_event, outbox_delivery');
  await other.manager.clear(Order);
});

describe('a write that would commit separately', () => {
  const writes: [string, Work, RegExp][] = [
    [
      'in the transaction of a query runner',
      () => inRunnerTransaction(save),
      /write to orders on another query runner/,
    ],
    ['on a query runner without one', () => onRunner(({ manager }) => manager.insert(Order, order())), /another query/],
    ['in another DataSource', () => save(other.manager), /write to orders in another DataSource/],
    [
      'in another DataSource, as SQL',
      () => other.query('insert into orders values (gen_random_uuid(), 1)'),
      /in another DataSource/,
    ],
    [
      'as an emit on a query runner',
      () => inRunnerTransaction((manager) => outbox.emit(manager, noted(randomUUID()))),
      /call emit\(\) on another query runner/,
    ],
  ];
  const calls: [string, (work: Work) => Promise<unknown>][] = [
    ['@EmitsEvent', (work) => decorated(work)()],
    ['outbox.transaction()', (work) => outbox.transaction(() => work().then(() => outbox.emit(noted(randomUUID()))))],
    [
      'inbox.process()',
      (work) =>
        app.get(InboxService).process({ consumer: 'c', event: { id: randomUUID(), type: 't', payload: {} } }, work),
    ],
    ['@EmitsEvent that has joined a plain transaction', (work) => dataSource.transaction(decorated(work))],
  ];

  describe.each(calls)('in %s', (_, call) => {
    it.each(writes)('is refused %s, even if the error is caught', async (_, write, message) => {
      await expect(call(() => save(dataSource.manager).then(write))).rejects.toMatchObject(refusal(message));
      await expect(call(() => save(dataSource.manager).then(write).catch(ignore))).rejects.toMatchObject(
        refusal(message),
      );
      expect(await stored()).toEqual(NOTHING);
    });
  });

  it.each([
    'update orders set "amountCents" = 4711',
    '/* tagged */ DELETE FROM public."orders" where false',
    'with old as (select id from orders for update) delete from orders where id in (select id from old)',
    'with gone as (delete from orders returning id) select * from gone',
    'select 1; insert into orders values (gen_random_uuid(), 4711)',
    'truncate table orders',
  ])('is refused for %s, without the values in the error', async (sql) => {
    await expect(decorated(() => onRunner((runner) => runner.query(sql)))()).rejects.toMatchObject(
      refusal(/^(?!.*4711)Orders\.place\(\) tried to write to (public\.)?orders on another query runner/),
    );
  });

  it('is refused for a query builder that was created before the transaction', async () => {
    const insert = dataSource.createQueryBuilder().insert().into(Order).values(order());
    await expect(decorated(() => insert.execute())()).rejects.toMatchObject(refusal(/another query runner/));
  });

  it.each<[string, (work: Work) => Promise<unknown>]>([
    ['dataSource.transaction()', (work) => dataSource.transaction(work)],
    ['outbox.transaction()', (work) => outbox.transaction(work)],
  ])('fails the outer transaction too, if that catches the error of a nested %s', async (_, nest) => {
    const place = decorated(() => nest(() => inRunnerTransaction(save)).catch(ignore));
    await expect(place()).rejects.toMatchObject(refusal(/another query runner/));
    expect(await stored()).toEqual(NOTHING);
  });

  it('is refused for work that outlives a rollback', async () => {
    const ended = gate();
    let late: Promise<unknown> | undefined;
    const place = decorated(() => {
      late = ended.opened.then(() => inRunnerTransaction(save));
      return Promise.reject(failure);
    });
    await expect(place()).rejects.toBe(failure);
    ended.open();
    await expect(late).rejects.toMatchObject({ name: 'TransactionEndedError' });
    expect(await stored()).toEqual(NOTHING);
  });

  it.each([
    ['a listener', Shipping, step],
    ['a batch listener', Indexing, skippable],
  ] as const)('fails %s, which applies the event once after a fix', async (_, listener, event) => {
    app.get<{ work: Work }>(listener).work = () => inRunnerTransaction(save).then(() => Promise.reject(failure));
    await outbox.transaction(() => outbox.emit(event('a', 1)));
    await drain(app);
    expect(await database.query('select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringContaining('tried to write to orders on another query runner') },
    ]);
    app.get<{ work: Work }>(listener).work = () => dataSource.transaction(save);
    await database.query('update outbox_delivery set available_at = now()');
    expect((await drain(app)).left).toEqual([]);
    expect(await stored()).toMatchObject({ orders: 1 });
  });

  it('is refused through a copy of the DataSource with its own driver', async () => {
    const copy = Object.assign(new DataSource(dataSource.options), dataSource);
    const driver = Object.assign(Object.create(Object.getPrototypeOf(copy.driver)), copy.driver, { dataSource: copy });
    Object.assign(copy, { driver, manager: copy.createEntityManager() });
    await expect(decorated(() => save(copy.manager))()).rejects.toThrow(/a copy of the DataSource.*set_config/);
    const emitOnCopy = copy.transaction((manager) => outbox.emit(manager, noted(randomUUID())));
    await expect(emitOnCopy).rejects.toThrow('a manager of a copy of the default DataSource');
  });
});

it('does not keep the query runners of work that a call has left running', async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc');
  const runners: WeakRef<object>[] = [];
  const ended = gate();
  const countRetained = () => {
    collectGarbage();
    return runners.filter((runner) => runner.deref() !== undefined).length;
  };
  async function emitRepeatedly(): Promise<void> {
    while (runners.length < 20) {
      await dataSource.transaction((manager) => {
        runners.push(new WeakRef(manager.queryRunner as QueryRunner));
        return outbox.emit(manager, noted(randomUUID()));
      });
    }
    await expect.poll(countRetained).toBeLessThan(5);
  }
  const { running } = await outbox.transaction(async () => ({ running: ended.opened.then(emitRepeatedly) }));
  ended.open();
  await running;
});

describe('a managed transaction still allows', () => {
  const onOwnRunner = (sql: string) => () => inRunnerTransaction((manager) => manager.query(sql));

  it.each<[string, Work]>([
    [
      'a runner that reads',
      onOwnRunner("select '(update orders' as text, $$; delete from a$$ -- ; delete from orders"),
    ],
    ['a runner that locks rows', onOwnRunner('select * from (select * from orders) o for update skip locked')],
    ['a runner that takes an advisory lock', onOwnRunner('select pg_advisory_xact_lock(1)')],
    ['a runner that locks a table', onOwnRunner('lock table orders in share update exclusive mode')],
    [
      'a runner that changes a setting',
      onOwnRunner("set local app.tenant = 'a'; select set_config('app.user', 'b', true)"),
    ],
    ['a read of another DataSource', () => other.manager.find(Order)],
    [
      "the library's own statements",
      () =>
        outbox.erase({ aggregateType: 'order', aggregateId: 'none' }).then(() => app.get(EventLogService).search({})),
    ],
  ])('%s', async (_, work) => {
    await decorated(work)();
    expect(await stored()).toEqual({ ...NOTHING, events: 1 });
  });

  const writeSeparately = () => inRunnerTransaction(save).then(() => save(other.manager));

  it('writes in outsideTransaction(), which survive its rollback', async () => {
    const place = decorated(() => outsideTransaction(writeSeparately).then(() => Promise.reject(failure)));
    await expect(place()).rejects.toBe(failure);
    expect(await stored()).toEqual({ orders: 1, others: 1, events: 0 });
  });

  it('writes in afterCommit()', async () => {
    await decorated(() => afterCommit(writeSeparately))();
    expect(await stored()).toEqual({ orders: 1, others: 1, events: 1 });
  });

  it('late writes, which wait for the commit', async () => {
    const [isCommitting, mayCommit] = [gate(), gate()];
    const subscriber = { beforeTransactionCommit: () => Promise.all([isCommitting.open(), mayCommit.opened]) };
    dataSource.subscribers.push(subscriber);
    onTestFinished(() => void dataSource.subscribers.pop());
    let late: Promise<unknown> | undefined;
    await decorated(async () => {
      late = isCommitting.opened.then(() => {
        const write = other.query('insert into orders values (gen_random_uuid(), 1)');
        mayCommit.open();
        return write.then(stored);
      });
    })();
    expect(await late).toEqual({ orders: 0, others: 1, events: 1 });
  });

  it('a subscriber that records the rollback of a nested transaction in another DataSource', async () => {
    dataSource.subscribers.push({ afterTransactionRollback: () => save(other.manager) });
    onTestFinished(() => void dataSource.subscribers.pop());
    await decorated(() => dataSource.transaction(() => Promise.reject(failure)).catch(ignore))();
    expect(await stored()).toEqual({ ...NOTHING, others: 1, events: 1 });
  });

  it('a query runner in a test that rolls back, outside any call', async () => {
    await rollBackAfter(app, () => dataSource.transaction(() => inRunnerTransaction(save)));
    expect(await stored()).toMatchObject({ orders: 1 });
  });
});

describe('a method without a mapping', () => {
  function returning(result: () => Promise<unknown>, on = outbox, eventClass: new () => object = OrderSaved): Work {
    class Orders {
      @EmitsEvent(eventClass)
      place(): Promise<OrderSaved> {
        return result() as Promise<OrderSaved>;
      }
    }
    const orders = new Orders();
    attachOutbox(orders, on);
    return () => orders.place();
  }

  it.each<[string, Work]>([
    ['an entity', async () => Object.assign(new Order(), order())],
    ['a list of entities', async () => [Object.assign(new Order(), order())]],
    ['an object that it has saved', () => save(dataSource.manager)],
  ])('that returns %s with a field that the event lacks is refused', async (_, result) => {
    await expect(returning(result)()).rejects.toThrow(
      /^Orders.place\(\) returns fields that OrderSaved does not declare: amountCents\..* with a mapping/,
    );
    expect(await stored()).toEqual(NOTHING);
  });

  it('may return its event, the fields of its event or nothing', async () => {
    await returning(async () => Object.assign(new OrderSaved(), { id: 'a' }))();
    await returning(async () => ({ id: (await save(dataSource.manager)).id }))();
    await returning(async () => Object.assign(new Order(), { id: 'a' }))();
    await returning(async () => undefined)();
    await returning(async () => ({ id: 'a' }), new RecordingOutbox())();
    expect(await stored()).toMatchObject({ events: 3 });
  });

  it('may return undeclared fields, but no entity, if the compiler has removed the fields of its event', async () => {
    @OutboxEvent('order.saved', { aggregate: 'order', aggregateId: 'id' })
    class Compiled {}
    const place = (result: object) => returning(async () => result, new RecordingOutbox(), Compiled)();
    await place(order());
    await expect(place(Object.assign(new Order(), order()))).rejects.toThrow(/does not declare: .*below ES2022/);
  });
});

describe('an Observable as the result', () => {
  const write = () => defer(() => save(dataSource.manager));
  const message = () => ({ consumer: 'stock', event: { id: randomUUID(), type: 'item.sold', payload: {} } });

  it.each<[string, Work]>([
    ['a method', () => decorated(async () => write())()],
    ['outbox.transaction()', () => outbox.transaction(() => outbox.emit(noted(randomUUID())).then(write))],
    ['InboxService.process()', () => app.get(InboxService).process(message(), async () => write())],
    ['another copy of rxjs', () => outbox.transaction(async () => Object.create({ lift: ignore, subscribe: ignore }))],
    ['a unit test', () => new RecordingOutbox().transaction(async () => write())],
  ])('of %s is refused', async (_, call) => {
    await expect(call()).rejects.toMatchObject(refusal(/returned an Observable.*lastValueFrom/));
    expect(await stored()).toEqual(NOTHING);
  });

  it.each([{}, { subscribe: true }])('is recognized without reading a property of the result %o', async (result) => {
    const refuse = (_: object, key: string | symbol) => (key === 'then' ? undefined : expect.unreachable(String(key)));
    const strict = new Proxy(result, { get: refuse, has: () => expect.unreachable() });
    expect((await outbox.transaction(async () => strict)) === strict).toBe(true);
  });

  it('is refused like a generator', async () => {
    async function* rows() {
      yield save(dataSource.manager);
    }
    await expect(decorated(async () => rows())()).rejects.toMatchObject(refusal(/returned a generator/));
  });

  it('commits with the event if the method follows the advice', async () => {
    await decorated(() => lastValueFrom(write()))();
    expect(await stored()).toEqual({ ...NOTHING, orders: 1, events: 1 });
  });
});

describe('a route with @EmitsEvent and @Res()', () => {
  async function start(Response: ParameterDecorator): Promise<unknown> {
    @Controller()
    class OrdersController {
      @Post()
      @EmitsEvent(OrderNoted, () => undefined)
      place(@Response response: object): Promise<object> {
        return Promise.resolve(response);
      }
    }
    return harness.start({
      imports: [await harness.typeOrm(await harness.database()), OutboxModule.forRoot(outboxOptions())],
      controllers: [OrdersController],
    });
  }

  it('fails the start', async () => {
    await expect(start(Res())).rejects.toMatchObject(refusal(/^OrdersController\.place\(\).*to a service method/));
  });

  it('fails the start with @Next() too', async () => {
    await expect(start(Next())).rejects.toMatchObject(refusal(/@Next\(\)/));
  });

  it('starts with passthrough', async () => {
    await expect(start(Res({ passthrough: true }))).resolves.toBeDefined();
  });
});

describe('a method that catches a unique violation', () => {
  const existing = order();
  const insert = () => dataSource.createQueryBuilder().insert().into(Order).values(existing);
  beforeEach(() => insert().execute());

  it.each<[string, Work]>([
    ['returns', () => insert().execute().catch(ignore)],
    [
      'reads',
      () =>
        insert()
          .execute()
          .catch(() => dataSource.manager.count(Order)),
    ],
    [
      'emits',
      () =>
        insert()
          .execute()
          .catch(() => outbox.emit(noted(randomUUID()))),
    ],
  ])('and then %s is told of orIgnore() and of a nested transaction', async (_, work) => {
    for (const event of [undefined, ignore]) {
      const error = await decorated(work, event)().catch((thrown: unknown) => thrown);
      expect(error).toBeInstanceOf(TransactionNotCommittedError);
      expect(String(error)).toMatch(/nested transaction.*orIgnore\(\)/);
    }
  });

  it('commits if it follows either advice', async () => {
    const before = await dataSource.manager.count(Order);
    await decorated(async () => {
      await insert().orIgnore().execute();
      await dataSource.transaction(() => insert().execute()).catch(ignore);
      await save(dataSource.manager);
    })();
    expect(await dataSource.manager.count(Order)).toBe(before + 1);
  });
});
