import { AsyncResource } from 'node:async_hooks';
import { Logger } from '@nestjs/common';
import { ConfigurationError } from '../support/errors.js';
import { withStack } from '../support/log-text.js';
import { outsideTransaction, TransactionLocal } from './ambient-context.js';
import { currentScopes, type Scope } from './scope/scope.js';
import { innermostPlainTransaction, outermostPlainTransactionOn } from './typeorm/plain-transaction.js';
import { joinRunner } from './typeorm/runner-hooks.js';

const CALLBACK = 'a callback of afterCommit()';

/** The transactions of unit tests. The function takes a callback that never rejects, and returns false if none is open. */
export const memoryTransaction = new TransactionLocal<(callback: () => Promise<void>) => boolean>();

/**
 * Runs `callback` after the current transaction has committed and released its connection, for example to clear a cache.
 * The function that opened the transaction awaits it. It does not run if its part of the transaction is rolled back.
 * Outside a transaction it runs at once, and so it does in a transaction that was started on a query runner.
 *
 * It is not durable: it is lost if the process ends, and is not retried. Use a listener for work that must happen.
 *
 * @returns a promise that never rejects; an error of the callback is logged. It resolves at once in a transaction, and
 *   otherwise when the callback has ended.
 * @throws ConfigurationError if `callback` is not a function.
 */
export function afterCommit(callback: () => unknown): Promise<void> {
  if (typeof callback !== 'function') {
    throw new ConfigurationError('afterCommit() needs a function, as in afterCommit(() => cache.delete(key)).');
  }
  // Keep the caller's request and tenant. The transaction is left inside that context.
  const run = AsyncResource.bind(() => runLogged(CALLBACK, callback));
  if (memoryTransaction.getStore()?.(run)) return Promise.resolve();
  const scope = currentScopes().find((one) => one.activeOrOutcome() !== 'committed');
  const plain = innermostPlainTransaction();
  if (scope !== undefined && !plain?.isInside(scope)) afterCommitOf(scope, CALLBACK, run);
  else if (plain === undefined) return run();
  else if (plain.state === 'open' && plain.openRunner?.isTransactionActive) {
    afterCommitOf(joinRunner(plain.dataSource, plain.openRunner), CALLBACK, run);
  } else void plain.commits().then((hasCommitted) => (hasCommitted ? afterCommit(callback) : undefined));
  return Promise.resolve();
}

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
  // There is no list once the opener has taken it.
  if (opener?.afterRelease === undefined) void runIfCommitted();
  else opener.afterRelease.push(runIfCommitted);
}

async function runLogged(what: string, callback: () => unknown): Promise<void> {
  try {
    await outsideTransaction(callback);
  } catch (error) {
    new Logger('Outbox').error(...withStack(`${what} has failed`, error));
  }
}
