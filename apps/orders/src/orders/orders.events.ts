import { IsInt, IsNotEmpty, IsOptional, IsString, IsUUID, Max, MaxLength, Min } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

/** A customer ordered. Each destination gets the events of one order in the order in which they happened. */
@OutboxEvent('order.placed', { aggregate: 'order' })
export class OrderPlaced {
  @AggregateId()
  @IsUUID()
  orderId: string;

  @IsString()
  @IsNotEmpty()
  sku: string;

  @IsInt()
  @Min(1)
  @Max(1000)
  quantity: number;

  @IsInt()
  @Min(1)
  amountCents: number;

  @IsOptional()
  @IsString()
  customerId?: string;
}

/** The customer paid the whole amount. */
@OutboxEvent('order.paid', { aggregate: 'order' })
export class OrderPaid {
  @AggregateId()
  @IsUUID()
  orderId: string;

  @IsInt()
  @Min(1)
  amountCents: number;
}

/** The order will not be carried out. */
@OutboxEvent('order.cancelled', { aggregate: 'order' })
export class OrderCancelled {
  @AggregateId()
  @IsUUID()
  orderId: string;

  @IsString()
  @IsNotEmpty()
  @MaxLength(200)
  reason: string;
}

/** The payment period of an order has ended. Only this application receives it. */
@OutboxEvent('order.payment-overdue', { aggregate: 'order' })
export class PaymentOverdue {
  @AggregateId()
  @IsUUID()
  orderId: string;
}
