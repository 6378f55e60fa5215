import { Injectable } from '@nestjs/common';
import { InboxAttempt, type ListenerAttempt, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { OrderCancelled, OrderPaid } from './orders/orders.events.js';
import { StandInMailer } from './orders/stand-in-mailer.js';

/** Reacts to orders from outside their module. OrdersService does not know who listens. */
@Injectable()
export class StatusListener {
  constructor(private readonly mailer: StandInMailer) {}

  /** With `ordered: false`, a mail that fails does not delay the next one. */
  @OnOutboxEvent('status', OrderPaid, OrderCancelled, { transaction: false, timeoutMs: 60_000, ordered: false })
  notify(
    event: OrderPaid | OrderCancelled,
    @InboxAttempt() { idempotencyKey, signal }: ListenerAttempt,
  ): Promise<void> {
    const status = event instanceof OrderPaid ? 'paid' : 'canceled';
    return this.mailer.send({ subject: `Order ${event.orderId} is ${status}`, idempotencyKey, signal });
  }
}
