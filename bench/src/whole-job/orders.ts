import { type INestApplicationContext, Injectable, type Type } from '@nestjs/common';
import { AggregateId, EmitsEvent, eventSchema, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { INSERT_ORDER, type Shop } from './job.js';
import { IS_ORDERED, JOB } from './own-job.js';
import { type Fields, fieldsOf, type Line } from './payload.js';

export const APPLY = Symbol('apply');

const OPTIONS = { aggregate: 'order', ...(!IS_ORDERED && { ordered: false }) };

export type OrderPlaced = Fields;
export const OrderPlaced: Type<Fields> = await defineEvent();

async function defineEvent(): Promise<Type<Fields>> {
  if (JOB.rules === undefined) {
    @OutboxEvent('order.placed', OPTIONS)
    class Plain {
      @AggregateId() id: string;
      order: number;
      note?: string;
      lines?: Line[];
    }
    return Plain;
  }
  const { CheckedFields, FIELDS_SCHEMA } = await import('./rules.js');
  @OutboxEvent('order.placed', { ...OPTIONS, aggregateId: 'id' })
  class Checked extends (JOB.rules === 'zod' ? eventSchema(FIELDS_SCHEMA) : CheckedFields) {}
  return Checked;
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
    unfinishedSql: 'select from outbox_delivery where status <> 2',
    fill: (all) => outbox.transaction(() => outbox.emit(all.map(eventOf))),
  };
}
