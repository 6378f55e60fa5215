import type { ModuleMetadata, Type } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { createEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import { afterEach, expect, it } from 'vitest';
import type { TestDatabase } from '../support/database.js';
import { ModuleHarness } from '../support/module-harness.js';
import { exampleOf, importExample, loadExample, toJavascript } from './load-example.js';
import { pageFiles } from './page-files.js';

const ORDER = '01a2d2e4-b6fd-70b5-a633-ec1d8c98aee5';

// The migration imports the tutorial's event class, which replaces the one that other examples get.
const events = pageFiles()
  .filter(({ page, name }) => page === 'docs/guides/getting-started.md' && name === 'order-placed.event.ts')
  .map((file) => ({ ...file, name: 'order-placed.event.js', text: toJavascript(file.text) }));
const { ImportOrders, OrderPlaced } = await importExample<{
  ImportOrders: Type<{ run(): Promise<void> }>;
  OrderPlaced: new () => { orderId: string; amountCents: number };
}>(`${exampleOf('guides/emitting.md', 'Emitting from a data migration')}\nexport { OrderPlaced };`, events);
const { AlertController } = await loadExample<{ AlertController: Type<{ check(): Promise<unknown> }> }>(
  'guides/production.md',
  '5. Watch for failures',
);

const { HealthModule, HealthController } = await importExample<{
  HealthModule: Type;
  HealthController: Type<{ check(): Promise<unknown> }>;
}>(
  `${exampleOf('operations/monitoring.md', 'Terminus').replaceAll('export ', '')}\nexport { HealthModule, HealthController };`,
);

const harness = new ModuleHarness();
afterEach(() => harness.end());

async function start(
  database: TestDatabase,
  transport: MemoryTransport,
  metadata: ModuleMetadata,
): Promise<TestingModule> {
  const outbox = OutboxModule.forRoot({
    destinations: { shipping: { transport } },
    routes: [{ events: [OrderPlaced], to: ['shipping'] }],
    dispatcher: { schedule: false },
  });
  return harness.start({
    ...metadata,
    imports: [await harness.typeOrm(database, { entities: [] }), outbox, HealthModule],
  });
}

it('the alert route responds with 503 once an event is a dead letter, while the Terminus check passes', async () => {
  const rejecting = new MemoryTransport({ respond: () => ({ kind: 'dead', error: 'no address' }) });
  const app = await start(await harness.database(), rejecting, { controllers: [AlertController] });
  const alert = app.get(AlertController);
  expect(await alert.check()).toEqual({ status: 'up' });

  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(createEvent(OrderPlaced, { orderId: ORDER, amountCents: 1 })));
  await drain(app);
  await expect(alert.check()).rejects.toMatchObject({ status: 503 });
  expect(await app.get(HealthController).check()).toMatchObject({ status: 'degraded' });
});

it('the data migration emits ordered events once, and stores nothing if one is invalid', async () => {
  const [database, transport] = [await harness.database(), new MemoryTransport()];
  await database.query(`create table orders (id uuid, "amountCents" int); create table old_orders (like orders);
    insert into old_orders values ('${ORDER}', 100), ('${ORDER}', 200), ('${ORDER}', 0)`);
  const runScript = async (): Promise<void> => {
    const app = await start(database, transport, { providers: [ImportOrders] });
    await app.get(ImportOrders).run();
    await drain(app);
  };
  await expect(runScript()).rejects.toThrow('amountCents');
  expect(await database.query('select from orders')).toEqual([]);

  await database.query('delete from old_orders where "amountCents" = 0');
  await runScript();
  await runScript();
  expect(transport.accepted.map(({ envelope }) => [envelope.isOrdered, envelope.payload])).toEqual([
    [true, { orderId: ORDER, amountCents: 100 }],
    [true, { orderId: ORDER, amountCents: 200 }],
  ]);
});
