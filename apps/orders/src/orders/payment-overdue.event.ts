import { IsUUID } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

export const PAYMENT_PERIOD_MS = 30 * 60_000;

/** The payment period of an order has ended. Only this application receives it. */
@OutboxEvent('order.payment-overdue', { aggregate: 'order' })
export class PaymentOverdue {
  @AggregateId()
  @IsUUID()
  orderId: string;
}
