import { TransactionEndedError, TransactionNotCommittedError } from '../errors/index.js';

export function rolledBackError(): TransactionEndedError {
  return new TransactionEndedError(
    'the transaction in which this work was started has been rolled back, so nothing was stored. Await the work inside the transaction, or start it in outsideTransaction() if it must not depend on the outcome.',
  );
}

export function committedError(what: string): TransactionEndedError {
  return new TransactionEndedError(
    `${what} was used after its transaction had committed, and nothing was stored. Await it inside the decorated method or transaction.`,
  );
}

/** For a statement that finds out by itself that its transaction is over. */
export function endedError(): TransactionEndedError {
  return new TransactionEndedError(
    'the transaction of this work has ended, so nothing was stored. Await the work inside the transaction, or give it its own transaction in outsideTransaction().',
  );
}

export function unfinishedWorkError(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a nested transaction or call was still open when the outer one was about to commit, so everything was rolled back. Await it, or start it in outsideTransaction().',
  );
}

export function lostWorkError(cause: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a part of the transaction failed and could not be rolled back separately, so nothing was committed. Do not run other statements of the transaction concurrently with a call whose failure you catch.',
    cause,
  );
}

export function swallowedError(cause?: unknown): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a database error inside the transaction was swallowed, so PostgreSQL rolls the work back and nothing was stored. Let database errors propagate, or catch them around a nested transaction. The error may come from work that was not awaited, such as an @OnEvent listener.',
    cause,
  );
}
