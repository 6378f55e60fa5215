// Adds the states of outbox schema 8 and inbox schema 4 to the data of the earlier writers. It uses an aggregate type,
// destinations and consumers of its own, so that data stays as it is.
import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import amqp from 'amqplib';
import * as library from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

const RABBITMQ_URL = process.env.RABBITMQ_URL ?? 'amqp://guest:guest@127.0.0.1:5672';
const QUEUE = 'outbox-release-fixture-order';
const CHANGE = { by: 'operator', reason: 'default order' };
const YEAR_MS = 365 * 86_400_000;

const events = {};
for (const name of ['booked', 'announced', 'published', 'unindexed']) {
  class Event {}
  library.OutboxEvent(`purse.${name}`, { aggregate: 'purse', aggregateId: 'id' })(Event);
  events[name] = (id, step = 1) => library.createEvent(Event, { id, step });
}

/** Rejects the first step of every aggregate. */
const transport = () => ({
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: async ([{ envelope }]) => [
    envelope.payload.step === 1 ? { kind: 'dead', error: 'responded 422' } : { kind: 'delivered' },
  ],
});

// The locks keep this dispatcher from the events of the earlier writers.
const database = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
await database
  .createQueryRunner()
  .query('begin; select from outbox_event_scheduled for update; select from outbox_delivery for update');

class Statements {
  book({ payload }) {
    if (payload.step === 1) throw new library.NonRetryableError('The purse is closed.');
  }
}
library.InboxEnvelope()(Statements.prototype, 'book', 0);
const decorators = [EventPattern('purse.booked'), library.Inbox('statements', { ordered: true })];
const descriptor = Object.getOwnPropertyDescriptor(Statements.prototype, 'book');
Object.defineProperty(
  Statements.prototype,
  'book',
  Reflect.decorate(decorators, Statements.prototype, 'book', descriptor),
);
Controller()(Statements);

const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  library.InboxModule.forRoot({}),
  library.OutboxModule.forRoot({
    destinations: { bank: { transport: transport() }, bulletins: { transport: transport(), ordered: false } },
    routes: [
      { events: ['purse.booked'], to: ['bank'] },
      { events: ['purse.announced'], to: ['bank', 'bulletins'] },
      { events: ['purse.published'], to: [], debezium: true },
      { events: ['purse.unindexed'], to: [] },
    ],
    dispatcher: { schedule: false, instanceName: 'fixture' },
  }),
];
const app = (await Test.createTestingModule({ imports, controllers: [Statements] }).compile()).createNestMicroservice({
  transport: Transport.RMQ,
  options: {
    urls: [RABBITMQ_URL],
    queue: QUEUE,
    queueOptions: { autoDelete: true },
    noAck: false,
    prefetchCount: 500,
    deserializer: new library.CloudEventDeserializer(),
  },
});
await app.listen();

const outbox = app.get(library.OutboxService);
const emit = (event, options) => outbox.transaction(() => outbox.emit(event, options));
const drain = () => app.get(library.OutboxDispatcher).drain();
const release = (aggregateId) => app.get(library.BlockedKeyService).release({ aggregateId }, CHANGE);

/** Emits the second event first, and commits it last. */
async function commitInOrder(first, second) {
  const slow = app.get(DataSource).createQueryRunner();
  await slow.startTransaction();
  await outbox.emit(slow.manager, second);
  await wait(5);
  await emit(first);
  await slow.commitTransaction().finally(() => slow.release());
}

// Dead letters that block at one destination only, and stale ones. The event log cannot show that `passed` is stale.
await emit([1, 2, 3].map((step) => events.announced('partly-ordered', step)));
await commitInOrder(events.booked('passed', 1), events.booked('passed', 2));
await emit(events.booked('allowed', 1));
await emit(events.booked('allowed', 2));
await drain();
await release('passed');
await release('allowed');
await drain();
await app.get(library.DeadLetterService).redrive({ aggregateId: 'allowed' }, CHANGE, { allowOutOfOrder: true });

await commitInOrder(events.booked('by-commit', 2), events.booked('by-commit', 3));
await emit([events.announced('ordered-later', 2), events.announced('ordered-later', 3)], { delayMs: 50 * YEAR_MS });
await emit(events.published('public'));
await emit(events.published('public-later'), { delayMs: 50 * YEAR_MS });

// A process reports a gap only after it has run for twenty minutes, so the release's own statement opens this one.
const build = (path) => import(new URL(`../build/${path}.js`, import.meta.resolve('nestjs-transactional-outbox')));
const { OPEN_GAPS, openGapsSql } = await build('operations/backfill/missed-events.sql');
const { outboxNames } = await build('core/database/table-names');
const { resolveTables } = await build('core/config/resolve-tables');
const [fromId, untilId] = ['00000000-0000-0000-0000-000000000000', 'ffffffff-ffff-ffff-ffff-ffffffffffff'];
const startedAt = new Date();
await emit(events.unindexed('missed'));
const expectations = JSON.stringify([{ listener: 'purse-index', type: 'purse.unindexed', fromId, routed: [] }]);
await database.query(
  openGapsSql(outboxNames('public', resolveTables(undefined))),
  OPEN_GAPS.values({ fromId, untilId, expectations, startedAt, deployedId: fromId }),
);

// A parked message without a sequence, and a newer event of its aggregate that was applied.
const channel = await (await amqp.connect(RABBITMQ_URL)).createChannel();
for (const step of [1, 2]) {
  const event = {
    specversion: '1.0',
    id: `01a2d2e4-b713-72cd-9542-a7274bbef76${step}`,
    source: '/purses',
    type: 'purse.booked',
    aggregatetype: 'purse',
    subject: 'parked',
    sequenced: true,
    data: { step },
  };
  channel.sendToQueue(QUEUE, Buffer.from(JSON.stringify(event)), { contentType: 'application/cloudevents+json' });
}
const parked = app.get(library.ParkedMessageService);
while ((await parked.list({ consumer: 'statements' }))[0]?.followers !== 1) await wait(20);
await parked.release({ consumer: 'statements' }, CHANGE);
process.exit(0);
