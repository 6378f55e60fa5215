import { Injectable } from '@nestjs/common';
import { OnOutboxEvent } from 'nestjs-transactional-outbox';
import { PaymentOverdue } from './orders.events.js';
import { OrdersService } from './orders.service.js';

@Injectable()
export class ExpiryListener {
  constructor(private readonly orders: OrdersService) {}

  /** Runs in a transaction, so its writes take effect once. */
  @OnOutboxEvent('expiry', PaymentOverdue, { timeoutMs: 30_000 })
  expire({ orderId }: PaymentOverdue): Promise<void> {
    return this.orders.expire(orderId);
  }
}
