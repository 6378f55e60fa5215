import { randomUUID } from 'node:crypto';
import type { TestingModule } from '@nestjs/testing';
import {
  EmitsEvent,
  InboxEvent,
  InboxModule,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxModule,
  OutboxService,
  type RouteOptions,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { resolveOptions } from '../../../libs/outbox/src/core/config/resolved-options.js';
import { loadExample } from '../../docs/load-example.js';
import type { TestDatabase } from '../../support/database.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { noted, OrderNoted, OrderStep, step } from '../../support/outbox-app.js';

const example = await loadExample<{ routes: RouteOptions[]; PaymentReceived: new () => object }>(
  'guides/getting-started.md',
  'Conditional routes',
);
const when = vi.fn();

class Steps {
  readonly seen: number[] = [];

  @EmitsEvent(OrderStep)
  async take(number: number): Promise<OrderStep> {
    return step('a', number);
  }

  @OnOutboxEvent('odd', OrderStep)
  async onStep(@InboxEvent(OrderStep) event: OrderStep): Promise<void> {
    this.seen.push(event.step);
  }
}

const harness = new ModuleHarness();
let database: TestDatabase;
let app: TestingModule;
let outbox: OutboxService;

beforeAll(async () => {
  database = await harness.database();
  const memory = { transport: new MemoryTransport() };
  const local = { transport: new InProcessTransport() };
  app = await harness.start({
    imports: [
      await harness.typeOrm(database),
      InboxModule.forRoot({ migrate: 'auto' }),
      OutboxModule.forRoot({
        destinations: { ledger: memory, review: memory, acme: memory, odd: local },
        routes: [...example.routes, { events: [OrderNoted], to: ['ledger'], when }],
        listeners: local,
        dispatcher: { schedule: false },
      }),
      OutboxModule.forFeature({
        routes: [{ events: [OrderStep], to: ['odd'], when: (event: OrderStep) => event.step % 2 === 1 }],
      }),
    ],
    providers: [Steps],
  });
  outbox = app.get(OutboxService);
});
afterAll(() => harness.end());

it.each([
  [1, 'other', ['ledger']],
  [100_000, 'other', ['ledger', 'review']],
  [1, 'acme', ['acme', 'ledger']],
])('the documented routes queue %i cents of %s for %j', async (amountCents, tenant, expected) => {
  const event = Object.assign(new example.PaymentReceived(), { paymentId: 'a', amountCents });
  const ids = await outbox.transaction(() => outbox.emit(event, { headers: { tenant } }));
  const rows = await database.query('select destination from outbox_delivery where event_id = $1 order by 1', ids);
  expect(rows.map(({ destination }) => destination)).toEqual(expected);
});

it('an event that matches no route stays in the log, skips the listener and blocks nothing', async () => {
  for (const number of [1, 2, 3]) await app.get(Steps).take(number);
  await app.get(OutboxDispatcher).drain();
  expect(app.get(Steps).seen).toEqual([1, 3]);
  expect(await database.query(`select from outbox_event where type = 'order.step'`)).toHaveLength(3);
});

it.each([
  ['threw', () => JSON.parse('{')],
  ['returned undefined', () => undefined],
  ['returned a promise', () => Promise.reject(new Error('late'))],
])('a predicate that %s stores nothing and leaves the transaction usable', async (message, predicate) => {
  when.mockImplementation(predicate);
  await outbox.transaction(async (manager) => {
    await expect(outbox.emit(noted(randomUUID()))).rejects.toThrow(`OrderNoted to ["ledger"] ${message}`);
    expect(await manager.query(`select from outbox_event where type = 'order.noted'`)).toEqual([]);
  });
});

it('rejects a predicate that is not a function at startup', () => {
  const routes = [{ events: [OrderNoted], to: [], when: false as never }];
  expect(() => resolveOptions({ destinations: {}, routes })).toThrow('"routes[0].when" must be a function');
});
