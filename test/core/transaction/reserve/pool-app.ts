import { OutboxModule, type OutboxRootOptions, OutboxService } from 'nestjs-transactional-outbox';
import type pg from 'pg';
import { DataSource, type EntityManager } from 'typeorm';
import { onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { gate } from '../../../support/gate.js';
import { ModuleHarness, outboxOptions } from '../../../support/module-harness.js';

export type Work = () => Promise<unknown>;
export type Open = (work: (manager: EntityManager) => Promise<unknown>) => Promise<unknown>;
export type PoolApp = Awaited<ReturnType<typeof startPoolApp>>;

/** Lasts longer than code waits before it asks the reserve. */
export const OUTLAST_THE_WAIT = 'select pg_sleep(1.5)';

interface Setup {
  readonly database?: TestDatabase;
  readonly url?: string;
  readonly poolSize?: number;
  readonly outbox?: OutboxRootOptions;
  /** Runs before the module starts. */
  readonly prepare?: (dataSource: DataSource, pool: pg.Pool) => void;
}

export const poolOf = (dataSource: DataSource): pg.Pool => Reflect.get(dataSource.driver, 'master');

/** Wraps `connect`, as an application does to set a role, so that its code gets nothing from the reserve. */
export function wrapConnect(dataSource: DataSource): void {
  const pool = poolOf(dataSource);
  pool.connect = pool.connect.bind(pool);
}

/** An application with the table `audit`. It ends with the test. */
export async function startPoolApp({ poolSize = 10, prepare, ...setup }: Setup = {}) {
  const database = setup.database ?? (await createMigratedDatabase());
  await database.query('create table if not exists audit ()');
  const dataSource = await new DataSource({ type: 'postgres', url: setup.url ?? database.url, poolSize }).initialize();
  const pool = poolOf(dataSource);
  const harness = new ModuleHarness();
  const close = async () => {
    await harness.end();
    if (dataSource.isInitialized) await dataSource.destroy();
  };
  onTestFinished(async () => {
    await close();
    if (setup.database === undefined) await database.drop();
  });
  prepare?.(dataSource, pool);

  const connections = { open: pool.totalCount, most: pool.totalCount };
  pool.on('connect', () => {
    connections.most = Math.max(connections.most, ++connections.open);
  });
  pool.on('remove', () => --connections.open);

  const providers = [{ provide: DataSource, useValue: dataSource }];
  const options = { migrate: undefined, startUpChecks: 'off', dispatcher: { enabled: false } } as const;
  const module = await harness.start({
    imports: [
      { module: class Database {}, global: true, providers, exports: providers },
      OutboxModule.forRoot(outboxOptions(undefined, { ...options, ...setup.outbox })),
    ],
  });
  const outbox = module.get(OutboxService);
  const onRunner: Open = (work) => {
    const runner = dataSource.createQueryRunner();
    return work(runner.manager).finally(() => runner.release());
  };
  return {
    database,
    dataSource,
    pool,
    module,
    outbox,
    close,
    /** Of the pool and its reserve together. */
    connections,
    call: ((work) => outbox.transaction(work)) as Open,
    plain: ((work) => dataSource.transaction(work)) as Open,
    onRunner,
    audit: (on: Pick<EntityManager, 'query'> = dataSource) => on.query('insert into audit default values'),
    countAudits: async () => (await database.query('select from audit')).length,

    /** Starts `count` transactions. They run `work` once they hold every connection of the pool. */
    fill(open: Open, work: (manager: EntityManager, index: number) => Promise<unknown>, count = poolSize) {
      const full = gate();
      let started = 0;
      return Array.from({ length: count }, (_, index) =>
        open((manager) => {
          if (++started === poolSize) full.open();
          return full.opened.then(() => work(manager, index));
        }),
      );
    },
  };
}
