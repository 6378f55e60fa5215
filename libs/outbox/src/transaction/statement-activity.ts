import type { EntityManager } from 'typeorm';
import { hasSingleConnection } from './exclusive-turn.js';
import { scopeOn } from './runner-hooks.js';

/** A live view of the statements that TypeORM sends in one transaction. */
export interface StatementActivity {
  readonly sent: number;
  readonly isBusy: boolean;
}

/** Undefined unless the manager belongs to a transaction that the library has opened or joined. */
export function statementActivityOf({ queryRunner }: EntityManager): StatementActivity | undefined {
  return queryRunner && scopeOn(queryRunner)?.transaction.order;
}

/** Whether the library opened the transaction and nothing has run in it, so that another one would give the same results. */
export function isUnused({ queryRunner }: EntityManager): boolean {
  const transaction = queryRunner && scopeOn(queryRunner)?.transaction;
  return transaction?.isOwned === true && transaction.order.sent === 0 && !hasSingleConnection(transaction.dataSource);
}

/** Whether a test has wrapped the running code in the transaction, to roll it back. */
export function isTestTransaction({ queryRunner }: EntityManager): boolean {
  return (queryRunner && scopeOn(queryRunner)?.transaction.acceptsAnyIsolation) === true;
}
