import type { IsolationLevel } from 'nestjs-transactional-outbox';
import type { QueryRunner } from 'typeorm';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../support/eventually.js';
import type { OutboxApp } from '../../support/outbox-app.js';

/** A transaction that is rolled back after the test if it is still open. */
export async function beginTransaction({ dataSource }: OutboxApp, isolation?: IsolationLevel): Promise<QueryRunner> {
  const runner = dataSource.createQueryRunner();
  onTestFinished(async () => {
    if (runner.isTransactionActive) await runner.rollbackTransaction();
    await runner.release();
  });
  await runner.startTransaction(isolation);
  return runner;
}

/** Resolves when exactly this many sessions of the database wait for a lock. */
export function hasLockWaiters({ database }: OutboxApp, count: number): Promise<void> {
  const waiting = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  return eventually(async () => expect(await database.query(waiting)).toHaveLength(count));
}
