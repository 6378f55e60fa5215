import { Logger } from '@nestjs/common';
import { describeError } from '../support/log-text.js';
import { outsideTransaction } from './ambient-context.js';
import type { Scope } from './scope/scope.js';
import { outermostPlainTransactionOn } from './typeorm/plain-transaction.js';

/**
 * Runs `callback` after the commit of the scope's transaction, unless the scope's part of it is rolled back. The function
 * that opened the transaction awaits it, after it has released the connection. If the application started the transaction
 * on a query runner, nothing awaits it.
 *
 * @param what names the callback in the log of its error.
 */
export function afterCommitOf(scope: Scope, what: string, callback: () => unknown): void {
  const { transaction, currentSavepoint: savepoint } = scope;
  async function runIfCommitted(): Promise<void> {
    if (!transaction.isOver) transaction.onOutcome(savepoint, { onCommit: () => void runLogged(what, callback) });
    else if (savepoint.undone === undefined) await runLogged(what, callback);
  }
  const opener = transaction.isOwned ? transaction : outermostPlainTransactionOn(transaction.runner);
  // There is no list once the opener has taken it, or if a copy of version 0.3.0 or 0.4.0 is the opener.
  if (opener?.afterRelease === undefined) void runIfCommitted();
  else opener.afterRelease.push(runIfCommitted);
}

async function runLogged(what: string, callback: () => unknown): Promise<void> {
  try {
    await outsideTransaction(callback);
  } catch (error) {
    new Logger('Outbox').error(`${what} has failed: ${describeError(error)}`, Object(error).stack);
  }
}
