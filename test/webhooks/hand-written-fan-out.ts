// Customer webhooks as an application writes them without the webhooks subpath.
import { Injectable, Module } from '@nestjs/common';
import { IsObject, IsString } from 'class-validator';
import {
  AggregateId,
  createEvent,
  NonRetryableError,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  type OutgoingEvent,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';

@OutboxEvent('invoice.paid', { aggregate: 'invoice' })
export class InvoicePaid {
  @AggregateId() @IsString() invoiceId!: string;
  @IsString() customerId!: string;
}

@OutboxEvent('webhook.due', { aggregate: 'endpoint' })
export class WebhookDue {
  @AggregateId() @IsString() endpointId!: string;
  @IsObject() body!: object;
}

@Injectable()
export class WebhookFanOut {
  constructor(
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  @OnOutboxEvent('webhook-fan-out', InvoicePaid)
  async onInvoicePaid({ invoiceId, customerId }: InvoicePaid): Promise<void> {
    const endpoints: { id: string }[] = await this.dataSource.query(
      'select id from webhook_endpoint where customer_id = $1',
      [customerId],
    );
    const body = { type: 'invoice.paid', data: { invoiceId } };
    await this.outbox.emit(endpoints.map(({ id }) => createEvent(WebhookDue, { endpointId: id, body })));
  }
}

function webhookTransport(dataSource: DataSource): HttpTransport {
  const find = async ({ envelope }: OutgoingEvent): Promise<{ url: string; secret: string }> => {
    const [found] = await dataSource.query('select url, secret from webhook_endpoint where id = $1', [
      envelope.aggregateId,
    ]);
    if (found === undefined) throw new NonRetryableError('The endpoint was deleted.');
    return found;
  };
  return new HttpTransport({
    url: async (event) => (await find(event)).url,
    secret: async (event) => (await find(event)).secret,
    endpoint: ({ envelope }) => envelope.aggregateId,
    encode: ({ envelope }) => ({
      body: JSON.stringify((envelope.payload as WebhookDue).body),
      contentType: 'application/json',
    }),
    ssrfGuard: { allow: process.env.INTERNAL_WEBHOOK_HOSTS?.match(/[^, ]+/g) ?? [] },
  });
}

@Module({
  imports: [
    OutboxModule.forRootAsync({
      inject: [DataSource],
      useFactory: (dataSource: DataSource) => ({
        listeners: { transport: new InProcessTransport() },
        destinations: { webhooks: { transport: webhookTransport(dataSource), maxOutageMs: 3 * 86_400_000 } },
        routes: [{ events: [WebhookDue], to: ['webhooks'] }],
      }),
    }),
  ],
  providers: [WebhookFanOut],
})
export class WebhooksModule {}
