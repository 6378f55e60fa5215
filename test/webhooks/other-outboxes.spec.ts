import type { ModuleMetadata } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import { createEvent, getOutboxToken, InboxModule, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule, webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { blockOf } from '../docs/load-example.js';
import type { TestDatabase } from '../support/database.js';
import { ModuleHarness } from '../support/module-harness.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { events, InvoicePaid, KEY } from './webhook-app.js';

const OUTBOX = { listeners: true, migrate: 'auto', dispatcher: { schedule: false } } as const;
const LOCAL = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
const harness = new ModuleHarness();
let database: TestDatabase;
beforeEach(async () => {
  database = await harness.database();
  await database.query('create schema shop');
});
afterEach(() => harness.end());

function start({ typeOrm = {}, outbox = {}, webhooks = {} }, imports: ModuleMetadata['imports'] = []) {
  return harness.start({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...typeOrm }),
      OutboxModule.forRoot({ ...OUTBOX, ...outbox }),
      WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto', ...LOCAL, ...webhooks }),
      ...imports,
    ],
  });
}

async function subscribe(app: TestingModule) {
  const { url, requests } = await startReceiver(() => ({ status: 204 }));
  await app.get(WebhookEndpoints).of('acme').create({ url });
  return requests;
}

function pay(app: TestingModule, outbox: OutboxService = app.get(OutboxService)) {
  return outbox.transaction(() =>
    outbox.emit(createEvent(InvoicePaid, { invoiceId: '1', customerId: 'acme', email: '' })),
  );
}

describe('an application with its own schema', () => {
  const shop = { schema: 'shop' };

  const inPublic = { schema: 'public' };

  it.each([
    { outbox: shop },
    { typeOrm: shop, outbox: inPublic },
    { typeOrm: { extra: { options: '-c search_path=shop' } }, outbox: inPublic },
  ])('does not start, and creates no table, if WebhooksModule names no schema: %j', async (setup) => {
    await expect(start(setup)).rejects.toThrow(/WebhooksModule names none.*schema: 'shop'/);
    expect(await database.query("select from pg_tables where tablename ~ 'webhook'")).toEqual([]);
    await start({ ...setup, webhooks: inPublic });
  });

  it("keeps its endpoints and its waiting events when it follows the guide's steps", async () => {
    const before = await start({ outbox: shop, webhooks: inPublic });
    const requests = await subscribe(before);
    await pay(before).then(() => drain(before));
    await pay(before);
    const migrator = await new DataSource({
      type: 'postgres',
      url: database.url,
      migrations: webhookMigrations(shop),
    }).initialize();
    await migrator.runMigrations().finally(() => migrator.destroy());
    await harness.endApplications();
    await database.query(blockOf('guides/sending-webhooks.md', 'Moving the endpoints to a schema', 'sql move'));
    await database.query('delete from public.outbox_webhook_endpoint');

    await drain(await start({ outbox: shop, webhooks: shop }));
    expect(requests).toHaveLength(2);
  });
});

describe('a second DataSource', () => {
  const dataSource = getDataSourceToken('billing');
  const billing = async () => harness.typeOrm(await harness.database(), { name: 'billing' });

  it.each([false, true])('can have an outbox with listeners, with batch: %s', async (batch) => {
    const app = await start({ webhooks: { batch } }, [
      await billing(),
      OutboxModule.forRoot({ ...OUTBOX, dataSource }),
    ]);
    const requests = await subscribe(app);
    await pay(app).then(() => drain(app));
    expect(requests).toHaveLength(1);
    expect(await database.query('select from processed_events')).toHaveLength(1);
  });

  it.each([false, true])('holds its events too while a policy hides the endpoints, with batch: %s', async (batch) => {
    const requests = await subscribe(await start({}));
    const secure = () => 'alter table outbox_webhook_endpoint enable row level security';
    await withRestrictedRole(database, secure, async (url) => {
      const second = [await billing(), OutboxModule.forRoot({ ...OUTBOX, dataSource })];
      const app = await start({ typeOrm: { url }, webhooks: { batch } }, second);
      await pay(app, app.get(getOutboxToken(OutboxService, dataSource)));
      expect(await drain(app, { dataSource })).toMatchObject({ delivered: 0 });
      await database.query('create policy everyone on outbox_webhook_endpoint using (true)');
      await drain(app, { dataSource, retries: 'now' });
      await drain(app);
      await harness.endApplications();
      expect(requests).toHaveLength(1);
    });
  });

  it('can have the only inbox of a process that delivers nothing', async () => {
    const outbox = { listeners: undefined, destinations: {}, routes: [], dispatcher: { enabled: false } };
    const api = await start({ outbox }, [await billing(), InboxModule.forRoot({ dataSource })]);
    const requests = await subscribe(api);
    await pay(api);
    await drain(await start({}));
    expect(requests).toHaveLength(1);
  });
});
