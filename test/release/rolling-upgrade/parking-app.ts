import 'reflect-metadata';
import { Body, Controller, Get, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, Transport } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  CloudEventDeserializer,
  Inbox,
  InboxEnvelope,
  InboxModule,
  inboxMigrations,
  ParkedMessageService,
  type ReceivedEvent,
  type RedriveResult,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

// A consumer of QUEUE, on the last release or on the current library, with routes for its operator. Its handler fails for the
// events in the table `broken`.

const { DATABASE, PORT = '', RABBITMQ = '', QUEUE = '' } = process.env;

@Controller()
class Bookings {
  constructor(
    private readonly dataSource: DataSource,
    private readonly parked: ParkedMessageService,
  ) {}

  @EventPattern<string>('order.placed')
  @Inbox('bookings')
  async book(@InboxEnvelope() { id }: ReceivedEvent): Promise<void> {
    const broken = await this.dataSource.query('select from broken where event_id = $1', [id]);
    if (broken.length > 0) throw new Error('the ledger is closed');
    await this.dataSource.query('insert into booking (event_id) values ($1)', [id]);
  }

  @Get('parked')
  async list(): Promise<object[]> {
    return (await this.parked.list()).map(({ body, ...message }) => message);
  }

  @Post('redrive')
  redrive(@Body() options: { readonly allowOutOfOrder: boolean }): Promise<RedriveResult> {
    return this.parked.redrive({}, {}, options);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, migrations: inboxMigrations(), migrationsRun: true }),
    InboxModule.forRoot({ parkAfter: 2, redeliveryBaseMs: 20 }),
  ],
  controllers: [Bookings],
})
class ParkingModule {}

const app = await NestFactory.create(ParkingModule, { logger: ['error'] });
app.enableShutdownHooks(['SIGTERM']);
const options = {
  urls: [RABBITMQ],
  queue: QUEUE,
  queueOptions: { durable: true, arguments: { 'x-single-active-consumer': true } },
  noAck: false,
  prefetchCount: 20,
  maxMessageSize: 2048,
  deserializer: new CloudEventDeserializer(),
};
app.connectMicroservice({ transport: Transport.RMQ, options }, { inheritAppConfig: true });
await app.startAllMicroservices();
await app.listen(PORT, '127.0.0.1');
process.stdout.write('ready\n');
