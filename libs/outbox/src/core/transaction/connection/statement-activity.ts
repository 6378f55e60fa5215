import type { EntityManager } from 'typeorm';
import { scopeOn } from '../typeorm/runner-hooks.js';

/** A live view of the statements that TypeORM sends in one transaction. */
export interface StatementActivity {
  readonly sent: number;
  readonly isBusy: boolean;
}

/** Undefined unless the manager belongs to a transaction that the library has opened or joined. */
export function statementActivityOf({ queryRunner }: EntityManager): StatementActivity | undefined {
  return queryRunner && scopeOn(queryRunner)?.transaction.order;
}
