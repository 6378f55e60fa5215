import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { InboxModule, InboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import type { QueryResultCache } from 'typeorm/cache/QueryResultCache.js';
import type { QueryResultCacheOptions } from 'typeorm/cache/QueryResultCacheOptions.js';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { noted, Order, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

class MemoryCache implements QueryResultCache {
  private readonly entries = new Map<string | undefined, QueryResultCacheOptions>();
  connect = () => Promise.resolve();
  disconnect = () => Promise.resolve();
  synchronize = () => Promise.resolve();
  isExpired = () => false;
  async getFromCache({ identifier }: QueryResultCacheOptions) {
    return this.entries.get(identifier);
  }
  async storeInCache(entry: QueryResultCacheOptions) {
    this.entries.set(entry.identifier, entry);
  }
  async clear() {
    this.entries.clear();
  }
  async remove(identifiers: string[]) {
    for (const identifier of identifiers) this.entries.delete(identifier);
  }
}

const failure = new Error('the work failed');
const fail = () => Promise.reject(failure);

describe.each([
  ['a table', true],
  ['memory', { provider: () => new MemoryCache() }],
])('a query cache in %s', (kind, cache) => {
  const isTable = kind === 'a table';
  let database: TestDatabase;
  let dataSource: DataSource;
  let app: OutboxApp;

  beforeAll(async () => {
    database = await createMigratedDatabase();
    const options = { url: database.url, entities: [Order], synchronize: true, cache, poolSize: 3 };
    dataSource = await new DataSource({ type: 'postgres', ...options }).initialize();
    app = await startOutboxApp({ database, dataSource, imports: [InboxModule.forRoot({ allowUnsigned: true })] });
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(async () => {
    await app.close();
    await database.drop();
  });

  const call = <T>(work: () => Promise<T>) => app.outbox.transaction(work);
  const create = async () => (await app.orders.save({ id: randomUUID(), amountCents: 10 })).id;
  const change = (id: string, amountCents: number) => app.orders.update(id, { amountCents });
  const read = async (id: string, milliseconds = 60_000) =>
    (await app.orders.findOneOrFail({ where: { id }, cache: { id, milliseconds } })).amountCents;
  const cached = async (id: string) => {
    const entry = await dataSource.queryResultCache?.getFromCache({ identifier: id, duration: 60_000 });
    return entry && JSON.parse(entry.result)[0].Order_amountCents;
  };

  it('gets no row of a call that is rolled back', async () => {
    const id = await create();
    const work = async () => {
      await change(id, 999);
      expect(await read(id)).toBe(999);
      expect(await outsideTransaction(() => cached(id))).toBeUndefined();
      throw failure;
    };
    await expect(call(work)).rejects.toBe(failure);
    expect(await read(id)).toBe(10);
  });

  it('gets no row that the enclosing transaction wrote before the call joined it', async () => {
    const id = await create();
    const outer = dataSource.transaction(async (manager) => {
      await manager.update(Order, id, { amountCents: 999 });
      await app.outbox.runEmitting('a method', [], async () => ({ result: await read(id), emissions: [] }));
      throw failure;
    });
    await expect(outer).rejects.toBe(failure);
    expect(await read(id)).toBe(10);
  });

  it('gets no row of a concurrent nested call that is rolled back', async () => {
    const id = await create();
    const [changed, wasRead] = [gate(), gate()];
    await call(async () => {
      const nested = call(() =>
        change(id, 999)
          .then(changed.open)
          .then(() => wasRead.opened)
          .then(fail),
      );
      await changed.opened;
      expect(await read(id).finally(wasRead.open)).toBe(999);
      await expect(nested).rejects.toBe(failure);
    });
    expect(await read(id)).toBe(10);
  });

  it('gets no value that the call overwrites before it commits', async () => {
    const id = await create();
    await call(async () => {
      await change(id, 999);
      await read(id);
      await change(id, 5);
    });
    expect(await read(id)).toBe(5);
  });

  it('gets no value that the call overwrites while it reads', async () => {
    const id = await create();
    await call(async () => {
      await change(id, 999);
      const sent = gate();
      vi.spyOn(dataSource.logger, 'logQuery').mockImplementation((sql) => sql.includes('FROM "orders"') && sent.open());
      const [seen] = await Promise.all([read(id), sent.opened.then(() => change(id, 5))]);
      expect(seen).toBe(999);
    });
    expect(await read(id)).toBe(5);
  });

  it.each<['storeInCache' | 'remove', (id: string) => Promise<unknown> | undefined, string[]]>([
    ['storeInCache', (id) => read(id), ['acme']],
    ['remove', (id) => dataSource.queryResultCache?.remove([id]), ['acme', 'acme']],
  ])("has its caller's async context in %s()", async (method, work, expected) => {
    const id = await create();
    const tenant = new AsyncLocalStorage<string>();
    const tenants: unknown[] = [];
    vi.spyOn(Object.getPrototypeOf(dataSource.queryResultCache), method).mockImplementation(async () => {
      tenants.push(tenant.getStore());
    });
    await call(async () => tenant.run('acme', work, id));
    await expect.poll(() => tenants).toEqual(expected);
    tenant.disable();
  });

  it('gets no result that another request has invalidated during the call', async () => {
    const [id, other] = [await create(), await create()];
    await call(async () => {
      await change(other, 1);
      await read(id);
      await outsideTransaction(() => change(id, 5).then(() => dataSource.queryResultCache?.remove([id])));
    });
    expect(await read(id)).toBe(5);
  });

  it.each<[string, (id: string, other: string) => Promise<unknown>]>([
    ['only reads', (id) => call(() => read(id))],
    ['reads and then writes', (id, other) => call(() => read(id).then(() => change(other, 1)))],
    ['reads and emits', (id) => call(() => read(id).then(() => app.outbox.emit(noted(id))))],
    [
      'is an inbox handler',
      (id) =>
        app.module.get(InboxService).process({ consumer: 'c', event: { id, type: 't', payload: {} } }, () => read(id)),
    ],
  ])('is filled by a call that %s', async (_, work) => {
    const id = await create();
    await work(id, await create());
    expect(await cached(id)).toBe(10);
  });

  it(`${isTable ? 'is' : 'is not'} filled by a call that writes and then reads`, async () => {
    const [id, other] = [await create(), await create()];
    await call(() => change(other, 1).then(() => read(id)));
    expect(await cached(id)).toBe(isTable ? 10 : undefined);
  });

  it.each(['before', 'during'])('gets no rolled-back row if setOptions() creates it %s the call', async (when) => {
    const id = await create();
    if (when === 'before') dataSource.setOptions({ cache });
    const work = async () => {
      if (when === 'during') dataSource.setOptions({ cache });
      await change(id, 999);
      expect(await read(id)).toBe(999);
      expect(
        await dataSource.queryResultCache?.getFromCache(
          { identifier: id, duration: 60_000 },
          dataSource.manager.queryRunner,
        ),
      ).toBeFalsy();
      throw failure;
    };
    await expect(call(work)).rejects.toBe(failure);
    expect(await read(id)).toBe(10);
  });

  it('is invalidated again after the commit if setOptions() has created it', async () => {
    const id = await create();
    dataSource.setOptions({ cache });
    const remove = vi.spyOn(Object.getPrototypeOf(dataSource.queryResultCache), 'remove').mockResolvedValue(undefined);
    await call(async () => dataSource.queryResultCache?.remove([id]));
    await expect.poll(() => remove.mock.calls).toHaveLength(2);
  });

  it('is read in a call', async () => {
    const id = await create();
    await read(id);
    await change(id, 5);
    expect(await call(() => read(id))).toBe(10);
  });

  it('lets two calls refresh the same entries in opposite order while the pool has no free connection', async () => {
    const [first, second] = [await create(), await create()];
    for (const id of [first, second]) await read(id, -1);
    const third = dataSource.createQueryRunner();
    await third.connect();
    onTestFinished(() => third.release());
    const [left, right] = [gate(), gate()];
    const results = await Promise.all([
      call(() =>
        read(first)
          .then(left.open)
          .then(() => right.opened)
          .then(() => read(second)),
      ),
      call(() =>
        read(second)
          .then(right.open)
          .then(() => left.opened)
          .then(() => read(first)),
      ),
    ]);
    expect(results).toEqual([10, 10]);
  });

  it('lets other code refresh an entry that an open call has read', async () => {
    const id = await create();
    await read(id, -1);
    const [wasRead, done] = [gate(), gate()];
    const open = call(() =>
      read(id)
        .then(wasRead.open)
        .then(() => done.opened),
    );
    await wasRead.opened;
    expect(await read(id)).toBe(10);
    done.open();
    await open;
  });

  it('can be read by work that continues after a rollback', async () => {
    const id = await create();
    const rolledBack = gate();
    let late: Promise<number> | undefined;
    const work = () => {
      late = rolledBack.opened.then(() => read(id));
      return fail();
    };
    await expect(call(work)).rejects.toBe(failure);
    rolledBack.open();
    expect(await late).toBe(10);
  });

  if (!isTable) {
    it.each<[string, (work: () => Promise<unknown>) => Promise<unknown>]>([
      ['its own transaction', call],
      [
        'a transaction that it joined',
        (work) =>
          dataSource.transaction(() =>
            app.outbox.runEmitting('a method', [], async () => ({ result: await work(), emissions: [] })),
          ),
      ],
    ])('gets no value from a call in %s that another process invalidates before the commit', async (_, run) => {
      const [id, other] = [await create(), await create()];
      await run(async () => {
        await change(other, 1);
        await read(id);
        // The hooks of this process see neither step.
        await outsideTransaction(() => change(id, 5));
        await MemoryCache.prototype.remove.call(dataSource.queryResultCache, [id]);
      });
      expect(await read(id)).toBe(5);
    });
    return;
  }

  it('does not fail a committed call if it cannot store an entry', async () => {
    const id = await create();
    const errors = captureLog('error');
    vi.spyOn(Object.getPrototypeOf(dataSource.queryResultCache), 'storeInCache').mockRejectedValue(failure);
    expect(await call(() => change(id, 5).then(() => read(id)))).toBe(5);
    expect(errors[0]).toContain(failure.message);
  });

  it("gets no entry from a call whose search path may name a tenant's table", async () => {
    const id = await create();
    await call(() => dataSource.query('set local search_path = tenant, public').then(() => read(id)));
    expect(await cached(id)).toBeUndefined();
  });
});
