import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, EntityManager } from 'typeorm';

/** A running callback of TypeORM's `transaction()`. Unlike an ambient frame, it does not affect repositories. */
interface PlainTransaction {
  readonly dataSource: DataSource;
  readonly manager: EntityManager;
  readonly parent: PlainTransaction | undefined;
  ended: boolean;
}

/** Shared by all copies of the library, as in ambient-state.ts. */
const KEY = Symbol.for('nestjs-transactional-outbox/plain/1');
const everyCopy: typeof globalThis & { [KEY]?: AsyncLocalStorage<PlainTransaction | undefined> } = globalThis;
const transactions = everyCopy[KEY] ?? new AsyncLocalStorage<PlainTransaction | undefined>();
everyCopy[KEY] = transactions;

/** Runs a callback of `transaction()` so that calls of the library inside it can find its manager. */
export async function inPlainTransaction<T>(dataSource: DataSource, manager: EntityManager, work: () => T): Promise<T> {
  const transaction: PlainTransaction = { dataSource, manager, parent: transactions.getStore(), ended: false };
  try {
    return await transactions.run(transaction, work);
  } finally {
    transaction.ended = true;
  }
}

/** The manager of the innermost `transaction()` callback that is still running around the caller. */
export function plainManager(dataSource: DataSource): EntityManager | undefined {
  for (let found = transactions.getStore(); found !== undefined; found = found.parent) {
    const isOpen = !found.ended && found.manager.queryRunner?.isTransactionActive;
    if (isOpen && found.dataSource === dataSource) return found.manager;
  }
  return undefined;
}

export function outsidePlainTransaction<T>(work: () => T): T {
  return transactions.getStore() === undefined ? work() : transactions.run(undefined, work);
}
