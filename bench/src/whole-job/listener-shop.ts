import { Inject, Injectable, Module, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  InboxModule,
  inboxMigrations,
  OnOutboxEvent,
  OutboxModule,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import {
  type Apply,
  callMailService,
  INSERT_SHIPMENT,
  INSERT_SHIPMENT_IF_NEW,
  INSERT_SHIPMENTS,
  POOL_SIZE,
  type Shop,
  type StartShop,
} from './job.js';
import { APPLY, OrderPlaced, Orders, shopOf } from './orders.js';
import { JOB, OWN_BATCH_SIZE } from './own-job.js';

@Injectable()
class Listener {
  constructor(
    protected readonly dataSource: DataSource,
    @Inject(APPLY) protected readonly apply: Apply,
  ) {}

  protected ship(order: number): Promise<void> {
    return this.apply([order], () => this.dataSource.query(INSERT_SHIPMENT, [order]));
  }
}

class Shipping extends Listener {
  @OnOutboxEvent('shipping', OrderPlaced)
  onPlaced({ order }: OrderPlaced): Promise<void> {
    return this.ship(order);
  }
}

class IdempotentShipping extends Listener {
  @OnOutboxEvent('shipping', OrderPlaced, { transaction: false, ordered: true })
  onPlaced({ order }: OrderPlaced): Promise<void> {
    return this.apply([order], () => this.dataSource.query(INSERT_SHIPMENT_IF_NEW, [order]));
  }
}

class Mail extends Listener {
  @OnOutboxEvent('mail', OrderPlaced, { transaction: false, ordered: true })
  onPlaced({ order }: OrderPlaced): Promise<void> {
    return this.apply([order], callMailService);
  }
}

/** Two batches at once, as with pg-boss. */
const BATCHES = { batch: { size: OWN_BATCH_SIZE }, batchesInFlight: 2 };

class BatchShipping extends Listener {
  @OnOutboxEvent('shipping', OrderPlaced, BATCHES)
  async onPlaced(events: OrderPlaced[]): Promise<void> {
    for (const { order } of events) await this.ship(order);
  }
}

class BulkShipping extends Listener {
  @OnOutboxEvent('shipping', OrderPlaced, BATCHES)
  onPlaced(events: OrderPlaced[]): Promise<void> {
    const orders = events.map(({ order }) => order);
    return this.apply(orders, () => this.dataSource.query(INSERT_SHIPMENTS, [orders]));
  }
}

export const startListener: StartShop = (url, apply) => start(url, Shipping, apply);
export const startListenerWithWholePool: StartShop = (url, apply) => start(url, Shipping, apply, POOL_SIZE);
export const startListenerWithoutTransaction: StartShop = (url, apply) =>
  start(url, JOB.effect === 'mail' ? Mail : IdempotentShipping, apply);
export const startBatchListener: StartShop = (url, apply) => start(url, BatchShipping, apply);
export const startBulkListener: StartShop = (url, apply) => start(url, BulkShipping, apply);

async function start(url: string, listener: Type, apply: Apply, listenerConcurrency?: number): Promise<Shop> {
  const migrations = [...outboxMigrations(), ...inboxMigrations()];
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url, migrations, migrationsRun: true }),
      InboxModule.forRoot({ globalEnhancers: false, listenerConcurrency }),
      OutboxModule.forRoot({ destinations: {}, routes: [], listeners: { transport: new InProcessTransport() } }),
    ],
    providers: [Orders, listener, { provide: APPLY, useValue: apply }],
  })
  class ShopModule {}

  return shopOf(await NestFactory.createApplicationContext(ShopModule, { logger: ['error'] }));
}
