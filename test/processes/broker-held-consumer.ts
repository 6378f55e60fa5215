import 'reflect-metadata';
import { unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ConsoleLogger, Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, type MicroserviceOptions } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  Inbox,
  InboxEnvelope,
  InboxModule,
  InboxTransaction,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { DataSource, type EntityManager, type EntitySubscriberInterface, EventSubscriber } from 'typeorm';
import { documentedConsumer } from './documented-setup.js';

// A handler that fails for the events in the table `faults` of DATABASE. With the ROLE `replica`, it consumes as the transport
// page PAGE says. With `operator`, it keeps redriving and discarding. The test orders a SIGKILL with a file in the folder KILLS.

const { DATABASE, ROLE, KILLS = '' } = process.env;
const HOPELESS = 'the customer does not exist';

/** Only one process can delete the file. */
function dieIfOrdered(point: string): void {
  try {
    unlinkSync(join(KILLS, `${ROLE} ${point}`));
  } catch {
    return;
  }
  process.kill(process.pid, 'SIGKILL');
}

/** The inbox logs these lines after it has parked a message, and before it acknowledges it. */
class MortalLogger extends ConsoleLogger {
  override warn(message: unknown, ...more: unknown[]): void {
    if (String(message).startsWith('message waits behind')) dieIfOrdered('after parking a follower');
    super.warn(message, ...more);
  }

  override error(message: unknown, ...more: unknown[]): void {
    if (String(message).startsWith('message parked')) dieIfOrdered('after parking a holder');
    super.error(message, ...more);
  }
}

let hasWritten = false;

@EventSubscriber()
class MortalCommits implements EntitySubscriberInterface {
  afterTransactionCommit(): void {
    if (hasWritten) dieIfOrdered('after a commit');
    hasWritten = false;
  }
}

@Controller()
class Shipping {
  @Inbox('shipping')
  @EventPattern<string[]>(['order.changed', 'outbox.event.order'])
  async onChange(@InboxEnvelope() event: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
    const { orderId, step } = event.payload as { orderId: string; step: number }; // written by the test
    const name = `[${orderId} ${step}]`;
    const [fault] = await manager.query('select is_hopeless from faults where name = $1', [name]);
    if (fault !== undefined) throw new Error(fault.is_hopeless ? HOPELESS : `${name} has no address`);
    await manager.query("insert into history (event_id, change) values ($1, 'applied')", [event.id]);
    dieIfOrdered('in a handler');
    hasWritten = true;
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0, subscribers: [MortalCommits] }),
    InboxModule.forRoot({ parkAfter: 2, redeliveryBaseMs: 20, retryAfterSeconds: 1 }),
  ],
  controllers: [Shipping],
})
class ShippingModule {}

const logger = new MortalLogger({ logLevels: ['error', 'warn'] });

async function consume(): Promise<void> {
  const options = { ...(await documentedConsumer()), logger };
  const service = await NestFactory.createMicroservice<MicroserviceOptions>(ShippingModule, options);
  await service.listen();
  process.stdout.write('ready\n');
}

async function operate(): Promise<never> {
  const app = await NestFactory.createApplicationContext(ShippingModule, { logger });
  const parked = app.get(ParkedMessageService);
  process.stdout.write('ready\n');
  for (;;) {
    await app.get(DataSource).query(`delete from faults where exists (
      select from processed_events_failed where parked_at is not null and strpos(last_error, name) > 0)`);
    await parked.redrive();
    const hopeless = (await parked.failures()).filter(({ example }) => example.includes(HOPELESS));
    for (const { cause } of hopeless) await parked.discard({ cause });
    await wait(200);
  }
}

await (ROLE === 'operator' ? operate() : consume());
