import { Controller, Injectable, type ModuleMetadata, Post } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { EventPattern } from '@nestjs/microservices';
import { Test, type TestingModule } from '@nestjs/testing';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import {
  getOutboxToken,
  Inbox,
  InboxEvent,
  InboxModule,
  InboxService,
  inboxMigrations,
  type MigrationClass,
  OnOutboxEvent,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
  outboxAndInboxMigrations,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase, NO_RETRY, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { ItemSold, Mail, routedTo, Stock, sell } from './listener-app.js';

type Imports = NonNullable<ModuleMetadata['imports']>;

const DAY_MS = 86_400_000;
const SHORT: OutboxRootOptions = { listeners: true, migrate: 'auto', dispatcher: { schedule: false } };
const CLOSED_GUARD = { provide: APP_GUARD, useValue: { canActivate: () => false } };
const lamp = (): ItemSold => Object.assign(new ItemSold(), { sku: 'lamp' });
const outbox = (options: OutboxRootOptions = {}) => OutboxModule.forRoot({ ...SHORT, ...options });

@Controller()
class Route {
  @Post()
  @Inbox('route')
  async receive(@InboxEvent(ItemSold) { sku }: ItemSold): Promise<string> {
    return sku;
  }
}

@Controller()
class BackgroundRoute {
  @Post()
  @Inbox('route', { background: true })
  async receive(@InboxEvent(ItemSold) { sku }: ItemSold): Promise<string> {
    return sku;
  }
}

@Controller()
class Subscriber {
  @EventPattern('items')
  @Inbox('subscriber')
  async receive(@InboxEvent(ItemSold) { sku }: ItemSold): Promise<string> {
    return sku;
  }
}

@Injectable()
class InboxUser {
  constructor(readonly inbox: InboxService) {}
}

describe('OutboxModule with listeners: true', () => {
  let database: TestDatabase;
  let started: TestingModule | undefined;
  let warnings: string[];

  beforeEach(async () => {
    warnings = captureLog('warn', 'error');
    database = await createMigratedDatabase();
  });
  afterEach(async () => {
    // close() repeats the error of a failed startup.
    await Promise.allSettled([started?.close()]);
    started = undefined;
    await database.drop();
  });

  async function start(imports: Imports, metadata: ModuleMetadata = {}): Promise<TestingModule> {
    started = await Test.createTestingModule({
      imports: [TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY }), ...imports],
      providers: [Mail, CLOSED_GUARD],
      ...metadata,
    }).compile();
    return started.init();
  }

  async function mailsOf(imports: Imports): Promise<string[]> {
    const app = await start(imports);
    await sell(app);
    await drain(app);
    return app.get(Mail).seen;
  }

  const toBroker = [{ events: [ItemSold], to: ['broker'] }];

  it.each<[string, () => Imports]>([
    ['nothing else', () => [outbox()]],
    ['a factory', () => [OutboxModule.forRootAsync({ useFactory: async () => SHORT })]],
    ['a setting', () => [outbox({ listeners: { maxAttempts: 3 } })]],
    ['a broker', () => [outbox({ destinations: { broker: { transport: new MemoryTransport() } }, routes: toBroker })]],
    [
      'a feature',
      () => [
        outbox(),
        OutboxModule.forFeature({
          destinations: { broker: () => ({ transport: new MemoryTransport() }) },
          routes: toBroker,
        }),
      ],
    ],
    ['an InboxModule before it', () => [InboxModule.forRoot({}), outbox()]],
    [
      'an InboxModule that is not global',
      () => [outbox(), InboxModule.forRootAsync({ isGlobal: false, useFactory: async () => ({}) })],
    ],
    [
      'a factory that injects InboxService',
      () => [OutboxModule.forRootAsync({ useFactory: () => SHORT, inject: [InboxService] }), InboxModule.forRoot({})],
    ],
  ])('delivers past global guards with %s', async (_, imports) => {
    expect(await mailsOf(imports())).toEqual(['lamp']);
    expect(await database.query('select consumer_name from processed_events')).toEqual([{ consumer_name: 'mail' }]);
    expect(warnings.filter((line) => /listen|inbox/i.test(line))).toEqual([]);
  });

  it.each<[string, OutboxRootOptions, boolean | undefined]>([
    ['globalEnhancers: true', {}, true],
    ['an explicit transport', { listeners: { transport: new InProcessTransport() } }, undefined],
    ['manual routes', { listeners: undefined, ...routedTo(['mail']) }, undefined],
  ])('applies global guards with %s', async (_, options, globalEnhancers) => {
    expect(await mailsOf([outbox(options), InboxModule.forRoot({ migrate: 'auto', globalEnhancers })])).toEqual([]);
  });

  it('runs the listeners of WebhooksModule', async () => {
    const events = [webhook('item.sold', ItemSold, () => ({ tenant: 'acme', data: {} }))];
    const keys = [Buffer.alloc(32, 7).toString('base64')];
    await mailsOf([outbox(), WebhooksModule.forRoot({ events, keys, migrate: 'auto' })]);
    expect(await database.query('select from processed_events')).toHaveLength(2);
  });

  it('applies a setting to the listeners', async () => {
    const app = await start([outbox({ listeners: { maxAttempts: 1 } })]);
    app.get(Mail).onSold = () => Promise.reject(new Error('no mail today'));
    await sell(app);
    expect((await drain(app)).left).toMatchObject([{ state: 'dead', attempts: 1 }]);
  });

  it('works on a named DataSource', async () => {
    const dataSource = getDataSourceToken('shop');
    const app = await start([
      TypeOrmModule.forRoot({ name: 'shop', type: 'postgres', url: database.url, ...NO_RETRY }),
      OutboxModule.forRoot({ ...SHORT, dataSource }),
    ]);
    const service = app.get<OutboxService>(getOutboxToken(OutboxService, dataSource));
    await service.transaction(() => service.emit(lamp()));
    await drain(app, { dataSource });
    expect(app.get(Mail).seen).toEqual(['lamp']);
  });

  it.each([undefined, false, { transport: new InProcessTransport() }])(
    'includes no inbox with listeners: %j',
    async (listeners) => {
      await start([outbox({ listeners, schema: 'shop' })], { providers: [] });
      expect(await database.query(`select to_regclass('shop.processed_events') as found`)).toEqual([{ found: null }]);
    },
  );

  it.each([['true'], [null], [[Mail]], [new InProcessTransport()]])('rejects listeners: %j', async (listeners) => {
    await expect(start([outbox({ listeners: listeners as never })])).rejects.toThrow('"listeners" must be true');
  });

  it("keeps the inbox in the outbox's schema, and prunes only records of events that cannot be replayed", async () => {
    const app = await start([outbox({ schema: 'shop', retention: { deliveredForMs: 90 * DAY_MS, everyMs: 100 } })]);
    await sell(app, 2);
    await drain(app);
    await database.query(`update shop.processed_events set processed_at = now() - interval '1 day' *
      case when event_id = (select event_id from shop.processed_events limit 1) then 91 else 89 end`);
    await eventually(async () => expect(await database.query('select from shop.processed_events')).toHaveLength(1));
  });

  it('prunes only the records of its own listeners, in several batches', async () => {
    await start([outbox({ retention: { deliveredForMs: 30 * DAY_MS, everyMs: 100, batchSize: 2 } })]);
    await database.query(`insert into processed_events_failed (consumer_name, message_id, last_error, failed_at)
      values ('api', '1', 'failed', now() - interval '40 days');
      insert into processed_events (consumer_name, event_id, event_type, content_digest, processed_at)
      select consumer, n::text, 't', '', now() - interval '40 days' - n % 2 * interval '1 day'
      from unnest(array['api', 'mail']) consumer, generate_series(1, 7) n`);
    const countOf = async (consumer: string) =>
      (await database.query('select from processed_events where consumer_name = $1', [consumer])).length;
    await eventually(async () => expect(await countOf('mail')).toBe(0));
    expect(await countOf('api')).toBe(7);
    expect(await database.query('select from processed_events_failed')).toHaveLength(1);
  });

  it.each([
    { title: 'prunes the records of a listed listener where it prunes the event log', enabled: true, kept: ['route'] },
    { title: 'keeps them where it does not prune the event log', enabled: false, kept: ['route', 'stock'] },
  ])('$title', async ({ enabled, kept }) => {
    const retention = { deliveredForMs: 30 * DAY_MS, everyMs: 100 };
    const listeners = { classes: [Mail, Stock, BackgroundRoute] };
    await start([outbox({ listeners, retention, dispatcher: { enabled, schedule: false } })]);
    await database.query(`insert into processed_events (consumer_name, event_id, event_type, content_digest, processed_at)
      select unnest(array['mail', 'route', 'stock']), '1', 't', '', now() - interval '40 days'`);
    const consumers = async () =>
      (await database.query('select consumer_name from processed_events order by 1')).map((row) => row.consumer_name);
    await expect.poll(consumers).toEqual(kept);
  });

  it('refuses an InboxModule that would move the inbox to another schema', async () => {
    await expect(start([outbox({ schema: 'shop' }), InboxModule.forRoot({})])).rejects.toThrow(
      "Set schema: 'shop' in InboxModule",
    );
  });

  it('refuses an InboxModule that would delete the records of events that can be replayed', async () => {
    const imports = [outbox({ retention: { deliveredForMs: 90 * DAY_MS } }), InboxModule.forRoot({ retention: {} })];
    await expect(start(imports)).rejects.toThrow(`Set dedupeWindowMs: ${90 * DAY_MS} in InboxModule`);
  });

  it.each([
    [30, undefined],
    [90, 30 * DAY_MS],
  ])('accepts events that are kept for %i days with dedupeWindowMs: %s', async (days, dedupeWindowMs) => {
    const inbox = InboxModule.forRoot({ retention: {}, dedupeWindowMs });
    expect(await mailsOf([outbox({ retention: { deliveredForMs: days * DAY_MS } }), inbox])).toEqual(['lamp']);
  });

  it('needs the DataSource of each listener once the default one has an inbox too', async () => {
    const dataSource = getDataSourceToken('shop');
    @Injectable()
    class Stock {
      @OnOutboxEvent('stock', ItemSold, { dataSource: getDataSourceToken() })
      async onSold({ sku }: ItemSold): Promise<string> {
        return sku;
      }
    }
    const imports = [
      TypeOrmModule.forRoot({ name: 'shop', type: 'postgres', url: database.url, ...NO_RETRY }),
      OutboxModule.forRoot({ ...SHORT, dataSource }),
      InboxModule.forRoot({ migrate: 'auto' }),
    ];
    await start(imports, { providers: [Stock] });
    await expect(start(imports, { providers: [Stock, Mail] })).rejects.toThrow(/^Mail\.onSold .* Set "dataSource"/);
  });

  it('names an option that InboxModule must repeat', async () => {
    const options = { schema: 'shop', retention: { deliveredForMs: 90 * DAY_MS }, preparedStatements: false };
    await start([outbox(options), InboxModule.forRoot({ schema: 'shop', preparedStatements: false })]);
    expect(warnings.filter((line) => line.includes('InboxModule'))).toEqual([expect.stringContaining('"retention"')]);
  });

  it.each([{ preparedStatements: false }, { currentManager: () => undefined }])(
    'fails unless InboxModule repeats %o',
    async (options) => {
      await expect(start([outbox(options), InboxModule.forRoot({})])).rejects.toThrow('Set it there too');
    },
  );

  it.each([
    ['route', Route],
    ['broker handler', Subscriber],
  ])('asks for InboxModule if there is a %s', async (_, controller) => {
    await expect(start([outbox()], { controllers: [controller] })).rejects.toThrow(/receive .* needs InboxModule/);
  });

  it('leaves routes and services to an InboxModule', async () => {
    const app = await start([outbox(), InboxModule.forRoot({ allowUnsigned: true })], {
      controllers: [Route],
      providers: [Mail, InboxUser],
    });
    expect(app.get(InboxUser).inbox).toBeInstanceOf(InboxService);
  });
});

it('OutboxTestingModule with listeners: true skips global guards too', async () => {
  const app = await Test.createTestingModule({
    imports: [OutboxTestingModule.forRoot({ listeners: true })],
    providers: [Mail, CLOSED_GUARD],
  }).compile();
  await app.get(TestListeners).deliver(lamp());
  expect(app.get(Mail).seen).toEqual(['lamp']);
});

it.each([{}, { schema: 'shop' }])('the combined migrations have the names of the two lists with %j', (options) => {
  const namesOf = (migrations: MigrationClass[]) => migrations.map((Migration) => new Migration().name);
  expect(namesOf(outboxAndInboxMigrations(options))).toEqual(
    namesOf([...outboxMigrations(options), ...inboxMigrations(options)]),
  );
});
