// Adds the states of outbox schemas 4 and 5 and inbox schema 2 to the data of ../0.1.0/write-database.mjs.
// It uses destinations and a consumer of its own, so that data stays as it is.
import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { failedMessageStore } from '../failed-message-store.mjs';

const CHANGE = { by: 'operator', reason: 'fixture' };
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
/** Each destination receives the events of type `order.<name>`. */
const IS_ORDERED = { chained: true, later: true, limited: false, down: false, crashing: false };
const OUTCOMES = {
  'behind-retrying': { kind: 'retry', error: 'responded 500' },
  'behind-dead': { kind: 'dead', error: 'responded 422' },
  released: { kind: 'dead', error: 'responded 422' },
  down: { kind: 'unreachable', error: 'connection refused' },
};

let onCrash;
const destinations = {};
const routes = [];
const events = {};
for (const [name, ordered] of Object.entries(IS_ORDERED)) {
  class Event {}
  library.AggregateId()(Event.prototype, 'orderId');
  library.OutboxEvent(`order.${name}`, { aggregate: 'order', ordered })(Event);
  events[name] = (orderId, step = 1) => Object.assign(new Event(), { orderId, step, note: 'Größe 😀' });
  routes.push({ events: [Event], to: [name] });
  destinations[name] = {
    transport: { capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false }, publish },
    retryBaseMs: HOUR_MS,
    retryCapMs: HOUR_MS,
    pauseBaseMs: HOUR_MS,
    pauseCapMs: HOUR_MS,
    ...(name === 'limited' && { rateLimit: { limit: 1, intervalMs: HOUR_MS } }),
  };
}

async function publish([{ envelope }]) {
  // Like a process that died, this dispatcher never writes an outcome.
  if (envelope.aggregateId === 'suspect') await new Promise(() => onCrash());
  return [OUTCOMES[envelope.aggregateId] ?? { kind: 'delivered' }];
}

async function start() {
  const dispatcher = { schedule: false, instanceName: 'fixture' };
  const imports = [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
    library.InboxModule.forRoot({}),
    library.OutboxModule.forRoot({ destinations, routes, dispatcher }),
  ];
  return (await Test.createTestingModule({ imports }).compile()).init();
}

const app = await start();
const outbox = app.get(library.OutboxService);
const emit = (event, options) => outbox.transaction(() => outbox.emit(event, { headers: { tenant: 'a' }, ...options }));
const dispatch = () => app.get(library.OutboxDispatcher).dispatchOnce();

// Ordered deliveries that wait, and a dead letter that no longer blocks its aggregate.
for (const id of ['behind-retrying', 'behind-dead']) await emit([1, 2, 3].map((step) => events.chained(id, step)));
await emit([events.chained('released'), events.chained('replayed')]);
await emit(events.chained('deduplicated'), { dedupeKey: 'request-1', dedupeWindowMs: 50 * YEAR_MS });
await app.get(library.OutboxDispatcher).drain();
await app.get(library.BlockedKeyService).release({ aggregateId: 'released' }, CHANGE);

// A used-up rate limit and an open circuit breaker.
await emit([events.limited('limited', 1), events.limited('limited', 2), events.down('down')]);
await dispatch();

// A delivery whose lease expired twice is claimed alone.
await emit(events.crashing('suspect'));
for (let crashes = 0; crashes < 3; crashes += 1) {
  await app.get(DataSource).query(`update outbox_delivery set lease_until = now()
    where destination = 'crashing' and lease_until is not null`);
  const doomed = await start();
  await new Promise((resolve) => {
    onCrash = resolve;
    doomed.get(library.OutboxDispatcher).dispatchOnce();
  });
}

await app.get(library.ReplayService).replay({ aggregateId: 'replayed' }, CHANGE);

await emit(events.later('overdue'), { deliverAt: new Date('2020-01-01') });
await emit([events.later('future', 1), events.later('future', 2)], { delayMs: 50 * YEAR_MS });
await emit(events.later('cancelable'), {
  delayMs: 50 * YEAR_MS,
  cancelKey: 'payment:1',
  dedupeKey: 'request-2',
  dedupeWindowMs: 50 * YEAR_MS,
});

const aggregate = { type: 'order.step', source: '/o', aggregateType: 'order', aggregateId: 'applied' };
const event = { ...aggregate, id: 'fifth', sequence: 5n, payload: {} };
await app.get(library.InboxService).process({ consumer: 'billing', event, onStale: 'skip' }, async () => undefined);

const failed = await failedMessageStore(app.get(DataSource));
const failure = { consumer: 'billing', eventType: 'order.placed', error: 'the handler failed' };
const headers = { tenant: 'Größe' };
const message = { source: 'a queue', contentType: 'application/octet-stream', headers, body: Buffer.from([0, 255]) };
await failed.defer({ ...failure, messageId: 'deferred' });
await failed.park({ ...failure, messageId: 'discarded' }, message);
await app.get(library.ParkedMessageService).discard({ consumer: 'billing' }, CHANGE);
await failed.park({ ...failure, messageId: 'binary' }, message);
process.exit(0);
