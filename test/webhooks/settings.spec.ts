import { randomUUID } from 'node:crypto';
import { OutboxHealthService, OutboxService } from 'nestjs-transactional-outbox';
import { InvalidWebhookRequestError } from 'nestjs-transactional-outbox/webhooks';
import { expect, it } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { KEY, newKey, useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();
const ssrfGuard = { allow: ['127.0.0.1'] };
const HOOK = 'https://127.0.0.1/hook';

it('headers are sealed and sent, and new ones get the retrying messages at once', async () => {
  const { url, requests } = await startReceiver(({ headers }) => ({
    status: headers['x-key'] === 'right' ? 204 : 401,
  }));
  const { acme, pay, dispatch, query } = await start({ destination: { backoff: () => 3_600_000 } });
  const created = await acme.create({ url, description: 'Billing', headers: { 'X-Key': ' wrong-key\n' } });
  expect(created).toMatchObject({ description: 'Billing', headerNames: ['x-key'] });
  expect(JSON.stringify([created, await query('table outbox_webhook_endpoint')])).not.toContain('wrong-key');
  await pay();
  await acme.update(created.id, { headers: { 'x-key': 'wrong-key' } }).then(dispatch);
  await acme.update(created.id, { headers: { 'x-key': 'right' } }).then(dispatch);
  expect(await acme.update(created.id, { description: null })).not.toHaveProperty('description');
  await pay();
  expect(await acme.update(created.id, { headers: null })).not.toHaveProperty('headerNames');
  await pay();
  expect(requests.map(({ headers }) => headers['x-key'])).toEqual(['wrong-key', 'right', 'right', undefined]);
});

it('headers cannot replace ours or add a line, and no error quotes a value', async () => {
  const { acme } = await start({ http: { ssrfGuard, headers: { 'X-Ours': 'ours' } } });
  const reserved = ['Webhook-Signature', 'Host', 'content-length', 'User-Agent', 'Proxy-Authorization', 'x-ours'];
  for (const headers of [
    ...reserved.map((name) => ({ [name]: 's3cret' })),
    { a: 's3cret\r\nb: c' },
    { 'a: s3cret': 'b' },
    { a: 's3cret', A: 's3cret' },
    { a: 's3cret\u010a' },
    { a: 's3cret'.repeat(2000) },
    { a: 1 },
    [['a', 's3cret']],
  ]) {
    const error = await acme.create({ url: HOOK, headers: headers as never }).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(InvalidWebhookRequestError);
    expect(error.message).not.toContain('s3cret');
  }
});

it("the application's headers function wins over an endpoint's header", async () => {
  const { url, requests } = await startReceiver();
  const { acme, pay } = await start({ http: { ssrfGuard, headers: () => ({ 'X-Ours': 'ours' }) } });
  await acme.create({ url, headers: { 'x-ours': 'theirs' } });
  await pay();
  expect(requests).toMatchObject([{ headers: { 'x-ours': 'ours' } }]);
});

it('unreadable headers hold the messages and degrade health, until reseal() has sealed them again', async () => {
  const { url, requests } = await startReceiver();
  const key = newKey();
  const { app, acme, endpoints, pay, retry } = await start({ keys: [key] });
  const { id } = await acme.create({ url });
  await (await start({ keys: [KEY, key] })).acme.update(id, { headers: { 'x-key': 'value' } });
  await pay();
  expect(requests).toEqual([]);
  expect((await acme.deliveries(id)).deliveries).toMatchObject([{ reason: 'sender' }]);
  expect.soft(await app.get(OutboxHealthService).check()).toMatchObject({ status: 'degraded' });
  expect(await endpoints.reseal()).toEqual({ unreadable: [id] });

  await (await start({ keys: [key, KEY] })).endpoints.reseal();
  await retry();
  expect(requests).toMatchObject([{ headers: { 'x-key': 'value' } }]);
});

it('concurrent calls do not exceed the limit of a tenant', async () => {
  const { acme, endpoints } = await start({ maxEndpointsPerTenant: 2 });
  await Promise.allSettled(Array.from({ length: 8 }, () => acme.create({ url: HOOK })));
  expect(await acme.list()).toHaveLength(2);
  await expect(acme.create({ url: HOOK })).rejects.toThrow('limit of 2');
  expect(await endpoints.of('other').create({ url: HOOK })).toMatchObject({ tenant: 'other' });
});

it('a text that is probably not one URL is refused with the cause', async () => {
  const { acme } = await start();
  for (const [url, cause] of [
    [`${HOOK}\n${HOOK}2`, 'line break'],
    [`${HOOK}\r\n2`, 'line break'],
    [`${HOOK} ${HOOK}2`, 'second URL'],
    [`${HOOK}/ ${HOOK}2`, 'second URL'],
    [`${HOOK}?a=1,${HOOK}`, 'second URL'],
    [HOOK + HOOK, 'second URL'],
    [`${HOOK}/${HOOK}/`, 'second URL'],
    [`${HOOK}\tproduction`, 'tab'],
    [`${HOOK}\u200b`, 'invisible'],
    [`${HOOK} (production)`, 'other text'],
    [`${HOOK}",`, 'ends with ,'],
    [`<${HOOK}>`, 'must be valid'],
  ] as const) {
    await expect(acme.create({ url }), url).rejects.toThrow(cause);
  }
});

it('a URL that carries another URL or a space is accepted', async () => {
  const { acme } = await start();
  for (const rest of [
    `/${HOOK}2`,
    `?next=${HOOK}`,
    `?to=${HOOK},${HOOK}`,
    '?team=My Team',
    '?ids=1,2,',
    '?text=Paid (prod)',
    '/My Job/build',
    '/a,b;c',
  ]) {
    expect((await acme.create({ url: HOOK + rest })).url).toBe(HOOK + rest.replace(' ', '%20'));
  }
});

it('update() accepts the stored URL, even if create() would refuse it today', async () => {
  const { acme, query } = await start();
  const { id } = await acme.create({ url: HOOK });
  await query("update outbox_webhook_endpoint set url = url || ';'");
  expect(await acme.update(id, { url: `${HOOK};`, description: 'Billing' })).toHaveProperty('description');
});

it('a new URL is committed although a concurrent call of the same transaction fails', async () => {
  const { app, acme } = await start();
  const { id } = await acme.create({ url: HOOK });
  const url = `${HOOK}/new`;
  const changeBoth = () => Promise.allSettled([acme.delete(randomUUID()), acme.update(id, { url })]);
  const results = await app.get(OutboxService).transaction(changeBoth);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  expect(await acme.get(id)).toMatchObject({ url });
});

it('a refused URL does not roll back concurrent calls of the same transaction', async () => {
  const { app, acme } = await start();
  const { id } = await acme.create({ url: HOOK });
  const updates = () => [id, randomUUID()].map((one) => acme.update(one, { url: 'no URL' }));
  const changeAll = () => Promise.allSettled([...updates(), acme.create({ url: HOOK })]);
  const refused = { reason: expect.any(InvalidWebhookRequestError) };
  expect(await app.get(OutboxService).transaction(changeAll)).toMatchObject([
    refused,
    refused,
    { status: 'fulfilled' },
  ]);
  expect(await acme.list()).toHaveLength(2);
});
