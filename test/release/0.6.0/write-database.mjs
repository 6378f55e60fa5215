// Adds retention holds, and an aggregate that `retention.aggregateTypes` has deleted, to the data of the earlier writers.
// It uses aggregate types and destinations of its own, so that data stays as it is.
import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';

const CHANGE = { by: 'operator', reason: 'retention hold' };

/** A hold covers an aggregate type, so each state has a type of its own. Its one aggregate has the same name. */
const classes = {};
for (const aggregate of ['held-by-replay', 'held-by-backfill', 'hold-released', 'pruned']) {
  classes[aggregate] = class {};
  library.OutboxEvent(`${aggregate}.changed`, { aggregate, aggregateId: 'id', ordered: true })(classes[aggregate]);
}

// The locks keep this dispatcher from the events of the earlier writers.
const database = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
await database
  .createQueryRunner()
  .query('begin; select from outbox_event_scheduled for update; select from outbox_delivery for update');

const events = Object.values(classes);
const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  library.OutboxModule.forRoot({
    destinations: { registry: { transport: new MemoryTransport() }, mirror: { transport: new MemoryTransport() } },
    routes: [
      { events, to: ['registry'] },
      { events, to: ['mirror'], when: () => false },
    ],
    dispatcher: { schedule: false, instanceName: 'fixture' },
  }),
];
const app = await (await Test.createTestingModule({ imports }).compile()).init();
const outbox = app.get(library.OutboxService);
const drain = () => app.get(library.OutboxDispatcher).drain();

/** Stops after a batch of one event, which leaves the same hold as a crash. */
function interrupted() {
  const stop = new AbortController();
  return { perSecond: 1, signal: stop.signal, onProgress: () => stop.abort() };
}

for (const [id, type] of Object.entries(classes)) {
  await outbox.transaction(() => outbox.emit([1, 2, 3].map(() => library.createEvent(type, { id }))));
}
await drain();

const replays = app.get(library.ReplayService);
await replays.replay({ destination: 'registry', aggregateId: 'held-by-replay' }, CHANGE, interrupted());
await replays.replay({ destination: 'registry', aggregateId: 'hold-released' }, CHANGE, { perSecond: 2 });
await app
  .get(library.BackfillService)
  .backfill({ destination: 'mirror', types: ['held-by-backfill.changed'] }, CHANGE, interrupted());
// With no delivery left in the queue, only the holds keep their events.
await drain();

const atOnce = { deliveredForMs: 0 };
const aggregateTypes = { 'held-by-replay': atOnce, 'held-by-backfill': atOnce, pruned: atOnce };
const { events: deleted } = await app.get(library.RetentionService).prune({ olderThanMs: Infinity, aggregateTypes });
if (deleted !== 3) throw new Error(`Retention deleted ${deleted} events.`);
process.exit(0);
