import type { INestApplicationContext } from '@nestjs/common';
import { type OutboxChoice, outboxOf } from './test-outbox.js';

/**
 * Makes all retries and deferred deliveries due now, and ends the wait of open circuit breakers. Fake timers cannot do
 * this, because due times use the database's clock. Attempts, event ages and leases do not change. A dispatcher that
 * has just found a destination unreachable may take a second to poll again.
 *
 * @returns the number of deliveries that were waiting.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function makeRetriesDue(app: INestApplicationContext, choice: OutboxChoice = {}): Promise<number> {
  return outboxOf(app, choice).store.makeRetriesDue();
}
