import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import {
  afterCommit,
  ConfigurationError,
  EmitsEvent,
  OnOutboxEvent,
  OutboxModule,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { drain, OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { DataSource, type EntityManager } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { gate } from '../../support/gate.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { noted, Order, OrderNoted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;

@Injectable()
class Decorated {
  @EmitsEvent(OrderNoted, () => noted(randomUUID()))
  run(work: Work, _manager?: EntityManager): Promise<unknown> {
    return work();
  }
}

const failure = new Error('the work failed');
const fail = () => Promise.reject(failure);
let app: OutboxApp;
let steps: unknown[];

const note = (step: string) => afterCommit(async () => steps.push(await Promise.resolve(step)));

beforeAll(async () => {
  app = await startOutboxApp({ providers: [Decorated] });
});
beforeEach(() => {
  steps = [];
});
afterEach(async () => {
  await app.database.query('delete from orders');
});
afterAll(() => app.close());

describe.each(['PostgreSQL', 'OutboxTestingModule'])('afterCommit() with %s', (where) => {
  let call: (work: Work) => Promise<unknown>;
  let decorated: Decorated;

  beforeAll(async () => {
    const module =
      where === 'PostgreSQL'
        ? app.module
        : await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Decorated] }).compile();
    call = (work) => module.get(OutboxService).transaction(work);
    decorated = module.get(Decorated);
  });

  it('runs callbacks in order after the outermost call, which awaits them', async () => {
    await call(async () => {
      await note('first');
      await decorated.run(() => note('second'));
      await note('third');
      steps.push('end');
    });
    expect(steps).toEqual(['end', 'first', 'second', 'third']);
  });

  it('starts a callback only when the previous one has ended', async () => {
    await call(async () => {
      await afterCommit(() => new Promise(setImmediate).then(() => steps.push('slow')));
      await note('quick');
    });
    expect(steps).toEqual(['slow', 'quick']);
  });

  it('runs at once outside a transaction, and in outsideTransaction()', async () => {
    void afterCommit(() => steps.push('at once'));
    expect(steps).toEqual(['at once']);
    await expect(call(() => outsideTransaction(() => note('outside')).then(fail))).rejects.toBe(failure);
    expect(steps).toEqual(['at once', 'outside']);
  });

  it('skips the callbacks of a part that was rolled back', async () => {
    await expect(call(() => decorated.run(() => note('outer failed')).then(fail))).rejects.toBe(failure);
    await call(async () => {
      await call(() => call(() => note('inner failed')).then(fail)).catch(() => note('kept'));
    });
    expect(steps).toEqual(['kept']);
  });

  it('runs a callback of late work at once after a commit, and never after a rollback', async () => {
    const ended = gate();
    const late: Promise<unknown>[] = [];
    const leave = async (step: string) => void late.push(ended.opened.then(() => note(step)));
    await call(() => leave('committed'));
    await expect(call(() => leave('rolled back').then(fail))).rejects.toBe(failure);
    ended.open();
    await Promise.all(late);
    expect(steps).toEqual(['committed']);
  });

  it('logs an error, runs the next callback and returns the result', async () => {
    const errors = captureLog('error');
    const result = await call(async () => {
      await afterCommit(fail);
      await note('next');
      return 'result';
    });
    await afterCommit(() => {
      throw failure;
    });
    expect([result, steps]).toEqual(['result', ['next']]);
    expect(errors).toEqual(Array(2).fill(expect.stringMatching(/afterCommit\(\) has failed.*the work failed/)));
  });

  it("gives a callback its caller's async context, and lets it make a call", async () => {
    const tenant = new AsyncLocalStorage<string>();
    await call(() => tenant.run('acme', () => afterCommit(() => call(() => note(String(tenant.getStore()))))));
    tenant.disable();
    expect(steps).toEqual(['acme']);
  });
});

