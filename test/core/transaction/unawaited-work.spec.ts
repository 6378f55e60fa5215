import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { EventEmitter2, EventEmitterModule, OnEvent } from '@nestjs/event-emitter';
import { InjectRepository } from '@nestjs/typeorm';
import { EmitsEvent, InboxModule, InboxService, TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import { rollBackAfter } from 'nestjs-transactional-outbox/testing';
import { type EntityManager, type EntitySubscriberInterface, Repository } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, Order, OrderNoted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;

const failure = new Error('the work failed');
const order = (): Order => ({ id: randomUUID(), amountCents: 1 });

@Injectable()
class Shop {
  constructor(
    @InjectRepository(Order) private readonly orders: Repository<Order>,
    private readonly events: EventEmitter2,
  ) {}

  @EmitsEvent(OrderNoted, () => noted(randomUUID()))
  call(work: Work, _manager?: EntityManager): Promise<unknown> {
    return work();
  }

  @EmitsEvent(OrderNoted, () => noted(randomUUID()))
  async announce(readsBeforeSave: number): Promise<void> {
    this.events.emit('announced', readsBeforeSave);
  }

  @OnEvent('announced')
  async onAnnounced(readsBeforeSave: number): Promise<void> {
    for (let read = 0; read < readsBeforeSave; read += 1) await this.orders.count();
    await this.orders.save(order());
  }
}

let app: OutboxApp;
let shop: Shop;
let subscribed: EntitySubscriberInterface[] = [];

beforeAll(async () => {
  app = await startOutboxApp({
    providers: [Shop],
    imports: [EventEmitterModule.forRoot(), InboxModule.forRoot({ allowUnsigned: true })],
  });
  shop = app.module.get(Shop);
});
afterAll(() => app.close());
afterEach(async () => {
  for (const subscriber of subscribed)
    app.dataSource.subscribers.splice(app.dataSource.subscribers.indexOf(subscriber), 1);
  subscribed = [];
  await app.database.query('truncate orders, outbox_event, outbox_delivery, processed_events');
});

function subscribe(subscriber: EntitySubscriberInterface): void {
  subscribed.push(subscriber);
  app.dataSource.subscribers.push(subscriber);
}

async function expectStored(orders: number, events: number): Promise<void> {
  const rows = await app.database.query(
    'select (select count(*)::int from orders) as orders, (select count(*)::int from outbox_event) as events',
  );
  expect(rows).toEqual([{ orders, events }]);
}

const save: Work = () => app.orders.save(order());
const decorated = (work: Work) => shop.call(work);
const receive = (work: Work, id: string = randomUUID()) =>
  app.module.get(InboxService).process({ consumer: 'c', event: { id, type: 't', payload: {} } }, work);

/** Runs `late` as the slower branch of a `Promise.all` whose other branch rejects. */
async function failBeside(open: (work: Work) => Promise<unknown>, late: Work): Promise<unknown> {
  const rolledBack = gate();
  let branch: Promise<unknown> | undefined;
  const failed = open(() => {
    branch = rolledBack.opened.then(late);
    return Promise.all([branch, Promise.reject(failure)]);
  });
  await expect(failed).rejects.toBe(failure);
  rolledBack.open();
  return branch;
}

describe.each<[string, (work: Work) => Promise<unknown>]>([
  ['@EmitsEvent', decorated],
  ['outbox.transaction()', (work) => app.outbox.transaction(work)],
  ['inbox.process()', (work) => receive(work)],
  ['a call that joined dataSource.transaction()', (work) => app.dataSource.transaction(() => decorated(work))],
  [
    'a nested transaction whose failure is caught',
    async (work) => {
      const [nested] = await app.outbox.transaction(() => Promise.allSettled([app.dataSource.transaction(work)]));
      if (nested.status === 'rejected') throw nested.reason;
    },
  ],
])('an async branch that is still running when %s rolls back', (_, open) => {
  it.each<[string, Work]>([
    ['a write', save],
    ['an emit', () => app.outbox.emit(noted(randomUUID()))],
    ['a decorated method', () => decorated(save)],
    ['a decorated method that is given the injected manager', () => shop.call(save, app.orders.manager)],
    ['inbox.process()', () => receive(save)],
  ])('cannot store %s', async (_, late) => {
    await expect(failBeside(open, late)).rejects.toThrow('outsideTransaction()');
    await expectStored(0, 0);
  });
});

describe('work that was rolled back', () => {
  it("an inbox handler's write is stored once after redelivery, although the failed attempt left the same write running", async () => {
    const id = randomUUID();
    await Promise.allSettled([failBeside((work) => receive(work, id), save)]);
    await receive(save, id);
    await expectStored(1, 0);
  });

  it('a decorated method rejects if it starts after the enclosing dataSource.transaction() has rolled back', async () => {
    const late = failBeside(
      (work) => app.dataSource.transaction(work),
      () => decorated(save),
    );
    await expect(late).rejects.toThrow('outsideTransaction()');
    await expectStored(0, 0);
  });

  it('an unawaited write of a successful decorated method is rolled back with the enclosing transaction', async () => {
    const [returned, written] = [gate(), gate()];
    const outer = app.dataSource.transaction(async () => {
      await decorated(async () => void returned.opened.then(save).then(written.open));
      returned.open();
      await written.opened;
      throw failure;
    });
    await expect(outer).rejects.toBe(failure);
    await expectStored(0, 0);
  });

  it('an INSERT that a beforeQuery subscriber delays until after the method has thrown is not stored', async () => {
    const [delayed, failed] = [gate(), gate()];
    subscribe({
      beforeQuery: ({ query }) => {
        if (!query.startsWith('INSERT')) return undefined;
        delayed.open();
        return failed.opened.then(() => app.database.query('select 1'));
      },
    });
    let write: Promise<unknown> | undefined;
    const outer = decorated(async () => {
      write = app.orders.insert(order());
      await delayed.opened;
      failed.open();
      throw failure;
    });
    await expect(outer).rejects.toBe(failure);
    await Promise.allSettled([write]);
    await expectStored(0, 0);
  });
});

describe('rollBackAfter()', () => {
  it('accepts the isolation level of the code under test', async () => {
    await rollBackAfter(app.module, () => app.dataSource.transaction('SERIALIZABLE', save));
    await expectStored(0, 0);
  });
});

describe('work that outlives a commit', () => {
  it.each([0, 1, 2, 3])('an @OnEvent listener stores its row after %i reads', async (reads) => {
    for (let run = 0; run < 20; run += 1) await shop.announce(reads);
    await eventually(() => expectStored(20, 20));
  });

  it.each(['save', 'insert'] as const)(
    'an unawaited %s() commits together with the event that its afterInsert subscriber emits',
    async (method) => {
      subscribe({
        afterInsert: ({ manager }) =>
          manager.query('select 1').then(() => app.outbox.emit(manager, noted(randomUUID()))),
      });
      await app.outbox.transaction(async () => void app.orders[method](order()));
      await expectStored(1, 1);
    },
  );

  it('an endless chain of writes does not hold up the commit', async () => {
    let isOver = false;
    let written = 0;
    const keepWriting = async () => {
      for (; !isOver; written += 1) await save();
    };
    const { chains } = await app.outbox.transaction(async () => ({ chains: [keepWriting(), keepWriting()] }));
    isOver = true;
    await Promise.all(chains);
    expect(await app.orders.count()).toBeGreaterThanOrEqual(Math.max(written, 2));
  });
});

describe('a transaction', () => {
  it.each(['outbox', 'dataSource'] as const)('of %s commits an emit that was not awaited', async (opener) => {
    await app[opener].transaction(async (manager) => {
      await manager.save(Order, order());
      void app.outbox.emit(manager, noted(randomUUID()));
    });
    await expectStored(1, 1);
  });

  it('commits an emit that directly follows a write that was not awaited', async () => {
    await app.outbox.transaction(async () => void save().then(() => app.outbox.emit(noted(randomUUID()))));
    await expectStored(1, 1);
  });

  it('commits an unawaited decorated method that waits for an unawaited write of its caller', async () => {
    const called = gate();
    await app.outbox.transaction(async () => {
      const written = called.opened.then(save);
      void decorated(() =>
        save()
          .then(called.open)
          .then(() => written),
      );
    });
    await expectStored(2, 1);
  });

  it.each<[string, Work, Work, number]>([
    ['a read that runs concurrently with a failed write', () => app.orders.count(), save, 0],
    ['a write that runs concurrently with a failed read', save, () => app.orders.findBy({ amountCents: 1 }), 1],
  ])('commits %s', async (_, beside, inside, orders) => {
    const [started, done] = [gate(), gate()];
    await decorated(() =>
      Promise.allSettled([
        started.opened.then(beside).then(done.open),
        app.dataSource.transaction(async () => {
          await inside().then(started.open);
          await done.opened;
          throw failure;
        }),
      ]),
    );
    await expectStored(orders, 1);
  });

  it.each(['select pg_advisory_xact_lock(1)', 'select from orders for update'])(
    'does not commit if the rollback of a concurrent decorated method has undone "%s"',
    async (sql) => {
      const [started, done] = [gate(), gate()];
      const outer = decorated(() =>
        Promise.allSettled([
          started.opened.then(() => app.dataSource.query(sql)).then(done.open),
          decorated(async () => {
            await save().then(started.open);
            await done.opened;
            throw failure;
          }),
        ]),
      );
      await expect(outer).rejects.toThrow(TransactionNotCommittedError);
    },
  );

  it('lets a call roll back to a savepoint that it set in a multi-statement query', async () => {
    await app.outbox.transaction(() =>
      decorated(async () => {
        await app.dataSource.query('select 1; savepoint mine');
        await save();
        await app.dataSource.query('rollback to mine');
      }),
    );
    await expectStored(0, 1);
  });

  it('commits a nested transaction that was not awaited', async () => {
    await decorated(async () => void app.dataSource.transaction(() => save().then(save)));
    await expectStored(2, 1);
  });

  it('commits the successful ones of concurrent nested transactions', async () => {
    const works = [save, () => save().then(() => Promise.reject(failure)), save];
    await decorated(() => Promise.allSettled(works.map((work) => app.dataSource.transaction(work))));
    await expectStored(2, 1);
  });

  it('commits when a decorated method that was not awaited fails', async () => {
    await decorated(async () => {
      await save();
      decorated(() => save().then(() => Promise.reject(failure))).catch(() => undefined);
    });
    await expectStored(1, 1);
  });

  it('rejects if the rollback of a concurrent nested transaction has undone the writes of a successful decorated method', async () => {
    const called = gate();
    const outer = app.dataSource.transaction((manager) =>
      Promise.allSettled([
        manager.transaction(() => called.opened.then(() => Promise.reject(failure))),
        shop.call(save, manager).then(called.open),
      ]),
    );
    await expect(outer).rejects.toThrow(TransactionNotCommittedError);
    await expectStored(0, 0);
  });

  it('holds no more transactionid locks after 200 concurrent decorated calls and inserts than after one', async () => {
    const locksAfter = (items: number) =>
      app.outbox.transaction(async (manager) => {
        await Promise.all(Array.from({ length: items }, () => decorated(save).then(() => app.orders.insert(order()))));
        return manager.query("select from pg_locks where pid = pg_backend_pid() and locktype = 'transactionid'");
      });
    expect(await locksAfter(200)).toEqual(await locksAfter(1));
    await expectStored(402, 201);
  });
});

describe('a subscriber', () => {
  it.each(['outbox', 'dataSource'] as const)(
    'may use its manager after the commit of %s.transaction()',
    async (opener) => {
      const counts: number[] = [];
      subscribe({ afterTransactionCommit: async ({ manager }) => void counts.push(await manager.count(Order)) });
      await app[opener].transaction(() => decorated(save));
      expect(counts).toEqual([1]);
      await expectStored(1, 1);
    },
  );

  it('may write with its manager after a rollback', async () => {
    subscribe({ afterTransactionRollback: ({ manager }) => manager.insert(Order, order()) });
    await expect(decorated(() => save().then(() => Promise.reject(failure)))).rejects.toBe(failure);
    await expectStored(1, 0);
  });

  it('may write and emit before the commit', async () => {
    subscribe({
      async beforeTransactionCommit({ manager }) {
        await manager.save(Order, order());
        await app.outbox.emit(manager, noted(randomUUID()));
      },
    });
    await decorated(save);
    await expectStored(2, 2);
  });

  it('may run its own query in beforeQuery without breaking nested transactions', async () => {
    subscribe({
      beforeQuery: ({ query, queryRunner }) => (query === 'select 2' ? undefined : queryRunner.query('select 2')),
    });
    await decorated(async () => {
      await decorated(save);
      await expect(decorated(() => save().then(() => Promise.reject(failure)))).rejects.toBe(failure);
    });
    await expectStored(1, 2);
  });

  it.each(['beforeQuery', 'afterQuery'])('may write in %s of a statement that was not awaited', async (hook) => {
    subscribe({
      [hook]: ({ query }: { query: string }) => (query === 'select 3' ? app.orders.count().then(save) : undefined),
    });
    await app.outbox.transaction(async () => void app.dataSource.query('select 3'));
    await expectStored(1, 0);
  });

  it('may emit in afterInsert of a query builder whose execute() was not awaited', async () => {
    subscribe({
      afterInsert: ({ manager }) => manager.query('select 1').then(() => app.outbox.emit(manager, noted(randomUUID()))),
    });
    await app.outbox.transaction(async () => void app.orders.createQueryBuilder().insert().values(order()).execute());
    await expectStored(1, 1);
  });

  it('is notified of a nested transaction, as in plain TypeORM', async () => {
    const events: string[] = [];
    const hooks = ['Start', 'Commit', 'Rollback'].flatMap((step) => [
      `beforeTransaction${step}`,
      `afterTransaction${step}`,
    ]);
    subscribe(Object.fromEntries(hooks.map((hook) => [hook, () => void events.push(hook)])));
    const nest = async (manager: EntityManager) => {
      await manager.transaction(async () => undefined);
      await Promise.allSettled([manager.transaction(() => Promise.reject(failure))]);
    };
    await app.dataSource.transaction(nest);
    const expected = events.splice(0);
    await app.outbox.transaction(nest);
    expect(events).toEqual(expected);
  });
});

describe.each<[string, (manager: EntityManager) => EntityManager]>([
  ['a proxy of a manager', (manager) => new Proxy(manager, {})],
  ['an object derived from a manager', (manager) => Object.create(manager)],
])('%s', (_, derive) => {
  it.each(['outbox', 'dataSource'] as const)(
    'writes and emits inside the %s.transaction() whose manager it was derived from',
    async (opener) => {
      const outer = app[opener].transaction(async (manager) => {
        expect({ ...manager }.queryRunner).toBe(manager.queryRunner);
        await derive(manager).save(Order, order());
        await derive(manager).getRepository(Order).insert(order());
        await app.outbox.emit(derive(manager), noted(randomUUID()));
        throw failure;
      });
      await expect(outer).rejects.toBe(failure);
      await expectStored(0, 0);
    },
  );
});
