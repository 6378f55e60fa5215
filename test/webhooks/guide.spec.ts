import type { Type } from '@nestjs/common';
import { createEvent, OutboxService } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain } from 'nestjs-transactional-outbox/testing';
import { webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { useApplications } from '../core/listeners/listener-app.js';
import { loadExample } from '../docs/load-example.js';
import { KEY } from './webhook-app.js';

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
