import { randomUUID } from 'node:crypto';
import { type DynamicModule, Global, Injectable, Module, type Provider, type Type } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import {
  DatabaseUnreachableError,
  DeadLetterService,
  DestinationService,
  EmitsEvent,
  EventLogService,
  EventNotStoredError,
  InboxModule,
  InboxService,
  InboxUnavailableError,
  inboxMigrations,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
  outboxAndInboxMigrations,
  outboxMigrations,
  SchemaVersionError,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { clearOutbox, drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule, webhook, webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ItemSold, Mail, sell } from '../core/listeners/listener-app.js';
import type { TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { ModuleHarness } from '../support/module-harness.js';

const harness = new ModuleHarness();
let database: TestDatabase;
beforeEach(async () => {
  database = await harness.emptyDatabase();
});
afterEach(async () => {
  // close() repeats the error of a failed startup.
  await harness.endApplications().catch(() => undefined);
  await harness.end();
});

const typeOrm = (options: object = {}) =>
  TypeOrmModule.forRoot({ type: 'postgres', url: database.url, retryAttempts: 0, ...options });
const outbox = (options: OutboxRootOptions = {}) =>
  OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false }, ...options });
const webhooks = () =>
  WebhooksModule.forRoot({
    keys: [Buffer.alloc(32, 1).toString('base64')],
    events: [webhook('sale.made', ItemSold, ({ sku }) => ({ tenant: sku, data: { sku } }))],
  });
const start = (...imports: DynamicModule[]) => harness.start({ imports, providers: [Mail] });

async function mailsOf(app: Awaited<ReturnType<typeof start>>): Promise<string[]> {
  await sell(app);
  await drain(app);
  return app.get(Mail).seen;
}

describe('a database without the tables', () => {
  it.each([[[]], [outboxAndInboxMigrations()]])(
    'names synchronize, and the option that is enough (%#)',
    async (migrations) => {
      const schema = { synchronize: true, dropSchema: true, migrations };
      await expect(start(typeOrm(schema), outbox())).rejects.toThrow(
        /are missing\. "synchronize" creates only the tables of entities\. Set migrate: 'auto' in OutboxModule where/,
      );
      expect(await mailsOf(await start(typeOrm(schema), outbox({ migrate: 'auto' })))).toEqual(['lamp']);
    },
  );

  it('names both modules if both are imported', async () => {
    await expect(start(typeOrm({ synchronize: true }), outbox(), InboxModule.forRoot({}))).rejects.toThrow(
      "Set migrate: 'auto' in OutboxModule and InboxModule where",
    );
  });

  it('does not ask for migrations that are listed', async () => {
    await expect(start(typeOrm({ migrations: outboxAndInboxMigrations() }), outbox())).rejects.toThrow(
      /are missing\. Their migrations are listed, but have not run\. If .*synchronize.*migrate: 'auto'.*migration:run/,
    );
  });

  it('starts with the advice for tests if only a separate data source file lists migrations', async () => {
    await expect(start(typeOrm(), outbox())).rejects.toThrow(
      /are missing\. If tests build this database with synchronize, set migrate: 'auto' in OutboxModule during tests\./,
    );
    expect(await mailsOf(await start(typeOrm(), outbox({ migrate: 'auto' })))).toEqual(['lamp']);
  });

  it.each([
    [[], outboxAndInboxMigrations],
    [outboxMigrations(), inboxMigrations],
    [inboxMigrations(), outboxMigrations],
  ])('asks for all missing migrations at once (%#)', async (listed, advised) => {
    await expect(start(typeOrm({ migrations: listed }), outbox())).rejects.toThrow(` ...${advised.name}() to the`);
    const app = await start(typeOrm({ migrations: [...listed, ...advised()], migrationsRun: true }), outbox());
    expect(await mailsOf(app)).toEqual(['lamp']);
  });

  it.each([false, 'loop'] as const)(
    'an emit after synchronize(true) names clearOutbox() (schedule: %s)',
    async (schedule) => {
      const app = await start(typeOrm(), outbox({ migrate: 'auto', dispatcher: { schedule } }));
      for (const round of [1, 2, 3]) {
        // PostgreSQL may end the drop as a deadlock with a statement of the running dispatcher.
        await eventually(() => app.get(DataSource).synchronize(true));
        await expect(sell(app)).rejects.toThrow(/synchronize\(true\).*call `await clearOutbox\(app\)`/);
        await clearOutbox(app);
        await mailsOf(app);
        await eventually(async () => expect(await database.query('select from processed_events')).toHaveLength(1));
        await eventually(async () => expect(await database.query('select from outbox_delivery')).toHaveLength(0));
        expect(app.get(Mail).seen).toHaveLength(round);
      }
    },
  );
});

