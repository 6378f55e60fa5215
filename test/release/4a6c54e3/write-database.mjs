// Adds the states of outbox schema 7 and of customer webhooks to the data of the earlier writers.
// It uses destinations and consumers of its own, so that data stays as it is.
import 'reflect-metadata';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { Controller, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { z } from 'zod';

const CHANGE = { by: 'operator', reason: 'fixture' };
const HOUR_MS = 3_600_000;
const KEY = Buffer.alloc(32, 1).toString('base64');
const SECRET = `whsec_${Buffer.alloc(32, 2).toString('base64')}`;
/** The status with which each tenant's endpoint responds. */
const STATUSES = { rotated: 204, disabled: 204, enabled: 204, failing: 500, gone: 410 };

class Audited {}
library.OutboxEvent('order.audited', { aggregate: 'order', aggregateId: 'id', ordered: true })(Audited);

class InvoicePaid {}
library.OutboxEvent('invoice.paid', { aggregate: 'invoice', aggregateId: 'id' })(InvoicePaid);

const price = z.object({ id: z.string(), cents: z.number().transform((euros) => euros * 100), at: z.coerce.date() });
class Priced extends library.eventSchema(price) {}
library.OutboxEvent('item.priced', { aggregate: 'item', aggregateId: 'id', parsed: false })(Priced);

class Provider {
  async receive() {
    throw new Error('the event must stay queued');
  }
}
const source = {
  verify: () => true,
  read: ({ json }) => ({ id: json.id, type: 'paid', payload: json, stableContent: json.data }),
};
const decorators = [Post(), library.Inbox('provider', { source, background: true })];
const method = Object.getOwnPropertyDescriptor(Provider.prototype, 'receive');
Object.defineProperty(
  Provider.prototype,
  'receive',
  Reflect.decorate(decorators, Provider.prototype, 'receive', method),
);
Controller('provider')(Provider);

let onCrash;
async function publish([{ envelope, attempt }]) {
  // Like a process that died, this dispatcher never writes an outcome.
  if (envelope.aggregateId === 'erased') await new Promise(() => onCrash());
  return [attempt === 1 ? { kind: 'retry', error: 'responded 502' } : { kind: 'delivered' }];
}
const transport = { capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false }, publish };

const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  library.InboxModule.forRoot({}),
  library.OutboxModule.forRoot({
    destinations: { audited: { transport, backoff: () => 0 }, prices: { transport } },
    routes: [
      { events: [Audited], to: ['audited'] },
      { events: [Priced], to: ['prices'] },
    ],
    listeners: { transport: new InProcessTransport() },
    dispatcher: { schedule: false, instanceName: 'fixture' },
  }),
  WebhooksModule.forRoot({
    keys: [KEY],
    events: [webhook('invoice.paid', InvoicePaid, ({ id, tenant }) => ({ tenant, data: { id, note: 'Größe 😀' } }))],
    destination: { backoff: () => HOUR_MS },
    migrate: 'auto',
    allowHttp: true,
    http: { ssrfGuard: { allow: ['127.0.0.1'] } },
  }),
];
const testingModule = await Test.createTestingModule({ imports, controllers: [Provider] }).compile();
const app = testingModule.createNestApplication({ rawBody: true });
await app.listen(0, '127.0.0.1');
const outbox = app.get(library.OutboxService);
const dispatcher = app.get(library.OutboxDispatcher);
const emit = (eventClass, fields) => outbox.transaction(() => outbox.emit(library.createEvent(eventClass, fields)));

async function drain() {
  if ((await dispatcher.drain()).claimed > 0) await drain();
}

// The lock keeps this dispatcher from queueing the overdue event of an earlier writer.
await app.get(DataSource).createQueryRunner().query('begin; select from outbox_event_scheduled for update');

// A delivery that is archived with the history of its failed attempt.
await emit(Audited, { id: 'recovered' });

// Endpoints in every state, each with one message.
const receiver = createServer((request, response) => response.writeHead(STATUSES[request.url.slice(1)]).end());
await once(receiver.listen(0, '127.0.0.1'), 'listening');
const endpoints = app.get(WebhookEndpoints);
const ids = {};
for (const tenant of Object.keys(STATUSES)) {
  const url = `http://127.0.0.1:${receiver.address().port}/${tenant}`;
  const types = tenant === 'rotated' ? ['invoice.paid'] : undefined;
  ids[tenant] = (await endpoints.of(tenant).create({ url, types, secret: SECRET })).id;
  await emit(InvoicePaid, { id: `invoice-${tenant}`, tenant });
}
await endpoints.of('rotated').rotateSecret(ids.rotated, { overlapMs: 50 * 365 * 24 * HOUR_MS });
await endpoints.of('disabled').disable(ids.disabled);
await endpoints.of('enabled').disable(ids.enabled);
await drain();

// An ordered delivery that was erased during its call, and the next event of its aggregate.
await emit(Audited, { id: 'erased', step: 1 });
await new Promise((resolve) => {
  onCrash = resolve;
  dispatcher.dispatchOnce();
});
await outbox.erase({ aggregateType: 'order', aggregateId: 'erased', ...CHANGE });
await emit(Audited, { id: 'erased', step: 2 });

// Queued: an endpoint's change, a fan-out, a schema's input, and a request whose stable content is stored by reference.
await endpoints.of('enabled').enable(ids.enabled);
await emit(InvoicePaid, { id: 'invoice-queued', tenant: 'rotated' });
await emit(Priced, { id: 'priced', cents: 12.5, at: new Date(0) });
const response = await fetch(`${await app.getUrl()}/provider`, {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ id: 'large-request', data: 'x'.repeat(16_400) }),
});
process.exit(response.ok ? 0 : 1);
