import { type DynamicModule, Global, Injectable, Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  InboxModule,
  inboxMigrations,
  OutboxModule,
  type OutboxRootOptions,
  outboxAndInboxMigrations,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { clearOutbox, drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule, webhook, webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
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
        await app.get(DataSource).synchronize(true);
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
      const webhooks = WebhooksModule.forRoot({
        keys: [Buffer.alloc(32, 1).toString('base64')],
        events: [webhook('sale.made', ItemSold, ({ sku }) => ({ tenant: sku, data: { sku } }))],
      });
      const imports = [typeOrm({ migrations, manualInitialization }), outbox(), InboxModule.forRoot({}), webhooks];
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

describe('a hot reload on one DataSource', () => {
  @Global()
  @Module({})
  class Shared {}

  async function createTwo() {
    const provider = { provide: DataSource, useValue: await harness.dataSource(database) };
    const shared = { module: Shared, providers: [provider], exports: [DataSource] };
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
