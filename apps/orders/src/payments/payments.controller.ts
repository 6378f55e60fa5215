import { Controller, HttpCode, Post, UseGuards } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import {
  InboxConsumer,
  InboxEvent,
  InboxGuard,
  type InboxSourceFactory,
  OutboxEvent,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { OrdersService } from '../orders/orders.service.js';

/** The `data` of the payment provider's webhook. */
@OutboxEvent('payment.succeeded', { aggregate: 'order' })
class PaymentSucceeded {
  @IsUUID()
  orderId: string;
}

export const PAYMENT_WEBHOOK_SECRET = Symbol('PAYMENT_WEBHOOK_SECRET');

const source: InboxSourceFactory = {
  inject: [PAYMENT_WEBHOOK_SECRET],
  useFactory: (secret: string) => standardWebhooksSource({ secret, map: (body) => ({ payload: body.data }) }),
};

@Controller('webhooks/payments')
export class PaymentsController {
  constructor(private readonly orders: OrdersService) {}

  /**
   * InboxGuard verifies the signature, and the method does not run again for a known `webhook-id`. The inbox record, the
   * order's status and the OrderPaid event commit together.
   */
  @Post()
  @HttpCode(200)
  @UseGuards(InboxGuard)
  @InboxConsumer('payments', { source })
  async onSucceeded(@InboxEvent(PaymentSucceeded) { orderId }: PaymentSucceeded): Promise<void> {
    await this.orders.pay(orderId);
  }
}
