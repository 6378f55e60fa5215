import type { QueryRunner } from 'typeorm';
import { EventNotStoredError } from '../support/errors/event-errors.js';
import { OutboxError } from '../support/errors/outbox-error.js';
import { hasLostConnection } from './connection/connection-state.js';
import { hasState, IN_FAILED_TRANSACTION } from './connection/pg-client.js';
import { swallowedError } from './transaction-errors.js';

/** Conflicts that PostgreSQL asks to try again: serialization failure, deadlock, lock not available, canceled wait. */
const RETRYABLE_SQLSTATES = new Set(['40001', '40P01', '55P03', '57014']);

const ADMIN_SHUTDOWN = '57P01';

/** The error for a failed statement that was to store events. */
export function asNotStored(error: unknown, runner: QueryRunner, what = 'the events'): OutboxError {
  if (error instanceof OutboxError) return error;
  if (hasState(error, IN_FAILED_TRANSACTION)) return swallowedError(error);
  // The server's last message arrives before the connection closes.
  if (hasLostConnection(runner) || hasState(error, ADMIN_SHUTDOWN) || Object(error).severity === 'FATAL') {
    return new EventNotStoredError(
      `the connection to PostgreSQL was lost while it stored ${what}, so nothing was committed. Run the transaction again.`,
      { retryable: true, cause: error },
    );
  }
  const sqlState = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : 'unknown';
  return new EventNotStoredError(
    `PostgreSQL rejected ${what} (${sqlState}), and the transaction can only be rolled back. See the cause.`,
    { retryable: RETRYABLE_SQLSTATES.has(sqlState), cause: error },
  );
}
