import { randomUUID } from 'node:crypto';
import { PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DataSourceClient } from '../../../libs/outbox/src/core/database/application-clients.js';
import { DispatcherPool } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { WakeUpListener } from '../../../libs/outbox/src/core/dispatch/wake-up/wake-up-listener.js';
import { detectPooler } from '../../../libs/outbox/src/core/support/detect-pooler.js';
import { poolerSettings } from '../../docs/pages.js';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase, createPool, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, type OutboxApp, type OutboxAppOptions, startOutboxApp, step } from '../../support/outbox-app.js';
import { mayLackPgBouncer, type PgBouncer, startPgBouncer } from '../../support/pgbouncer.js';

const HOUR_MS = 3_600_000;
/** What the documentation tells people to write. */
const DOCUMENTED = poolerSettings();
const LISTENERS = `select pid from pg_stat_activity
  where datname = current_database() and application_name like '%:outbox-listen' and query like 'listen%'`;

describe.skipIf(mayLackPgBouncer)('behind PgBouncer', () => {
  let database: TestDatabase;
  let bouncer: PgBouncer;
  let log: string[];
  // Nest says this of two applications in one process.
  const said = () => log.filter((line) => !line.includes('data source with the default name'));
  const apps: OutboxApp[] = [];
  beforeEach(async () => {
    database = await createMigratedDatabase();
    log = captureLog('warn', 'error');
  });
  afterEach(async () => {
    for (const app of apps.splice(0).reverse()) await app.close();
    await bouncer.close();
    await database.drop();
  });

  const pool = async (settings: string | undefined): Promise<void> => {
    bouncer = await startPgBouncer(database.url, settings ?? '');
  };
  const start = async (outbox: OutboxAppOptions['outbox']): Promise<OutboxApp> => {
    const app = await startOutboxApp({
      database: { ...database, url: bouncer.through(database.url) },
      memory: new MemoryTransport(),
      ...(outbox === undefined ? {} : { outbox }),
    });
    apps.push(app);
    return app;
  };
  const emitIn = (app: OutboxApp): Promise<string[]> =>
    app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));

  it.each([
    ['PostgreSQL itself', undefined, false],
    ['PgBouncer in transaction mode', 'pool_mode = transaction', true],
    ['PgBouncer in session mode', 'pool_mode = session', true],
  ])('detectPooler() classifies a connection to %s', async (_, settings, isPooled) => {
    await pool(settings);
    const url = settings === undefined ? database.url : bouncer.through(database.url);
    const client = new pg.Client(url);
    await client.connect();
    const lender = createPool({ connectionString: url });
    const lent = await lender.connect();
    expect([await detectPooler(client), await detectPooler(lent)]).toEqual([isPooled, isPooled]);
    lent.release();
    await lender.end();
    await client.end();
  });

  it('in transaction mode with the documented setup, a dispatcher logs once that no wake-ups arrive, and polls every second', async () => {
    await pool(DOCUMENTED);
    const emitter = await start({ dispatcher: { enabled: false } });
    const dispatching = await start({ dispatcher: { schedule: 'loop' } });
    await eventually(() => expect(said()).toHaveLength(1));
    expect(said()[0]).toContain('are blocked by the connection pooler');
    expect(said()[0]).toContain('"dispatcher.wakeUp"');
    for (let count = 1; count <= 4; count += 1) {
      await emitIn(emitter);
      await dispatching.memory.waitForCount(count, 2500);
    }
    expect(said()).toHaveLength(1);
  });

  it('in transaction mode with the documented setup, all events are delivered without warnings, ordered ones in order', async () => {
    await pool(DOCUMENTED);
    const app = await start({ dispatcher: { schedule: 'loop', wakeUp: false } });
    const aggregates = Array.from({ length: 20 }, () => randomUUID());
    for (let number = 1; number <= 10; number += 1) {
      await app.outbox.transaction(() => app.outbox.emit(aggregates.map((id) => step(id, number))));
    }
    await Promise.all(Array.from({ length: 50 }, () => emitIn(app)));
    await app.memory.waitForCount(250, 20_000);
    for (const id of aggregates) {
      const steps = app.memory.accepted.filter(({ envelope }) => envelope.aggregateId === id);
      expect(steps.map(({ envelope }) => (envelope.payload as { step: number }).step)).toEqual([
        1, 2, 3, 4, 5, 6, 7, 8, 9, 10,
      ]);
    }
    await eventually(async () => expect(await database.query('select 1 from outbox_delivery')).toEqual([]));
    expect(said()).toEqual([]);
  });

  it("in transaction mode, a dispatcher's transaction uses index plans, and leaves no setting behind", async () => {
    await pool(DOCUMENTED);
    const { dataSource } = await start(undefined);
    const own = new DispatcherPool(dataSource, { size: 1, preparesStatements: true, onIdleError: () => undefined });
    const { rows } = await own
      .transaction((client) => client.query('show enable_seqscan', []))
      .finally(() => own.close());
    expect(rows).toEqual([{ enable_seqscan: 'off' }]);
    expect(await dataSource.query('show enable_seqscan')).toEqual([{ enable_seqscan: 'on' }]);
  });

  it('in transaction mode, the event log can be partitioned, and one process at a time runs maintenance', async () => {
    await pool(DOCUMENTED);
    const replicas = [await start({}), await start({}), await start({})];
    await emitIn(replicas[0] as OutboxApp);
    const moves = await Promise.all(replicas.map(({ module }) => module.get(PartitionService).partition()));
    expect(moves.toSorted()).toEqual(['already', 'already', 'partitioned']);
    await emitIn(replicas[1] as OutboxApp);
    expect(await replicas[2]?.dispatcher.drain()).toMatchObject({ delivered: 2 });
    const pruned = await Promise.all(
      replicas.map(({ module }) => module.get(RetentionService).prune({ olderThanMs: 0 })),
    );
    expect(pruned.reduce((sum, { events }) => sum + events, 0)).toBe(2);
    const locks = await database.query(`select from pg_locks where locktype = 'advisory'
      and database = (select oid from pg_database where datname = current_database())`);
    expect(locks).toEqual([]);
  });

  it('in session mode, wake-ups arrive and no warning is logged', async () => {
    await pool(`pool_mode = session\n${DOCUMENTED.replace(/^pool_mode.*$/m, '')}`);
    const emitter = await start({ dispatcher: { enabled: false } });
    const dispatching = await start({ dispatcher: { schedule: 'loop', pollIntervalMs: HOUR_MS } });
    await eventually(async () => expect(await database.query(LISTENERS)).toHaveLength(1));
    await emitIn(emitter);
    await dispatching.memory.waitForCount(1, 10_000);
    expect(said()).toEqual([]);
  });

  it('in transaction mode, a WakeUpListener that receives nothing runs UNLISTEN and retries silently', async () => {
    await pool('pool_mode = transaction\ndefault_pool_size = 1');
    const dataSource = new DataSource({ type: 'postgres', url: bouncer.through(database.url) });
    await dataSource.initialize();
    let woken = 0;
    const wokenThrice = gate();
    let pooled = 0;
    const beliefs: boolean[] = [];
    const lost: unknown[] = [];
    const listener = new WakeUpListener(
      dataSource,
      'outbox_test',
      new DataSourceClient(dataSource),
      {
        onWake: () => {
          woken += 1;
          if (woken === 3) wokenThrice.open();
        },
        onListening: (isListening) => beliefs.push(isListening),
        onLost: (error) => lost.push(error),
        onPooled: () => {
          pooled += 1;
        },
      },
      { checkIntervalMs: 10, checkTimeoutMs: 300, reconnectBaseMs: 1, reconnectCapMs: 1, pooledRetryMs: 200 },
    );
    listener.start();
    await wokenThrice.opened;
    expect([pooled, beliefs, lost]).toEqual([1, [], []]);
    await listener.stop();
    // The only connection that PgBouncer has to PostgreSQL.
    const [first] = await dataSource.query('select array(select pg_listening_channels()) as channels');
    expect(first).toEqual({ channels: [] });
    await dataSource.destroy();
  });
});
