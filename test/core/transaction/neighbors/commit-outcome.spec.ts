import { AsyncResource } from 'node:async_hooks';
import { TransactionEndedError, TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import pg from 'pg';
import type { EntityManager, QueryRunner } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { WITHOUT_CONNECTION } from './altered-packages.js';
import { OPENERS, refuseCommit, swallowError } from './guarantees.js';
import { type Neighbor, type Shop, saleMade, startShop } from './shop.js';
import { addComment, atCommit, placesOf, repeatCommit, type Wrapper, wrapNewRunners, wrapQuery } from './wrappers.js';

const NOTHING = { rows: [], events: [] };
const LAMP = { rows: ['lamp'], events: ['lamp'] };

const sell = (shop: Shop, step: (manager: EntityManager) => Promise<unknown> = async () => undefined) =>
  OPENERS['outbox.transaction()']?.(shop, 'lamp', step);
const onRunners = (wrapper: Wrapper): Neighbor => ({
  afterStart: (dataSource) => wrapNewRunners(dataSource, (runner) => wrapQuery(runner, wrapper)),
});

it('twenty calls with commented statements store twenty events, and the statements stay as they are', async () => {
  const shop = await startShop(onRunners(addComment));
  const logged = vi.spyOn(shop.dataSource.logger, 'logQuery');
  const names = Array.from({ length: 20 }, (_, index) => String(10 + index));
  for (const name of names) await shop.service.make(name, () => shop.sales.insert({ name }));
  expect(await shop.stored()).toEqual({ rows: names, events: names });
  expect(logged.mock.calls.map(([sql]) => sql.split(' ', 4).join(' '))).toEqual(
    names.flatMap(() => ['START', 'INSERT', 'COMMIT'].map((verb) => `/* route=orders */ ${verb}`)),
  );
});

describe.each([
  ['a swallowed SQL error behind a comment', addComment, swallowError, /was swallowed/],
  ['a refused COMMIT that is repeated', repeatCommit, refuseCommit, /did not commit/],
  ['a COMMIT that becomes ROLLBACK', atCommit(({ send }) => send('ROLLBACK')), undefined, /did not commit/],
  ['a COMMIT that is left out', atCommit(async () => []), undefined, /did not commit/],
])('%s rejects with TransactionNotCommittedError', (_, wrapper, step, message) => {
  it.each(placesOf(wrapper))('in a wrapper of %s', async (_, neighbor) => {
    const shop = await startShop(neighbor);
    const sold = sell(shop, step);
    await expect(sold).rejects.toThrow(TransactionNotCommittedError);
    await expect(sold).rejects.toThrow(message);
    await shop.dataSource.query('commit');
    expect(await shop.stored()).toEqual(NOTHING);
  });
});

it.each(placesOf(addComment))('no subscriber hears of a failed commit behind a comment (%s)', async (_, neighbor) => {
  const shop = await startShop(neighbor);
  const afterTransactionCommit = vi.fn();
  shop.dataSource.subscribers.push({ afterTransactionCommit });
  await expect(sell(shop, swallowError)).rejects.toThrow(TransactionNotCommittedError);
  expect(afterTransactionCommit).not.toHaveBeenCalled();
});

it("the error of a repeated COMMIT has PostgreSQL's error as its cause", async () => {
  const shop = await startShop(onRunners(repeatCommit));
  await expect(sell(shop, refuseCommit)).rejects.toMatchObject({ cause: { code: '40001' } });
});

it('a wrapper of commitTransaction() cannot swallow the error of a call', async () => {
  const shop = await startShop();
  const sold = sell(shop, (manager) => {
    const runner = manager.queryRunner as QueryRunner;
    const commit = runner.commitTransaction.bind(runner);
    runner.commitTransaction = () => commit().catch(() => undefined);
    return refuseCommit(manager);
  });
  await expect(sold).rejects.toThrow(TransactionNotCommittedError);
});

describe.each<[string, Neighbor]>([
  ['can be observed', {}],
  ['cannot be observed', WITHOUT_CONNECTION],
])('with a client that %s', (_, client) => {
  it('a repeated COMMIT stays failed', async () => {
    const shop = await startShop({ ...client, ...onRunners(repeatCommit) });
    await expect(sell(shop, refuseCommit)).rejects.toThrow(TransactionNotCommittedError);
    expect(await shop.stored()).toEqual(NOTHING);
  });

  it("a wrapper's error after the commit is logged, and the call resolves", async () => {
    const failing = atCommit(({ send }) => send().then(() => Promise.reject(new Error('metrics are down'))));
    const shop = await startShop({ ...client, ...onRunners(failing) });
    const afterTransactionCommit = vi.fn();
    shop.dataSource.subscribers.push({ afterTransactionCommit });
    await sell(shop);
    expect(await shop.stored()).toEqual(LAMP);
    expect(shop.errors).toEqual([expect.stringMatching(/has committed.*metrics are down/)]);
    expect(afterTransactionCommit).toHaveBeenCalledOnce();
  });

  it('a test library may turn COMMIT into RELEASE', async () => {
    const texts: Record<string, string> = { 'START TRANSACTION': 'BEGIN; SAVEPOINT test', COMMIT: 'RELEASE test' };
    const shop = await startShop({ ...client, ...onRunners(({ sql, send }) => send(texts[sql])) });
    await sell(shop);
    expect(await shop.dataSource.query('select from outbox_event, sale')).toHaveLength(1);
    await shop.dataSource.query('rollback');
    expect(await shop.stored()).toEqual(NOTHING);
  });

  it("a swallowed error leaves a test library's transaction open", async () => {
    const texts: Record<string, string> = {
      'START TRANSACTION': "BEGIN; insert into sale (name) values ('fixture'); SAVEPOINT test",
      COMMIT: 'RELEASE test',
      ROLLBACK: 'ROLLBACK TO test',
    };
    const shop = await startShop({ ...client, ...onRunners(({ sql, send }) => send(texts[sql])) });
    await expect(OPENERS['dataSource.transaction()']?.(shop, 'lamp', swallowError)).rejects.toThrow();
    expect(await shop.dataSource.query('select name from sale')).toEqual([{ name: 'fixture' }]);
    await shop.dataSource.query('rollback');
  });

  it('a row that is written directly on the client survives a concurrent nested call that fails', async () => {
    const shop = await startShop(client);
    await shop.service.make('lamp', async () => {
      const connection = await shop.sales.manager.queryRunner?.connect();
      const write = AsyncResource.bind(() => connection.query("insert into sale (name) values ('lamp')"));
      const readAndFail = () => write().then(() => shop.sales.findOneByOrFail({ name: 'missing' }));
      await expect(shop.service.make('nested', readAndFail)).rejects.toThrow('missing');
    });
    expect(await shop.stored()).toEqual(LAMP);
  });
});

it('nothing is written after a ROLLBACK that was sent directly on the client', async () => {
  const shop = await startShop();
  const sold = sell(shop, async ({ queryRunner }) => {
    const client = await queryRunner?.connect();
    await client.query('rollback');
    await shop.sales.save({ name: 'late' });
  });
  await expect(sold).rejects.toThrow(TransactionEndedError);
  expect(await shop.stored()).toEqual(NOTHING);
});

it('a ROLLBACK that the application sends in its own transaction is no error, as in TypeORM', async () => {
  const shop = await startShop();
  await OPENERS['dataSource.transaction()']?.(shop, 'lamp', (manager) => manager.query('/* dry run */ ROLLBACK'));
  expect(await shop.stored()).toEqual(NOTHING);
});

it.each([
  'savepoint a; do $$ begin perform 1; end $$',
  "/* ; commit */ savepoint a; select '; commit', e'\\'; rollback' -- ; end",
])('a command in a string or a comment ends no transaction: %s', async (sql) => {
  const shop = await startShop();
  await shop.outbox.transaction(async (manager) => {
    await manager.query(sql);
    await shop.sales.save({ name: 'lamp' });
    await shop.outbox.emit(saleMade('lamp'));
  });
  expect(await shop.stored()).toEqual(LAMP);
});

describe("while a listener's transaction begins", () => {
  /** Delivers events until the inbox record goes with BEGIN, and then one beside the wrapper. */
  async function tenantAfter(wrap: (client: pg.Client) => unknown) {
    const { service, dispatcher, dataSource } = await startShop();
    const deliver = async (before?: () => unknown) => {
      await service.make('lamp', async () => undefined);
      before?.();
      expect(await dispatcher.drain()).toMatchObject({ delivered: 1 });
    };
    let tenant: unknown;
    service.listener = async () => {
      [{ tenant }] = await dataSource.query("select current_setting('app.tenant', true) as tenant");
    };
    await deliver();
    await deliver(() =>
      wrapNewRunners(dataSource, (runner) => {
        const start = runner.startTransaction.bind(runner);
        runner.startTransaction = () => start().then(async () => void (await wrap(await runner.connect())));
      }),
    );
    return tenant;
  }
  const SET_TENANT = "set local app.tenant = 'acme'";

  it("a statement that bypasses the client's own query() runs inside the transaction", async () => {
    expect(await tenantAfter((client) => Reflect.apply(pg.Client.prototype.query, client, [SET_TENANT]))).toBe('acme');
  });

  it('a wrapper that is put on the client stays there', async () => {
    const setTenantFirst: Wrapper = ({ send, sendOwn }) => sendOwn(SET_TENANT).then(() => send());
    expect(await tenantAfter((client) => wrapQuery(client, setTenantFirst))).toBe('acme');
  });
});

it('no inbox record commits on its own if BEGIN has not reached the server', async () => {
  const { service, dispatcher, dataSource, database } = await startShop();
  await service.make('lamp', async () => undefined);
  dataSource.options.extra.Client.prototype.getTransactionStatus = undefined; // as in older versions of pg
  onRunners(async ({ sql, send }) => (sql === 'START TRANSACTION' ? [] : send())).afterStart?.(dataSource);
  service.listener = () => Promise.reject(new Error('declined'));
  expect(await dispatcher.dispatchOnce()).toMatchObject({ claimed: 1, delivered: 0 });
  expect(await database.query('select from processed_events')).toEqual([]);
});
