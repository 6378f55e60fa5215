import { randomUUID } from 'node:crypto';
import { InvalidEventError, TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import type { EntityManager } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { noted, Order, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;

const failure = new Error('wrong password');
const order = (): Order => ({ id: randomUUID(), amountCents: 1 });
let app: OutboxApp;
let logged: string[];
let unhandled: unknown[];

beforeAll(async () => {
  app = await startOutboxApp();
});
afterAll(() => app.close());
beforeEach(() => {
  [logged, unhandled] = [captureLog('error'), []];
  const ofVitest = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', (reason) => unhandled.push(reason));
  onTestFinished(() => {
    process.removeAllListeners('unhandledRejection');
    for (const listener of ofVitest) process.on('unhandledRejection', listener);
  });
});
afterEach(() => app.database.query('truncate orders, outbox_event'));

async function expectLogged(text: string): Promise<void> {
  await eventually(() => expect(logged.length + unhandled.length).toBeGreaterThan(0));
  expect({ logged, unhandled }).toEqual({ logged: [expect.stringContaining(text)], unhandled: [] });
}

describe('refused work that is not awaited', () => {
  const save: Work = () => app.orders.save(order());

  it.each<[string, Work]>([
    ['one save()', save],
    ['a read and then a write', async () => app.orders.count().then(save)],
  ])('is logged after a rollback: %s', async (_, audit) => {
    const login = app.outbox.transaction(async () => {
      void audit();
      throw failure;
    });
    await expect(login).rejects.toBe(failure);
    await expectLogged('has been rolled back');
  });

  it('is logged if an earlier statement in outbox.transaction() has failed', async () => {
    const call = app.outbox.transaction(() => {
      const failing = app.dataSource.query('select 1 / 0');
      void save();
      return failing;
    });
    await expect(call).rejects.toMatchObject({ code: '22012' });
    await expectLogged('another statement of its transaction had failed');
  });

  it('is logged if it emits after the commit', async () => {
    await app.outbox.transaction(
      async () =>
        void save()
          .then(save)
          .then(save)
          .then(() => app.outbox.emit(noted(randomUUID()))),
    );
    await expectLogged('after its transaction had committed');
  });

  it('an unhandled rejection that the library did not cause still reaches Node', async () => {
    await app.outbox.transaction(async () => void Promise.reject(failure));
    expect({ logged, unhandled }).toEqual({ logged: [], unhandled: [failure] });
  });
});

it('an uncaught outbox.transaction() that rejects with the error of emit() causes an unhandled rejection', async () => {
  void app.outbox.transaction(() => app.outbox.emit(noted('not a UUID')));
  await eventually(() => expect(unhandled).toEqual([expect.any(InvalidEventError)]));
});

it.each<[string, (work: Work) => Promise<unknown>]>([
  ['a call', (work) => app.outbox.transaction(work)],
  [
    'a transaction around a call',
    (work) => app.dataSource.transaction((manager) => app.outbox.enlist(Object(manager.queryRunner), work)),
  ],
])(
  '%s that rejects with the error of an awaited statement causes an unhandled rejection if nothing catches it',
  async (_, run) => {
    void run(async () => {
      await app.dataSource.query('select 1 / 0').catch(() => undefined);
      await app.orders.count();
    });
    await eventually(() => expect(logged.length + unhandled.length).toBeGreaterThan(0));
    expect({ logged, unhandled }).toEqual({ logged: [], unhandled: [expect.any(TransactionNotCommittedError)] });
  },
);

describe('a failed emit in a call of RecordingOutbox', () => {
  it.each<[string, object]>([
    ['an invalid event', noted('not a UUID')],
    ['a value that is not an event', {}],
  ])('fails the call if nothing handles its error: %s', async (_, event) => {
    const outbox = new RecordingOutbox();
    const call = outbox.transaction(async () => {
      void outbox.emit(event);
      await outbox.emit(noted(randomUUID()));
    });
    await expect(call).rejects.toThrow();
    expect({ events: outbox.events, unhandled }).toEqual({ events: [], unhandled: [] });
  });

  it('leaves the call usable if its error is caught', async () => {
    const outbox = new RecordingOutbox();
    await outbox.transaction(() => outbox.emit(noted('not a UUID')).catch(() => outbox.emit(noted(randomUUID()))));
    expect(outbox.events).toHaveLength(1);
  });
});

describe.each(['outbox', 'dataSource'] as const)('a failed emit in %s.transaction()', (opener) => {
  const invalid = (manager: EntityManager): Promise<unknown> => app.outbox.emit(manager, noted('not a UUID'));

  it.each<[string, (manager: EntityManager) => Promise<unknown>]>([
    ['its promise', invalid],
    ['an async function that awaits it', async (manager) => void (await invalid(manager))],
  ])('rolls the transaction back if nothing handles %s', async (_, emit) => {
    const call = app[opener].transaction(async (manager) => {
      await manager.save(Order, order());
      void emit(manager);
      await manager.count(Order);
    });
    await expect(call).rejects.toThrow(InvalidEventError);
    expect({ rows: await app.orders.count(), unhandled }).toEqual({ rows: 0, unhandled: [] });
  });

  it('leaves the transaction usable if its error is caught', async () => {
    await app[opener].transaction(async (manager) => {
      await manager.save(Order, order());
      await expect(invalid(manager)).rejects.toThrow(InvalidEventError);
    });
    expect(await app.orders.count()).toBe(1);
  });
});

it.each<[string, Work]>([
  ['an emit of a value that is not an event', () => app.outbox.emit({})],
  [
    'an emit with a manager that has no transaction',
    () => app.outbox.emit(app.dataSource.createQueryRunner().manager, noted(randomUUID())),
  ],
])('%s rolls the call back if nothing handles its error', async (_, emit) => {
  const call = app.outbox.transaction(async () => {
    await app.orders.save(order());
    void emit();
  });
  await expect(call).rejects.toThrow('emit()');
  expect({ rows: await app.orders.count(), unhandled }).toEqual({ rows: 0, unhandled: [] });
});
