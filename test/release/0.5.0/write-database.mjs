// Adds the states of backfills, of a retirement and of a pause before the first dispatcher to the data of the earlier
// writers. It uses event types and destinations of its own, so that data stays as it is.
import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

const CHANGE = { by: 'operator', reason: 'fixture' };
const FUTURE = { delayMs: 50 * 365 * 86_400_000 };
const REFUSED = ['backfill-dead', 'backfill-discarded', 'retired-dead'];

/** Each event names its destinations in `to`. */
const classes = {};
const ORDERED = { published: false, liked: false, edited: true, moved: true, rewarded: false };
for (const [name, ordered] of Object.entries(ORDERED)) {
  classes[name] = class {};
  library.OutboxEvent(`article.${name}`, { aggregate: 'article', aggregateId: 'id', ordered })(classes[name]);
}

async function start(names) {
  const transportOf = (name) => ({
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    async publish([{ envelope }]) {
      const isRefused = name !== 'site' && REFUSED.includes(envelope.aggregateId);
      return [isRefused ? { kind: 'dead', error: 'responded 422' } : { kind: 'delivered' }];
    },
  });
  const events = Object.values(classes);
  const imports = [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
    library.OutboxModule.forRoot({
      destinations: Object.fromEntries(names.map((name) => [name, { transport: transportOf(name) }])),
      routes: names.map((name) => ({ events, to: [name], when: ({ to }) => to.includes(name) })),
      dispatcher: { schedule: false, instanceName: 'fixture' },
    }),
  ];
  return (await Test.createTestingModule({ imports }).compile()).init();
}

// The locks keep this dispatcher from the events of the earlier writers.
const database = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
await database
  .createQueryRunner()
  .query('begin; select from outbox_event_scheduled for update; select from outbox_delivery for update');

const app = await start(['site', 'index', 'counter', 'history', 'loyalty']);
const drain = () => app.get(library.OutboxDispatcher).drain();

function emit(name, fields, options, owner = app) {
  const outbox = owner.get(library.OutboxService);
  const event = library.createEvent(classes[name], { step: 1, to: ['site'], note: 'Größe 😀', ...fields });
  return outbox.transaction(() => outbox.emit(event, { headers: { tenant: 'a' }, ...options }));
}

async function backfill(destination, name, expected, options) {
  const filter = { destination, types: [`article.${name}`], emittedAfter: new Date('2020-01-01') };
  const { queued } = await app.get(library.BackfillService).backfill(filter, CHANGE, options);
  if (queued !== expected) throw new Error(`The backfill of ${name} queued ${queued} events.`);
}

/** Stops after a batch of one event. Each batch commits with its records, so a crash leaves the same rows. */
function interruptedBackfill(destination, name) {
  const stop = new AbortController();
  return backfill(destination, name, 1, { perSecond: 1, signal: stop.signal, onProgress: () => stop.abort() });
}

for (const id of ['backfilled', 'backfill-dead', 'backfill-discarded', 'backfill-replayed']) {
  await emit('published', { id });
}
for (const step of [1, 2, 3, 4]) {
  await emit('liked', { id: 'interrupted', step });
  await emit('edited', { id: 'interrupted-ordered', step });
}
await emit('moved', { id: 'overtaken' });
await emit('moved', { id: 'overtaken', step: 2, to: ['site', 'history'] });
await emit('rewarded', { id: 'retired-dead', to: ['loyalty'] });
await drain();

// A finished backfill, and the first run of two interrupted ones. Their events are delivered or dead.
await backfill('index', 'published', 4);
await interruptedBackfill('counter', 'liked');
await interruptedBackfill('history', 'edited');
await drain();
await app.get(library.DeadLetterService).discard({ aggregateId: 'backfill-discarded' }, CHANGE);

// Queued: a replay of a backfilled event, the second event of each interrupted backfill, and an event out of order.
await app.get(library.ReplayService).replay({ destination: 'index', aggregateId: 'backfill-replayed' }, CHANGE);
await interruptedBackfill('counter', 'liked');
await interruptedBackfill('history', 'edited');
await backfill('history', 'moved', 1, { allowOutOfOrder: true });

// A retired destination. It had a dead letter, a queued event, a scheduled event of its own and one that it shared.
await emit('rewarded', { id: 'retired-pending', to: ['loyalty'] });
await emit('rewarded', { id: 'retired-scheduled', to: ['loyalty'] }, FUTURE);
await emit('rewarded', { id: 'retired-shared', to: ['site', 'loyalty'] }, FUTURE);
await app.get(library.DestinationService).retire('loyalty', CHANGE);

// A paused destination that only an emitting process knows.
await emit('rewarded', { id: 'unserved', to: ['unserved'] }, {}, await start(['unserved']));
await app.get(library.DestinationService).pause('unserved', CHANGE);
process.exit(0);