describe('a provider that runs the migrations in onModuleInit', () => {
  @Injectable()
  class Migrator {
    constructor(private readonly dataSource: DataSource) {}

    async onModuleInit(): Promise<void> {
      if (!this.dataSource.isInitialized) await this.dataSource.initialize();
      await this.dataSource.runMigrations();
    }
  }
  const migrations = [...outboxAndInboxMigrations(), ...webhookMigrations()];

  describe.each([false, true])('with manualInitialization: %s', (manualInitialization) => {
    it.each(['verify', 'auto', 'off'] as const)('lets the application start and deliver (%s)', async (migrate) => {
      const imports = [typeOrm({ migrations, manualInitialization }), outbox({ migrate, dispatcher: {} })];
      const app = await harness.start({ imports, providers: [Mail, Migrator] });
      await sell(app);
      await eventually(() => expect(app.get(Mail).seen).toEqual(['lamp']));
    });

    it('lets InboxModule and WebhooksModule start', async () => {
      const imports = [typeOrm({ migrations, manualInitialization }), outbox(), InboxModule.forRoot({}), webhooks()];
      const app = await harness.start({ imports, providers: [Mail, Migrator] });
      expect(await mailsOf(app)).toEqual(['lamp']);
      expect(await app.get(WebhookEndpoints).of('lamp').list()).toEqual([]);
    });
  });

  it('is named if the DataSource is never initialized, before any onApplicationBootstrap hook runs', async () => {
    let hasBootstrapped = false;
    const hook = { provide: 'hook', useValue: { onApplicationBootstrap: () => (hasBootstrapped = true) } };
    const imports = [
      { module: class Early {}, global: true, providers: [hook] },
      typeOrm({ manualInitialization: true }),
    ];
    await expect(start(...imports, outbox())).rejects.toThrow(/DataSource is not initialized.*onModuleInit/);
    expect(hasBootstrapped).toBe(false);
  });
});

describe('the checks for tables that others can use', () => {
  const emitter = () => outbox({ migrate: 'off', listeners: { classes: [Mail] }, dispatcher: { enabled: false } });

  describe.each([
    ['search_path', 'current_schemas'],
    ['the grants', 'aclexplode'],
  ])('fail the startup if they cannot read %s', (_, statement) => {
    it.each([
      ["OutboxModule with migrate: 'off'", () => outbox({ migrate: 'off' })],
      ['OutboxModule', outbox],
      ['InboxModule', () => InboxModule.forRoot({})],
    ])('in %s', async (_, module) => {
      const dataSource = await harness.dataSource(await harness.database());
      const query = dataSource.query.bind(dataSource);
      const cause = new Error('Connection terminated unexpectedly');
      vi.spyOn(dataSource, 'query').mockImplementation((sql, ...rest) =>
        sql.includes(statement) ? Promise.reject(cause) : query(sql, ...rest),
      );
      const started = start(sharing(dataSource), module());
      await expect(started).rejects.toThrow(DatabaseUnreachableError);
      await expect(started).rejects.toMatchObject({ cause });
    });
  });

  it("fail the startup with migrate: 'off' if the DataSource is not initialized", async () => {
    await expect(start(typeOrm({ manualInitialization: true }), emitter())).rejects.toThrow(
      /could not check.*await initialize\(\) in an onModuleInit hook/,
    );
  });

  it("accept a DataSource whose queries are mocked, with migrate: 'off'", async () => {
    const dataSource = new DataSource({ type: 'postgres', url: database.url });
    vi.spyOn(dataSource, 'query').mockResolvedValue([]);
    await start(sharing(dataSource), emitter());
  });

  it("accept a SQLite DataSource that is initialized later, with migrate: 'off'", async () => {
    const dataSource = new DataSource({ type: 'better-sqlite3', driver: Database, database: ':memory:' });
    await harness.start({ imports: [sharing(dataSource), InboxModule.forRoot({ migrate: 'off' })] });
  });
});

/** The service is not injected, because Nest 12.8 would then run its module's hooks before those of a global module. */
function inInit<T>(service: Type<T>, work: (service: T) => Promise<unknown>): Provider {
  return {
    provide: 'hook',
    useFactory: (modules: ModuleRef) => ({ onModuleInit: () => work(modules.get(service, { strict: false })) }),
    inject: [ModuleRef],
  };
}

