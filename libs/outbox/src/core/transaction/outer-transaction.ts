import type { EntityManager } from 'typeorm';
import { enclosingEntries } from './ambient-context.js';
import { clientOf, poolOf } from './connection/pg-client.js';
import { isExhausted } from './connection/reserve-pool.js';
import { RESTORE_SQL } from './scope/local-settings.js';
import { Scope } from './scope/scope.js';
import { scopeOn } from './typeorm/runner-hooks.js';

// What the inbox needs to know about the transaction around a handler.

interface Rollback {
  readonly cause: unknown;
  readonly hasTriedCommit: boolean;
}

/** True if the library opened this transaction, nothing has used it, and the pool has room to open a replacement. */
export function isReplaceable({ queryRunner }: EntityManager): boolean {
  const transaction = queryRunner && scopeOn(queryRunner)?.transaction;
  const pool = transaction && poolOf(transaction.dataSource);
  if (!transaction?.isOwned || transaction.order.sent > 0 || pool === undefined) return false;
  return !isExhausted(pool);
}

/** Rejects now if a deferred constraint would make the commit fail. */
export async function checkDeferredConstraints(manager: EntityManager): Promise<void> {
  if (manager.queryRunner && clientOf(manager.queryRunner)) await manager.query('set constraints all immediate');
}

export type SettingValues = Readonly<Record<string, string | null>>;

/**
 * Undefined unless the library opened the transaction and saw it change a local setting. Otherwise a
 * tenant may have been set for the session, or in a function.
 */
export async function localSettingsOf({ queryRunner }: EntityManager): Promise<SettingValues | undefined> {
  const transaction = queryRunner && scopeOn(queryRunner)?.transaction;
  const values = transaction?.isOwned ? await transaction.savepoints.settings.values() : undefined;
  return Object.keys(values ?? {}).length > 0 ? values : undefined;
}

export async function applyLocalSettings(manager: EntityManager, settings: SettingValues): Promise<void> {
  for (const setting of Object.entries(settings)) await manager.query(RESTORE_SQL, setting);
}

/** Whether a test has wrapped the running code in the transaction, to roll it back. */
export function isTestTransaction({ queryRunner }: EntityManager): boolean {
  return (queryRunner && scopeOn(queryRunner)?.transaction.acceptsAnyIsolation) === true;
}

/** Resolves when the transaction has ended: with the cause if the work of the running code was rolled back. */
export function rollbackOf({ queryRunner }: EntityManager): Promise<Rollback | undefined> {
  const scope = queryRunner && scopeOn(queryRunner);
  if (scope === undefined) return Promise.resolve(undefined);
  const { transaction, currentSavepoint: savepoint } = scope;
  return new Promise((resolve) => {
    const onRollback = (cause: unknown): void => resolve({ cause, hasTriedCommit: transaction.hasTriedCommit });
    transaction.onOutcome(savepoint, { onCommit: () => resolve(undefined), onRollback });
  });
}

/** Returns a function that tells whether the work of the running code has been committed by then. */
export function commitCheckOf({ queryRunner }: EntityManager): () => boolean {
  const scope = queryRunner && scopeOn(queryRunner);
  return () => scope?.activeOrOutcome() === 'committed';
}

/** Returns a function that gives the cause if the work of the running code has been rolled back by then. */
export function rollbackCheckOf({ queryRunner }: EntityManager): () => Pick<Rollback, 'cause'> | undefined {
  const savepoint = queryRunner && scopeOn(queryRunner)?.currentSavepoint;
  return () => savepoint?.undone;
}

/** Returns a function that tells whether its caller belongs to the running call, even in `outsideTransaction()`, and not merely to the same transaction. */
export function callerCheckOf({ queryRunner }: EntityManager): () => boolean {
  const call = queryRunner && scopeOn(queryRunner);
  const isWithin = (scope: typeof call): boolean => scope !== undefined && (scope === call || isWithin(scope.parent));
  return () => enclosingEntries().some((entry) => entry instanceof Scope && isWithin(entry));
}

/** True once the commit of the manager's transaction has begun, or its connection is released. */
export function isTooLateToRollBack({ queryRunner }: EntityManager): boolean {
  return (
    queryRunner !== undefined && (queryRunner.isReleased || scopeOn(queryRunner)?.transaction.hasTriedCommit === true)
  );
}

/** A live view of the statements that TypeORM sends in one transaction. */
interface StatementActivity {
  readonly sent: number;
  readonly isBusy: boolean;
}

/** Undefined unless the manager belongs to a transaction that the library has opened or joined. */
export function statementActivityOf({ queryRunner }: EntityManager): StatementActivity | undefined {
  return queryRunner && scopeOn(queryRunner)?.transaction.order;
}
