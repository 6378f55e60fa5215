import { randomUUID } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { createEvent } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { expect, it, vi } from 'vitest';
import { ConfirmationListener } from '../src/orders/confirmation-listener.js';
import { OrderPlaced } from '../src/orders/orders.events.js';
import { StandInMailer } from '../src/orders/stand-in-mailer.js';

it('an order is confirmed once, even if its event is delivered twice', async () => {
  const log = vi.fn();
  const module = await Test.createTestingModule({
    imports: [OutboxTestingModule],
    providers: [ConfirmationListener, StandInMailer],
  })
    .setLogger({ log, warn: log, error: log })
    .compile();
  const [orderId, id] = [randomUUID(), randomUUID()];
  const event = createEvent(OrderPlaced, { orderId, sku: 'LAMP-1', quantity: 2, amountCents: 4200 });

  await module.get(TestListeners).deliver(event, { id });
  await module.get(TestListeners).deliver(event, { id });

  expect(log.mock.calls.filter(([, context]) => context === 'StandInMailer')).toEqual([
    [`would send "Order ${orderId} is confirmed"`, 'StandInMailer'],
  ]);
});
