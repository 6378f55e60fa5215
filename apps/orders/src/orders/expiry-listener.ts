import { Injectable } from '@nestjs/common';
import { InboxEvent, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { OrdersService } from './orders.service.js';
import { PaymentOverdue } from './payment-overdue.event.js';

@Injectable()
export class ExpiryListener {
  constructor(private readonly orders: OrdersService) {}

  @OnOutboxEvent('expiry', PaymentOverdue)
  expire(@InboxEvent(PaymentOverdue) { orderId }: PaymentOverdue): Promise<void> {
    return this.orders.expire(orderId);
  }
}
