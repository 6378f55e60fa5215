import { randomUUID } from 'node:crypto';
import { DataSource, type EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { resolveTables } from '../../../../libs/outbox/src/core/config/resolve-tables.js';
import { outboxNames } from '../../../../libs/outbox/src/core/database/table-names.js';
import type { StorableEvent } from '../../../../libs/outbox/src/core/emit/store/event-store.js';
import { PostgresEventStore } from '../../../../libs/outbox/src/core/emit/store/postgres-event-store.js';
import type { TransactionClient } from '../../../../libs/outbox/src/core/transaction/connection/transaction-client.js';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import {
  noted,
  Order,
  type OutboxApp,
  type OutboxAppOptions,
  startOutboxApp,
  step,
} from '../../../support/outbox-app.js';
import { mayLackPgBouncer, type PgBouncer, startPgBouncer } from '../../../support/pgbouncer.js';

const STORABLE: StorableEvent = {
  id: randomUUID(),
  type: 'tested',
  aggregateType: 'test',
  aggregateId: '1',
  payload: '{}',
  payloadBytes: 2,
  headers: '{}',
  version: 1,
  orderingKey: undefined,
  destinations: [],
  isPrivate: true,
};

interface Client {
  processID: number | null;
  release(): void;
}

describe('the statement of emit()', () => {
  let database: TestDatabase;
  const apps: OutboxApp[] = [];
  let bouncer: PgBouncer | undefined;
  beforeEach(async () => {
    database = await createMigratedDatabase();
  });
  afterEach(async () => {
    for (const app of apps.splice(0).reverse()) await app.close();
    await bouncer?.close();
    bouncer = undefined;
    await database.drop();
  });

  async function start(outbox: OutboxAppOptions['outbox'] = {}, url = database.url): Promise<OutboxApp> {
    const app = await startOutboxApp({ database: { ...database, url }, poolSize: 1, outbox });
    apps.push(app);
    return app;
  }

  const emitTimes = async ({ dataSource, outbox }: OutboxApp, count: number): Promise<void> => {
    for (let number = 1; number <= count; number += 1) {
      await dataSource.transaction((manager) => outbox.emit(manager, noted(randomUUID(), number)));
    }
  };

  /** How often each statement of emit() that is prepared on the one connection was executed. */
  const prepared = async ({ dataSource }: { dataSource: DataSource }): Promise<number[]> => {
    const rows = await dataSource.query<{ times: number }[]>(
      `select (generic_plans + custom_plans)::int as times from pg_prepared_statements where name like 'outbox_emit%' order by 1`,
    );
    return rows.map(({ times }) => times);
  };
  const stored = async (): Promise<number> => (await database.query('select 1 from outbox_event')).length;

  it('stays prepared on a connection that has run it once', async () => {
    const app = await start();
    await emitTimes(app, 1);
    expect(await prepared(app)).toEqual([]);
    await emitTimes(app, 10);
    expect(await prepared(app)).toEqual([10]);
    expect(await stored()).toBe(11);
  });

  it('is prepared separately for ordered events', async () => {
    const app = await start();
    await app.dataSource.transaction(async (manager) => {
      for (let round = 0; round < 3; round += 1) {
        await app.outbox.emit(manager, [noted(randomUUID())]);
        await app.outbox.emit(manager, [step('1', 1), noted(randomUUID()), step('1', 2)]);
      }
    });
    expect(await prepared(app)).toEqual([2, 3]);
    const rows = await database.query(
      'select sequence::int from outbox_event where sequence is not null order by sequence',
    );
    expect(rows.map(({ sequence }) => sequence)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('has a name of its own for each set of tables, because two outboxes may share a connection', async () => {
    const names: unknown[] = [];
    const ticket: TransactionClient = {
      query: async (build) => {
        names.push(build(null).name);
        return { rows: [{ stored: 1 }] };
      },
    };
    for (const schema of ['public', 'other']) {
      const store = new PostgresEventStore(outboxNames(schema, resolveTables()), { preparesStatements: true });
      for (const orderingKey of [undefined, '7']) await store.insert(ticket, [{ ...STORABLE, orderingKey }]);
    }
    expect(new Set(names).size).toBe(4);
    expect(names).toEqual(names.map(() => expect.stringMatching(/^outbox_emit_[0-9a-f]{16}$/)));
  });

  it.each<[string, (call: number) => string, number[]]>([
    ['stays the same', () => '/* shop */', [10]],
    ['differs each time', (call) => `/* ${call} */`, [1]],
    ['is sometimes absent', (call) => (call % 2 === 0 ? '/* shop */' : ''), [5, 5]],
  ])('is prepared with only the first comment of a wrapper, if that %s', async (_, commentOf, times) => {
    const app = await start();
    const runner = app.dataSource.createQueryRunner();
    const client = await runner.connect();
    const query = client.query.bind(client);
    let calls = 0;
    client.query = (config: { name?: string; text: string }, ...rest: unknown[]) => {
      if (config.name) config.text = commentOf(calls++) + config.text;
      return query(config, ...rest);
    };
    await runner.release();
    await emitTimes(app, 11);
    expect(await prepared(app)).toEqual(times);
    expect(await stored()).toBe(11);
  });

  it('is not prepared if the options disable prepared statements', async () => {
    const app = await start({ preparedStatements: false });
    await emitTimes(app, 3);
    expect(await prepared(app)).toEqual([]);
    expect(await stored()).toBe(3);
  });

  it('is not prepared if the backend process id differs from the one in the handshake', async () => {
    const dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], poolSize: 1 });
    await dataSource.initialize();
    const { master } = dataSource.driver as unknown as { master: { connect(): Promise<Client> } };
    const client = await master.connect();
    client.processID = 1;
    client.release();
    const app = await startOutboxApp({ database, dataSource });
    apps.push(app);
    await emitTimes(app, 3);
    expect(await prepared(app)).toEqual([]);
    expect(await stored()).toBe(3);
  });

  it.each(['deallocate all', 'discard all'])(
    'stores the event on a connection that was reset with %s',
    async (clear) => {
      const app = await start();
      await emitTimes(app, 3);
      expect(await prepared(app)).toEqual([2]);
      await app.dataSource.query(clear);
      await emitTimes(app, 3);
      expect(await prepared(app)).toEqual([]);
      expect(await stored()).toBe(6);
    },
  );

  it('stores the event after it was deallocated in the same transaction', async () => {
    const app = await start();
    await emitTimes(app, 3);
    await app.dataSource.transaction(async (manager: EntityManager) => {
      const [row] = await manager.query<{ name: string }[]>('select name from pg_prepared_statements');
      await Promise.all([manager.query(`deallocate ${row?.name}`), app.outbox.emit(manager, noted(randomUUID()))]);
    });
    expect(await stored()).toBe(4);
  });

  it('stores and numbers both short and long lists of events when it is reused', async () => {
    const app = await start();
    for (const count of [1, 1, 1, 1, 1, 1, 1, 2000, 1]) {
      const events = Array.from({ length: count }, (_, number) => step('the one', number));
      await app.outbox.transaction(() => app.outbox.emit(events));
    }
    const [row] = await database.query('select max(sequence)::int as last, count(*)::int as count from outbox_event');
    expect(row).toEqual({ last: 2008, count: 2008 });
  });

  describe.skipIf(mayLackPgBouncer)('behind PgBouncer in transaction mode', () => {
    it('is not prepared, and every event is stored', async () => {
      bouncer = await startPgBouncer(database.url, 'pool_mode = transaction\ndefault_pool_size = 3');
      const emitters = await Promise.all([1, 2, 3].map(() => start({}, bouncer?.through(database.url))));
      for (let round = 0; round < 10; round += 1) await Promise.all(emitters.map((app) => emitTimes(app, 2)));
      expect(await stored()).toBe(60);
      for (const app of emitters) expect(await prepared(app)).toEqual([]);
    });
  });
});
