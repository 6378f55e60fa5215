import type { Type } from '@nestjs/common';
import { createEvent, OutboxService, ReplayService } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain } from 'nestjs-transactional-outbox/testing';
import { webhook, webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { useApplications } from '../core/listeners/listener-app.js';
import { blockOf, loadExample } from '../docs/load-example.js';
import { OrderStep, step as orderStep } from '../support/outbox-app.js';
import { KEY, useWebhookApps } from './webhook-app.js';

const { start } = useApplications();

it("the guide's example starts, routes its event and refuses an internal URL", async () => {
  vi.stubEnv('WEBHOOK_KEY', KEY);
  onTestFinished(() => void vi.unstubAllEnvs());
  const example = await loadExample<Record<'CustomerWebhooksModule' | 'CustomerWebhooks' | 'InvoicePaid', Type>>(
    'guides/sending-webhooks.md',
    'Setup',
  );
  await (await start({})).get(DataSource).query(webhookSchemaSql());
  const app = await start({
    imports: [example.CustomerWebhooksModule],
    outbox: { listeners: { transport: new InProcessTransport() } },
  });

  await expect(app.get(example.CustomerWebhooks).register('acme', 'https://127.0.0.1/')).rejects.toThrow('public');
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(createEvent(example.InvoicePaid, { invoiceId: '7', customerId: 'acme' })));
  expect(await drain(app)).toMatchObject({ delivered: 1, left: [] });
});

describe('an event that has reached no endpoint', () => {
  const startApp = useWebhookApps();
  const step = (language: string) =>
    blockOf('guides/sending-webhooks.md', 'An event has reached no endpoint', language).replace('2027', '2020');

  it.each([false, true])("is sent by the guide's steps, which repeat no other, with batch: %s", async (batch) => {
    const { app, acme, pay, dispatch, query } = await startApp({ batch });
    const { url, requests } = await startReceiver(() => ({ status: 204 }));
    const [, , ...words] = step('sh').match(/'.*?'|\S+/g) ?? [];
    const env = { DATABASE_URL: Reflect.get(app.get(DataSource).options, 'url') };
    const replay = () => outboxHere(words, { env, answers: true }).then(dispatch);
    await pay('missed');
    await acme.create({ url });
    await pay('sent');
    await replay();
    expect(requests).toHaveLength(1);

    for (const _ of ['first', 'repeated']) await query(step('sql')).then(replay);
    expect(requests.map(({ body }) => JSON.parse(String(body)).data.invoiceId)).toEqual(['sent', 'missed']);
  });

  it.each([false, true])('is also sent after a later event with a sequence, with batch: %s', async (batch) => {
    const events = [webhook('order.step', OrderStep, (event) => ({ tenant: 'acme', data: event.step }))];
    const { app, acme, outbox, dispatch, query } = await startApp({ batch, events });
    const { url, requests } = await startReceiver(() => ({ status: 204 }));
    const emit = (number: number) => outbox.transaction(() => outbox.emit(orderStep('a', number))).then(dispatch);
    await emit(1);
    await acme.create({ url });
    await emit(2);
    await query(step('sql'));
    await app.get(ReplayService).replay({ destination: 'customer-webhooks-fan-out' }, { by: 'ada', reason: 'missed' });
    await dispatch();
    expect(requests.map(({ body }) => JSON.parse(String(body)).data)).toEqual([2, 1]);
  });
});
