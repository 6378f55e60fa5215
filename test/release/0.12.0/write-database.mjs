// Adds the states of inbox schema 5, the marks of dates, and a replay's `done_at` to the data of the earlier writers. It uses
// an aggregate type, destinations and a consumer of its own, so that data stays as it is.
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
const QUEUE = 'outbox-release-fixture-holds';
const CHANGE = { by: 'operator', reason: 'holds' };
const YEAR_MS = 365 * 86_400_000;

class LoanGranted {}
class LoanRepaid {}
library.OutboxEvent('loan.granted', { aggregate: 'loan', aggregateId: 'id' })(LoanGranted);
library.OutboxEvent('loan.repaid', { aggregate: 'loan', aggregateId: 'id' })(LoanRepaid);

// The locks keep this dispatcher from the events of the earlier writers.
const database = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
await database
  .createQueryRunner()
  .query('begin; select from outbox_event_scheduled for update; select from outbox_delivery for update');

function decorate(target, method, decorators) {
  const descriptor = Object.getOwnPropertyDescriptor(target.prototype, method);
  Object.defineProperty(target.prototype, method, Reflect.decorate(decorators, target.prototype, method, descriptor));
}

class Installments {
  charge({ payload }) {
    if (payload.step === 1) throw new library.NonRetryableError('The loan is unknown.');
  }
}
library.InboxEnvelope()(Installments.prototype, 'charge', 0);
decorate(Installments, 'charge', [EventPattern('loan.charged'), library.Inbox('installments', { ordered: true })]);
Controller()(Installments);

class Reminders {
  plan() {
    throw new Error('This event must stay in the queue.');
  }
}
decorate(Reminders, 'plan', [library.OnOutboxEvent('loan-reminders', LoanGranted)]);

/** The registry accepts an event, and rejects its replay. */
const outcomes = [{ kind: 'delivered' }, { kind: 'dead', error: 'responded 422' }];
const transport = {
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: async () => [outcomes.shift()],
};

const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  library.InboxModule.forRoot({}),
  library.OutboxModule.forRoot({
    listeners: true,
    destinations: { 'loan-registry': { transport } },
    routes: [{ events: [LoanRepaid], to: ['loan-registry'] }],
    dispatcher: { schedule: false, instanceName: 'fixture' },
  }),
];
const module = await Test.createTestingModule({
  imports,
  controllers: [Installments],
  providers: [Reminders],
}).compile();
const app = module.createNestMicroservice({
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

await emit(library.createEvent(LoanRepaid, { id: 'replay-dead' }));
await drain();
await app.get(library.ReplayService).replay({ aggregateId: 'replay-dead' }, CHANGE);
await drain();

const granted = (id) => library.createEvent(LoanGranted, { id, dueAt: new Date('2030-01-31T10:00:00Z') });
await emit(granted('dated'));
await emit(granted('dated-later'), { delayMs: 50 * YEAR_MS });

// A parked message that holds two later events.
const channel = await (await amqp.connect(RABBITMQ_URL)).createChannel();
for (const step of [1, 2, 3]) {
  const event = {
    specversion: '1.0',
    id: `charge-${step}`,
    source: '/loans',
    type: 'loan.charged',
    aggregatetype: 'loan',
    subject: 'held',
    sequenced: true,
    data: { step, text: 'Größe 😀' },
  };
  channel.sendToQueue(QUEUE, Buffer.from(JSON.stringify(event)), { contentType: 'application/cloudevents+json' });
}
const parked = app.get(library.ParkedMessageService);
while ((await parked.list({ consumer: 'installments' }))[0]?.followers !== 2) await wait(20);
process.exit(0);
