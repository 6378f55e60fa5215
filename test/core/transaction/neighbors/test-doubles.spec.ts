import { afterCommit, TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import pg from 'pg';
import type { QueryRunner } from 'typeorm';
import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner.js';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WITHOUT_CONNECTION } from './altered-packages.js';
import { OPENERS, refuseCommit, swallowError } from './guarantees.js';
import { type Neighbor, saleMade, startShop } from './shop.js';

const NOTHING = { rows: [], events: [] };
const { commitTransaction } = PostgresQueryRunner.prototype;

afterEach(() => vi.restoreAllMocks());

const replaceCommit = (stub: (runner: QueryRunner) => Promise<void>) =>
  vi.spyOn(PostgresQueryRunner.prototype, 'commitTransaction').mockImplementation(function (this: QueryRunner) {
    return stub(this);
  });

describe.each<[string, Neighbor]>([
  ['can be observed', {}],
  ['cannot be observed', WITHOUT_CONNECTION],
])('a stub of commitTransaction(), with a client that %s,', (_, client) => {
  it.each(Object.entries(OPENERS))('that rolls back makes %s reject, and run no callback', async (_, open) => {
    const shop = await startShop(client);
    const stub = replaceCommit((runner) => runner.rollbackTransaction());
    const committed: string[] = [];
    const sell = (name: string) => open(shop, name, () => afterCommit(() => committed.push(name)));
    await expect(sell('lamp')).rejects.toThrow(TransactionNotCommittedError);
    stub.mockRestore();
    await sell('desk');
    expect([await shop.stored(), committed]).toEqual([{ rows: ['desk'], events: ['desk'] }, ['desk']]);
  });

  it.each(Object.entries(OPENERS))('cannot hide a failed commit of %s behind a rollback', async (_, open) => {
    const shop = await startShop(client);
    replaceCommit((runner) => commitTransaction.call(runner).catch(() => runner.rollbackTransaction()));
    await expect(open(shop, 'lamp', refuseCommit)).rejects.toThrow(TransactionNotCommittedError);
    await expect(open(shop, 'desk', swallowError)).rejects.toThrow(TransactionNotCommittedError);
    shop.dataSource.subscribers.push({ beforeTransactionCommit: () => Promise.reject(new Error('declined')) });
    await expect(open(shop, 'sofa', async () => undefined)).rejects.toThrow(TransactionNotCommittedError);
    expect(await shop.stored()).toEqual(NOTHING);
  });

  it('is noticed if it is put on the runner during a managed transaction', async () => {
    const shop = await startShop(client);
    const sold = shop.service.make('lamp', async () => {
      const runner = shop.dataSource.manager.queryRunner as QueryRunner;
      runner.commitTransaction = () => runner.rollbackTransaction();
    });
    await expect(sold).rejects.toThrow(TransactionNotCommittedError);
    expect(await shop.stored()).toEqual(NOTHING);
  });

  it("does not lose a listener's event by rolling back", async () => {
    const shop = await startShop(client);
    shop.service.listener = (name) => shop.receipts.save({ name });
    await shop.service.make('lamp', async () => undefined);
    const stub = replaceCommit((runner) => runner.rollbackTransaction());
    await shop.dispatcher.dispatchOnce();
    expect(await shop.storedReceipts()).toEqual([]);
    stub.mockRestore();
    await shop.database.query('update outbox_delivery set available_at = now()');
    await shop.dispatcher.dispatchOnce();
    expect(await shop.storedReceipts()).toEqual(['lamp']);
  });
});

describe("a spy on a runner's query() that is restored after the first emit", () => {
  async function sellBesideFailure(isRestoredInside: boolean) {
    const shop = await startShop();
    const sold = shop.dataSource.transaction(async (manager) => {
      const spy = vi.spyOn(manager.queryRunner as QueryRunner, 'query');
      await shop.outbox.emit(manager, saleMade('lamp'));
      await manager.save('sale', { name: 'lamp' });
      if (!isRestoredInside) spy.mockRestore();
      const nested = shop.service.make('nested', async () => {
        if (isRestoredInside) spy.mockRestore();
        await shop.sales.save({ name: 'nested' });
        await shop.outbox.transaction(async () => undefined);
        throw new Error('declined');
      });
      await expect(nested).rejects.toThrow('declined');
    });
    return [await sold.catch((error) => error), await shop.stored()];
  }

  it('lets a later nested transaction fail alone', async () => {
    expect(await sellBesideFailure(false)).toEqual([undefined, { rows: ['lamp'], events: ['lamp'] }]);
  });

  it('prevents the commit if it hides the writes of a nested transaction that fails', async () => {
    expect(await sellBesideFailure(true)).toEqual([expect.any(TransactionNotCommittedError), NOTHING]);
  });
});

/** Like a metrics wrapper that labels each statement with its first word. */
function requireVerb(statement: unknown) {
  if (!/^\s*\w/.test(Object(statement).text ?? statement)) throw new Error('the statement has no verb');
}

it.each(['idle', 'busy'])(
  'an event is stored if a wrapper fails after passing it to a client that is %s',
  async (state) => {
    const shop = await startShop();
    const lockHolder = new pg.Client(shop.database.url);
    await lockHolder.connect();
    onTestFinished(() => lockHolder.end());
    await lockHolder.query('select pg_advisory_lock(1)');
    let unlocked: Promise<unknown> | undefined;
    await shop.service.make('lamp', async () => {
      const client = await shop.dataSource.manager.queryRunner?.connect();
      const query = client.query.bind(client);
      vi.spyOn(client, 'query').mockImplementation(async (...args) => {
        requireVerb(args[0]);
        const result = await query(...args);
        // The client stays busy until the query of the event is in its queue.
        if (result instanceof pg.Query) unlocked = lockHolder.query('select pg_advisory_unlock(1)');
        // node-postgres returns a query object as it is, without rows.
        return Object.assign(result, { count: result.rows.length });
      });
      await shop.sales.save({ name: 'lamp' });
      if (state === 'busy') void query('select pg_advisory_xact_lock(1)');
    });
    await unlocked;
    expect(await shop.stored()).toEqual({ rows: ['lamp'], events: ['lamp'] });
  },
);

it('a transaction resolves if a wrapper reads the verb of each statement and does not wait for COMMIT', async () => {
  const shop = await startShop();
  await shop.service.make('lamp', async () => {
    const client = await shop.dataSource.manager.queryRunner?.connect();
    const query = client.query.bind(client);
    vi.spyOn(client, 'query').mockImplementation((...args) => {
      requireVerb(args[0]);
      const result = query(...args);
      return args[0] === 'COMMIT' ? Promise.resolve({ rows: [] }) : result;
    });
    await shop.sales.save({ name: 'lamp' });
  });
  expect(await shop.stored()).toEqual({ rows: ['lamp'], events: ['lamp'] });
});

it('a failed transaction is reported as not committed if a wrapper hides its COMMIT and the codes of errors', async () => {
  const shop = await startShop();
  const sold = shop.service.make('lamp', async () => {
    const client = await shop.dataSource.manager.queryRunner?.connect();
    const query = client.query.bind(client);
    vi.spyOn(client, 'query').mockImplementation(async (...args) => {
      if (args[0] !== 'COMMIT') return Promise.resolve(query(...args)).catch(() => Promise.reject(new Error('failed')));
      query('release savepoint missing').catch(() => undefined);
      return { rows: [] };
    });
  });
  await expect(sold).rejects.toThrow(TransactionNotCommittedError);
  expect(await shop.stored()).toEqual(NOTHING);
});
