import { OutboxError } from './outbox-error.js';

/**
 * `emit()` was called outside a transaction; nothing was stored.
 *
 * What to do: emit within `OutboxService.transaction()`, in a method with `@EmitsEvent`, or pass the EntityManager of
 * your transaction to `emit()`. If another library opens your transactions, set `currentManager`.
 */
export class NoActiveTransactionError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_NO_ACTIVE_TRANSACTION' });
  }
}

/**
 * The EntityManager belongs to a different DataSource than this outbox; nothing was stored.
 *
 * What to do: use the EntityManager of this outbox's DataSource, or inject the outbox of the other DataSource with
 * `@InjectOutbox(dataSource)`.
 */
export class ForeignDataSourceError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_FOREIGN_DATA_SOURCE' });
  }
}

/**
 * An event or statement was issued after its transaction ended, and was not stored.
 *
 * What to do: check for a missing `await` on work that starts inside the transaction.
 */
export class TransactionEndedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_TRANSACTION_ENDED', cause });
  }
}

/**
 * An error inside the transaction was swallowed, so the transaction cannot commit. Nothing was stored.
 *
 * What to do: find the `catch` that swallowed the error, which is in `cause` if known. Rethrow it, or wrap the
 * statement in a savepoint.
 */
export class TransactionNotCommittedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_TRANSACTION_NOT_COMMITTED', cause });
  }
}
