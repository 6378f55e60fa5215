import { Inject, Injectable, Module, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  EmitsEvent,
  InboxModule,
  inboxMigrations,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import {
  type Apply,
  callMailService,
  INSERT_ORDER,
  INSERT_SHIPMENT,
  INSERT_SHIPMENT_IF_NEW,
  INSERT_SHIPMENTS,
  NOTE,
  POOL_SIZE,
  type Shop,
  type StartShop,
} from './job.js';

const APPLY = Symbol('apply');

@OutboxEvent('order.placed', { aggregate: 'order' })
export class OrderPlaced {
  @AggregateId() id: string;
  order: number;
  note: string;
}

export function fieldsOf(order: number): OrderPlaced {
  return { id: `o${order}`, order, note: NOTE };
}

@Injectable()
class Orders {
  constructor(private readonly dataSource: DataSource) {}

  @EmitsEvent(OrderPlaced, fieldsOf)
  async place(order: number): Promise<number> {
    await this.dataSource.query(INSERT_ORDER, [order]);
    return order;
  }
}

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
  @OnOutboxEvent('shipping', OrderPlaced, { transaction: false })
  onPlaced({ order }: OrderPlaced): Promise<void> {
    return this.apply([order], () => this.dataSource.query(INSERT_SHIPMENT_IF_NEW, [order]));
  }
}

class Mail extends Listener {
  @OnOutboxEvent('mail', OrderPlaced, { transaction: false })
  onPlaced({ order }: OrderPlaced): Promise<void> {
    return this.apply([order], callMailService);
  }
}

/** Two batches at once, as with pg-boss. */
const BATCHES = { batch: { size: 100 }, batchesInFlight: 2 };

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

export const startListener: StartShop = (url, _, apply) => start(url, Shipping, apply);
export const startListenerWithWholePool: StartShop = (url, _, apply) => start(url, Shipping, apply, POOL_SIZE);
export const startListenerWithoutTransaction: StartShop = (url, effect, apply) =>
  start(url, effect === 'mail' ? Mail : IdempotentShipping, apply);
export const startBatchListener: StartShop = (url, _, apply) => start(url, BatchShipping, apply);
export const startBulkListener: StartShop = (url, _, apply) => start(url, BulkShipping, apply);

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

  const app = await NestFactory.createApplicationContext(ShopModule, { logger: ['error'] });
  const [orders, outbox] = [app.get(Orders), app.get(OutboxService)];
  const eventOf = (order: number): OrderPlaced => Object.assign(new OrderPlaced(), fieldsOf(order));
  return {
    place: (order) => orders.place(order),
    fill: (all) => outbox.transaction(() => outbox.emit(all.map(eventOf))),
  };
}
