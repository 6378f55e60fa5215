import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Body, Controller, Injectable, Module, type OnModuleDestroy, Param, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  InboxModule,
  inboxMigrations,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { WebhookEndpoints, WebhooksModule, webhook, webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';

// An application that runs on the last release and on the current library. It keeps paying invoices of TENANTS,
// books each in a ledger and sends it to the tenant's endpoints. VERSION is only a label for its entries and requests.

const { DATABASE, MIGRATE, TENANTS = '', VERSION = '' } = process.env;
const PAYMENT_INTERVAL_MS = 40;
const DECLINE_EVERY = 7;
const RETRIES = { maxAttempts: 1000, backoff: () => 500 };

class PaymentDeclined extends Error {}

interface Payment {
  readonly tenant: string;
  /** Rolls the transaction back after the emit. */
  readonly isDeclined?: boolean;
  /** The version on which the listener throws. */
  readonly failsOn?: string;
}

@OutboxEvent('invoice.paid', { aggregate: 'invoice' })
class InvoicePaid {
  @AggregateId() invoiceId: string;
  tenant: string;
  failsOn?: string;
}

@Injectable()
class Payments implements OnModuleDestroy {
  private isStopped = false;
  private traffic: Promise<void> | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  pay({ tenant, isDeclined, failsOn }: Payment): Promise<number> {
    return this.outbox.transaction(async () => {
      const [{ id }] = await this.dataSource.query('insert into invoice (tenant) values ($1) returning id', [tenant]);
      await this.outbox.emit(createEvent(InvoicePaid, { invoiceId: String(id), tenant, failsOn }));
      if (isDeclined) throw new PaymentDeclined();
      return id;
    });
  }

  start(): void {
    this.traffic = this.keepPaying();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.traffic;
  }

  onModuleDestroy(): Promise<void> {
    return this.stop();
  }

  /** An emit that fails ends the process. */
  private async keepPaying(): Promise<void> {
    const tenants = TENANTS.split(',');
    for (let count = 0; !this.isStopped; count += 1) {
      try {
        await this.pay({ tenant: String(tenants[count % tenants.length]), isDeclined: count % DECLINE_EVERY === 0 });
      } catch (error) {
        if (!(error instanceof PaymentDeclined)) throw error;
      }
      await wait(PAYMENT_INTERVAL_MS);
    }
  }
}

@Injectable()
class Ledger {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('ledger', InvoicePaid)
  async book({ invoiceId, failsOn }: InvoicePaid): Promise<void> {
    await this.dataSource.query('insert into ledger (invoice_id, version) values ($1, $2)', [invoiceId, VERSION]);
    if (failsOn !== VERSION) return;
    process.stdout.write(`not booked ${invoiceId}\n`);
    throw new Error('this version cannot book the invoice');
  }
}

@Controller()
class BillingController {
  constructor(
    private readonly payments: Payments,
    private readonly endpoints: WebhookEndpoints,
  ) {}

  @Post('payments')
  pay(@Body() payment: Payment): Promise<number> {
    return this.payments.pay(payment);
  }

  @Post('payments/stop')
  stop(): Promise<void> {
    return this.payments.stop();
  }

  @Post('tenants/:tenant/:method')
  manage(@Param('tenant') tenant: string, @Param('method') method: string, @Body() args: unknown[]): unknown {
    const webhooks = this.endpoints.of(tenant);
    return Reflect.apply(Reflect.get(webhooks, method), webhooks, args);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: DATABASE,
      migrations: [...outboxMigrations(), ...inboxMigrations(), ...webhookMigrations()],
      migrationsRun: MIGRATE === 'true',
      retryAttempts: 0,
    }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({ listeners: { transport: new InProcessTransport(), ...RETRIES } }),
    WebhooksModule.forRoot({
      keys: [Buffer.alloc(32, 1).toString('base64')],
      events: [webhook('invoice.paid', InvoicePaid, ({ tenant, invoiceId }) => ({ tenant, data: { invoiceId } }))],
      destination: RETRIES,
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] }, headers: { 'x-version': VERSION } },
    }),
  ],
  controllers: [BillingController],
  providers: [Payments, Ledger],
})
class BillingModule {}

const app = await NestFactory.create(BillingModule, { logger: ['warn', 'error'] });
app.enableShutdownHooks();
await app.listen(0, '127.0.0.1');
app.get(Payments).start();
process.stdout.write(`ready ${await app.getUrl()}\n`);
