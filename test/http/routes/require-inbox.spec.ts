import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { All, type INestApplication, Post, UseFilters } from '@nestjs/common';
import { Inbox, OutboxService } from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { handler, type Program, source, usePrograms } from '../../core/inbox/discovery/handler-app.js';
import { orderPlaced, PLATFORMS, SECRET } from '../../core/inbox/inbox-app.js';
import { filter, inTransaction, NOTHING, ONCE, route } from './scripted-route.js';

const start = usePrograms();
const always200 = filter((reply) => void reply.status(200).send({ ok: false }));
const failing = () => Promise.reject(new Error('the carrier is down'));
const UNCONFIRMED = {
  kind: 'retry',
  mayBeOutage: true,
  error: expect.stringContaining('without the header inbox-receipt'),
};

/** Returns a function that publishes the same event each time. */
function senderTo(url: string, options: Partial<HttpTransportOptions> = { requireInbox: true }, payload = {}) {
  const transport = new HttpTransport({ url: `${url}/events`, secret: SECRET, requireInbox: false, ...options });
  onTestFinished(() => transport.close());
  const { id, type } = orderPlaced();
  const envelope = {
    id,
    type,
    payload,
    aggregateType: 'order',
    aggregateId: '1',
    headers: {},
    version: 1,
    sequence: undefined,
    createdAt: new Date(),
  };
  const event = { envelope, destination: 'shipping', attempt: 1, redrives: 0 };
  return async () => (await transport.publish([event], new AbortController().signal))[0];
}

function use(nest: INestApplication, middleware: (response: ServerResponse, next: (error?: Error) => void) => unknown) {
  return nest.use((_: unknown, response: ServerResponse, next: () => void) => void middleware(response, next));
}

describe.each(PLATFORMS)('requireInbox with a receiver on %s', (platform) => {
  it.each<[string, Program, object?]>([
    ['a maintenance page', { prepare: (nest) => use(nest, (response) => response.end('Back soon')) }],
    ['a catch-all route', { controllers: [handler('Fallback', [All(':path')])], bodyParser: true }],
    ['a filter that hides a 404', { prepare: (nest) => nest.useGlobalFilters(always200) }],
    [
      'a filter that hides an error of middleware',
      {
        controllers: route(),
        bodyParser: true,
        prepare: (nest) => use(nest, (_, next) => next(new Error('no session'))).useGlobalFilters(always200),
      },
    ],
    [
      'a filter that hides a large body',
      { controllers: route(), bodyParser: true, prepare: (nest) => nest.useGlobalFilters(always200) },
      { text: 'x'.repeat(2_100_000) },
    ],
  ])('retries the 2xx response of %s, which otherwise counts as delivered', async (...[, program, payload = {}]) => {
    const app = await start({ platform, ...program });
    expect(await senderTo(app.url, {}, payload)()).toEqual({ kind: 'delivered' });
    expect(await senderTo(app.url, { requireInbox: true }, payload)()).toEqual(UNCONFIRMED);
    expect(await app.counts()).toEqual(NOTHING);
  });

  it.each<[string, Program]>([
    ['an inbox route', { controllers: route() }],
    ['a route with a filter', { controllers: route(undefined, UseFilters(always200)), bodyParser: true }],
    ['a route in the transaction of an interceptor', { controllers: route(), prepare: inTransaction }],
    ['a background route', { controllers: [handler('Later', [Post('events'), Inbox('later', { background: true })])] }],
  ])('delivers to %s with one request', async (_, program) => {
    const app = await start({ platform, ...program });
    const publish = senderTo(app.url);
    expect([await publish(), await publish()]).toEqual([{ kind: 'delivered' }, { kind: 'delivered', duplicate: true }]);
    const { headers } = await app.send();
    expect([headers.get('inbox-receipt'), headers.get('inbox-outcome')]).toEqual(['committed', null]);
  });

  it('accepts that a route ignores the type', async () => {
    const app = await start({
      platform,
      controllers: [handler('Paid', [Post('events'), Inbox('paid', { source, events: ['order.paid'] })])],
    });
    expect(await senderTo(app.url)()).toEqual({ kind: 'delivered' });
  });

  it('keeps the event until middleware has committed it', async () => {
    const ended: Promise<unknown>[] = [];
    const app = await start({
      platform,
      controllers: route(),
      prepare: (nest) =>
        use(nest, (response, next) => {
          const transaction = nest.get(OutboxService).transaction(async (manager) => {
            await manager.query(`select set_config('app.tenant', 'a', true)`);
            next();
            await once(response, 'finish');
            if (response.statusCode >= 300) await failing();
          });
          ended.push(Promise.allSettled([transaction]));
        }),
    });
    const publish = senderTo(app.url);
    for (const expected of [{ kind: 'defer' }, UNCONFIRMED, { kind: 'delivered', duplicate: true }]) {
      expect(await publish()).toMatchObject(expected);
      await Promise.all(ended);
    }
    expect(await app.counts()).toEqual(ONCE);
  });
});

it('requireInbox also applies to a 2xx response that "classify" accepts', async () => {
  const { url } = await start({ controllers: [handler('Fallback', [All(':path')])] });
  expect(await senderTo(url, { requireInbox: true, classify: () => ({ kind: 'delivered' }) })()).toEqual(UNCONFIRMED);
});

it('requireInbox needs a second request for an inbox that sends no receipt', async () => {
  const app = await start({
    controllers: route(),
    prepare: (nest) =>
      use(nest, (response, next) => {
        const setHeader = response.setHeader.bind(response);
        response.setHeader = (name, value) => (name === 'inbox-receipt' ? response : setHeader(name, value));
        next();
      }),
  });
  const publish = senderTo(app.url);
  expect([await publish(), await publish()]).toEqual([UNCONFIRMED, { kind: 'delivered', duplicate: true }]);
  expect(await app.counts()).toEqual(ONCE);
});

it('requireInbox must be a boolean', () => {
  expect(() => senderTo('http://127.0.0.1', { requireInbox: 'true' as never })).toThrow('must be true or false');
});
