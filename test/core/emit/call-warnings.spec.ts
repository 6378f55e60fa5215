import { randomUUID } from 'node:crypto';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Controller, Injectable, Post, Res } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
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
import { drain, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { defer, lastValueFrom } from 'rxjs';
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { attachOutbox } from '../../../libs/outbox/src/core/emit/emits-event.decorator.js';
import { captureLog } from '../../support/capture-log.js';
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
let warnings: string[];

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
beforeEach(() => {
  vi.stubEnv('NODE_ENV', 'production');
  warnings = captureLog('warn');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});
afterAll(() => harness.end());

const order = (): Order => ({ id: randomUUID(), amountCents: 4711 });
const save = (manager: EntityManager) => manager.save(Order, order());

/** Each use declares a new method, which has not had its warning. */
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

describe('a write beside the transaction', () => {
  it('gets one warning for the method, with the line to write instead, and is not refused', async () => {
    const place = decorated(() => inRunnerTransaction(save));
    await Promise.all([place(), place()]);
    await place();
    expect(warnings).toEqual([
      'Orders.place() wrote to orders in the transaction of another query runner. This write and OrderNoted do not commit together. Replace the query runner with a transaction that joins this one: await dataSource.transaction(async (manager) => { … }). If the write is meant to be independent, run it in outsideTransaction(() => …).',
    ]);
    expect(await dataSource.manager.count(Order)).toBe(3);
  });

  it("is reported if the method uses its caller's query runner", async () => {
    await inRunnerTransaction((manager) => decorated(() => save(manager))());
    expect(warnings).toEqual([expect.stringContaining("Pass the manager of the caller's transaction")]);
  });

  it.each([
    'update orders set "amountCents" = 4711',
    '/* tagged */ DELETE FROM public."orders" where false',
    'with old as (select id from orders for update) delete from orders where id in (select id from old)',
    'with gone as (delete from orders returning id) select * from gone',
    'select 1; insert into orders values (gen_random_uuid(), 4711)',
  ])('is reported for %s, without the values', async (sql) => {
    await decorated(() => onRunner((runner) => runner.query(sql)))();
    expect(warnings).toEqual([
      expect.stringMatching(/wrote to (public\.)?orders on another query runner.*dataSource\.transaction\(/),
    ]);
    expect(warnings[0]).not.toContain('4711');
  });

  it.each<[string, (work: Work) => Promise<unknown>]>([
    ['dataSource.transaction()', (work) => dataSource.transaction(work)],
    ['outbox.transaction()', (work) => outbox.transaction(work)],
  ])('is reported from a nested %s', async (_, nest) => {
    await decorated(() => nest(() => inRunnerTransaction(save)))();
    expect(warnings).toEqual([expect.stringMatching(/^Orders\.place\(\) wrote/)]);
  });

  it('is reported for the inner of two methods only', async () => {
    await decorated(decorated(() => inRunnerTransaction(save)))();
    expect(warnings).toHaveLength(1);
  });

  it('is reported once for each callback of outbox.transaction() that emits', async () => {
    await outbox.transaction(() => inRunnerTransaction(save));
    expect(warnings).toEqual([]);
    for (const _ of [1, 2]) {
      await outbox.transaction(() => inRunnerTransaction(save).then(() => outbox.emit(noted(randomUUID()))));
    }
    expect(warnings).toEqual([expect.stringMatching(/^a callback of outbox\.transaction\(\) wrote.*OrderNoted/)]);
    await outbox.transaction(() => outbox.emit(noted(randomUUID())).then(() => inRunnerTransaction(save)));
    expect(warnings).toHaveLength(2);
  });

  it('is reported once for a listener, unless it goes to another DataSource', async () => {
    const deliver = async (work: Work) => {
      app.get(Shipping).work = work;
      await outbox.transaction(() => outbox.emit([step('a', 1), step('b', 1)]));
      expect((await drain(app)).left).toEqual([]);
    };
    await deliver(() => save(other.manager).then(() => outbox.emit(noted(randomUUID()))));
    expect(warnings).toEqual([]);
    await deliver(() => inRunnerTransaction(save));
    expect(warnings).toEqual([
      'Shipping.ship() wrote to orders in the transaction of another query runner. A retry can repeat this write. Replace the query runner with a transaction that joins this one: await dataSource.transaction(async (manager) => { … }). If the write is meant to be independent, run it in outsideTransaction(() => …).',
    ]);
  });

  it('is reported for a batch listener', async () => {
    app.get(Indexing).work = () => inRunnerTransaction(save);
    await outbox.transaction(() => outbox.emit([skippable('a', 1), skippable('b', 1)]));
    expect((await drain(app)).left).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/^the handler of consumer "indexing" wrote to orders/)]);
  });

  it("is reported for a method that writes only to another DataSource, after its caller has written in the outbox's", async () => {
    await outbox.transaction((manager) => save(manager).then(decorated(() => save(other.manager))));
    expect(warnings).toEqual([expect.stringMatching(/^Orders\.place\(\) wrote to orders in another DataSource/)]);
  });

  it('is reported for a handler of inbox.process()', async () => {
    const event = { id: randomUUID(), type: 't', payload: {} };
    await app.get(InboxService).process({ consumer: 'billing', event }, () => inRunnerTransaction(save));
    expect(warnings).toEqual([expect.stringMatching(/^the handler of consumer "billing" wrote/)]);
  });

  it.each([
    ['valid', () => noted(randomUUID())],
    ['invalid', () => noted('no id')],
  ])('is reported if the method writes only to another DataSource, and its event is %s', async (_, event) => {
    await Promise.allSettled([
      decorated(() => dataSource.manager.count(Order).then(() => save(other.manager)), event)(),
    ]);
    expect(warnings).toEqual([
      "Orders.place() wrote to orders in another DataSource, and nothing in the outbox's. This write and OrderNoted do not commit together. Give that DataSource an outbox with OutboxModule.forRoot({ dataSource: token, … }), and use it: @EmitsEvent(OrderNoted, map, { dataSource: token }). If the write is meant to be independent, run it in outsideTransaction(() => …).",
    ]);
  });

  it('is reported for a copy of the DataSource with its own driver', async () => {
    const copy = Object.assign(new DataSource(dataSource.options), dataSource);
    const driver = Object.assign(Object.create(Object.getPrototypeOf(copy.driver)), copy.driver, { dataSource: copy });
    Object.assign(copy, { driver, manager: copy.createEntityManager() });
    await decorated(() => save(dataSource.manager).then(() => save(copy.manager)))();
    expect(warnings).toEqual([expect.stringMatching(/through a copy of the DataSource.*set_config/)]);
    const emitOnCopy = copy.transaction((manager) => outbox.emit(manager, noted(randomUUID())));
    await expect(emitOnCopy).rejects.toThrow('a manager of a copy of the default DataSource');
  });

  it('costs no statement', async () => {
    const place = decorated(() => inRunnerTransaction(save));
    const statements = async (work: Work) => {
      const log = vi.spyOn(dataSource.logger, 'logQuery');
      await work();
      const sent = log.mock.calls.map(([sql]) => sql);
      log.mockRestore();
      return sent;
    };
    expect(await statements(place)).toEqual(
      await statements(decorated(() => outsideTransaction(() => inRunnerTransaction(save)))),
    );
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

describe('there is no warning for', () => {
  const onOwnRunner = (sql: string) => () => inRunnerTransaction((manager) => manager.query(sql));

  it.each<[string, Work]>([
    ['a method that only emits', async () => undefined],
    ['a write in the transaction', () => dataSource.transaction(save)],
    [
      'work in outsideTransaction()',
      () => outsideTransaction(() => inRunnerTransaction(save).then(() => save(other.manager))),
    ],
    ['a runner that reads', onOwnRunner("select '(update orders' as text -- ; delete from orders")],
    ['a runner that locks rows', onOwnRunner('select * from (select * from orders) o for update skip locked')],
    ['a runner that takes an advisory lock', onOwnRunner('select pg_advisory_xact_lock(1)')],
    ['a runner that locks a table', onOwnRunner('lock table orders in share update exclusive mode')],
    [
      'a runner that changes a setting',
      onOwnRunner("set local app.tenant = 'a'; select set_config('app.user', 'b', true)"),
    ],
    [
      'a runner that emits its own event',
      () => inRunnerTransaction((manager) => save(manager).then(() => outbox.emit(manager, noted(randomUUID())))),
    ],
    [
      'a runner that is rolled back',
      () => inRunnerTransaction((manager) => save(manager).then(() => Promise.reject(failure))).catch(() => undefined),
    ],
    ['a method that writes to both DataSources', () => save(other.manager).then(() => save(dataSource.manager))],
    ['a read of another DataSource', () => other.manager.find(Order)],
    [
      "the library's own statements",
      () =>
        outbox.erase({ aggregateType: 'order', aggregateId: 'none' }).then(() => app.get(EventLogService).search({})),
    ],
  ])('%s', async (_, work) => {
    await decorated(work)();
    expect(warnings).toEqual([]);
  });

  it('a method that throws or emits nothing after a write to another DataSource', async () => {
    await expect(decorated(() => save(other.manager).then(() => Promise.reject(failure)))()).rejects.toBe(failure);
    await decorated(
      () => save(other.manager),
      () => undefined,
    )();
    expect(warnings).toEqual([]);
  });
});

describe('a method without a mapping', () => {
  function returning(result: () => Promise<unknown>, on = outbox): Work {
    class Orders {
      @EmitsEvent(OrderSaved)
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
  ])('that returns %s stores it, and gets one warning with the names of its fields', async (_, result) => {
    await database.query('truncate outbox_event, outbox_delivery');
    const place = returning(result);
    await place();
    await place();
    expect(warnings).toEqual([
      'Orders.place() returns an entity, and its @EmitsEvent has no mapping. The event log therefore stores these fields: id, amountCents. Choose the fields of the event: @EmitsEvent(OrderSaved, (entity) => ({ id: entity.id })).',
    ]);
    expect(await database.query('select payload from outbox_event')).toMatchObject(
      Array(2).fill({ payload: { amountCents: 4711 } }),
    );
  });

  it('that returns its event, the fields of its event or nothing gets no warning', async () => {
    await returning(async () => Object.assign(new OrderSaved(), { id: 'a' }))();
    await returning(async () => ({ id: (await save(dataSource.manager)).id }))();
    await returning(async () => undefined)();
    await returning(async () => ({ id: 'a' }), new RecordingOutbox())();
    expect(warnings).toEqual([]);
  });
});

describe('an Observable as the result', () => {
  const failingWrite = () => defer(() => Promise.reject(failure));
  const countEvents = async () => (await database.query('select from outbox_event')).length;

  it('of a method gets one warning, and is still returned after the commit', async () => {
    const observable = failingWrite();
    const place = decorated(async () => observable);
    const before = await countEvents();
    expect([await place(), await place()]).toEqual([observable, observable]);
    expect(await countEvents()).toBe(before + 2);
    expect(warnings).toEqual([expect.stringMatching(/^Orders.place\(\) returned an Observable.*lastValueFrom/)]);
  });

  it('of outbox.transaction() or InboxService.process() gets the warning too', async () => {
    await outbox.transaction(() => outbox.emit(noted(randomUUID())).then(failingWrite));
    const message = { consumer: 'stock', event: { id: randomUUID(), type: 'item.sold', payload: {} } };
    await app.get(InboxService).process(message, async () => failingWrite());
    expect(warnings).toEqual([
      expect.stringMatching(/^a callback of outbox.transaction\(\) returned an Observable/),
      expect.stringMatching(/^the handler of consumer "stock" returned an Observable.*counts as processed/),
    ]);
  });

  it('gets no warning if an enclosing call subscribes to it', async () => {
    class Deferring {
      @EmitsEvent(OrderNoted, () => noted(randomUUID()))
      async place() {
        return defer(() => save(dataSource.manager));
      }
    }
    const orders = new Deferring();
    attachOutbox(orders, outbox);
    await outbox.transaction(async () => lastValueFrom(await orders.place()));
    expect(warnings).toEqual([]);
  });

  it('gets no warning if the transaction has no event', async () => {
    await outbox.transaction(async () => failingWrite());
    expect(warnings).toEqual([]);
  });

  it.each([{}, { subscribe: true }])('is recognized without reading a property of the result %o', async (result) => {
    const refuse = (_: object, key: string | symbol) => (key === 'then' ? undefined : expect.unreachable(String(key)));
    const strict = new Proxy(result, { get: refuse, has: () => expect.unreachable() });
    expect((await outbox.transaction(async () => strict)) === strict).toBe(true);
  });

  it('rolls the event back, without a warning, if the method follows the advice', async () => {
    const before = await countEvents();
    await expect(decorated(async () => lastValueFrom(failingWrite()))()).rejects.toBe(failure);
    expect([await countEvents(), warnings]).toEqual([before, []]);
  });
});

it('a route that responds through @Res() gets one warning at startup, unless it is passthrough', async () => {
  @Controller()
  class OrdersController {
    @Post('early')
    @EmitsEvent(OrderNoted, () => undefined)
    @EmitsEvent(OrderStep, () => undefined)
    early(@Res() response: object): Promise<object> {
      return Promise.resolve(response);
    }

    @Post('late')
    @EmitsEvent(OrderNoted, () => undefined)
    late(@Res({ passthrough: true }) response: object): Promise<object> {
      return Promise.resolve(response);
    }
  }
  await harness.start({
    imports: [await harness.typeOrm(await harness.database()), OutboxModule.forRoot(outboxOptions())],
    controllers: [OrdersController],
  });
  expect(warnings.filter((line) => line.includes('@Res'))).toEqual([
    'OrdersController.early() has @EmitsEvent and responds through @Res(), so the response is sent before the commit. A client can get a success although nothing is stored. Return the body instead, with @Res({ passthrough: true }), or move the decorator to a service method and respond after it.',
  ]);
});

describe('a method that catches a unique violation', () => {
  const existing = order();
  const insert = () => dataSource.createQueryBuilder().insert().into(Order).values(existing);
  const ignore = () => undefined;
  beforeAll(() => insert().execute());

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
