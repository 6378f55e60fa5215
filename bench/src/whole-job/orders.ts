import { type INestApplicationContext, Injectable } from '@nestjs/common';
import { AggregateId, EmitsEvent, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { INSERT_ORDER, NOTE, type Shop } from './job.js';
import { aggregateOf, JOB } from './own-job.js';

export const APPLY = Symbol('apply');

const ORDER_OPTIONS = { default: {}, none: { ordered: false }, numbered: { ordered: true } } as const;

@OutboxEvent('order.placed', { aggregate: 'order', ...ORDER_OPTIONS[JOB.order] })
export class OrderPlaced {
  @AggregateId() id: string;
  order: number;
  note: string;
}

export function fieldsOf(order: number): OrderPlaced {
  return { id: aggregateOf(order), order, note: NOTE };
}

export function eventOf(order: number): OrderPlaced {
  return Object.assign(new OrderPlaced(), fieldsOf(order));
}

@Injectable()
export class Orders {
  constructor(private readonly dataSource: DataSource) {}

  @EmitsEvent(OrderPlaced, fieldsOf)
  async place(order: number): Promise<number> {
    await this.dataSource.query(INSERT_ORDER, [order]);
    return order;
  }
}

/** @param app provides Orders. */
export function shopOf(app: INestApplicationContext): Shop {
  const [orders, outbox] = [app.get(Orders), app.get(OutboxService)];
  return {
    place: (order) => orders.place(order),
    fill: (all) => outbox.transaction(() => outbox.emit(all.map(eventOf))),
  };
}
