import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, type OnModuleDestroy, type Provider } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { createEvent, OnOutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { OrderPaid, OrderPlaced } from 'order-events';
import { DataSource } from 'typeorm';

// A shop that keeps placing orders, in the releases of docs/guides/changing-listeners.md. EXAMPLES is a folder with that page's code.

const { DATABASE, EXAMPLES, RELEASE = '' } = process.env;
const { SearchIndex } = await import(`${EXAMPLES}/add.js`);
const { Mailer, Receipts, outboxOptions } = await import(`${EXAMPLES}/rename.js`);

/** Records each mail outside any transaction, as a mail server would. */
@Injectable()
class MailServer {
  constructor(private readonly dataSource: DataSource) {}

  async sendReceipt(orderId: string): Promise<void> {
    await this.dataSource.query('insert into mail (order_id) values ($1)', [orderId]);
  }
}

@Injectable()
class OldMail {
  constructor(private readonly server: MailServer) {}

  @OnOutboxEvent('mail', OrderPlaced, { transaction: false, ordered: false })
  send({ orderId }: OrderPlaced): Promise<void> {
    return this.server.sendReceipt(orderId);
  }
}

@Injectable()
class NewMail {
  constructor(private readonly server: MailServer) {}

  @OnOutboxEvent('receipts', OrderPlaced, { transaction: false, ordered: false })
  send({ orderId }: OrderPlaced): Promise<void> {
    return this.server.sendReceipt(orderId);
  }
}

@Injectable()
class Loyalty {
  @OnOutboxEvent('loyalty', OrderPlaced, OrderPaid, { maxAttempts: 1 })
  award(): void {
    throw new Error('the program has ended');
  }
}

@Injectable()
class Ledger {
  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('ledger', OrderPaid)
  async book({ orderId }: OrderPaid): Promise<void> {
    await this.dataSource.query('insert into ledger (order_id) values ($1)', [orderId]);
  }
}

@Injectable()
class Orders implements OnModuleDestroy {
  private isStopped = false;
  private traffic: Promise<void> | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  start(): void {
    this.traffic = this.keepPlacing();
  }

  async onModuleDestroy(): Promise<void> {
    this.isStopped = true;
    await this.traffic;
  }

  /** Every third order is announced later. Each is paid tomorrow. */
  private async keepPlacing(): Promise<void> {
    for (let count = 0; !this.isStopped; count += 1) {
      const order = { orderId: randomUUID(), amountCents: 100 };
      await this.outbox.transaction(async () => {
        const placed = await this.dataSource.query(
          'insert into orders (order_id) select $1 where not exists (select from closed) returning 1',
          [order.orderId],
        );
        if (placed.length === 0) return;
        const event = createEvent(OrderPlaced, { ...order, sku: 'sofa', quantity: 1 });
        await this.outbox.emit(event, count % 3 === 0 ? { delayMs: 3000 } : {});
        await this.outbox.emit(createEvent(OrderPaid, order), { delayMs: 86_400_000 });
      });
      await wait(100);
    }
  }
}

const LISTENERS: Record<string, Provider[]> = {
  first: [OldMail, Loyalty],
  added: [OldMail, Loyalty, SearchIndex],
  renamed: [Receipts, Loyalty, SearchIndex],
  removed: [NewMail, SearchIndex],
};

const app = await NestFactory.createApplicationContext(
  {
    module: class Shop {},
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }),
      OutboxModule.forRoot(RELEASE === 'renamed' ? outboxOptions : { listeners: true }),
    ],
    providers: [
      Orders,
      Ledger,
      MailServer,
      { provide: Mailer, useExisting: MailServer },
      ...(LISTENERS[RELEASE] ?? []),
    ],
  },
  { logger: ['fatal'], abortOnError: false },
);
app.enableShutdownHooks();
app.get(Orders).start();
process.stdout.write('ready\n');