describe('a provider that uses the tables in onModuleInit', () => {
  const sold = () => Object.assign(new ItemSold(), { sku: 'lamp' });
  const emit = inInit(OutboxService, (service) => service.transaction(() => service.emit(sold())));
  const erasure = { aggregateType: 'item', aggregateId: 'lamp' };
  const failureOf = (imports: DynamicModule[], ...providers: Provider[]): Promise<Error> =>
    harness.start({ imports, providers: [Mail, ...providers] }).then(
      () => expect.unreachable(),
      (error: Error) => error,
    );

  @Injectable()
  class Seeder {
    @EmitsEvent(ItemSold)
    async onModuleInit(): Promise<{ sku: string }> {
      return { sku: 'lamp' };
    }
  }

  it.each<[string, Provider]>([
    ['emit()', emit],
    ['@EmitsEvent', Seeder],
    ['cancel()', inInit(OutboxService, (service) => service.transaction(() => service.cancel({ key: 'k' })))],
    ['erase()', inInit(OutboxService, (service) => service.erase(erasure))],
    ['an operator service', inInit(DeadLetterService, (service) => service.list())],
    ['a search', inInit(EventLogService, (service) => service.search())],
  ])('gets the error of the startup check from %s if they are missing', async (_, provider) => {
    const { message } = await failureOf([typeOrm(), outbox()]);
    const error = await failureOf([typeOrm(), outbox()], provider);
    expect(error).toBeInstanceOf(SchemaVersionError);
    expect(error).toMatchObject({ message, cause: { code: '42P01' } });
  });

  it('gets that error if they are outdated', async () => {
    const migrations = outboxMigrations().slice(0, 1);
    const error = await failureOf([typeOrm({ migrations, migrationsRun: true }), outbox()], emit);
    expect(error).toBeInstanceOf(SchemaVersionError);
    expect(error.message).toMatch(/have version 1, this library needs.*outboxAndInboxMigrations/);
  });

  it('gets the advice if its hook runs before the check', async () => {
    const early = { module: class Early {}, global: true, providers: [emit] };
    const error = await failureOf([early, typeOrm(), outbox()]);
    expect(error).toBeInstanceOf(SchemaVersionError);
    expect(error.message).toMatch(/outbox tables .* are missing or outdated\..*outboxAndInboxMigrations/);
  });

  it('gets that error from the inbox, where an event that can be delivered again has it as the cause', async () => {
    const imports = () => [typeOrm(), InboxModule.forRoot({})];
    const message = { consumer: 'c', event: { id: 'a', type: 't', payload: {} } };
    const process = inInit(InboxService, (inbox) => inbox.process(message, async () => undefined));
    const unavailable = await failureOf(imports(), process);
    expect(unavailable).toBeInstanceOf(InboxUnavailableError);
    const erase = inInit(InboxService, (inbox) => inbox.erase(erasure));
    for (const error of [unavailable.cause, await failureOf(imports(), erase)]) {
      expect(error).toBeInstanceOf(SchemaVersionError);
      expect(String(error)).toMatch(/inbox tables .* are missing\..*inboxMigrations/);
    }
  });

  it('gets that error from an inbox whose check has not run yet', async () => {
    const erase = inInit(InboxService, (inbox) => inbox.erase(erasure));
    const early = { module: class Early {}, global: true, providers: [erase] };
    const error = await failureOf([early, typeOrm(), InboxModule.forRoot({})]);
    expect(error).toBeInstanceOf(SchemaVersionError);
    expect(error.message).toMatch(/inbox tables .* are missing or outdated\..*inboxMigrations/);
  });

  it("is told to wait if its hook runs before the migration of migrate: 'auto'", async () => {
    const early = { module: class Early {}, global: true, providers: [emit] };
    const error = await failureOf([early, typeOrm(), outbox({ migrate: 'auto' })]);
    expect(error).toBeInstanceOf(SchemaVersionError);
    expect(error.message).toMatch(/outbox tables .* OutboxModule has not migrated them yet.*onApplicationBootstrap/);
  });

  it('gets no error from a read that can do without its table', async () => {
    let external: unknown;
    const read = inInit(DestinationService, async (service) => {
      external = await service.listExternal();
    });
    await failureOf([typeOrm(), outbox()], read);
    expect(external).toEqual([]);
  });

  it.each<[string, Provider]>([
    ['a read', inInit(WebhookEndpoints, (endpoints) => endpoints.of('acme').list())],
    ['a change', inInit(WebhookEndpoints, (endpoints) => endpoints.of('acme').rotateSecret(randomUUID()))],
  ])('gets the advice for a missing table of webhooks from %s', async (_, provider) => {
    const error = await failureOf([typeOrm(), outbox({ migrate: 'auto' }), webhooks()], provider);
    expect(error).toMatchObject({ name: 'ConfigurationError', message: expect.stringContaining('webhookMigrations') });
  });

  it("keeps the error of the application's own statement", async () => {
    const read = inInit(OutboxService, (service) => service.transaction((manager) => manager.query('table absent')));
    expect(await failureOf([typeOrm(), outbox()], read)).toMatchObject({ name: 'QueryFailedError' });
  });

  it('can emit after it has run the migrations, and tables that are dropped later are reported as such', async () => {
    const hook = inInit(OutboxService, (service) =>
      app
        .get(DataSource)
        .runMigrations()
        .then(() => service.transaction(() => service.emit(sold()))),
    );
    const imports = [typeOrm({ migrations: outboxAndInboxMigrations() }), outbox()];
    const app: Awaited<ReturnType<typeof start>> = await harness.compile({ imports, providers: [Mail, hook] });
    expect(await mailsOf(await app.init())).toEqual(['lamp', 'lamp']);
    await app.get(DataSource).synchronize(true);
    await expect(sell(app)).rejects.toThrow(EventNotStoredError);
  });
});

