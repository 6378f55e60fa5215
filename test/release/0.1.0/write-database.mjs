// Stores data in every state of outbox schemas 1 to 3 and inbox schema 1. ../record/write-fixtures.ts runs it.
import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { failedMessageStore } from '../failed-message-store.mjs';

const CHANGE = { by: 'operator', reason: 'fixture' };
const OUTCOMES = {
  retrying: { kind: 'retry', error: 'responded 500' },
  deferred: { kind: 'defer', reason: 'not yet', delayMs: 3_600_000 },
  dead: { kind: 'dead', error: 'responded 422' },
  discarded: { kind: 'dead', error: 'responded 422' },
  redriven: { kind: 'dead', error: 'responded 422' },
  unreachable: { kind: 'unreachable', error: 'connection refused' },
};

function eventOf(type, ordered) {
  class Event {}
  library.AggregateId()(Event.prototype, 'orderId');
  library.OutboxEvent(type, { aggregate: 'order', ordered })(Event);
  return (orderId, step = 1) => Object.assign(new Event(), { orderId, step, note: 'Größe 😀' });
}
const ordered = eventOf('order.step', true);
const unordered = eventOf('order.noted', false);

let onLeased;
const transport = () => ({
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  async publish([{ envelope }]) {
    if (envelope.aggregateId === 'leased') await onLeased();
    return [OUTCOMES[envelope.aggregateId] ?? { kind: 'delivered' }];
  },
});

async function start(completion) {
  const destination = () => ({ transport: transport(), retryBaseMs: 3_600_000, retryCapMs: 3_600_000 });
  const imports = [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
    library.InboxModule.forRoot({ migrate: 'auto' }),
    library.OutboxModule.forRoot({
      destinations: { memory: destination(), other: destination() },
      routes: [
        { events: ['order.step'], to: ['memory'] },
        { events: ['order.noted'], to: ['other'] },
      ],
      completion,
      migrate: 'auto',
      dispatcher: { schedule: false, instanceName: 'fixture' },
    }),
  ];
  return (await Test.createTestingModule({ imports }).compile()).init();
}

let app;
const drain = () => app.get(library.OutboxDispatcher).drain();
function emit(...events) {
  const outbox = app.get(library.OutboxService);
  return outbox.transaction(() => outbox.emit(events, { headers: { tenant: 'a' } }));
}

for (const completion of ['delete', 'keep', 'archive']) {
  await app?.close();
  app = await start(completion);
  await emit(ordered(`done-${completion}`));
  await drain();
}
await emit(...['retrying', 'deferred', 'dead', 'discarded', 'redriven'].map((id) => ordered(id)), ordered('dead', 2));
await emit(unordered('unreachable'));
await drain();
await app.get(library.DeadLetterService).discard({ aggregateId: 'discarded' }, CHANGE);
await app.get(library.DestinationService).pause('other', CHANGE);

const event = { id: 'processed', type: 'order.placed', payload: { b: 1, a: 'é' } };
await app.get(library.InboxService).process({ consumer: 'shipping', event, keepResult: true }, async () => 42);
const failed = await failedMessageStore(app.get(DataSource));
const failure = { consumer: 'shipping', eventType: 'order.placed', error: 'the handler failed' };
const data = { orderId: '0198c0de-0000-7000-8000-000000000001', amountCents: 100 };
const body = Buffer.from(JSON.stringify({ specversion: '1.0', id: 'parked', source: '/o', type: event.type, data }));
await failed.count({ ...failure, messageId: 'failing' });
await failed.park({ ...failure, messageId: 'parked' }, { source: 'a queue', contentType: '', headers: {}, body });

onLeased = async () => {
  await app.get(library.DeadLetterService).redrive({ aggregateId: 'redriven' }, CHANGE);
  await emit(ordered('pending'), ordered('pending', 2), unordered('paused'));
  process.exit(0);
};
await emit(ordered('leased'));
await drain();
