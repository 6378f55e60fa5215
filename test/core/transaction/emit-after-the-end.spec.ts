import { randomUUID } from 'node:crypto';
import { NoActiveTransactionError, outsideTransaction, TransactionEndedError } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { gate } from '../../support/gate.js';
import { type LibraryApp, startLibraryApp } from '../../support/library-app.js';
import { Author, author, Topic } from '../../support/library-entities.js';
import { noted } from '../../support/outbox-app.js';

describe('after the transaction has ended', () => {
  let app: LibraryApp;
  beforeAll(async () => {
    app = await startLibraryApp();
  });
  afterAll(() => app.close());
  beforeEach(() => app.reset());

  /** Runs `late` in the async context of a transaction, but only when that transaction is over. */
  async function runLate<T>(late: () => Promise<T>, outcome: 'commit' | 'rollback' = 'commit'): Promise<T> {
    const over = gate();
    let running: Promise<T> | undefined;
    const transaction = app.outbox.transaction(async () => {
      running = over.opened.then(late);
      if (outcome === 'rollback') throw new Error('rolled back');
    });
    await transaction.catch(() => undefined);
    over.open();
    if (running === undefined) throw new Error('the transaction did not run');
    return running;
  }

  const LATE_WRITES: readonly (readonly [string, () => Promise<unknown>])[] = [
    ['save()', () => app.authors.save(author(2))],
    ['insert()', () => app.authors.insert(author(2))],
    ['dataSource.query()', () => app.dataSource.query(`insert into author (id, name) values (2, 'two')`)],
    [
      'a statement that starts like a read',
      () => app.dataSource.query(`with added as (insert into author (id, name) values (2, 'two')) select 1`),
    ],
    ['dataSource.transaction()', () => app.dataSource.transaction((manager) => manager.save(author(2)))],
    ['outbox.transaction()', () => app.outbox.transaction(() => app.authors.save(author(2)))],
  ];

  it.each(LATE_WRITES)('%s runs outside the transaction after the commit', async (_what, write) => {
    await runLate(write);
    expect(await app.authors.count()).toBe(2);
  });

  it.each(LATE_WRITES)('%s is rejected after the rollback', async (_what, write) => {
    const late = runLate(write, 'rollback');
    await expect(late).rejects.toThrow(TransactionEndedError);
    await expect(late).rejects.toThrow('outsideTransaction()');
    expect(await app.authors.count()).toBe(1);
  });

  it.each(LATE_WRITES)('%s works in outsideTransaction() after the rollback', async (_what, write) => {
    await runLate(() => outsideTransaction(write), 'rollback');
    expect(await app.authors.count()).toBe(2);
  });

  it('reads work after the rollback', async () => {
    const read = () =>
      Promise.all([
        app.authors.find({ relations: { books: true }, take: 1 }),
        app.dataSource.query('/* comment */ with one as (select 1 as id) select id from one'),
      ]);
    expect(await runLate(read, 'rollback')).toMatchObject([[{ id: 1, books: [{ id: 1 }] }], [{ id: 1 }]]);
  });

  it.each(['commit', 'rollback'] as const)("the transaction's own manager writes nothing after the %s", async (how) => {
    const over = gate();
    let late: Promise<unknown> | undefined;
    const ended = app.outbox.transaction(async (manager) => {
      late = over.opened.then(() =>
        Promise.allSettled([
          manager.save(author(2)),
          manager.insert(Author, author(3)),
          manager.query('delete from book'),
        ]),
      );
      if (how === 'rollback') throw new Error('rolled back');
    });
    await Promise.allSettled([ended]);
    over.open();
    expect(await late).toMatchObject(Array(3).fill({ reason: { code: 'OUTBOX_TRANSACTION_ENDED' } }));
    expect(await app.authors.count()).toBe(1);
  });

  it('a query builder that unawaited work created before the commit runs outside the transaction', async () => {
    const over = gate();
    const { late } = await app.outbox.transaction(async () => {
      const insert = app.authors.createQueryBuilder().insert().values(author(2)).useTransaction(true);
      const count = app.authors.createQueryBuilder();
      return { late: over.opened.then(() => insert.execute()).then(() => count.getCount()) };
    });
    over.open();
    expect(await late).toBe(2);
  });

  it('outbox.transaction() in leftover async work opens a new transaction', async () => {
    await runLate(() => app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()))));
    expect(await app.database.query('select type from outbox_event')).toEqual([{ type: 'order.noted' }]);
  });

  it.each(['commit', 'rollback'] as const)('emit is refused after the %s and stores nothing', async (how) => {
    await expect(runLate(() => app.outbox.emit(noted(randomUUID())), how)).rejects.toThrow(TransactionEndedError);
    expect(await app.database.query('select id from outbox_event')).toEqual([]);
  });

  it('emit with the manager of the ended transaction is refused', async () => {
    const manager = await app.outbox.transaction(async (inner) => inner);
    await expect(app.outbox.emit(manager, noted(randomUUID()))).rejects.toThrow(NoActiveTransactionError);
  });

  it('a repository that was first obtained inside the transaction still works', async () => {
    await app.outbox.transaction(async () => {
      await app.dataSource.getRepository(Topic).count();
      await app.dataSource.getTreeRepository(Topic).findRoots();
      await app.authorsOnOwnManager.books().count();
    });
    expect(await app.dataSource.getRepository(Topic).createQueryBuilder('t').getCount()).toBe(0);
    expect(await app.dataSource.getTreeRepository(Topic).findRoots()).toEqual([]);
    expect(await app.authorsOnOwnManager.books().createQueryBuilder('b').getCount()).toBe(1);
  });

  it('a query builder from the ended transaction rejects if it is executed in a later transaction', async () => {
    const made = await app.outbox.transaction(async () => app.authors.createQueryBuilder().insert().values(author(2)));
    await expect(app.outbox.transaction(() => made.execute())).rejects.toThrow('Query runner already released');
    expect(await app.authors.count()).toBe(1);
  });

  it.each([
    ['root manager', () => app.dataSource.manager],
    ['manager of a repository class', () => app.authorsOnOwnManager.manager],
  ])('release() on the %s rejects inside a transaction, and the transaction stays usable', async (_what, managerOf) => {
    await app.outbox.transaction(async () => {
      await expect(async () => managerOf().release()).rejects.toThrow('cannot be released');
      await app.authors.save(author(2));
    });
    expect(await app.authors.count()).toBe(2);
  });

  it('a manager keeps the property keys that TypeORM gave it', async () => {
    const untouched = new DataSource({ type: 'postgres', url: app.database.url });
    const inside = await app.outbox.transaction(async () => Object.keys(app.dataSource.manager));
    expect(inside).toEqual(Object.keys(untouched.manager));
  });
});

describe('outsideTransaction', () => {
  let app: LibraryApp;
  beforeAll(async () => {
    app = await startLibraryApp();
  });
  afterAll(() => app.close());
  beforeEach(() => app.reset());

  it('keeps the writes of its callback when the enclosing transaction rolls back', async () => {
    await expect(
      app.outbox.transaction(async () => {
        await app.authors.save(author(2));
        await outsideTransaction(() => app.authors.save(author(3)));
        throw new Error('rolled back');
      }),
    ).rejects.toThrow('rolled back');
    expect(await app.authors.find({ select: { id: true }, order: { id: 'ASC' } })).toMatchObject([
      { id: 1 },
      { id: 3 },
    ]);
  });

  it('emit() is rejected in its callback, and a transaction there is a new one', async () => {
    await expect(
      app.outbox.transaction(async () => {
        await outsideTransaction(async () => {
          await expect(app.outbox.emit(noted(randomUUID()))).rejects.toThrow(NoActiveTransactionError);
          await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
        });
        throw new Error('rolled back');
      }),
    ).rejects.toThrow('rolled back');
    expect(await app.database.query('select type from outbox_event')).toHaveLength(1);
  });
});
