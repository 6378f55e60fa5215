import { ConflictException, Injectable, NotFoundException } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { EmitsEvent, OutboxService } from 'nestjs-transactional-outbox';
import { Repository } from 'typeorm';
import { Order, type OrderStatus } from './order.entity.js';
import type { ListOrdersDto, PlaceOrderDto } from './orders.dto.js';
import { OrderCancelled, OrderPaid, OrderPlaced, PaymentOverdue } from './orders.events.js';

export const PAYMENT_PERIOD_MS = 30 * 60_000;

@Injectable()
export class OrdersService {
  constructor(
    @InjectRepository(Order) private readonly orders: Repository<Order>,
    private readonly outbox: OutboxService,
  ) {}

  /** The order and both events commit together. The second event is delivered later, unless it is canceled. */
  @EmitsEvent(OrderPlaced, ({ id, sku, quantity, amountCents }: Order, { customerId }: PlaceOrderDto) => ({
    orderId: id,
    sku,
    quantity,
    amountCents,
    customerId,
  }))
  @EmitsEvent(PaymentOverdue, ({ id }: Order) => ({ orderId: id }), {
    delayMs: PAYMENT_PERIOD_MS,
    cancelKey: ({ id }) => `payment:${id}`,
  })
  place(order: PlaceOrderDto): Promise<Order> {
    return this.orders.save(this.orders.create(order));
  }

  @EmitsEvent(OrderPaid, ({ id, amountCents }: Order) => ({ orderId: id, amountCents }))
  pay(id: string): Promise<Order> {
    return this.moveTo('paid', id, ['placed']);
  }

  @EmitsEvent(OrderCancelled, ({ id }: Order, _id: string, reason: string) => ({ orderId: id, reason }))
  cancel(id: string, _reason: string): Promise<Order> {
    return this.moveTo('cancelled', id, ['placed', 'paid']);
  }

  /** Checks the status, because a payment can arrive after PaymentOverdue has become due. */
  async expire(id: string): Promise<void> {
    const order = await this.orders.findOne({ where: { id }, lock: { mode: 'pessimistic_write' } });
    if (order?.status === 'placed') await this.cancel(id, 'not paid in time');
  }

  list({ status, limit }: ListOrdersDto): Promise<Order[]> {
    return this.orders.find({
      where: status === undefined ? {} : { status },
      order: { placedAt: 'desc' },
      take: limit,
    });
  }

  async get(id: string): Promise<Order> {
    return (await this.orders.findOneBy({ id })) ?? this.unknown(id);
  }

  /** Locks the order to the end of the transaction: of two requests at once, the second one sees what the first did. */
  private async moveTo(status: OrderStatus, id: string, from: readonly OrderStatus[]): Promise<Order> {
    const order = await this.orders.findOne({ where: { id }, lock: { mode: 'pessimistic_write' } });
    if (order === null) return this.unknown(id);
    if (!from.includes(order.status)) throw new ConflictException(`order ${id} is already ${order.status}`);
    await this.outbox.cancel({ key: `payment:${id}` });
    return this.orders.save({ ...order, status });
  }

  private unknown(id: string): never {
    throw new NotFoundException(`there is no order ${id}`);
  }
}