@Global()
@Module({})
class Shared {}

function sharing(dataSource: DataSource): DynamicModule {
  return { module: Shared, providers: [{ provide: DataSource, useValue: dataSource }], exports: [DataSource] };
}

describe('a DataSource that outlives a failed start', () => {
  it('serves the next start after the migration', async () => {
    const dataSource = await harness.dataSource(database);
    await expect(start(sharing(dataSource), outbox())).rejects.toThrow(SchemaVersionError);
    for (const Migration of outboxAndInboxMigrations()) {
      const runner = dataSource.createQueryRunner();
      await new Migration().up(runner).finally(() => runner.release());
    }
    expect(await mailsOf(await start(sharing(dataSource), outbox()))).toEqual(['lamp']);
  });

  it.each(['onModuleInit', 'onApplicationBootstrap'])(
    'serves the next start if %s of an earlier module failed',
    async (hook) => {
      const shared = sharing(await harness.dataSource(database));
      const failing = { provide: 'hook', useValue: { [hook]: () => Promise.reject(new Error('not ready')) } };
      const module = { module: class Failing {}, global: hook !== 'onModuleInit', providers: [failing] };
      await expect(start(module, shared, outbox({ migrate: 'auto' }))).rejects.toThrow('not ready');
      expect(await mailsOf(await start(shared, outbox()))).toEqual(['lamp']);
    },
  );

  it("does not blame the failed start for the errors of another schema's application", async () => {
    const dataSource = await harness.dataSource(database);
    const running = await start(sharing(dataSource), outbox({ migrate: 'auto' }));
    const other = OutboxModule.forRoot({ listeners: true, schema: 'b', isGlobal: false });
    await expect(start(sharing(dataSource), other)).rejects.toThrow('"b"');
    await dataSource.query('drop table outbox_event, outbox_delivery cascade');
    await expect(sell(running)).rejects.toThrow(EventNotStoredError);
    await expect(running.get(DeadLetterService).list()).rejects.toMatchObject({ name: 'QueryFailedError' });
  });

  it("does not blame the failed start for a table that the application's trigger misses", async () => {
    const dataSource = await harness.dataSource(database);
    const running = await start(sharing(dataSource), outbox({ migrate: 'auto' }));
    await expect(start(sharing(dataSource), outbox())).rejects.toThrow('registered twice');
    await dataSource.query(`create function audit() returns trigger language plpgsql as $$ begin delete from absent; end $$;
      create trigger audit before insert on outbox_event for each row execute function audit()`);
    await expect(sell(running)).rejects.toThrow(EventNotStoredError);
  });

  it('serves the next start if the dispatcher could not start', async () => {
    const shared = sharing(await harness.dataSource(database));
    const attach = (): never => {
      throw new Error('not ready');
    };
    const destinations = { other: { transport: Object.assign(new MemoryTransport(), { attach }) } };
    await expect(start(shared, outbox({ migrate: 'auto', destinations }))).rejects.toThrow('not ready');
    expect(await mailsOf(await start(shared, outbox()))).toEqual(['lamp']);
  });
});

describe('a hot reload on one DataSource', () => {
  it('starts only one of two applications that start together', async () => {
    const shared = sharing(await harness.dataSource(database));
    const results = await Promise.allSettled([1, 2].map(() => start(shared, outbox({ migrate: 'auto' }))));
    expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([
      { reason: { message: expect.stringContaining('another application') } },
    ]);
  });

  async function createTwo() {
    const shared = sharing(await harness.dataSource(database));
    const create = () => harness.compile({ imports: [shared, outbox({ migrate: 'auto' })], providers: [Mail] });
    const old = await (await create()).init();
    return { old, next: await create(), create };
  }

  it('works if the old application closes before the new one starts', async () => {
    const { old, next } = await createTwo();
    await old.close();
    expect(await mailsOf(await next.init())).toEqual(['lamp']);
  });

  it('is refused while the old application runs, which keeps its tables', async () => {
    const { old, next, create } = await createTwo();
    await expect(next.init()).rejects.toThrow(/another application.*Close it before/);
    await next.close().catch(() => undefined);
    await (await create()).close();
    await expect((await create()).init()).rejects.toThrow('another application');
    expect(await mailsOf(old)).toEqual(['lamp']);
  });
});
