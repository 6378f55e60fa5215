import type { INestApplicationContext } from '@nestjs/common';
import { type OutboxChoice, outboxOf } from './test-outbox.js';

/**
 * Deletes all events, scheduled events, dedupe keys, deliveries, dead letters and the audit log. Use it between tests
 * that commit. Call it while nothing is being dispatched.
 *
 * @returns the number of deleted events.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function clearOutbox(app: INestApplicationContext, choice: OutboxChoice = {}): Promise<number> {
  return outboxOf(app, choice).store.clear();
}
