import { IsUUID } from 'class-validator';
import { OutboxEvent } from 'nestjs-transactional-outbox';

/** The `data` of the payment provider's webhook. */
@OutboxEvent('payment.succeeded', { aggregate: 'order' })
export class PaymentSucceeded {
  @IsUUID()
  orderId: string;
}
