import type { LookupFunction } from 'node:net';
import {
  DeadLetterService,
  EventLogService,
  OutboxService,
  PartitionService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { InvalidWebhookRequestError } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { SEARCH_EVENTS, searchEventsSql } from '../../libs/outbox/src/operations/search/search-events.sql.js';
import { responseText } from '../../libs/outbox/src/webhooks/response-text.js';
import { eventually } from '../support/eventually.js';
import { gate } from '../support/gate.js';
import { tableNames } from '../support/outbox-queue.js';
import { explain } from '../support/query-plan.js';
import { InvoicePaid, useEndpoint } from './webhook-app.js';

const endpointResponding = useEndpoint();
const SLOW_RETRIES = { destination: { backoff: () => 3_600_000 } };
const ATTEMPTS = 'select attempts from outbox_webhook_attempt';

async function newest({ acme, id }: Awaited<ReturnType<typeof endpointResponding>>) {
  return acme.delivery(id, String((await acme.deliveries(id)).deliveries[0]?.id));
}

it('a message shows its body and every attempt, and only delivery() has bodies', async () => {
  const scene = await endpointResponding(204, { keepResponseBytes: 100, destination: { maxAttempts: 1 } });
  const { app, acme, id, receiver, requests, pay, dispatch, logs } = scene;
  await acme.update(id, { headers: { Authorization: 'Bearer t0ken' } });
  await dispatch();
  receiver.answerWith(({ headers }) => ({ status: 401, body: `wrong key ${headers.authorization}` }));
  await pay();
  const messageId = String(requests[0]?.headers['webhook-id']);
  const elsewhere = [
    await acme.deliveries(id),
    await app.get(EventLogService).timeline(messageId),
    await app.get(DeadLetterService).list(),
    logs,
  ];
  expect(JSON.stringify(elsewhere)).not.toMatch(/wrong key|ann@|t0ken/);

  receiver.answerWith(() => ({ status: 200, body: 'ok' }));
  await acme.retry(id, messageId).then(dispatch);
  const timed = { at: expect.any(Date), durationMs: expect.any(Number) };
  expect(await newest(scene)).toEqual({
    id: messageId,
    type: 'invoice.paid',
    state: 'delivered',
    createdAt: expect.any(Date),
    deliveredAt: expect.any(Date),
    body: String(requests[0]?.body),
    attempts: [
      { ...timed, status: 401, reason: 'status', error: 'the server responded 401.', response: 'wrong key [masked]' },
      { ...timed, status: 200, response: 'ok' },
    ],
  });
});

it('resend() repeats a delivered message, and the log keeps 20 attempts and by default no response', async () => {
  const scene = await endpointResponding(204);
  const { acme, id, receiver, requests, pay, dispatch, query } = scene;
  receiver.answerWith((_, index) => ({ status: 200 + index, body: 'private' }));
  await pay();
  const message = await newest(scene);
  await query("update outbox_event set created_at = created_at - interval '31 days'"); // beyond the dedupe window
  for (let count = 0; count < 21; count += 1) {
    expect([await acme.resend(id, message.id), await acme.resend(id, message.id)]).toEqual([true, false]);
    await dispatch();
  }
  expect(new Set(requests.map(({ headers, body }) => `${headers['webhook-id']} ${body}`)).size).toBe(1);
  expect((await newest(scene)).attempts.at(-1)).toMatchObject({ status: 221 });
  const [{ attempts }] = await query(ATTEMPTS);
  expect(attempts).toHaveLength(20);
  expect(JSON.stringify(attempts)).not.toContain('private');
});

it('resend() of a type that the endpoint no longer receives causes no warning in a call that emits', async () => {
  const scene = await endpointResponding(204);
  const { app, acme, id, pay, logs } = scene;
  await pay();
  const message = await newest(scene);
  await acme.update(id, { types: ['invoice.large'] });
  const outbox = app.get(OutboxService);
  await outbox.transaction(async () => {
    expect(await acme.resend(id, message.id)).toBe(true);
    await outbox.emit(Object.assign(new InvoicePaid(), { invoiceId: 'i-2', customerId: 'acme' }));
  });
  expect(JSON.stringify(logs)).not.toContain('query runner');
});

it.each([
  ['an unknown name', 'address'],
  ['an internal name', 'address'],
  ['a closed port', 'connection'],
  ['a failed handshake', 'tls'],
  ['no response', 'timeout'],
  ['a reset', 'incomplete'],
  ['status 429', 'status'],
])('%s is logged once, with the reason "%s" and nothing internal', async (kind, reason) => {
  const lookup: LookupFunction = (name, _options, done) =>
    name === 'internal.test' ? done(null, [{ address: '127.0.0.2', family: 4 }]) : done(new Error('ENOTFOUND'), []);
  const http = { lookup, ssrfGuard: { allow: ['127.0.0.1'] }, timeoutMs: kind === 'no response' ? 200 : 15_000 };
  const destination = { backoff: () => 3_600_000, pauseBaseMs: 60_000, pauseCapMs: 60_000 };
  const { acme, id, receiver, pay, query } = await endpointResponding(429, { http, destination });
  const moveTo = (url: string) => query(`update outbox_webhook_endpoint set url = '${url}'`);
  if (kind === 'an unknown name') await moveTo('http://unknown.test/');
  if (kind === 'an internal name') await moveTo('http://internal.test/');
  if (kind === 'a closed port') await receiver.close();
  if (kind === 'a failed handshake') await moveTo(receiver.url.replace('http', 'https'));
  if (kind === 'no response') receiver.answerWith(() => 'hang');
  if (kind === 'a reset') receiver.answerWith(() => 'reset');
  await pay();
  const { deliveries } = await acme.deliveries(id);
  expect(deliveries).toMatchObject([{ reason, failures: [{ reason, durationMs: expect.any(Number) }] }]);
  expect(JSON.stringify(deliveries)).not.toMatch(/127\.0|ssrfGuard|ssl|ENOTFOUND|\.test/i);

  // As before the migration, or after an attempt by an earlier release.
  await query('delete from outbox_webhook_attempt');
  expect((await acme.deliveries(id)).deliveries).toMatchObject([{ reason }]);
});

it('the log is filtered by state, type and time', async () => {
  const { acme, id, receiver, requests, pay, emit, dispatch, recover } = await endpointResponding(500, SLOW_RETRIES);
  await pay();
  recover();
  const since = new Date();
  await pay('large');
  const release = gate();
  receiver.answerWith(() => release.opened.then(() => ({ status: 204 })));
  const dispatching = emit().then(dispatch);
  await eventually(() => expect(requests).toHaveLength(4));

  const found = async (query: Parameters<typeof acme.deliveries>[1]) =>
    (await acme.deliveries(id, query)).deliveries.map(({ type, state }) => `${type} ${state}`).sort();
  expect.soft(await found({ state: 'pending' })).toEqual(['invoice.paid pending']);
  release.open();
  await dispatching;
  expect(await found({ state: 'retrying' })).toEqual(['invoice.paid retrying']);
  expect(await found({ state: 'delivered', type: 'invoice.large' })).toEqual(['invoice.large delivered']);
  expect(await found({ until: since })).toEqual(['invoice.paid retrying']);
  expect(await found({ since })).toHaveLength(3);
  expect(await found({ state: 'failed' })).toEqual([]);
  for (const query of [{ state: 'dead' }, { type: '' }, { type: ['a'] }, { since: 'today' }, { since, until: since }])
    await expect(found(query as never)).rejects.toThrow(InvalidWebhookRequestError);
});

it.each(['plain', 'partitioned'])('a page of a long %s log is read from the index of the migration', async (kind) => {
  const { app, id, query } = await endpointResponding(204);
  if (kind === 'partitioned') await app.get(PartitionService).partition();
  await query(`insert into outbox_event (id, aggregatetype, aggregateid, type, headers, destinations, created_at)
    select gen_random_uuid(), 'invoice', n, 'webhook:invoice.paid', '{"correlation-id":"${id}"}', '{customer-webhooks}',
      now() - n * interval '1 second' from generate_series(1, 40000) n; analyze outbox_event`);
  expect(await app.get(EventLogService).createIndex({ destination: 'customer-webhooks' })).toBe(false);

  const page = { afterTime: null, afterId: null, from: null, parkedIds: null, includeInFlight: false, limit: 51 };
  for (const state of [undefined, 'delivered']) {
    const filter = { destination: 'customer-webhooks', correlationId: id, state };
    const values = SEARCH_EVENTS.values(filter, { ...page, rootEventId: id, hasBackfill: false });
    const { url } = Object(app.get(DataSource).options);
    const plan = await explain(url, searchEventsSql(tableNames, 'log'), values, 'set jit = off');
    expect(plan.buffers, state).toBeLessThan(600);
  }
});

it('erasure and retention delete the attempts of their messages, and no others', async () => {
  const { app, outbox, receiver, pay, query, states } = await endpointResponding(200, {
    keepResponseBytes: 200,
    ...SLOW_RETRIES,
  });
  receiver.answerWith(({ body }) => ({ status: body.includes('retrying') ? 500 : 200, body }));
  for (const invoice of ['retrying', 'erased', 'expired']) await pay(invoice);
  await query("update outbox_event set created_at = now() - interval '2 days'");
  await pay('recent');
  await states();
  const kept = async () =>
    JSON.stringify(await query(ATTEMPTS))
      .match(/retrying|erased|expired|recent/g)
      ?.sort();

  await outbox.erase({ aggregateType: 'invoice', aggregateId: 'erased' });
  expect(await kept()).toEqual(['expired', 'recent', 'retrying']);
  await app.get(RetentionService).enforce({ deliveredForMs: 86_400_000 });
  expect(await kept()).toEqual(['recent', 'retrying']);
});

it('a response that arrives after its message was erased is not kept', async () => {
  const { outbox, receiver, pay, query, states, recover } = await endpointResponding(200, { keepResponseBytes: 200 });
  receiver.answerWith(async ({ body }) => {
    await outbox.erase({ aggregateType: 'invoice', aggregateId: 'erased' });
    return { status: 200, body };
  });
  await pay('erased');
  recover();
  await pay();
  await states();
  expect(await query(ATTEMPTS)).toMatchObject([{ attempts: [{ status: 204 }] }]);
});

it('a write to the log that fails or hangs repeats no request', async () => {
  const { app, pay, retry, query, requests, states, logs } = await endpointResponding(204);
  const locker = app.get(DataSource).createQueryRunner();
  await locker.query('begin; lock table outbox_webhook_attempt');
  await pay();
  await locker.query('drop table outbox_webhook_attempt; commit').finally(() => locker.release());
  await pay();
  await retry();
  expect(await states()).toEqual(['delivered', 'delivered']);
  expect(requests).toHaveLength(2);
  expect(await query('select from outbox_delivery')).toEqual([]);
  expect(logs.filter((line) => line.includes('could not log attempts'))).toHaveLength(1);
});

it.each([
  ['accept', 'application/json', 'Application error'],
  ['Accept', 'application/json', 'expected application/json'],
  ['accept-encoding', 'identity', 'Identity not found'],
  ['accept-language', 'en-US', 'en-US is not supported'],
  ['cache-control', 'no-transform', 'Transform failed'],
  ['prefer', 'return=representation', 'No representation'],
  ['x-requested-with', 'XMLHttpRequest', 'Bad HttpRequest'],
])('the standard header %s: %s masks nothing, but the same value in another header does', (name, value, body) => {
  const keptWith = (requestHeaders: Record<string, string>) =>
    responseText({ durationMs: 1, requestHeaders, responseStart: Buffer.from(body) }, 40);
  expect(keptWith({ [name]: value })).toBe(body);
  expect(keptWith({ [name]: value, [`svix-${name}`]: value })).toContain('[masked]');
});

it.each([
  ['the token alone', 'bad token s3cr/et+key=1', 'bad token [masked]'],
  ['an encoded token', 's3cr%2Fet%2Bkey%3D1 s3cr\\/et+key=1', '[masked] [masked]'],
  ['a token with Unicode escapes', '"s3cr/et\\u002Bkey\\u003d1"', '"[masked]"'],
  ['a token in HTML', '<p>s3cr&#x2F;et&#43;key=1</p>', '<p>[masked]</p>'],
  ['an escaped key that has an escape of its own', 'k\\/%2B&', '[masked]'],
  ['a decoded password', 'ann:pa55 or pa55', '[masked] or [masked]'],
  ['a token at the limit', `${'.'.repeat(36)}s3cr/et+key=1`, `${'.'.repeat(36)}[mas`],
  ['a token that breaks off', 'got s3cr/et+k', 'got [masked]'],
  ['NUL and public headers', 'a\0b application/json', 'ab application/json'],
  ['a character at the limit', '€'.repeat(20), '€'.repeat(13)],
])('a kept response handles %s', (_, body, expected) => {
  const requestHeaders = {
    authorization: `Basic ${btoa('ann:pa55')}`,
    'x-key': 'Bearer s3cr/et+key=1',
    'x-other': 'k/%2B&',
    'content-type': 'application/json',
  };
  expect(responseText({ durationMs: 1, requestHeaders, responseStart: Buffer.from(body) }, 40)).toBe(expected);
});