describe('afterCommit()', () => {
  const save = (manager: EntityManager) => manager.save(Order, { id: randomUUID(), amountCents: 1 });
  const noteState = () =>
    afterCommit(async () => {
      const pool = Reflect.get(app.dataSource.driver, 'master');
      const inUse = pool.totalCount - pool.idleCount;
      steps.push({ inUse, orders: (await app.database.query('select 1 from orders')).length });
    });

  it.each<[string, () => Promise<unknown>]>([
    ['a call', () => app.outbox.transaction((manager) => save(manager).then(noteState))],
    ['dataSource.transaction()', () => app.dataSource.transaction((manager) => save(manager).then(noteState))],
    [
      'a nested transaction of dataSource.transaction()',
      () => app.dataSource.transaction((outer) => outer.transaction(noteState).then(() => save(outer))),
    ],
    [
      'a method that has joined dataSource.transaction()',
      () =>
        app.dataSource.transaction((manager) =>
          app.module
            .get(Decorated)
            .run(noteState)
            .then(() => save(manager)),
        ),
    ],
  ])('in %s runs when the rows are committed and the connection is released', async (_, work) => {
    await work();
    expect(steps).toEqual([{ inUse: 0, orders: 1 }]);
  });

  it('skips the callbacks of a dataSource.transaction() or of its savepoint that is rolled back', async () => {
    await expect(app.dataSource.transaction(() => note('failed').then(fail))).rejects.toBe(failure);
    await app.dataSource.transaction(async (manager) => {
      await manager
        .transaction((inner) => inner.transaction(() => note('inner failed')).then(fail))
        .catch(() => note('kept'));
      await manager.transaction(() => note('failed too').then(fail)).catch(() => undefined);
    });
    expect(steps).toEqual(['kept']);
  });

  it('does not run if PostgreSQL rolls back instead of committing', async () => {
    const swallow = (manager: EntityManager) => manager.query('select 1 / 0').catch(() => note('aborted'));
    await Promise.allSettled([app.outbox.transaction(swallow), app.dataSource.transaction(swallow)]);
    expect(steps).toEqual([]);
  });

  it('follows an independent transaction inside another one', async () => {
    const outer = app.dataSource.transaction(() => app.outbox.transaction(() => note('inner')).then(fail));
    await expect(outer).rejects.toBe(failure);
    expect(steps).toEqual(['inner']);
  });

  it('runs outside the transaction that encloses an independent one', async () => {
    const place = () => app.service.place({ id: randomUUID(), amountCents: 1 });
    const outer = app.dataSource.transaction(() => app.outbox.transaction(() => afterCommit(place)).then(fail));
    await expect(outer).rejects.toBe(failure);
    expect(await app.orders.count()).toBe(1);
  });

  it("follows the transaction() of a query runner's manager inside a call", async () => {
    const runner = app.dataSource.createQueryRunner();
    await app.outbox.transaction(() => runner.manager.transaction(() => note('undone').then(fail)).catch(String));
    const outer = app.outbox.transaction(() => runner.manager.transaction(() => note('committed')).then(fail));
    await expect(outer.finally(() => runner.release())).rejects.toBe(failure);
    expect(steps).toEqual(['committed']);
  });

  it("cannot see a query runner's transaction, unless a call has joined it", async () => {
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    await note('unseen');
    await app.module.get(Decorated).run(() => note('joined'), runner.manager);
    steps.push('commit');
    await runner.commitTransaction();
    await runner.release();
    await expect.poll(() => steps).toEqual(['unseen', 'commit', 'joined']);
  });

  it('rejects a value that is not a function', () => {
    expect(() => afterCommit(Promise.resolve() as never)).toThrow(ConfigurationError);
  });
});

describe('a callback of a listener', () => {
  const harness = new ModuleHarness();
  afterAll(() => harness.end());

  it.each<[string, () => Promise<unknown>]>([
    ['fails', fail],
    ['never ends', () => gate().opened],
  ])('that %s does not repeat the listener', async (_, callback) => {
    @Injectable()
    class Listener {
      @OnOutboxEvent('listener', OrderNoted, { timeoutMs: 1000 })
      async handle(): Promise<void> {
        await afterCommit(callback);
        await afterCommit(() => undefined);
        steps.push('handled');
      }
    }
    const module = await harness.start({
      imports: [
        await harness.typeOrm(await harness.database()),
        OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
      ],
      providers: [Listener],
    });
    await module.get(DataSource).transaction((manager) => module.get(OutboxService).emit(manager, noted(randomUUID())));

    const { left } = await drain(module, { retries: 'now' });

    expect([left, steps]).toEqual([[], ['handled']]);
  });
});
