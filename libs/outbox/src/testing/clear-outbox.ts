import type { INestApplicationContext } from '@nestjs/common';
import { type OutboxChoice, outboxOf } from './test-outbox.js';

/**
 * Deletes all events, scheduled events, dedupe keys and deliveries, delivered ones, dead letters and the record of changes by hand too: for tests that commit, between one
 * and the next. Call it while nothing is being dispatched.
 *
 * @returns how many events there were.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function clearOutbox(app: INestApplicationContext, choice: OutboxChoice = {}): Promise<number> {
  return outboxOf(app, choice).store.clear();
}
