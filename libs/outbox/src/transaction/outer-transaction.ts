import type { EntityManager } from 'typeorm';
import { hasSingleConnection } from './exclusive-turn.js';
import { scopeOn } from './runner-hooks.js';

// What the inbox needs to know about a transaction that the application has opened around a handler.

/** Whether the library opened the transaction and nothing has run in it, so that another one would give the same results. */
export function isUnused({ queryRunner }: EntityManager): boolean {
  const transaction = queryRunner && scopeOn(queryRunner)?.transaction;
  return transaction?.isOwned === true && transaction.order.sent === 0 && !hasSingleConnection(transaction.dataSource);
}

/** Whether a test has wrapped the running code in the transaction, to roll it back. */
export function isTestTransaction({ queryRunner }: EntityManager): boolean {
  return (queryRunner && scopeOn(queryRunner)?.transaction.acceptsAnyIsolation) === true;
}

/** Resolves when the transaction has ended: with the cause if the work of the running code was rolled back. */
export function rollbackOf({ queryRunner }: EntityManager): Promise<{ readonly cause: unknown } | undefined> {
  const scope = queryRunner && scopeOn(queryRunner);
  return new Promise((resolve) => {
    const listener = { onCommit: () => resolve(undefined), onRollback: (cause: unknown) => resolve({ cause }) };
    if (scope === undefined) resolve(undefined);
    else scope.transaction.onOutcome(scope.part, listener);
  });
}
