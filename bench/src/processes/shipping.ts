import 'reflect-metadata';
import { Controller, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { TypeOrmModule } from '@nestjs/typeorm';
import { enableInboxRoutes, Inbox, InboxEvent, InboxModule, InboxTransaction } from 'nestjs-transactional-outbox';
import { DataSource, type EntityManager } from 'typeorm';
import { PARTITIONS, SECRET, TOPIC } from '../end-to-end/settings.js';
import { monotonicNowMs } from '../measure/latencies.js';
import { BenchStepped } from '../sides/bench-events.js';
import { BenchOrderEntity, insertOrder } from '../sides/business.js';

// The consumer of the end-to-end benchmark. It sends its URL, and then the commit times of its effects in batches.
const [, , url, broker] = process.argv;
const REPORT_EVERY_MS = 20;
const committed: [orderId: string, atMs: number][] = [];
const open = new WeakMap<object, string>();

async function ship({ benchId, number }: BenchStepped, manager: EntityManager): Promise<void> {
  await insertOrder(manager, number);
  if (manager.queryRunner !== undefined) open.set(manager.queryRunner, benchId);
}

@Controller()
class OverHttp {
  @Post()
  @Inbox('shipping')
  handle(@InboxEvent(BenchStepped) event: BenchStepped, @InboxTransaction() manager: EntityManager): Promise<void> {
    return ship(event, manager);
  }
}

@Controller()
class OverKafka {
  @EventPattern<string>(TOPIC)
  @Inbox('shipping')
  handle(@InboxEvent(BenchStepped) event: BenchStepped, @InboxTransaction() manager: EntityManager): Promise<void> {
    return ship(event, manager);
  }
}

const module = {
  module: class ShippingModule {},
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url, entities: [BenchOrderEntity], synchronize: true }),
    InboxModule.forRoot({ secret: SECRET, migrate: 'auto' }),
  ],
  controllers: [broker === undefined ? OverHttp : OverKafka],
};
process.on('disconnect', () => process.exit(0));
const app = await NestFactory.create(module, { logger: ['error', 'warn'] });
app.get(DataSource).subscribers.push({
  afterTransactionCommit({ queryRunner }): void {
    const orderId = open.get(queryRunner);
    if (orderId !== undefined) committed.push([orderId, monotonicNowMs()]);
  },
});
if (broker === undefined) enableInboxRoutes(app);
else {
  app.connectMicroservice<MicroserviceOptions>({
    transport: Transport.KAFKA,
    options: {
      client: { brokers: [broker], clientId: 'shipping' },
      consumer: { groupId: 'shipping', sessionTimeout: 10_000, heartbeatInterval: 1000, maxWaitTimeInMs: 500 },
      subscribe: { fromBeginning: true },
      run: { autoCommit: false, partitionsConsumedConcurrently: PARTITIONS },
    },
  });
  await app.startAllMicroservices();
}
await app.listen(0, '127.0.0.1');
process.send?.(await app.getUrl());
setInterval(() => committed.length > 0 && process.send?.(committed.splice(0)), REPORT_EVERY_MS);
