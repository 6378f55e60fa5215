import { Controller, HttpCode, Post } from '@nestjs/common';
import { Inbox, InboxEvent, type InboxSourceFactory, standardWebhooksSource } from 'nestjs-transactional-outbox';
import { OrdersService } from '../orders/orders.service.js';
import { PaymentSucceeded } from './payment-succeeded.event.js';

export const PAYMENT_WEBHOOK_SECRET = Symbol('PAYMENT_WEBHOOK_SECRET');

const source: InboxSourceFactory = {
  inject: [PAYMENT_WEBHOOK_SECRET],
  useFactory: (secret: string) => standardWebhooksSource({ secret, map: (body) => ({ payload: body.data }) }),
};

@Controller('webhooks/payments')
export class PaymentsController {
  constructor(private readonly orders: OrdersService) {}

  /** The inbox record, the order's status and the OrderPaid event commit together. */
  @Post()
  @HttpCode(200)
  @Inbox('payments', { source })
  async onSucceeded(@InboxEvent(PaymentSucceeded) { orderId }: PaymentSucceeded): Promise<void> {
    await this.orders.pay(orderId);
  }
}
