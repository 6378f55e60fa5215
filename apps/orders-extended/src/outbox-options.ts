import type { OutboxRootOptions } from 'nestjs-transactional-outbox';
import { OrderCancelled, OrderPaid, OrderPlaced } from 'order-events';
import type { Environment } from './environment.js';
import { loadTransport } from './transports/load-transport.js';

/** Which events go where. The same in every process: who emits writes down the destinations, who dispatches serves them. */
export async function outboxOptions(environment: Environment) {
  const transportTo = await loadTransport(environment);
  const dispatches = environment.ROLE !== 'api';
  return {
    // Like `true`, and declares that a process without a dispatcher also imports every listener.
    listeners: { classes: 'provided' },
    destinations: {
      shipping: { transport: transportTo('shipping') },
      inventory: { transport: transportTo('inventory') },
    },
    routes: [
      { events: [OrderPlaced, OrderPaid, OrderCancelled], to: ['shipping'] },
      { events: [OrderPlaced, OrderCancelled], to: ['inventory'] },
    ],
    retention: { deliveredForMs: 30 * 24 * 3_600_000 },
    dispatcher: { enabled: dispatches },
    // The WAL is read where events are dispatched; who emits asks the tables.
    relay: dispatches ? environment.RELAY : 'poll',
  } satisfies OutboxRootOptions;
}
