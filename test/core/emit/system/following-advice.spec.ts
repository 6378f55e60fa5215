import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { ClsPluginTransactional, TransactionHost } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { ClsModule } from 'nestjs-cls';
import {
  type CurrentManager,
  EmitsEvent,
  getOutboxToken,
  InboxModule,
  InboxService,
  OutboxModule,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { WebhookEndpoints, WebhooksModule } from 'nestjs-transactional-outbox/webhooks';
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadExample } from '../../../docs/load-example.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { gate } from '../../../support/gate.js';
import { outboxOptions } from '../../../support/module-harness.js';
import { noted, Order, OrderNoted } from '../../../support/outbox-app.js';
import { events, KEY } from '../../../webhooks/webhook-app.js';

// Each case makes a mistake, reads the advice in its error, and then runs the code that follows that advice.

type Work = () => Promise<unknown>;
type App = Awaited<ReturnType<typeof start>>;

const OTHER = Symbol('other DataSource');
const failure = new Error('the caller failed');
const fail = () => Promise.reject(failure);
const event = () => noted(randomUUID());
const save = (manager: EntityManager) => manager.save(Order, { id: randomUUID(), amountCents: 1 });
const host = () => TransactionHost.getInstance<TransactionalAdapterTypeOrm>();
const hostManager: CurrentManager = () => host().tx;

afterEach(() => {
  vi.restoreAllMocks();
});

async function connect() {
  const database = await createMigratedDatabase();
  const options = { url: database.url, entities: [Order], synchronize: true, cache: true };
  const dataSource = await new DataSource({ type: 'postgres', ...options }).initialize();
  onTestFinished(() => dataSource.destroy().then(() => database.drop()));
  return dataSource;
}

async function start({ currentManager, hasOther }: { currentManager?: CurrentManager; hasOther?: boolean } = {}) {
  const dataSource = await connect();
  const other = hasOther ? await connect() : dataSource;
  @Injectable()
  class Orders {
    @EmitsEvent(OrderNoted, event)
    place(work: Work, _manager?: EntityManager): Promise<unknown> {
      return work();
    }
  }
  @Injectable()
  class OtherOrders {
    @EmitsEvent(OrderNoted, event, { dataSource: OTHER })
    place(work: Work): Promise<unknown> {
      return work();
    }
  }
  const providers = [
    { provide: DataSource, useValue: dataSource },
    { provide: OTHER, useValue: other },
  ];
  const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: DataSource });
  const module = await Test.createTestingModule({
    imports: [
      { module: class Databases {}, global: true, providers, exports: providers },
      ClsModule.forRoot({ plugins: [new ClsPluginTransactional({ adapter })] }),
      InboxModule.forRoot({ allowUnsigned: true }),
      OutboxModule.forRoot(outboxOptions(undefined, { currentManager })),
      ...(hasOther ? [OutboxModule.forRoot({ ...outboxOptions(), dataSource: OTHER })] : []),
      WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto', allowHttp: true, http: LOOPBACK }),
    ],
    providers: hasOther ? [Orders, OtherOrders] : [Orders],
  }).compile();
  await module.init();
  onTestFinished(() => module.close());
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);

  async function onRunner(work: (runner: QueryRunner) => Promise<unknown>): Promise<void> {
    const runner = dataSource.createQueryRunner();
    await work(runner).finally(() => runner.release());
  }
  const outbox = module.get(OutboxService);
  return {
    module,
    dataSource,
    other,
    outbox,
    onRunner,
    place: (work: Work, manager?: EntityManager) => module.get(Orders).place(work, manager),
    placeInOther: (work: Work) => module.get(OtherOrders).place(work),
    emit: () => outbox.emit(event()),
    /** As an injected repository does. */
    saveAmbient: () => save(dataSource.manager),
    receive: (work: Work) =>
      module.get(InboxService).process({ consumer: 'c', event: { id: randomUUID(), type: 't', payload: {} } }, work),
    inRunnerTransaction: (work: (manager: EntityManager) => Promise<unknown>) =>
      onRunner(async (runner) => {
        await runner.startTransaction();
        await work(runner.manager).then(
          () => runner.commitTransaction(),
          (error) => runner.rollbackTransaction().then(() => Promise.reject(error)),
        );
      }),
    /** What the default logger of a testing module has printed since the last call. */
    printed: () => stderr.mock.calls.splice(0).map(([line]) => String(line)),
  };
}

const LOOPBACK = { ssrfGuard: { allow: ['127.0.0.1'] } };

