import type { LookupFunction } from 'node:net';
import { ConfigurationError } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import {
  InvalidWebhookRequestError,
  WebhookNotFoundError,
  webhookMigrations,
} from 'nestjs-transactional-outbox/webhooks';
import { Webhook } from 'standardwebhooks';
import { Webhook as SvixWebhook } from 'svix';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { createTestDatabase } from '../support/database.js';
import type { RecordedRequest } from '../support/recording-server.js';
import { KEY, Notices, newKey, useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();
const OF_A_MESSAGE = ['retry', 'resend', 'delivery'] as const;
const verify = (secret: string, request?: RecordedRequest, Verifier: typeof Webhook | typeof SvixWebhook = Webhook) =>
  new Verifier(secret).verify(request?.body ?? '', Object(request?.headers));

it("an event goes to its tenant's subscribed endpoints, and standardwebhooks and svix verify it", async () => {
  const { url, requests } = await startReceiver();
  const { acme, endpoints, pay } = await start();
  const { secret } = await acme.create({ url: `${url}/all` });
  const large = await acme.create({ url: `${url}/large`, types: ['invoice.large'] });
  await endpoints.of('other').create({ url: `${url}/other` });

  await pay();
  expect(requests.map((one) => one.url)).toEqual(['/all']);
  const body = { type: 'invoice.paid', timestamp: expect.any(String), data: { invoiceId: '1', to: 'ann@example.com' } };
  expect(verify(secret, requests[0])).toEqual(body);
  expect(() => verify(secret, requests[0], SvixWebhook)).not.toThrow();
  expect(() => verify(large.secret, requests[0], SvixWebhook)).toThrow('signature');

  await pay('large');
  await acme.update(large.id, { url: `${url}/moved`, types: null });
  await pay();
  expect(requests.map((one) => one.url).filter((path) => path !== '/all')).toEqual(['/large', '/moved']);
});

it('no operation reaches the endpoint or the delivery of another tenant', async () => {
  const { url } = await startReceiver();
  const { acme, endpoints } = await start();
  const { secret: _, ...endpoint } = await acme.create({ url });
  const message = await acme.sendTest(endpoint.id);
  const other = endpoints.of(7);
  for (const id of [endpoint.id, 'no uuid', undefined as never]) {
    for (const name of [
      'get',
      'update',
      'delete',
      'rotateSecret',
      'disable',
      'enable',
      'sendTest',
      'deliveries',
    ] as const) {
      await expect(other[name](id, {}), name).rejects.toThrow(WebhookNotFoundError);
    }
    for (const name of OF_A_MESSAGE) await expect(other[name](id, message.id)).rejects.toThrow(WebhookNotFoundError);
  }
  expect(await other.list()).toEqual([]);
  const own = await other.create({ url });
  for (const name of OF_A_MESSAGE) await expect(other[name](own.id, message.id)).rejects.toThrow(WebhookNotFoundError);
  expect(await acme.list()).toEqual([endpoint]);
  for (const tenant of [undefined, null, '', {}])
    expect(() => endpoints.of(tenant as never)).toThrow(ConfigurationError);
});

it('create() and update() reject bad input and change nothing', async () => {
  const { acme } = await start({ allowHttp: false });
  const url = 'https://127.0.0.1/hook';
  const { id } = await acme.create({ url: ` ${url}\n` });
  for (const fields of [
    { url: 'http://127.0.0.1/' },
    { url: 'example.com' },
    { url: 'https://127.0.0.2/' },
    { url: 'https://a:b@127.0.0.1/' },
    { url: null },
    { url, types: [] },
    { url, types: ['invoice.payed'] },
    { url, types: 'invoice.paid' },
    { url, type: ['invoice.paid'] },
    { url, secret: 'short' },
    undefined,
  ]) {
    await expect(acme.create(fields as never)).rejects.toThrow(InvalidWebhookRequestError);
    await expect(acme.update(id, fields as never)).rejects.toThrow(InvalidWebhookRequestError);
  }
  expect(await acme.list()).toEqual([{ id, tenant: 'acme', url, createdAt: expect.any(Date) }]);
});

it('a host name that resolves to a forbidden address is refused at registration and when it is used', async () => {
  const receiver = await startReceiver();
  let address = '127.0.0.2';
  const lookup: LookupFunction = (_name, _options, done) => done(null, [{ address, family: 4 }]);
  const { acme, pay } = await start({ http: { lookup, ssrfGuard: { allow: [address] } } });
  const url = receiver.url.replace('127.0.0.1', 'customer.test');
  const { id } = await acme.create({ url });

  address = '127.0.0.1';
  await expect(acme.create({ url })).rejects.toThrow('public address');
  await pay();
  expect(receiver.requests).toEqual([]);
  expect((await acme.deliveries(id)).deliveries).toMatchObject([
    { state: 'retrying', error: expect.stringContaining('not public') },
  ]);
});

it('earlier secrets sign until their overlap ends, and no secret is stored in clear', async () => {
  const { url, requests } = await startReceiver();
  const { acme, pay, query } = await start();
  const imported = `whsec_${newKey()}`;
  const { id } = await acme.create({ url, secret: imported });
  const rotated = await Promise.all([acme.rotateSecret(id), acme.rotateSecret(id)]);
  await pay();
  for (const { secret } of [{ secret: imported }, ...rotated]) {
    expect(verify(secret, requests[0])).toBeDefined();
    expect(JSON.stringify(await query('select * from outbox_webhook_endpoint'))).not.toContain(secret.slice(6));
  }

  const { secret } = await acme.rotateSecret(id, { overlapMs: 1 });
  await pay();
  expect(verify(secret, requests[1])).toBeDefined();
  expect(() => verify(imported, requests[1])).toThrow('signature');
});

it('a missing key spends no attempt and does not count against the endpoint, and reseal() retires a key', async () => {
  const { url, requests } = await startReceiver();
  const key = newKey();
  const { acme, endpoints, pay, retry, logs, query } = await start({ keys: [key] });
  const { id, secret } = await (await start()).acme.create({ url });
  await pay();
  expect(logs.join()).toContain('opens its secret');
  expect(await query('select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
  expect((await acme.get(id)).failingSince).toBeUndefined();
  expect(await endpoints.reseal()).toEqual({ unreadable: [id] });

  expect(await (await start({ keys: [key, KEY] })).endpoints.reseal()).toEqual({ unreadable: [] });
  await retry();
  expect(verify(secret, requests[0])).toBeDefined();
});

it('a process without a dispatcher queues webhooks even if listeners.classes omits the webhook listeners', async () => {
  const { url, requests } = await startReceiver();
  const listeners = { transport: new InProcessTransport(), classes: [Notices] };
  const api = await start({}, { listeners, dispatcher: { enabled: false } });
  await api.acme.create({ url });
  await api.emit();
  await (await start()).dispatch();
  expect(requests).toHaveLength(1);
});

it.each([
  [{ keys: [] }, '"keys"'],
  [{ keys: [undefined] }, '"keys"'],
  [{ keys: ['secret'] }, '"keys"'],
  [Object({ allowHTTP: true }), '"allowHTTP"'],
  [{ keepResponseBytes: 10_000 }, '0 to 8192'],
  [{ expireFailedAfterMs: 30 }, '1000 or more'],
  [{ events: [] }, '"events"'],
  [{ migrate: undefined }, 'webhookMigrations()'],
])('startup fails with the options %o', async (options, message) => {
  await expect(start(options)).rejects.toThrow(message);
});

it('the migrations create the tables, and reverting them drops the tables', async () => {
  const database = await createTestDatabase();
  const source = await new DataSource({
    type: 'postgres',
    url: database.url,
    migrations: webhookMigrations(),
  }).initialize();
  onTestFinished(() => source.destroy().then(() => database.drop()));
  await source.runMigrations();
  expect(await source.query('select * from outbox_webhook_endpoint')).toEqual([]);
  await source.undoLastMigration();
  await source.undoLastMigration();
  await expect(source.query('select * from outbox_webhook_attempt')).rejects.toThrow('does not exist');
  await source.undoLastMigration();
  await expect(source.query('select * from outbox_webhook_endpoint')).rejects.toThrow('does not exist');
});

it('startup fails if no key opens the stored secrets, and its advice for a lost key loses no message', async () => {
  const { url, requests } = await startReceiver();
  const before = await start();
  const { id } = await before.acme.create({ url });
  const keys = [newKey()];
  await expect(start({ keys })).rejects.toThrow("set secrets = '[]'");

  await before.query("update outbox_webhook_endpoint set secrets = '[]'");
  const { acme, pay, retry } = await start({ keys });
  await pay();
  const { secret } = await acme.rotateSecret(id);
  await retry();
  expect(verify(secret, requests[0])).toBeDefined();
});

it('the advice for a lost key keeps the secrets that another key opens', async () => {
  const { url, requests } = await startReceiver();
  const { secret } = await (await start()).acme.create({ url });
  const { endpoints, query } = await start({ keys: [newKey(), KEY] });
  for (let tenant = 0; tenant < 101; tenant += 1) await endpoints.of(`tenant-${tenant}`).create({ url });

  const message = await start().then(String, String);
  await query(/run "(update .*)" and/.exec(message)?.[1] ?? message);
  expect(await query("select from outbox_webhook_endpoint where secrets <> '[]'")).toHaveLength(1);
  await (await start()).pay();
  expect(verify(secret, requests[0])).toBeDefined();
});

it('a misspelled destination setting, or a second destination of the same name, fails startup', async () => {
  await expect(start({ destination: Object({ maxAttempt: 3 }) })).rejects.toThrow('Did you mean "maxAttempts"?');
  const destinations = { 'customer-webhooks': { transport: new InProcessTransport() } };
  await expect(start({}, { destinations })).rejects.toThrow('defined twice');
});
