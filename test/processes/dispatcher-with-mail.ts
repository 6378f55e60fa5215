import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, Module, type OnModuleDestroy } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AggregateId, InboxModule, OnOutboxEvent, OutboxEvent, OutboxModule } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';

// Delivers the events that DATABASE holds for the destination `mail` to a listener whose module takes a while to close.
// Prints `ready`, `sent`, `reported` (by a hook), `closing`, and `rejected` for each use of the closed client.

const WORK_MS = 20;
const CLOSE_MS = 300;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

@OutboxEvent('order.noted', { aggregate: 'order' })
class OrderNoted {
  @AggregateId()
  orderId: string;
}

@Injectable()
class Mailer implements OnModuleDestroy {
  private isClosed = false;

  @OnOutboxEvent('mail', OrderNoted)
  async send(): Promise<void> {
    await wait(WORK_MS);
    print(this.isClosed ? 'rejected' : 'sent');
    if (this.isClosed) throw new Error('the mail client is closed');
  }

  async onModuleDestroy(): Promise<void> {
    this.isClosed = true;
    print('closing');
    await wait(CLOSE_MS);
  }
}

@Module({ providers: [Mailer] })
class MailModule {}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({
      destinations: { mail: { transport: new InProcessTransport() } },
      routes: [{ events: [OrderNoted], to: ['mail'] }],
      hooks: { onDelivered: () => wait(WORK_MS).then(() => print('reported')) },
    }),
    MailModule,
  ],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
app.enableShutdownHooks();
print('ready');