/** Runs `work` twice: its rows must commit with its event, and none may stay if the event cannot be stored. */
async function expectAtomic(dataSource: DataSource, work: Work, orders: number): Promise<void> {
  const stored = async () => {
    const [row] = await dataSource.query(
      'select (select count(*) from orders)::int as orders, (select count(*) from outbox_event)::int as events',
    );
    return row;
  };
  await dataSource.query(`truncate orders, outbox_event, outbox_delivery;
    create function refuse() returns trigger language plpgsql as $$begin raise 'refused at the commit'; end$$;
    create constraint trigger refuse after insert on outbox_event initially deferred for each row execute function refuse()`);
  await expect(work()).rejects.toThrow('refused at the commit');
  expect(await stored()).toEqual({ orders: 0, events: 0 });

  // The caller's own rows count too, so fail each transaction that has an order.
  await dataSource.query(`drop trigger refuse on outbox_event;
    create constraint trigger refuse after insert on orders initially deferred for each row execute function refuse()`);
  await expect(work()).rejects.toThrow('refused at the commit');
  expect(await stored()).toEqual({ orders: 0, events: 0 });

  await dataSource.query('drop function refuse cascade');
  await work();
  expect(await stored()).toEqual({ orders, events: 1 });
}

interface Case {
  readonly mistake: (app: App) => Promise<unknown>;
  readonly advice: RegExp;
  readonly followed: (app: App) => Promise<unknown>;
  readonly orders?: number;
  readonly currentManager?: CurrentManager;
}

