import type { EntityManager } from 'typeorm';
import { currentContext } from '../ambient-context.js';
import { plainTransactions } from '../typeorm/plain-transaction.js';
import { currentScopes } from './scope.js';

/** True if another library offers the manager of a transaction that the running code has left with `outsideTransaction()`. */
export function isOfLeftTransaction(manager: EntityManager | undefined): boolean {
  const runner = currentContext().isOutside ? manager?.queryRunner : undefined;
  if (runner === undefined) return false;
  const wasOpenedInside =
    currentScopes().some(({ transaction }) => transaction.runner === runner) ||
    plainTransactions().some((plain) => plain.manager?.queryRunner === runner);
  return !wasOpenedInside;
}
