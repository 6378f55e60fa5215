import { type DynamicModule } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import {
  ConfigurationError,
  EventNotStoredError,
  InboxModule,
  InboxService,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
  outboxAndInboxMigrations,
} from 'nestjs-transactional-outbox';
import { drain, emittedEvents, OutboxTestingModule, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import pg from 'pg';
import { newDb } from 'pg-mem';
import { DataSource } from 'typeorm';
import { PGliteDriver } from 'typeorm-pglite';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ItemSold, Mail, sell } from '../core/listeners/listener-app.js';
import { ModuleHarness } from '../support/module-harness.js';

const harness = new ModuleHarness();
afterEach(async () => {
  vi.restoreAllMocks();
  // close() repeats the error of a failed startup.
  await harness.endApplications().catch(() => undefined);
});
afterAll(async () => {
  await harness.end().catch(() => undefined);
});

function start(dataSource: DataSource, module: DynamicModule): Promise<TestingModule> {
  const providers = [{ provide: DataSource, useValue: dataSource }];
  const shared = { module: class Shared {}, global: true, providers, exports: [DataSource] };
  return harness.start({ imports: [shared, module], providers: [Mail] });
}

function outbox(options: OutboxRootOptions): DynamicModule {
  return OutboxModule.forRoot({ listeners: { classes: 'provided' }, dispatcher: { schedule: false }, ...options });
}

function pgMem(): unknown {
  const database = newDb();
  // TypeORM calls these when it connects.
  for (const [name, result] of Object.entries({ current_database: 'test', version: 'PostgreSQL 16.0' })) {
    database.public.registerFunction({ name, implementation: () => result });
  }
  return database.adapters.createPg();
}

describe.each([
  ['typeorm-pglite', (): unknown => new PGliteDriver().driver],
  ['pg-mem', pgMem],
])('with %s', (name, createDriver) => {
  let dataSource: DataSource;
  beforeAll(async () => {
    const migrations = outboxAndInboxMigrations();
    dataSource = await new DataSource({ type: 'postgres', driver: createDriver(), migrations }).initialize();
  });
  afterAll(() => dataSource.destroy());

  async function expectRefusal(work: Promise<unknown>): Promise<void> {
    await expect(work).rejects.toThrow(ConfigurationError);
    await expect(work).rejects.toThrow(new RegExp(`uses ${name},.*PostgreSQL server.*OutboxTestingModule`));
  }

  it.each(['verify', 'off'] as const)('the startup of an inbox names the driver (migrate: %s)', async (migrate) => {
    await expectRefusal(start(dataSource, InboxModule.forRoot({ migrate })));
  });

  it.each(['verify', 'auto', 'off'] as const)('startup names the driver (migrate: %s)', async (migrate) => {
    await expectRefusal(start(dataSource, outbox({ migrate })));
  });

  it('an application that neither checks the tables nor dispatches does not start either', async () => {
    await expectRefusal(start(dataSource, outbox({ migrate: 'off', dispatcher: { enabled: false } })));
  });

  it('OutboxTestingModule records events', async () => {
    const app = await start(dataSource, OutboxTestingModule.forRoot({}));
    await sell(app);
    expect(await emittedEvents(app.get(RecordingOutbox))).toHaveLength(1);
  });
});

class OwnClient extends pg.Client {}
class OwnPool extends pg.Pool {
  constructor(options: pg.PoolConfig) {
    super({ ...options, Client: OwnClient });
  }
}
const ProxiedPool = new Proxy(pg.Pool, { construct: (Pool, [options]) => new Proxy(new Pool(options), {}) });

it.each([
  ['subclasses of the pool and the client', OwnPool],
  ['a proxy of the pool', ProxiedPool],
])('a driver with %s of node-postgres delivers events', async (_, Pool) => {
  const { url } = await harness.database();
  const dataSource = await new DataSource({ type: 'postgres', url, driver: { ...pg, Pool } }).initialize();
  onTestFinished(() => dataSource.destroy());
  const app = await start(dataSource, outbox({ migrate: 'auto' }));
  await sell(app);
  await drain(app);
  expect(app.get(Mail).seen).toEqual(['lamp']);
});

describe('a pool that delegates to one of node-postgres', () => {
  class DelegatingPool {
    constructor(options: pg.PoolConfig) {
      const pool = new pg.Pool(options);
      Object.assign(this, { connect: pool.connect.bind(pool), end: pool.end.bind(pool), on: pool.on.bind(pool) });
    }
  }

  async function connect(): Promise<DataSource> {
    const { url } = await harness.emptyDatabase();
    const options = { url, driver: { ...pg, Pool: DelegatingPool }, migrations: outboxAndInboxMigrations() };
    const dataSource = await new DataSource({ type: 'postgres', ...options }).initialize();
    onTestFinished(() => dataSource.destroy());
    return dataSource;
  }

  async function migrated(): Promise<DataSource> {
    const dataSource = await connect();
    await dataSource.runMigrations();
    return dataSource;
  }
  const idle = (): DynamicModule => outbox({ migrate: 'off', dispatcher: { enabled: false } });

  it('stores events', async () => {
    const dataSource = await migrated();
    await sell(await start(dataSource, idle()));
    expect(await emittedEvents(dataSource)).toHaveLength(1);
  });

  it('deduplicates events', async () => {
    const inbox = (await start(await migrated(), InboxModule.forRoot({ migrate: 'off' }))).get(InboxService);
    const process = () => inbox.process({ consumer: 'c', event: { id: 'a', type: 't', payload: {} } }, async () => 1);
    expect([await process(), await process()]).toMatchObject([{ outcome: 'processed' }, { outcome: 'duplicate' }]);
  });

  it.each([
    ['a deadlock', "raise exception using errcode = '40P01'"],
    ['a lost connection', 'perform pg_terminate_backend(pg_backend_pid()), pg_sleep(20)'],
  ])('reports %s as retryable', async (_, failure) => {
    const dataSource = await migrated();
    await dataSource.query(`create function fail() returns trigger language plpgsql as $$ begin ${failure}; end $$;
      create trigger fail before insert on outbox_event for each row execute function fail()`);
    const service = (await start(dataSource, idle())).get(OutboxService);
    const event = Object.assign(new ItemSold(), { sku: 'lamp' });
    const emitted = dataSource.transaction((manager) => service.emit(manager, event));
    await expect(emitted).rejects.toThrow(EventNotStoredError);
    await expect(emitted).rejects.toMatchObject({ retryable: true });
  });

  it("keeps the server's error in a migration", async () => {
    const dataSource = await connect();
    vi.spyOn(dataSource.logger, 'logMigration').mockImplementation(() => undefined);
    await dataSource.query('create view outbox_event as select 1 as one');
    await expect(dataSource.runMigrations()).rejects.toMatchObject({ name: 'QueryFailedError' });
  });

  it('is told what the dispatcher needs', async () => {
    const started = start(await migrated(), outbox({ migrate: 'off' }));
    await expect(started).rejects.toThrow(/DelegatingPool.*subclass of pg\.Pool/);
  });
});
