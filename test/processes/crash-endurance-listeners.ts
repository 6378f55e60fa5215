import 'reflect-metadata';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  InboxAttempt,
  InboxEnvelope,
  InboxModule,
  type ListenerAttempt,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import {
  InvalidWebhookRequestError,
  WebhookEndpoints,
  WebhooksModule,
  webhook,
} from 'nestjs-transactional-outbox/webhooks';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { QUICK_HANDLER_RECOVERY } from './quick-recovery.js';

// Runs a listener of each form on DATABASE, and sends the events of the destination `http` to PORT on loopback.
// The listener without a transaction records each call in SERVICE_DATABASE, which stands for another service.
// Customer webhooks go to CUSTOMER_URL.

const { DATABASE, SERVICE_DATABASE, PORT, SECRET = '', CUSTOMER_URL = '' } = process.env;
const service = new pg.Pool({ connectionString: SERVICE_DATABASE }).on('error', () => undefined);
service.on('connect', (client) => client.on('error', () => undefined));

@OutboxEvent('order.step', { aggregate: 'order', ordered: true })
class OrderStep {
  @AggregateId()
  orderId: string;
  step: number;
}

@Injectable()
class Listeners {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('listener', OrderStep)
  async write({ orderId, step }: OrderStep, @InboxEnvelope() { id }: ReceivedEvent): Promise<void> {
    await this.dataSource.query('insert into listener_effects (event_id, order_id, step) values ($1, $2, $3)', [
      id,
      orderId,
      step,
    ]);
  }

  @OnOutboxEvent('service', OrderStep, { transaction: false })
  async call(
    { orderId, step }: OrderStep,
    @InboxEnvelope() { id }: ReceivedEvent,
    @InboxAttempt() { idempotencyKey }: ListenerAttempt,
  ): Promise<void> {
    await service.query(
      'insert into service_calls (event_id, order_id, step, idempotency_key) values ($1, $2, $3, $4)',
      [id, orderId, step, idempotencyKey],
    );
  }

  // A claim makes two calls, so a process that dies in the second leaves a batch that is committed but not finalized.
  @OnOutboxEvent('batch', OrderStep, {
    batch: { groupBy: ({ aggregateId }) => String(/[0-4]$/.test(aggregateId ?? '')) },
  })
  async writeAll(events: OrderStep[], @InboxEnvelope() envelopes: ReceivedEvent[]): Promise<void> {
    await this.dataSource.query(
      'insert into batch_effects (event_id, order_id, step) select * from unnest($1::text[], $2::text[], $3::int[])',
      [envelopes.map(({ id }) => id), events.map(({ orderId }) => orderId), events.map(({ step }) => step)],
    );
  }
}

const http = new HttpTransport({
  url: `http://127.0.0.1:${PORT}/events`,
  source: '/orders',
  secret: SECRET,
  requireInbox: false,
});

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({ migrate: 'auto', retryAfterSeconds: 1 }),
    OutboxModule.forRoot({
      destinations: { http: { transport: http, ...QUICK_HANDLER_RECOVERY } },
      routes: [{ events: [OrderStep], to: ['http'] }],
      listeners: { transport: new InProcessTransport(), ...QUICK_HANDLER_RECOVERY },
      dispatcher: { pollIntervalMs: 200 },
    }),
    WebhooksModule.forRoot({
      keys: [SECRET],
      events: [webhook('order.step', OrderStep, (event) => ({ tenant: 'customer', data: event }))],
      batch: true,
      destination: QUICK_HANDLER_RECOVERY,
      maxEndpointsPerTenant: 1,
      migrate: 'auto',
      allowHttp: true,
      http: {
        ssrfGuard: { allow: ['127.0.0.1'] },
        headers: ({ envelope }) => ({ 'event-id': envelope.headers['causation-id'] ?? '' }),
      },
    }),
  ],
  providers: [Listeners],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
try {
  await app.get(WebhookEndpoints).of('customer').create({ url: CUSTOMER_URL });
} catch (error) {
  // The limit rejects the endpoints of all processes but the first.
  if (!(error instanceof InvalidWebhookRequestError)) throw error;
}
process.stdout.write('ready\n');
