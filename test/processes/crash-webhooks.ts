import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AggregateId, InboxModule, OutboxEvent, OutboxModule } from 'nestjs-transactional-outbox';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';

// Dispatches the customer webhooks of DATABASE, whose secrets are sealed with KEY.

@OutboxEvent('invoice.paid', { aggregate: 'invoice' })
class InvoicePaid {
  @AggregateId() invoiceId: string;
  customerId: string;
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, applicationName: 'doomed' }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({ destinations: {}, routes: [] }),
    WebhooksModule.forRoot({
      keys: [process.env.KEY],
      events: [webhook('invoice.paid', InvoicePaid, ({ customerId }) => ({ tenant: customerId, data: {} }))],
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
    }),
  ],
})
class AppModule {}

await NestFactory.createApplicationContext(AppModule, { logger: false });
