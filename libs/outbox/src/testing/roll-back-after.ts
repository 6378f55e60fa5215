import type { INestApplicationContext } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type OutboxChoice, outboxOf } from './test-outbox.js';

/**
 * Runs `work` in a transaction that is always rolled back. Calls in this process join it: injected repositories,
 * `@EmitsEvent`, `outbox.emit()`, `outbox.transaction()`, and nested transactions as savepoints. A request over a
 * socket does not, and neither does the dispatcher, which sees only committed events.
 *
 * @returns what `work` resolves to; rejects with its error.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function rollBackAfter<T>(
  app: INestApplicationContext,
  work: (manager: EntityManager) => Promise<T>,
  choice: OutboxChoice = {},
): Promise<T> {
  const { dataSource, service } = outboxOf(app, choice);
  const runner = dataSource.createQueryRunner();
  try {
    await runner.startTransaction();
    return await service.enlist(runner, () => work(runner.manager));
  } finally {
    // More than one when a nested transaction was not awaited.
    while (runner.isTransactionActive && !runner.isReleased) await runner.rollbackTransaction();
    await runner.release();
  }
}