const REPLACE = /Write through a repository or the manager of `await dataSource\.transaction/;
const OPEN_MANAGED = /Open the caller's transaction with outbox\.transaction\(\) too/;
const joined = ({ dataSource }: App) => dataSource.transaction(save);
const saveAndEmit = (app: App) => (manager: EntityManager) =>
  save(manager).then(() => app.outbox.emit(manager, event()));

const CASES: Record<string, Case> = {
  'a method whose only write is in the transaction of its query runner': {
    mistake: (app) => app.place(() => app.inRunnerTransaction(save)),
    advice: REPLACE,
    followed: (app) => app.place(() => joined(app)),
  },
  'a callback whose only write is in the transaction of its query runner': {
    mistake: (app) => app.outbox.transaction(() => app.inRunnerTransaction(save).then(app.emit)),
    advice: REPLACE,
    followed: (app) => app.outbox.transaction(() => joined(app).then(app.emit)),
  },
  "a method with a query runner that has joined its caller's transaction": {
    mistake: (app) =>
      app.dataSource.transaction((manager) => save(manager).then(() => app.place(() => app.inRunnerTransaction(save)))),
    advice: REPLACE,
    followed: (app) => app.dataSource.transaction((manager) => save(manager).then(() => app.place(() => joined(app)))),
    orders: 2,
  },
  'a method that saves through a repository, and calls a service with a query runner': {
    mistake: (app) => app.place(() => app.saveAmbient().then(() => app.inRunnerTransaction(save))),
    advice: REPLACE,
    followed: (app) => app.place(() => app.saveAmbient().then(() => joined(app))),
    orders: 2,
  },
  'a method that calls save() on a query runner without a transaction': {
    mistake: (app) => app.place(() => app.onRunner(({ manager }) => save(manager))),
    advice: REPLACE,
    followed: (app) => app.place(() => joined(app)),
  },
  "a method that writes on its caller's query runner": {
    mistake: (app) => app.inRunnerTransaction((manager) => app.place(() => save(manager).then(app.saveAmbient))),
    advice: /Pass the manager of the caller's transaction as an argument/,
    followed: (app) =>
      app.inRunnerTransaction((manager) => app.place(() => save(manager).then(app.saveAmbient), manager)),
    orders: 2,
  },
  "a callback that writes on its caller's query runner": {
    mistake: (app) => app.inRunnerTransaction((manager) => app.outbox.transaction(() => save(manager).then(app.emit))),
    advice: OPEN_MANAGED,
    followed: (app) => app.outbox.transaction((manager) => app.outbox.transaction(() => save(manager).then(app.emit))),
  },
  'a handler with a query runner': {
    mistake: (app) => app.receive(() => app.inRunnerTransaction(save)),
    advice: REPLACE,
    followed: (app) => app.receive(() => joined(app).then(app.emit)),
  },
  'a method that writes through a copy of the DataSource': {
    mistake: ({ dataSource, place }) => {
      const copy = Object.assign(new DataSource(dataSource.options), dataSource);
      const driver = Object.assign(Object.create(Object.getPrototypeOf(copy.driver)), copy.driver, {
        dataSource: copy,
      });
      return place(() => save(Object.assign(copy, { driver }).createEntityManager()));
    },
    advice: /Use the original DataSource, and set the tenant in the transaction/,
    followed: (app) =>
      app.place(() =>
        app.dataSource.query('select set_config($1, $2, true)', ['app.tenant', 'a']).then(app.saveAmbient),
      ),
  },
  'a helper with outbox.transaction() inside dataSource.transaction()': {
    mistake: (app) =>
      app.dataSource.transaction((manager) => save(manager).then(() => app.outbox.transaction(app.emit))),
    advice: OPEN_MANAGED,
    followed: (app) => app.outbox.transaction((manager) => save(manager).then(() => app.outbox.transaction(app.emit))),
  },
  "a helper that writes with its caller's manager, but emits in outbox.transaction()": {
    mistake: (app) =>
      app.dataSource.transaction((manager) => app.outbox.transaction(() => save(manager).then(app.emit))),
    advice: OPEN_MANAGED,
    followed: (app) => app.outbox.transaction((manager) => app.outbox.transaction(() => save(manager).then(app.emit))),
  },
  'a helper that does not await the decorated method in its outbox.transaction()': {
    mistake: (app) =>
      app.dataSource.transaction(() => app.outbox.transaction(async () => void app.place(app.saveAmbient))),
    advice: OPEN_MANAGED,
    followed: (app) =>
      app.outbox.transaction(() => app.outbox.transaction(async () => void app.place(app.saveAmbient))),
  },
  'a decorated method inside dataSource.transaction(), with currentManager': {
    currentManager: hostManager,
    mistake: (app) => app.dataSource.transaction((manager) => save(manager).then(() => app.place(app.saveAmbient))),
    advice:
      /^(?!.*currentManager).*Orders\.place\(\) tried to write to orders .*Pass the manager of the caller's transaction/,
    followed: (app) =>
      app.dataSource.transaction((manager) => save(manager).then(() => app.place(app.saveAmbient, manager))),
    orders: 2,
  },
};

describe('rows and events commit together after following the advice for', () => {
  it.each(Object.entries(CASES))('%s', async (_, { mistake, advice, followed, orders = 1, currentManager }) => {
    const app = await start({ currentManager });
    await expect(mistake(app)).rejects.toThrow(advice);
    expect(await app.dataSource.query('select from orders union all select from outbox_event')).toEqual([]);
    await expectAtomic(app.dataSource, () => followed(app), orders);
  });

  it('a helper with outbox.transaction() inside @Transactional, which is to set currentManager', async () => {
    const register = (app: App) => () =>
      host().withTransaction(() => save(host().tx).then(() => app.outbox.transaction(app.emit)));
    const before = await start();
    await expect(register(before)()).rejects.toThrow('set "currentManager" in OutboxModule');

    const app = await start({ currentManager: hostManager });
    await expectAtomic(app.dataSource, register(app), 1);
    expect(app.printed()).toEqual([]);
  });

  it('a call that writes only to another DataSource', async () => {
    const app = await start({ hasOther: true });
    const saveInOther = () => save(app.other.manager);
    await expect(app.place(saveInOther)).rejects.toThrow('@EmitsEvent(Event, map, { dataSource: token })');
    await expect(app.outbox.transaction(() => saveInOther().then(app.emit))).rejects.toThrow('@InjectOutbox(token)');
    await expectAtomic(app.other, () => app.placeInOther(saveInOther), 1);
    const outbox = app.module.get(getOutboxToken(OutboxService, OTHER));
    await expectAtomic(app.other, () => outbox.transaction(() => saveInOther().then(() => outbox.emit(event()))), 1);
    expect(app.printed()).toEqual([]);
  });

  it('an emit() without a manager, whose error advises the manager first', async () => {
    const app = await start({ currentManager: hostManager });
    await expect(app.dataSource.transaction(app.emit)).rejects.toThrow(
      /nothing was stored\. Pass the manager .*"currentManager".* Use @EmitsEvent .* only if no caller has/,
    );
    await expectAtomic(app.dataSource, () => app.dataSource.transaction(saveAndEmit(app)), 1);
    await expectAtomic(app.dataSource, () => host().withTransaction(() => save(host().tx).then(app.emit)), 1);
    await expectAtomic(app.dataSource, () => app.place(app.saveAmbient), 1);
    await expectAtomic(app.dataSource, () => app.outbox.transaction(() => app.saveAmbient().then(app.emit)), 1);
  });
});

describe('outbox.transaction() inside dataSource.transaction()', () => {
  const countEvents = async ({ dataSource }: App) => (await dataSource.query('select from outbox_event')).length;

  it.each([
    ['commits', 1, async () => undefined],
    ['rolls back', 0, fail],
  ])('that is not awaited follows a caller that %s before the emit', async (_, count, end) => {
    const app = await start();
    const ended = gate();
    let late: Promise<unknown> | undefined;
    const caller = app.dataSource.transaction(() => {
      late = app.outbox.transaction(() => ended.opened.then(app.emit));
      return end();
    });
    await Promise.allSettled([caller]);
    ended.open();
    await Promise.allSettled([late]);
    expect(await countEvents(app)).toBe(count);
  });

  it('fails its caller too, which would otherwise commit a row without its event', async () => {
    const app = await start();
    const register = app.dataSource.transaction((manager) =>
      save(manager).then(() => app.outbox.transaction(app.emit).catch(String)),
    );
    await expect(register).rejects.toThrow(OPEN_MANAGED);
    expect(await app.dataSource.manager.count(Order)).toBe(0);
  });

  it.each(['cancel', 'erase'] as const)(
    'refuses %s(), which a rollback undoes after following the advice',
    async (method) => {
      const { outbox, dataSource, printed } = await start();
      const { cancelReminder } = await loadExample<{ cancelReminder: (...args: unknown[]) => Promise<boolean> }>(
        'guides/emitting.md',
        'Canceling',
      );
      const order = { aggregateType: 'order', aggregateId: randomUUID() };
      const [mistake, followed] =
        method === 'cancel'
          ? [
              () => outbox.cancel({ key: 'payment:7' }),
              (manager: EntityManager) => cancelReminder(outbox, manager, '7'),
            ]
          : [() => outbox.erase(order), (manager: EntityManager) => outbox.erase(manager, order)];
      const schedule = () =>
        outbox.transaction(() => outbox.emit(noted(order.aggregateId), { delayMs: 60_000, cancelKey: 'payment:7' }));
      const scheduled = () => dataSource.query('select from outbox_event_scheduled');

      await schedule();
      await expect(dataSource.transaction(() => outbox.transaction<unknown>(mistake))).rejects.toThrow(OPEN_MANAGED);
      await expect(dataSource.transaction((manager) => followed(manager).then(fail))).rejects.toBe(failure);
      expect(await scheduled()).toHaveLength(1);
      await dataSource.transaction<unknown>(followed);
      expect([await scheduled(), printed()]).toEqual([[], []]);
    },
  );

  it('still allows reads, and work that is separate on purpose', async () => {
    const app = await start({ hasOther: true });
    const acme = app.module.get(WebhookEndpoints).of('acme');
    await app.outbox.transaction(() => app.outbox.cancel({ key: 'a' }));
    await app.dataSource.transaction(async () => {
      await outsideTransaction(() => app.outbox.transaction(app.emit));
      await outsideTransaction(() => app.outbox.transaction(() => app.outbox.cancel({ key: 'b' })));
      await app.outbox.transaction(() => app.outbox.erase({ aggregateType: 'order', aggregateId: '7', dryRun: true }));
      await app.outbox.transaction((own) => own.query('select now(), count(*) from orders'));
      await outsideTransaction(() => app.receive(app.saveAmbient));
      await app.place(() => app.outbox.transaction(app.emit));
      await acme.delete((await acme.create({ url: 'http://127.0.0.1:1/' })).id);
    });
    await app.other.transaction(() => app.outbox.transaction(app.emit));
    await app.module.get(getOutboxToken(OutboxService, OTHER)).transaction(() => app.receive(app.saveAmbient));
    expect(await app.dataSource.manager.count(Order)).toBe(2);
    const aggregate = { aggregateType: 'order', aggregateId: '7' };
    await app.placeInOther(() => app.outbox.erase(aggregate).then(() => app.module.get(InboxService).erase(aggregate)));
  });
});

it("the guide's reschedule() leaves one event after concurrent calls, and rolls back with its caller", async () => {
  const { outbox, dataSource, printed } = await start();
  const { reschedule } = await loadExample<{ reschedule: (...args: unknown[]) => Promise<void> }>(
    'guides/emitting.md',
    'Rescheduling',
  );
  const moveTo = (year: string) => (manager: EntityManager) =>
    reschedule(outbox, manager, event(), 'key', new Date(year));
  await Promise.all([1, 2, 3].map(() => dataSource.transaction(moveTo('2100'))));
  await expect(dataSource.transaction((manager) => moveTo('2101')(manager).then(fail))).rejects.toBe(failure);
  expect(await dataSource.query('select due_at from outbox_event_scheduled')).toEqual([{ due_at: new Date('2100') }]);
  expect(printed()).toEqual([]);
});

it('a cached read on a query runner is allowed, although it writes to the cache table', async () => {
  const app = await start();
  await app.place(() => app.onRunner(({ manager }) => manager.find(Order, { cache: true })));
  expect(await app.dataSource.query('select from "query-result-cache"')).toHaveLength(1);
  expect(app.printed()).toEqual([]);
});
