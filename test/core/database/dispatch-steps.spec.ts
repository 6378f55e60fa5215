import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { DispatcherPool, runSteps } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import type { Step } from '../../../libs/outbox/src/core/database/sql.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { noted, startOutboxApp, step } from '../../support/outbox-app.js';
import { mustClaim, startOutboxQueue, tableNames } from '../../support/outbox-queue.js';
import { TestDeliveryStore } from '../../support/test-delivery-store.js';

const insert = (value: number): Step => ({
  statement: { name: 'insert-one', text: 'insert into one (value) values ($1) returning value' },
  values: [value],
});
const count: Step = { statement: { name: 'count', text: 'select count(*) from one' }, values: [] };

describe.each([
  ['pipelines statements', true],
  ['waits for each response, as node-postgres does before 8.23', false],
])('the statements of a step on a connection that %s', (_, pipeline) => {
  let database: TestDatabase;
  let client: pg.Client;
  beforeAll(async () => {
    database = await createTestDatabase();
    client = new pg.Client({ connectionString: database.url, pipeline });
    await client.connect();
    await client.query('create table one (value integer primary key)');
  });
  afterAll(async () => {
    await client.end();
    await database.drop();
  });

  it('see the changes of earlier statements, and return their values as text', async () => {
    const [inserted, counted] = await runSteps(client, [insert(1), count], { isPrepared: true });
    expect([inserted, counted]).toEqual([
      { rows: [['1']], count: 1 },
      { rows: [['1']], count: 1 },
    ]);
  });

  it('take one write to the socket in a pipeline, and otherwise one each', async () => {
    const { stream } = Object(client).connection;
    const writes = [vi.spyOn(stream, '_write'), vi.spyOn(stream, '_writev')];
    await runSteps(client, [count, count], { isPrepared: true });
    expect(writes.flatMap(({ mock }) => mock.calls)).toHaveLength(pipeline ? 1 : 4);
    for (const write of writes) write.mockRestore();
  });

  it('are atomic', async () => {
    const failing = runSteps(client, [insert(2), insert(1), insert(3)], { isPrepared: true });
    await expect(failing).rejects.toMatchObject({ code: '23505' });
    await client.query('rollback');
    expect(await database.query('select value from one')).toEqual([{ value: 1 }]);
  });
});

describe('the connections of a dispatcher', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  beforeAll(async () => {
    database = await createTestDatabase();
    dataSource = await new DataSource({
      type: 'postgres',
      url: database.url,
      extra: { options: '-c default_transaction_isolation=serializable' },
    }).initialize();
  });
  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  const preparedOn = async (preparesStatements: boolean): Promise<unknown[]> => {
    const pool = new DispatcherPool(dataSource, { size: 1, preparesStatements, onIdleError: () => undefined });
    try {
      await pool.execute([{ statement: { name: 'outbox-one', text: 'select 1' }, values: [] }]);
      const { rows } = await pool.query('select name from pg_prepared_statements', []);
      return rows.map(({ name }) => name);
    } finally {
      await pool.close();
    }
  };

  it('keep their statements prepared, unless that is switched off', async () => {
    expect(await preparedOn(true)).toEqual(['outbox-one']);
    expect(await preparedOn(false)).toEqual([]);
  });

  it('use generic index plans and READ COMMITTED, whatever the settings of the application', async () => {
    const pool = new DispatcherPool(dataSource, { size: 1, preparesStatements: true, onIdleError: () => undefined });
    const { rows } = await pool.query(
      `select current_setting('plan_cache_mode') as plans, current_setting('enable_seqscan') as scans,
        current_setting('enable_hashjoin') as joins, current_setting('transaction_isolation') as isolation`,
      [],
    );
    await pool.close();
    expect(rows).toEqual([{ plans: 'force_generic_plan', scans: 'off', joins: 'off', isolation: 'read committed' }]);
  });
});

describe('the rows of a claim', () => {
  it('are read correctly in any order that the query plan returns', async () => {
    const queue = await startOutboxQueue();
    try {
      const [first, ...others] = await queue.emitOrdered('o', 3);
      const pool = new DispatcherPool(queue.dataSource, {
        size: 1,
        preparesStatements: true,
        onIdleError: () => undefined,
      });
      const backwards = {
        query: pool.query.bind(pool),
        execute: async (steps: readonly Step[]) =>
          (await pool.execute(steps)).map(({ rows, count: of }) => ({ rows: rows.toReversed(), count: of })),
      };
      const store = Object.assign(new TestDeliveryStore(backwards, tableNames, 'delete'), {
        breakers: queue.openStore().breakers,
      });
      const claim = await mustClaim(store);
      await pool.close();
      expect(claim.deliveries.map(({ envelope }) => envelope?.id)).toEqual([first, ...others]);
      expect(Number(claim.token)).toBeGreaterThan(0);
    } finally {
      await queue.close();
    }
  });
});

describe('a dispatcher with a poll interval of one hour', () => {
  it.each([
    ['unordered', (): object => noted(randomUUID())],
    ['ordered', (): object => step('retried', 1)],
  ])('tries an event again as soon as it is due: %s', async (_, event) => {
    const attempts: number[] = [];
    const memory = new MemoryTransport({
      respond: (_event, attempt) => {
        attempts.push(attempt);
        return attempt < 3 ? { kind: 'retry', error: 'not yet' } : { kind: 'delivered' };
      },
    });
    const app = await startOutboxApp({
      memory,
      outbox: {
        destinations: { memory: { transport: memory, retryBaseMs: 50, retryCapMs: 100 } },
        dispatcher: { schedule: 'loop', wakeUp: false, pollIntervalMs: 3_600_000 },
      },
    });
    try {
      await app.outbox.transaction(() => app.outbox.emit(event()));
      await memory.waitForCount(1, 20_000);
      expect(attempts).toEqual([1, 2, 3]);
    } finally {
      await app.close();
    }
  });

  it('retries events with different deferrals, each when it is due', async () => {
    const HOUR_MS = 3_600_000;
    const delays = [100, 400];
    const deferredAt = new Map<number, number>();
    const waitedMs: number[] = [];
    const memory = new MemoryTransport({
      respond: ({ envelope }) => {
        const index = (envelope.payload as { amountCents: number }).amountCents - 1;
        const since = deferredAt.get(index);
        if (since === undefined) {
          deferredAt.set(index, performance.now());
          return { kind: 'defer', reason: 'not yet', delayMs: delays[index] ?? HOUR_MS };
        }
        waitedMs[index] = performance.now() - since;
        return { kind: 'delivered' };
      },
    });
    const app = await startOutboxApp({
      memory,
      outbox: { dispatcher: { schedule: 'loop', wakeUp: false, pollIntervalMs: HOUR_MS } },
    });
    try {
      // The third event waits for an hour, so the others cannot be waiting for the longest deferral.
      await app.outbox.transaction(() => app.outbox.emit([1, 2, 3].map((amount) => noted(randomUUID(), amount))));
      await memory.waitForCount(2, 20_000);
      expect(waitedMs).toHaveLength(2);
      expect(waitedMs[0]).toBeGreaterThanOrEqual(100);
      expect(waitedMs[1]).toBeGreaterThanOrEqual(400);
    } finally {
      await app.close();
    }
  });
});
