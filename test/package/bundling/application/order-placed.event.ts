import { IsEmail } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

@OutboxEvent('order.placed', { aggregate: 'order' })
export class OrderPlaced {
  @AggregateId() orderId!: string;
  @IsEmail() email!: string;
}
