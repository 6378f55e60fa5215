import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { type OutboxService, outsideTransaction, TransactionEndedError } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import type { DataSource, Repository } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, Order, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;

// docs/concepts/transactions.md quotes or describes these functions.

async function reserveAndCharge(outbox: OutboxService, reserve: Work, charge: Work): Promise<void> {
  await outbox.transaction(() => Promise.all([reserve(), charge()]));
}

function startFlushing(flush: Work): NodeJS.Timeout {
  return outsideTransaction(() => setInterval(flush, 50));
}

async function placeThenReport(outbox: OutboxService, place: Work, report: Work): Promise<void> {
  await outbox.transaction(async () => {
    await place();
    void report();
  });
}

async function importAll(outbox: OutboxService, imports: readonly Work[]): Promise<void> {
  await outbox.transaction(() => Promise.allSettled(imports.map((importOne) => outbox.transaction(importOne))));
}

async function plainTransaction(dataSource: DataSource, orders: Repository<Order>, a: Order, b: Order): Promise<void> {
  await dataSource.transaction(async (manager) => {
    await manager.save(Order, a); // in the transaction
    await orders.save(b); // on another connection, as without the library
    throw new Error('rolled back');
  });
}

async function placeExplicitly(source: DataSource, outbox: OutboxService, order: Order, event: object): Promise<void> {
  await source.transaction(async (manager) => {
    await manager.save(Order, order);
    await outbox.emit(manager, event);
  });
}

async function emitAsTenant(tenants: AsyncLocalStorage<string>, outbox: OutboxService, event: object): Promise<void> {
  await tenants.run('north', () => outbox.transaction(() => outbox.emit(event)));
}

describe('the examples of the transaction rules', () => {
  const tenants = new AsyncLocalStorage<string>();
  const seenTenants: unknown[] = [];
  let app: OutboxApp;
  beforeAll(async () => {
    const memory = new MemoryTransport({
      respond() {
        seenTenants.push(tenants.getStore());
        return { kind: 'delivered' };
      },
    });
    app = await startOutboxApp({ memory, outbox: { dispatcher: { schedule: 'loop', pollIntervalMs: 3_600_000 } } });
  });
  afterAll(() => app.close());
  beforeEach(() => app.database.query('truncate orders'));

  const order = (amountCents: number): Order => ({ id: randomUUID(), amountCents });
  const save = (amountCents: number) => app.orders.save(order(amountCents));
  const fail = () => Promise.reject(new Error('rolled back'));
  const amounts = async () => (await app.orders.find()).map(({ amountCents }) => amountCents).toSorted();

  it('an async branch that outlives a rollback stores nothing', async () => {
    const over = gate();
    let reserved: Promise<unknown> | undefined;
    const reserve = () => {
      reserved = over.opened.then(() => save(1));
      return reserved;
    };
    await expect(reserveAndCharge(app.outbox, reserve, fail)).rejects.toThrow('rolled back');
    over.open();
    await expect(reserved).rejects.toThrow(TransactionEndedError);
    expect(await amounts()).toEqual([]);
  });

  it('a timer from outsideTransaction() writes after a rollback', async () => {
    const failed = app.outbox.transaction(() => {
      const timer = startFlushing(() => {
        clearInterval(timer);
        return save(1);
      });
      return fail();
    });
    await expect(failed).rejects.toThrow('rolled back');
    await eventually(async () => expect(await amounts()).toEqual([1]));
  });

  it('work that outlives a commit is stored', async () => {
    const over = gate();
    await placeThenReport(
      app.outbox,
      () => save(1),
      () => over.opened.then(() => save(2)),
    );
    over.open();
    await eventually(async () => expect(await amounts()).toEqual([1, 2]));
  });

  it('a failed nested transaction is rolled back, and the nested transactions before and after it are committed', async () => {
    await importAll(app.outbox, [() => save(1), () => save(2).then(fail), () => save(3)]);
    expect(await amounts()).toEqual([1, 3]);
  });

  it('an injected repository does not join a plain transaction', async () => {
    await expect(plainTransaction(app.dataSource, app.orders, order(1), order(2))).rejects.toThrow('rolled back');
    expect(await amounts()).toEqual([2]);
  });

  it("a transport does not see the emitter's context", async () => {
    await emitAsTenant(tenants, app.outbox, noted(randomUUID()));
    await eventually(() => expect(seenTenants).toEqual([undefined]));
  });

  it('with emit(manager, event), the business row is committed only if the event is stored too', async () => {
    await expect(placeExplicitly(app.dataSource, app.outbox, order(1), noted('not a UUID'))).rejects.toThrow(
      'not valid',
    );
    await placeExplicitly(app.dataSource, app.outbox, order(2), noted(randomUUID()));
    expect(await amounts()).toEqual([2]);
  });
});
