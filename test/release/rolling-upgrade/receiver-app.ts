import 'reflect-metadata';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, Transport } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  enableInboxRoutes,
  Inbox,
  InboxEnvelope,
  InboxModule,
  inboxMigrations,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

// The receiver of sender-app.ts, on the last release or on the current library. Each way has a consumer, and the first
// attempt at every third step fails.

const { DATABASE, PORT = '', SECRET, RABBITMQ = '', CLOUD_QUEUE = '', NEST_QUEUE = '' } = process.env;
const { HTTP_TYPE = 'order.changed' } = process.env;

@Controller()
class Steps {
  private readonly failed = new Set<string>();

  constructor(private readonly dataSource: DataSource) {}

  @Post('events')
  @Inbox('http', { events: [HTTP_TYPE] })
  overHttp(@InboxEnvelope() event: ReceivedEvent): Promise<void> {
    return this.book('http', event);
  }

  @EventPattern<string>(CLOUD_QUEUE)
  @Inbox('cloud', { ordered: true })
  asCloudEvent(@InboxEnvelope() event: ReceivedEvent): Promise<void> {
    return this.book('cloud', event);
  }

  @EventPattern<string>('order.changed')
  @Inbox('nest', { events: ['order.changed'], ordered: true })
  asNestMessage(@InboxEnvelope() event: ReceivedEvent): Promise<void> {
    return this.book('nest', event);
  }

  private async book(way: string, { id, payload, sequence }: ReceivedEvent): Promise<void> {
    const { step } = Object(payload);
    await this.dataSource.query('insert into booking (way, step, sequence) values ($1, $2, $3)', [way, step, sequence]);
    if (step % 3 !== 0 || this.failed.has(way + id)) return;
    this.failed.add(way + id);
    throw new Error('the ledger is busy');
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, migrations: inboxMigrations(), migrationsRun: true }),
    InboxModule.forRoot({ secret: SECRET, redeliveryBaseMs: 20 }),
  ],
  controllers: [Steps],
})
class ReceiverModule {}

const app = await NestFactory.create(ReceiverModule, { logger: ['error'] });
app.enableShutdownHooks(['SIGTERM']);
enableInboxRoutes(app);
const byQueue = { deserializer: { deserialize: (data: unknown) => ({ pattern: CLOUD_QUEUE, data }) } };
const queueOptions = { durable: true, arguments: { 'x-single-active-consumer': true } };
for (const queue of [{ queue: CLOUD_QUEUE, ...byQueue }, { queue: NEST_QUEUE }]) {
  const options = { ...queue, urls: [RABBITMQ], queueOptions, noAck: false, prefetchCount: 20 };
  app.connectMicroservice({ transport: Transport.RMQ, options }, { inheritAppConfig: true });
}
await app.startAllMicroservices();
await app.listen(PORT, '127.0.0.1');
process.stdout.write('ready\n');
