import { Controller, Post } from '@nestjs/common';
import {
  DestinationService,
  EventLogService,
  eventSchema,
  Inbox,
  InboxEnvelope,
  InboxTransaction,
  OnOutboxEvent,
  OutboxEvent,
  OutboxHealthService,
  ParkedMessageService,
  type ReceivedEvent,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import {
  WebhookEndpointFailing,
  WebhookEndpointRecovered,
  WebhookEndpoints,
  WebhooksModule,
  webhook,
} from 'nestjs-transactional-outbox/webhooks';
import { Webhook } from 'standardwebhooks';
import { EntityManager } from 'typeorm';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { eventually } from '../../support/eventually.js';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';
import { CHANGE, type ReleasedDatabase, sent, useUpgraded } from '../released-files.js';

/** The writer's dispatcher lacked the second key. */
const KEYS = [1, 3].map((byte) => Buffer.alloc(32, byte).toString('base64'));
const SECRET = `whsec_${Buffer.alloc(32, 2).toString('base64')}`;

@OutboxEvent('invoice.paid', { aggregate: 'invoice', aggregateId: 'id' })
class InvoicePaid {
  constructor(
    readonly id: string,
    readonly tenant: string,
  ) {}
}

const amount = z.object({ cents: z.number().transform((euros) => euros * 100), at: z.date() });

@OutboxEvent('refund.issued', { aggregate: 'refund', aggregateId: 'id', parsed: true })
class Refunded extends eventSchema(amount) {
  id: string;
}

class Listeners {
  readonly refunds: Refunded[] = [];
  readonly notices: string[] = [];

  @OnOutboxEvent('refunds', Refunded)
  async onRefunded(event: Refunded) {
    this.refunds.push(event);
  }

  @OnOutboxEvent('notices', WebhookEndpointFailing, WebhookEndpointRecovered)
  async onNotice(event: WebhookEndpointFailing | WebhookEndpointRecovered) {
    this.notices.push(`${event.tenant} ${event instanceof WebhookEndpointFailing ? 'failing' : 'recovered'}`);
  }
}

@Controller()
class Partner {
  readonly calls: object[] = [];

  @Post('partner')
  @Inbox('partner', { source: standardWebhooksSource({ secret: SECRET }) })
  async receive(@InboxEnvelope() { payload }: ReceivedEvent, @InboxTransaction() manager: EntityManager) {
    const [{ tenant }] = await manager.query(`select current_setting('app.tenant', true) as tenant`);
    this.calls.push({ payload, tenant });
  }
}

/** Tests the data of 690a90cd/write-database.mjs. */
export function testWebhookSchema2Data(released: ReleasedDatabase): void {
  let app: OutboxQueue;
  let mails: MemoryTransport;
  let reports: MemoryTransport;
  let receiver: RecordingServer;
  const start = useUpgraded(released);
  beforeEach(async () => {
    [mails, reports] = [new MemoryTransport(), new MemoryTransport()];
    receiver = await startRecordingServer();
    const outbox = {
      destinations: { mails: { transport: mails }, reports: { transport: reports } },
      routes: [{ events: [OrderNoted], to: ['mails', 'reports'] }],
      listeners: { transport: new InProcessTransport() },
    };
    const webhooks = WebhooksModule.forRoot({
      keys: KEYS,
      events: [webhook('invoice.paid', InvoicePaid, ({ id, tenant }) => ({ tenant, data: { id } }))],
      migrate: 'auto',
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
    });
    const handlers = { module: class Receiving {}, providers: [Listeners], controllers: [Partner] };
    app = await start(outbox, [webhooks, handlers]);
    // The stored URLs have the port of the writer's receiver.
    await app.database.query(`update outbox_webhook_endpoint set url = $1 || '/' || tenant`, [receiver.url]);
  });
  afterEach(async () => {
    await app.close();
    await receiver.close();
  });

  async function customer(tenant: string) {
    const endpoints = app.module.get(WebhookEndpoints).of(tenant);
    const [endpoint] = await endpoints.list();
    const id = String(endpoint?.id);
    const { deliveries } = await endpoints.deliveries(id);
    return { endpoints, endpoint, id, deliveries, messageId: String(deliveries[0]?.id) };
  }

  const requestsOf = (tenant: string) => receiver.requests.filter(({ url }) => url === `/${tenant}`);

  /** Verifies the signatures. */
  const expectInvoices = (tenant: string, ...ids: string[]) =>
    eventually(async () => {
      await app.dispatcher.drain();
      const messages = requestsOf(tenant).map(({ body, headers }) =>
        new Webhook(SECRET).verify(body, headers as Record<string, string>),
      );
      expect(messages).toMatchObject(ids.map((id) => ({ data: { id } })));
    });

  it('an endpoint keeps its description and sends its header, and a message keeps its attempts and gets more', async () => {
    const { endpoints, endpoint, id, messageId } = await customer('logged');
    expect(endpoint).toMatchObject({ description: 'Größe 😀', headerNames: ['x-api-key'] });

    await endpoints.resend(id, messageId);
    await expectInvoices('logged', 'invoice-logged');
    expect(requestsOf('logged')).toMatchObject([{ headers: { 'x-api-key': 'key-of-the-customer' } }]);
    expect((await endpoints.delivery(id, messageId)).attempts).toMatchObject([
      { status: 401, reason: 'status', response: 'Größe 😀 [masked]', durationMs: expect.any(Number) },
      { status: 204 },
      { status: 204 },
    ]);
  });

  it('erasure deletes a stored response with its message', async () => {
    const { messageId } = await customer('logged');
    const attempts = () => app.database.query('select from outbox_webhook_attempt where message_id = $1', [messageId]);
    expect(await attempts()).toHaveLength(1);
    await app.outbox.erase({ aggregateType: 'invoice', aggregateId: 'invoice-logged', ...CHANGE });
    expect(await attempts()).toEqual([]);
  });

  it('queued notices arrive, and an endpoint that was reported as failing is reported as recovered', async () => {
    const { notices } = app.module.get(Listeners);
    await app.module.get(DestinationService).resume('notices', CHANGE);
    await app.dispatcher.drain();
    expect(notices.toSorted()).toEqual(['mended failing', 'mended recovered', 'reported failing']);

    const { endpoints, id, messageId } = await customer('reported');
    await endpoints.retry(id, messageId);
    await eventually(async () => {
      await app.dispatcher.drain();
      expect(notices.slice(3)).toEqual(['reported recovered']);
    });
  });

  it('a message that the customer requested is sent with its id, even if its type was removed', async () => {
    for (const tenant of ['resent', 'unsubscribed']) {
      const { messageId } = await customer(tenant);
      await expectInvoices(tenant, `invoice-${tenant}`);
      expect(requestsOf(tenant)).toMatchObject([{ headers: { 'webhook-id': messageId } }]);
    }
  });

  it('a queued enable() sends the messages from `since` on, and discards the skipped ones', async () => {
    await expectInvoices('skipping', 'invoice-not-skipped');
    expect((await customer('skipping')).deliveries).toMatchObject([{ state: 'delivered' }, { state: 'discarded' }]);
  });

  it('an endpoint does not get a queued event from before its creation', async () => {
    await app.emit(new InvoicePaid('invoice-new', 'late'));
    await expectInvoices('late', 'invoice-new');
    expect((await customer('late')).deliveries).toHaveLength(1);
  });

  it('a fault of the sender degrades health until its message is sent', async () => {
    const health = async () => {
      const { destinations } = await app.module.get(OutboxHealthService).check();
      return JSON.stringify(destinations.find(({ destination }) => destination === 'customer-webhooks'));
    };
    expect(await health()).toContain('a fault of the sender');

    // As if the wait had ended.
    await app.database.query('update outbox_destination_receiver set resume_at = least(resume_at, now())');
    await app.makeDue();
    await expectInvoices('sealed', 'invoice-sealed');
    expect(await health()).not.toContain('a fault of the sender');
  });

  it('erasure finds a caused event by its origin after its causes are gone, and counts an untraced one', async () => {
    // As retention would.
    await app.database.query(`delete from outbox_event where aggregateid in ('cause', 'caused')`);
    const request = { aggregateType: 'user', aggregateId: 'cause', includeCaused: true, ...CHANGE };
    expect(await app.outbox.erase(request)).toMatchObject({ untraced: 1 });

    await app.module.get(DestinationService).resume('mails', CHANGE);
    await app.dispatcher.drain();
    expect(sent(mails)).toEqual(['untraced -']);
  });

  it('a caused event is sent with its cause, and without its origin', async () => {
    await app.module.get(DestinationService).resume('mails', CHANGE);
    await app.dispatcher.drain();
    expect(sent(mails).sort()).toEqual(['caused-twice -', 'untraced -']);
    for (const { envelope } of mails.accepted) {
      expect(Object.keys(envelope.headers).sort()).toEqual(['causation-id', 'correlation-id']);
    }
  });

  it("a schema's output is not transformed again, and keeps its date and the field of its class", async () => {
    await app.dispatcher.drain();
    expect(app.module.get(Listeners).refunds).toEqual([{ id: 'parsed', cents: 1250, at: new Date(0) }]);
  });

  it('a request that was parked after a rollback is redriven with its local settings', async () => {
    await app.module.get(ParkedMessageService).redrive({ consumer: 'partner' });
    const payload = { id: 'uncommitted', note: 'Größe 😀' };
    expect(app.module.get(Partner).calls).toEqual([{ payload, tenant: 'north' }]);
  });

  it('an event whose receiver asked for a delay keeps its history, and is delivered', async () => {
    await app.makeDue();
    await app.dispatcher.drain();
    expect(sent(reports)).toEqual(['retry-after -']);
    const timeline = await app.module.get(EventLogService).timeline(String(reports.accepted[0]?.envelope.id));
    expect(timeline?.steps).toContainEqual(expect.objectContaining({ error: 'responded 502' }));
  });
}
