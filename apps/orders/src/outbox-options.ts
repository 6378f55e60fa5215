import type { OutboxModuleOptions } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { OrderCancelled, OrderPaid, OrderPlaced } from 'order-events';
import type { Environment } from './environment.js';
import { PaymentOverdue } from './orders/payment-overdue.event.js';
import { loadTransport } from './transports/load-transport.js';

/** Which events go where. The same in every process: who emits writes down the destinations, who dispatches serves them. */
export async function outboxOptions(environment: Environment) {
  const transportTo = await loadTransport(environment);
  const dispatches = environment.ROLE !== 'api';
  return {
    destinations: {
      shipping: { transport: transportTo('shipping') },
      inventory: { transport: transportTo('inventory') },
      confirmation: { transport: new InProcessTransport() },
      expiry: { transport: new InProcessTransport() },
    },
    routes: [
      { events: [OrderPlaced, OrderPaid, OrderCancelled], to: ['shipping'] },
      { events: [OrderPlaced, OrderCancelled], to: ['inventory'] },
      { events: [OrderPlaced], to: ['confirmation'] },
      { events: [PaymentOverdue], to: ['expiry'] },
    ],
    retention: { deliveredForMs: 30 * 24 * 3_600_000 },
    dispatcher: { enabled: dispatches },
    // The WAL is read where events are dispatched; who emits asks the tables.
    relay: dispatches ? environment.RELAY : 'poll',
  } satisfies OutboxModuleOptions;
}
