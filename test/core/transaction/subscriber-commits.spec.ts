import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { afterCommit, outsideTransaction, TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import { firstValueFrom, from } from 'rxjs';
import type { EntityManager, InsertEvent } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { noted, Order, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Hook = (event: InsertEvent<Order>) => unknown;

let app: OutboxApp;
beforeAll(async () => {
  app = await startOutboxApp();
});
beforeEach(async () => {
  app.dataSource.subscribers.length = 0;
  await app.database.query('delete from orders; delete from outbox_delivery; delete from outbox_event');
});
afterAll(() => app.close());

const order = () => ({ id: randomUUID(), amountCents: 1 });
const subscribe = (afterInsert: Hook) => app.dataSource.subscribers.push({ afterInsert: afterInsert as never });
const emit = (manager: EntityManager) => app.outbox.emit(manager, noted(randomUUID()));
const emitAndSave = (manager: EntityManager) => emit(manager).then(() => manager.save(Order, order()));
const count = async (table: string) => (await app.database.query(`select from ${table}`)).length;
const stored = async () => ({ orders: await count('orders'), events: await count('outbox_event') });

async function commitAndStart({ queryRunner }: InsertEvent<Order>) {
  await queryRunner.commitTransaction();
  await queryRunner.startTransaction();
}

async function commitAtDepth(depth: number, event: InsertEvent<Order>): Promise<void> {
  await setImmediate();
  await (depth === 0 ? commitAndStart(event) : commitAtDepth(depth - 1, event));
}

describe.each<[string, () => Promise<unknown>]>([
  ['save() in @EmitsEvent', () => app.service.place(order())],
  ['save() in a nested call', () => app.outbox.transaction(() => app.service.place(order()))],
  [
    'insert() in outbox.transaction()',
    () => app.outbox.transaction((m) => app.orders.insert(order()).then(() => emit(m))),
  ],
  ['save() after an emit in a transaction of TypeORM', () => app.dataSource.transaction(emitAndSave)],
  ['save() after an emit in a nested one', () => app.dataSource.transaction((m) => m.transaction(emitAndSave))],
])('a subscriber of %s', (_, run) => {
  it.each<[string, Hook]>([
    ['commitTransaction()', commitAndStart],
    ['nested functions', (event) => commitAtDepth(20, event)],
    ['SQL', ({ queryRunner }) => queryRunner.query('COMMIT')],
  ])('fails and stores nothing if it commits with %s', async (_, hook) => {
    subscribe(hook);
    const { stackTraceLimit } = Error;
    const result = run();
    await expect(result).rejects.toThrow(TransactionNotCommittedError);
    await expect(result).rejects.toThrow('afterCommit()');
    expect(Error.stackTraceLimit).toBe(stackTraceLimit);
    expect(await stored()).toEqual({ orders: 0, events: 0 });
  });

  it('stores nothing if it swallows the error of its commit', async () => {
    subscribe((event) => commitAndStart(event).catch(() => undefined));
    await expect(run()).rejects.toThrow('rolled back');
    expect(await stored()).toEqual({ orders: 0, events: 0 });
  });

  it('sees the committed rows in afterCommit()', async () => {
    const seen: unknown[] = [];
    subscribe(() => afterCommit(async () => seen.push(await stored())));
    await run();
    expect(seen).toEqual([{ orders: 1, events: 1 }]);
  });

  it('can commit nested transactions of its own', async () => {
    subscribe(async ({ queryRunner, manager }) => {
      await queryRunner.startTransaction();
      void emit(manager);
      await queryRunner.commitTransaction();
      await manager.transaction(async (nested) => void emit(nested));
    });
    await run();
    expect(await stored()).toEqual({ orders: 1, events: 3 });
  });

  it('can commit a separate transaction', async () => {
    subscribe(async () => {
      const runner = app.dataSource.createQueryRunner();
      await runner.startTransaction();
      void outsideTransaction(() => emit(runner.manager));
      await runner.commitTransaction().finally(() => runner.release());
    });
    await run();
    expect(await stored()).toEqual({ orders: 1, events: 2 });
  });
});

it('a subscriber can emit and commit in a save() without a transaction around it', async () => {
  const seen: unknown[] = [];
  subscribe(async (event) => {
    void emit(event.manager);
    await commitAndStart(event);
    seen.push(await stored());
  });
  await app.orders.save(order());
  expect(seen).toEqual([{ orders: 1, events: 1 }]);
});

it.each<[string, Hook]>([
  ['ends', () => undefined],
  ['sends further statements', ({ manager }) => manager.find(Order)],
  ['waits for another connection', () => app.database.query('select pg_sleep(0.1)')],
])('a commit that a subscriber does not await succeeds if the subscriber then %s', async (_, rest) => {
  let committed: Promise<void> | undefined;
  subscribe(async (event) => {
    committed = (async () => await event.queryRunner.commitTransaction())();
    await rest(event);
  });
  await app.service.place(order());
  await committed;
  expect(await stored()).toEqual({ orders: 1, events: 1 });
});

it('a commit that a subscriber awaits through a callback fails at the stall limit, and names afterCommit()', async () => {
  const impatient = await startOutboxApp({ database: app.database, outbox: { databaseTimeoutMs: 2000 } });
  onTestFinished(() => impatient.close());
  impatient.dataSource.subscribers.push({ afterInsert: (event) => firstValueFrom(from(commitAndStart(event))) });
  await expect(impatient.service.place(order())).rejects.toThrow('afterCommit()');
  expect(await stored()).toEqual({ orders: 0, events: 0 });
});
