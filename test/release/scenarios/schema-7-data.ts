import { Controller, Post } from '@nestjs/common';
import {
  EventLogService,
  eventSchema,
  Inbox,
  InboxEnvelope,
  OnOutboxEvent,
  OutboxEvent,
  type ReceivedEvent,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { Webhook } from 'standardwebhooks';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { eventually } from '../../support/eventually.js';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { startRecordingServer } from '../../support/recording-server.js';
import { sent, useUpgraded } from '../released-files.js';

const KEY = Buffer.alloc(32, 1).toString('base64');
const SECRET = `whsec_${Buffer.alloc(32, 2).toString('base64')}`;
/** Later writers add others. */
const TENANTS = ['rotated', 'disabled', 'enabled', 'failing', 'gone'];

@OutboxEvent('invoice.paid', { aggregate: 'invoice', aggregateId: 'id' })
class InvoicePaid {
  id: string;
  tenant: string;
}

const price = z.object({ id: z.string(), cents: z.number().transform((euros) => euros * 100), at: z.coerce.date() });

@OutboxEvent('item.priced', { aggregate: 'item', aggregateId: 'id' })
class Priced extends eventSchema(price) {}

@Controller()
class Handlers {
  readonly prices: Priced[] = [];
  readonly requests: ReceivedEvent[] = [];

  @OnOutboxEvent('prices', Priced)
  async onPriced(event: Priced) {
    this.prices.push(event);
  }

  @Post('provider')
  @Inbox('provider', { source: standardWebhooksSource({ secret: SECRET }), background: true })
  async receive(@InboxEnvelope() event: ReceivedEvent) {
    this.requests.push(event);
  }
}

/** Tests the data of 4a6c54e3/write-database.mjs. */
export function testSchema7Data(release: string): void {
  let app: OutboxQueue;
  let audited: MemoryTransport;
  let receiver: Awaited<ReturnType<typeof startRecordingServer>>;
  const start = useUpgraded({ release, dump: 'database.sql' });
  beforeEach(async () => {
    audited = new MemoryTransport();
    receiver = await startRecordingServer(() => ({ status: 204 }));
    const outbox = {
      destinations: { audited: { transport: audited } },
      routes: [{ events: [OrderNoted], to: ['audited'] }],
      listeners: { transport: new InProcessTransport() },
    };
    const webhooks = WebhooksModule.forRoot({
      keys: [KEY],
      events: [webhook('invoice.paid', InvoicePaid, ({ id, tenant }) => ({ tenant, data: { id } }))],
      migrate: 'auto',
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
    });
    const handlers = { module: class Receiving {}, controllers: [Handlers] };
    app = await start(outbox, [webhooks, handlers]);
    // The stored URLs have the port of the writer's receiver.
    await app.database.query(`update outbox_webhook_endpoint set url = $1 || '/' || tenant`, [receiver.url]);
  });
  afterEach(async () => {
    await app.close();
    await receiver.close();
  });

  const endpointsOf = (tenant: string) => app.module.get(WebhookEndpoints).of(tenant);

  it('a delivered event keeps the history of its failed attempt', async () => {
    const [event] = await app.database.query(`select id from outbox_event where aggregateid = 'recovered'`);
    const timeline = await app.module.get(EventLogService).timeline(String(event?.id));
    expect(timeline?.steps).toContainEqual(expect.objectContaining({ error: 'responded 502' }));
  });

  it('an event that was erased during its call holds its aggregate until the lease ends, and is never sent', async () => {
    await app.database.query(`update outbox_delivery set lease_until = now() + '1 hour' where is_erased`);
    await app.dispatcher.drain();
    expect(sent(audited)).toEqual([]);

    await app.expireLeases();
    await eventually(async () => {
      await app.dispatcher.drain();
      expect(audited.accepted).toMatchObject([{ envelope: { payload: { id: 'erased', step: 2 } } }]);
    });
    expect(await app.database.query(`select from outbox_delivery where destination = 'audited'`)).toEqual([]);
  });

  it("a schema's input is transformed once, and stable content that is stored by reference is resolved", async () => {
    await app.dispatcher.drain();
    const { prices, requests } = app.module.get(Handlers);
    expect(prices).toEqual([{ id: 'priced', cents: 1250, at: new Date(0) }]);
    expect(requests).toMatchObject([{ id: 'large-request', stableContent: 'x'.repeat(16_400) }]);
  });

  it('endpoints keep their types and states', async () => {
    expect(await endpointsOf('rotated').list()).toMatchObject([{ types: ['invoice.paid'] }]);
    expect(await endpointsOf('disabled').list()).toMatchObject([{ disabledReason: 'manual' }]);
    expect(await endpointsOf('gone').list()).toMatchObject([{ disabledReason: 'gone' }]);
    expect(await endpointsOf('failing').list()).toMatchObject([{ failingSince: expect.any(Date) }]);
  });

  it('each unsent message of an enabled endpoint arrives once, signed with the stored secrets', async () => {
    const [disabled] = await endpointsOf('disabled').list();
    await endpointsOf('disabled').enable(String(disabled?.id));
    await app.makeDue();
    const requests = () => receiver.requests.filter(({ url }) => TENANTS.includes(url.slice(1)));
    await eventually(async () => {
      await app.dispatcher.drain();
      expect(requests()).toHaveLength(4);
    });
    const verified = requests().map(({ url, body, headers }) => [
      url,
      new Webhook(SECRET).verify(body, headers as Record<string, string>),
    ]);
    expect(Object.fromEntries(verified)).toMatchObject({
      '/rotated': { data: { id: 'invoice-queued' } },
      '/disabled': { data: { id: 'invoice-disabled', note: 'Größe 😀' } },
      '/enabled': { data: { id: 'invoice-enabled' } },
      '/failing': { data: { id: 'invoice-failing' } },
    });
    const rotated = receiver.requests.find(({ url }) => url === '/rotated');
    expect(String(rotated?.headers['webhook-signature']).split(' ')).toHaveLength(2);
  });
}
