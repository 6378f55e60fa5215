import type { QueryRunner } from 'typeorm';
import {
  ConfigurationError,
  ConnectionError,
  DatabaseUnreachableError,
  EventNotStoredError,
  OutboxError,
  TransactionEndedError,
  TransactionNotCommittedError,
} from '../support/errors.js';
import { schemaErrorFor } from '../support/unready-tables.js';
import { hasLostConnection } from './connection/connection-state.js';
import { dataSourceOf, hasState, IN_FAILED_TRANSACTION } from './connection/pg-client.js';
import { asRefusal } from './scope/unhandled-rejections.js';

export function rolledBackError(): TransactionEndedError {
  return refusal(
    'the transaction in which this work was started has been rolled back, so nothing was stored. Await the work inside the transaction, or start it in outsideTransaction() if it must not depend on the outcome.',
  );
}

export function committedError(what: string): TransactionEndedError {
  return refusal(
    `${what} was used after its transaction had committed, and nothing was stored. Await it inside the decorated method or transaction.`,
  );
}

/** The error for a statement that detects that its transaction has ended. */
export function endedError(): TransactionEndedError {
  return refusal(
    'the transaction of this work has ended, so nothing was stored. Await the work inside the transaction, or give it its own transaction in outsideTransaction().',
  );
}

export function unfinishedWorkError(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a nested transaction or other work was still open when the transaction around it was about to end, so both were rolled back. Await the work, or start it in outsideTransaction(). If a subscriber commits the transaction, move its work to afterCommit() or a listener.',
  );
}

export function commitInOperationError(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a subscriber tried to commit the transaction in the middle of save() or another operation, and nothing was committed. Remove its commitTransaction() and startTransaction(). Move the work that needs the commit to a listener, or to afterCommit(), which waits for the commit only inside @EmitsEvent, outbox.transaction() or dataSource.transaction().',
  );
}

export function lostWorkError(cause: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a part of the transaction failed and could not be rolled back separately, so nothing was committed. Do not run other statements of the transaction concurrently with a nested transaction whose failure you catch.',
    cause,
  );
}

export function swallowedError(cause?: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a database error inside the transaction was swallowed, so PostgreSQL rolls the work back and nothing was stored. Let database errors propagate, or catch them around a nested transaction: await dataSource.transaction(…).catch(…). To skip a duplicate row, insert it with orIgnore(). The error may come from work that was not awaited, such as an @OnEvent listener.',
    cause,
  );
}

export function notCommittedError(cause: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'PostgreSQL did not commit the transaction. Other code, such as a wrapper of query(), has rolled it back, left out its COMMIT or hidden the error of its COMMIT. Let that error propagate, and repeat the whole transaction instead of one statement. To roll back in a test, use rollBackAfter().',
    cause,
  );
}

export function abortedError(cause: unknown): TransactionNotCommittedError {
  return asRefusal(
    new TransactionNotCommittedError(
      'the statement was not run, because another statement of its transaction had failed. After an SQL error, PostgreSQL rejects all statements of a managed transaction until the failed part is rolled back. Catch the error around a nested transaction, and do not run other statements concurrently with it. To skip a duplicate row, insert it with orIgnore().',
      cause,
    ),
  );
}

export function partialWriteError(cause: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'save() or a similar operation failed after it had started to write, and the error was swallowed, so the managed or nested transaction that ran it was rolled back. Let the error propagate, or catch it around a nested transaction. To skip a duplicate row, insert it with orIgnore().',
    cause,
  );
}

export function overlapError(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a nested transaction made no progress for databaseTimeoutMs (5 minutes if unset), so the next one ran at the same time. They share one connection, where locks and settings cannot keep them apart, so they were rolled back. Await one before you start the other, or start them in outsideTransaction().',
  );
}

export function replacedSettingError(name: string): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    `a statement was refused, because a concurrent nested transaction had replaced the setting "${name}". The statement's own transaction cannot commit. Await the nested transaction first.`,
  );
}

export function stalledEmitError(): EventNotStoredError {
  return new EventNotStoredError(
    'an earlier emit of this transaction did not finish within databaseTimeoutMs (5 minutes if unset), so nothing was stored. Check the asynchronous validators of its event.',
    { retryable: true, cause: undefined },
  );
}

export function secondConnectionError(waitedMs: number | undefined): DatabaseUnreachableError {
  const what =
    waitedMs === undefined
      ? 'was refused a second one, because such a wait has just failed and the pool is still exhausted'
      : `waited ${waitedMs} ms for a second one, and the pool provided none`;
  return asRefusal(
    new DatabaseUnreachableError(
      `a transaction that holds a connection ${what}. Concurrent transactions that use outsideTransaction() or their own query runner can hold the whole pool if the reserve cannot serve them. Do that work after the transaction has ended, or on a separate DataSource.`,
    ),
  );
}

export function ownLockError(): ConfigurationError {
  return asRefusal(
    new ConfigurationError(
      'a statement on a second connection waited for a lock of the transaction that it was started in, and was canceled. An @EmitsEvent method keeps its locks until the enclosing transaction ends. Use the manager of that transaction, or run the statement after it.',
    ),
  );
}

export function connectionLostError(): ConnectionError {
  return asRefusal(
    new ConnectionError(
      'the connection to PostgreSQL was lost during the transaction, so nothing was stored. Run the transaction again.',
    ),
  );
}

function refusal(message: string): TransactionEndedError {
  return asRefusal(new TransactionEndedError(message));
}

/** Errors after which a retry can succeed: serialization failure, deadlock, lock not available, canceled wait. */
const RETRYABLE_SQLSTATES = new Set(['40001', '40P01', '55P03', '57014']);

const ADMIN_SHUTDOWN = '57P01';
const UNDEFINED_TABLE = '42P01';

/** The error for a failed statement that was to store events. @param sql see `schemaErrorFor()`. */
export function asNotStored(
  error: unknown,
  runner: QueryRunner,
  sql: string | undefined,
  what = 'the events',
): OutboxError {
  if (error instanceof OutboxError) return error;
  const explained = schemaErrorFor(dataSourceOf(runner.manager ?? {}), error, sql);
  if (explained !== undefined) return explained;
  if (hasState(error, IN_FAILED_TRANSACTION)) return swallowedError(error);
  // Check the error too, because the server's FATAL message arrives before the connection closes.
  if (hasLostConnection(runner) || hasState(error, ADMIN_SHUTDOWN) || Object(error).severity === 'FATAL') {
    return new EventNotStoredError(
      `the connection to PostgreSQL was lost while it stored ${what}, so nothing was committed. Run the transaction again.`,
      { retryable: true, cause: error },
    );
  }
  if (hasState(error, UNDEFINED_TABLE)) {
    return new EventNotStoredError(
      `PostgreSQL rejected ${what} (${UNDEFINED_TABLE}), because a table is missing. If a test has dropped it, as synchronize(true) does, call \`await clearOutbox(app)\` afterwards. Otherwise run the migrations.`,
      { retryable: false, cause: error },
    );
  }
  const sqlState = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : 'unknown';
  return new EventNotStoredError(
    `PostgreSQL rejected ${what} (${sqlState}), and the transaction can only be rolled back. See the cause.`,
    { retryable: RETRYABLE_SQLSTATES.has(sqlState), cause: error },
  );
}
