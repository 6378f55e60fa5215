// Adds the states of webhook schema 2, origins, parsed events, faults of the sender and parked requests to the data of
// the earlier writers. It uses tenants, destinations and a consumer of its own, so that data stays as it is.
import 'reflect-metadata';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { Controller, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import * as webhooks from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { z } from 'zod';

const CHANGE = { by: 'operator', reason: 'fixture' };
const HOUR_MS = 3_600_000;
const [KEY, LOST_KEY] = [1, 3].map((byte) => Buffer.alloc(32, byte).toString('base64'));
const SECRET = `whsec_${Buffer.alloc(32, 2).toString('base64')}`;
const API_KEY = 'key-of-the-customer';

function eventClass(type, options = {}, Base = class {}) {
  class Event extends Base {}
  library.OutboxEvent(type, { aggregate: type.split('.')[0], aggregateId: 'id', ...options })(Event);
  return Event;
}
const InvoicePaid = eventClass('invoice.paid');
const InvoiceVoided = eventClass('invoice.voided');
const Registered = eventClass('user.registered');
const Opened = eventClass('account.opened');
const Mailed = eventClass('mail.requested');
const Exported = eventClass('report.exported');
const amount = z.object({ cents: z.number().transform((euros) => euros * 100), at: z.date() });
const Refunded = eventClass('refund.issued', { parsed: true }, library.eventSchema(amount));

class Onboarding {
  async open() {
    await outbox.emit(library.createEvent(Opened, { id: 'caused' }));
  }
  async welcome() {
    await outbox.emit(library.createEvent(Mailed, { id: 'caused-twice' }));
  }
}
decorate(Onboarding, 'open', library.OnOutboxEvent('open', Registered));
decorate(Onboarding, 'welcome', library.OnOutboxEvent('welcome', Opened));

class Partner {
  async receive() {
    return 'accepted';
  }
}
const source = { verify: () => true, read: ({ json }) => ({ id: json.id, type: 'signed', payload: json }) };
decorate(Partner, 'receive', Post(), library.Inbox('partner', { source }));
Controller('partner')(Partner);

function decorate({ prototype }, name, ...decorators) {
  const method = Object.getOwnPropertyDescriptor(prototype, name);
  Object.defineProperty(prototype, name, Reflect.decorate(decorators, prototype, name, method));
}

/** Middleware that sets a tenant, and never commits. */
function rollBackRequest(_request, response, next) {
  const work = async (manager) => {
    await manager.query(`select set_config('app.tenant', 'north', true)`);
    next();
    await once(response, 'finish');
    throw new Error('rolled back');
  };
  lastRequest = outbox.transaction(work).catch(String);
}
let lastRequest;

const transport = {
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: async () => [{ kind: 'retry', error: 'responded 502', retryAfterMs: HOUR_MS }],
};

async function start(keys) {
  const toMessage = ({ id, tenant }) => ({ tenant, data: { id } });
  const imports = [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
    library.InboxModule.forRoot({}),
    library.OutboxModule.forRoot({
      destinations: { notices: { transport }, mails: { transport }, refunds: { transport }, reports: { transport } },
      routes: [
        { events: [webhooks.WebhookEndpointFailing, webhooks.WebhookEndpointRecovered], to: ['notices'] },
        { events: [Mailed], to: ['mails'] },
        { events: [Refunded], to: ['refunds'] },
        { events: [Exported], to: ['reports'] },
      ],
      listeners: true,
      dispatcher: { schedule: false, instanceName: 'fixture' },
    }),
    webhooks.WebhooksModule.forRoot({
      keys,
      events: [
        webhooks.webhook('invoice.paid', InvoicePaid, toMessage),
        webhooks.webhook('invoice.voided', InvoiceVoided, toMessage),
      ],
      destination: { maxAttempts: 1, pauseBaseMs: HOUR_MS, pauseCapMs: HOUR_MS },
      keepResponseBytes: 100,
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
    }),
  ];
  const module = await Test.createTestingModule({ imports, providers: [Onboarding], controllers: [Partner] }).compile();
  return module.createNestApplication({ rawBody: true }).use(rollBackRequest).init();
}

// The locks keep these dispatchers from the events of the earlier writers.
const database = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
await database
  .createQueryRunner()
  .query('begin; select from outbox_event_scheduled for update; select from outbox_delivery for update');

const app = await start([KEY]);
const outbox = app.get(library.OutboxService);
const emit = (type, fields) => outbox.transaction(() => outbox.emit(library.createEvent(type, fields)));
const drain = () => app.get(library.OutboxDispatcher).drain();
for (const name of ['notices', 'mails']) await app.get(library.DestinationService).pause(name, CHANGE);

let status = 204;
const receiver = createServer(({ headers }, response) =>
  response.writeHead(status).end(status === 401 ? `Größe 😀 ${headers['x-api-key']}` : undefined),
);
await once(receiver.listen(0, '127.0.0.1'), 'listening');

async function register(tenant, fields, owner = app) {
  const endpoints = owner.get(webhooks.WebhookEndpoints).of(tenant);
  const url = `http://127.0.0.1:${receiver.address().port}/${tenant}`;
  const { id } = await endpoints.create({ url, secret: SECRET, ...fields });
  const newest = async () => (await endpoints.deliveries(id)).deliveries[0];
  return {
    call: (method, ...args) => endpoints[method](id, ...args),
    newest,
    pay: (invoice = `invoice-${tenant}`) => emit(InvoicePaid, { id: invoice, tenant }),
    resend: async () => endpoints.resend(id, (await newest()).id),
  };
}

async function drainWith(response) {
  status = response;
  await drain();
}

// An endpoint with a description and a header. Its message has a failed attempt with a response, and a successful one.
const logged = await register('logged', { description: 'Größe 😀', headers: { 'x-api-key': API_KEY } });
await logged.pay();
await drainWith(401);
await logged.resend();
await drainWith(204);

// An endpoint that was reported as failing, and one that has recovered since. Their notices are queued.
for (const tenant of ['reported', 'mended']) {
  const endpoint = await register(tenant);
  await endpoint.pay();
  await drainWith(400);
  await database.query(
    `update outbox_webhook_endpoint set failing_since = now() - interval '2 hours' where tenant = $1`,
    [tenant],
  );
  await endpoint.resend();
  await drainWith(400);
  if (tenant === 'mended') await endpoint.resend();
  await drainWith(204);
}

// Messages on which the customers act below.
const resent = await register('resent');
await resent.pay();
await drainWith(204);
const unsubscribed = await register('unsubscribed');
await unsubscribed.pay();
await drainWith(400);
await unsubscribed.call('update', { types: ['invoice.voided'] });
const skipping = await register('skipping');
await skipping.call('disable');
for (const invoice of ['invoice-skipped', 'invoice-not-skipped']) {
  await skipping.pay(invoice);
  await drain();
}

// A chain of caused events, and one whose cause came from another service.
await emit(Registered, { id: 'cause' });
const foreign = { id: 'foreign', type: 'user.imported', source: '/other', payload: {} };
await app
  .get(library.InboxService)
  .process({ consumer: 'import', event: foreign }, () => outbox.emit(library.createEvent(Mailed, { id: 'untraced' })));

// A failed attempt whose history has the receiver's delay, and a message that waits because no key opens its secret.
await emit(Exported, { id: 'retry-after' });
await (await register('sealed', {}, await start([LOST_KEY, KEY]))).pay();
await drain();

// A request that is acknowledged at its second delivery, and parked after the rollback.
await app.listen(0, '127.0.0.1');
for (const expected of [503, 201]) {
  const response = await fetch(`${await app.getUrl()}/partner`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: 'uncommitted', note: 'Größe 😀' }),
  });
  if (response.status !== expected) throw new Error(`The route responded ${response.status}.`);
  await lastRequest;
}
while ((await app.get(library.ParkedMessageService).list({ consumer: 'partner' })).length === 0) await wait(20);

// Queued: two requested messages, `enable()` with its new options, an event from before its endpoint, and a schema's output.
await resent.resend();
await unsubscribed.resend();
await skipping.call('enable', { since: (await skipping.newest()).createdAt, discardSkipped: true, perSecond: 100 });
await emit(InvoicePaid, { id: 'invoice-early', tenant: 'late' });
await register('late');
await emit(Refunded, { id: 'parsed', cents: 1250, at: new Date(0) });

// Reading the log waits until the attempts are written.
await logged.newest();
process.exit(0);
