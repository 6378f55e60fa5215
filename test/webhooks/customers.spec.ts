import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import type { Type } from '@nestjs/common';
import { createEvent, DestinationService, EventLogService } from 'nestjs-transactional-outbox';
import { WebhookEndpointDisabled, WebhookEndpointFailing, WebhooksModule } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { responseText } from '../../libs/outbox/src/webhooks/response-text.js';
import { limitsFor } from '../../libs/outbox/src/webhooks/time-limits.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { loadExample } from '../docs/load-example.js';
import { gate } from '../support/gate.js';
import { KEY, useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();
const LOCAL = { ssrfGuard: { allow: ['127.0.0.1'] } };
const CHANGE = { by: 'ann', reason: 'a test' };

it.each([true, false])(
  'with svixHeaders: %s, a receiver that reads only those headers can verify an imported secret',
  async (svixHeaders) => {
    const key = randomBytes(24);
    const { url } = await startReceiver(({ headers, body }) => {
      const content = `${headers['svix-id']}.${headers['svix-timestamp']}.${body}`;
      const signature = `v1,${createHmac('sha256', key).update(content).digest('base64')}`;
      return { status: String(headers['svix-signature']).split(' ').includes(signature) ? 204 : 400 };
    });
    const { acme, pay } = await start({ http: { ...LOCAL, svixHeaders } });
    const { id } = await acme.create({ url, secret: `whsec_${key.toString('base64')}` });
    await pay();
    expect((await acme.deliveries(id)).deliveries).toMatchObject([{ state: svixHeaders ? 'delivered' : 'retrying' }]);
  },
);

describe("a page of one state reads no other tenant's messages:", () => {
  const OTHERS = 20_000;

  it.each(['failed', 'pending', 'retrying', 'discarded'] as const)('%s', async (state) => {
    const { app, acme, query } = await start();
    await app.get(EventLogService).createIndex({ destination: 'customer-webhooks' });
    const { id } = await acme.create({ url: 'http://127.0.0.1:1/' });
    const store = {
      failed: "outbox_delivery (event_id, destination, payload_bytes, status) select id, 'customer-webhooks', 1, 1",
      pending: "outbox_delivery (event_id, destination, payload_bytes) select id, 'customer-webhooks', 1",
      retrying:
        "outbox_delivery (event_id, destination, payload_bytes, attempts, last_error) select id, 'customer-webhooks', 1, 1, 'x'",
      discarded: `outbox_delivery_archive (id, event_id, destination, attempts, done_at, outcome)
        select nextval('outbox_delivery_id_seq'), id, 'customer-webhooks', 1, now(), 'discarded'`,
    }[state];
    for (const [endpoint, count] of [
      [id, 2],
      [randomUUID(), OTHERS],
    ]) {
      await query(`with messages as (
        insert into outbox_event (id, aggregatetype, aggregateid, type, payload, headers, destinations)
        select gen_random_uuid(), 'invoice', n, 'webhook:invoice.paid', '{}', '{"correlation-id": "${endpoint}"}', '{customer-webhooks}'
        from generate_series(1, ${count}) n returning id) insert into ${store} from messages`);
    }
    await query('analyze');
    const dataSource = app.get(DataSource);
    const log = vi.spyOn(dataSource.logger, 'logQuery');

    expect((await acme.deliveries(id, { state })).deliveries).toMatchObject([{ state }, { state }]);

    const reads = log.mock.calls.filter(([sql]) => /^(with|select)/.test(sql) && /outbox_(event|delivery)/.test(sql));
    log.mockRestore();
    let rows = 0;
    for (const [sql, parameters] of reads) {
      const plan = JSON.stringify(
        await dataSource.query(`explain (analyze, format json) ${sql}`, parameters as unknown[]),
      );
      for (const [, count] of plan.matchAll(/"(?:Actual Rows|Actual Loops|Rows Removed by Filter)":(\d+)/g))
        rows = Math.max(rows, Number(count));
    }
    expect(reads.length).toBeGreaterThan(0);
    expect(rows).toBeLessThan(OTHERS / 10);
  });
});

describe('a pending message says why it waits', () => {
  it('for a host that is down', async () => {
    const { acme, emit, dispatch } = await start({ destination: { pauseBaseMs: 60_000, pauseCapMs: 60_000 } });
    const { id } = await acme.create({ url: 'http://127.0.0.1:1/secret-path' });
    await emit().then(dispatch);
    for (let count = 0; count < 20; count += 1) await emit();
    const test = await acme.sendTest(id);
    await dispatch();

    const { deliveries } = await acme.deliveries(id);
    const waiting = {
      state: 'pending',
      reason: 'connection',
      error: 'waiting until an earlier message succeeds: the server cannot be reached.',
    };
    expect(deliveries).toMatchObject([...Array(21).fill(waiting), { state: 'retrying', reason: 'connection' }]);
    expect(await acme.delivery(id, test.id)).toMatchObject(waiting);
  });

  it("for an operator's pause, without the operator's words", async () => {
    const { app, acme } = await start();
    const { id } = await acme.create({ url: 'http://127.0.0.1:1/' });
    await acme.sendTest(id);
    expect((await acme.deliveries(id)).deliveries).toMatchObject([{ state: 'pending', reason: undefined }]);
    await app.get(DestinationService).pause('customer-webhooks', CHANGE);
    expect((await acme.deliveries(id)).deliveries).toMatchObject([
      { state: 'pending', reason: 'sender', error: 'waiting until the sender resumes its requests.' },
    ]);
  });
});

describe('a notice', () => {
  it('is still delivered after the invoice whose message caused it is erased', async () => {
    const { app, acme, outbox, pay, dispatch, notices } = await start();
    await acme.create({ url: (await startReceiver(() => ({ status: 410 }))).url });
    await app.get(DestinationService).pause('notices', CHANGE);
    await pay('7');

    const erased = await outbox.erase({ aggregateType: 'invoice', aggregateId: '7', includeCaused: true, ...CHANGE });
    await app.get(DestinationService).resume('notices', CHANGE);
    await dispatch();

    expect(erased).toMatchObject({ events: 2 });
    expect(erased).not.toHaveProperty('untraced');
    expect(notices).toHaveLength(1);
  });

  it("is not confused with an application's own event about an endpoint", async () => {
    const { outbox, emit, query } = await start();
    await emit('7');
    await query(`insert into outbox_event (id, aggregatetype, aggregateid, type, payload, headers, destinations)
      select gen_random_uuid(), 'webhook-endpoint', '1', 'webhook.endpoint-called', '{}', json_build_object('causation-id', id), '{}'
      from outbox_event`);
    const erased = await outbox.erase({ aggregateType: 'invoice', aggregateId: '7', includeCaused: true, ...CHANGE });
    expect(erased).toMatchObject({ events: 2 });
  });

  it("that is outdated makes the guide's listener send no mail", async () => {
    vi.stubEnv('WEBHOOK_KEY', KEY);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { CustomerWebhooks } = await loadExample<{ CustomerWebhooks: Type }>('guides/sending-webhooks.md', 'Setup');
    const { acme, endpoints, pay, retry, logs } = await start();
    const receiver = await startReceiver(() => ({ status: 500 }));
    const { id, url } = await acme.create({ url: receiver.url });
    const subject = { endpointId: id, tenant: 'acme', url };
    const mails = async () => {
      logs.length = 0;
      await new CustomerWebhooks(endpoints).notify(
        createEvent(WebhookEndpointFailing, { ...subject, failingSince: '' }),
      );
      await new CustomerWebhooks(endpoints).notify(
        createEvent(WebhookEndpointDisabled, { ...subject, reason: 'gone' }),
      );
      return logs.map((line) => line.trim());
    };

    await pay();
    expect(await mails()).toEqual(['An endpoint of acme is failing']);
    receiver.answerWith(() => ({ status: 204 }));
    await retry();
    expect(await mails()).toEqual([]);
    await acme.disable(id);
    expect(await mails()).toEqual(['An endpoint of acme was disabled']);
    await acme.delete(id);
    expect(await mails()).toEqual([]);
  });
});

describe('http.timeoutMs', () => {
  it.each([
    [{}, undefined, 20_000, 30_000],
    [{}, 3000, 20_000, 30_000],
    [{}, 30_000, 35_000, 40_000],
    [{ leaseMs: 120_000 }, 30_000, 35_000, 120_000],
    [{ leaseMs: 15_000, publishTimeoutMs: undefined }, undefined, 10_000, 15_000],
    [{ leaseMs: 30_000 }, 30_000, 25_000, 30_000],
    [{ publishTimeoutMs: 25_000 }, 30_000, 25_000, 30_000],
    [{ publishTimeoutMs: 60_000 }, undefined, 60_000, 65_000],
  ])(
    'with %j and %s gives an attempt %i ms and a lease of %i ms',
    (destination, timeoutMs, publishTimeoutMs, leaseMs) => {
      expect(limitsFor(destination, timeoutMs)).toEqual({ publishTimeoutMs, leaseMs });
    },
  );

  it('from a factory reaches the dispatcher', async () => {
    const forRoot = vi.spyOn(WebhooksModule, 'forRoot').mockImplementation(({ events, ...options }) =>
      WebhooksModule.forRootAsync({
        events,
        useFactory: () => new Promise((resolve) => setImmediate(resolve, options)),
      }),
    );
    const { acme, emit, dispatch, query, logs } = await start({ http: { ...LOCAL, timeoutMs: 90_000 } }).finally(() =>
      forRoot.mockRestore(),
    );
    const [arrived, respond] = [gate(), gate()];
    const { url } = await startReceiver(() =>
      Promise.resolve(arrived.open())
        .then(() => respond.opened)
        .then(() => ({ status: 204 })),
    );
    await acme.create({ url });
    const sending = emit().then(dispatch);
    await arrived.opened;
    const leases = await query("select from outbox_delivery where lease_until > now() + interval '40 seconds'");
    respond.open();
    await sending;
    expect(leases).toHaveLength(1);
    expect(logs.join()).not.toContain('http.timeoutMs');
  });

  it.each(['publishTimeoutMs', 'leaseMs'])('loses to a lower %s, with one warning', async (limit) => {
    const { pay, logs } = await start({ http: { ...LOCAL, timeoutMs: 30_000 }, destination: { [limit]: 25_000 } });
    await pay().then(() => pay());
    expect(logs.filter((line) => line.includes('http.timeoutMs'))).toEqual([
      expect.stringContaining(`destination.${limit}`),
    ]);
  });
});

it.each([
  ['unknown key sk_live_abcdef0123456789', 'unknown key [masked]'],
  ['unknown key SK_LIVE_ABCDEF0123456789!', 'unknown key [masked]!'],
  ['unknown key sk_live_AbCdEf012345...', 'unknown key [masked]...'],
  ['unknown key ...dEf0123456789', 'unknown key ...[masked]'],
  ['İ key=sk%5Flive%5Fabcdef01&', 'İ key=[masked]&'],
  ['use a Bearer scheme', 'use a Bearer scheme'],
])('the response %j is kept as %j', (response, kept) => {
  const requestHeaders = { authorization: 'Bearer sk_live_AbCdEf0123456789' };
  expect(responseText({ responseStart: Buffer.from(response), requestHeaders, durationMs: 1 }, 200)).toBe(kept);
});

it.each([
  ['the-message-id', 'unknown the-message-id'],
  ['a-key-of-the-customer', 'unknown [masked]'],
])('a response that quotes the header svix-id: %s is kept as %j', (value, kept) => {
  const requestHeaders = { 'webhook-id': 'the-message-id', 'svix-id': value };
  expect(responseText({ responseStart: Buffer.from(`unknown ${value}`), requestHeaders, durationMs: 1 }, 200)).toBe(
    kept,
  );
});
