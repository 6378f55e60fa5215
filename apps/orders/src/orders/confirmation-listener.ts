import { Injectable } from '@nestjs/common';
import { InboxAttempt, type ListenerAttempt, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { OrderPlaced } from './orders.events.js';
import { StandInMailer } from './stand-in-mailer.js';

@Injectable()
export class ConfirmationListener {
  constructor(private readonly mailer: StandInMailer) {}

  /** A mail cannot be rolled back, so this runs at least once. The key lets the mail service drop a repetition. */
  @OnOutboxEvent('confirmation', OrderPlaced, { transaction: false, timeoutMs: 60_000, ordered: false })
  confirm(order: OrderPlaced, @InboxAttempt() { idempotencyKey, signal }: ListenerAttempt): Promise<void> {
    return this.mailer.send({ subject: `Order ${order.orderId} is confirmed`, idempotencyKey, signal });
  }
}
