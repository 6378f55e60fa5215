import type { EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { runWith } from '../ambient-context.js';
import { hasSingleConnection } from '../connection/check-out.js';
import { NO_LIMIT, withWatchdog } from '../connection/connection-watchdog.js';
import type { TrackedTransaction } from '../tracked-transaction.js';
import { currentScopes, type Scope } from './scope.js';

/** From the weakest to the strongest. PostgreSQL runs READ UNCOMMITTED as READ COMMITTED. */
const ISOLATION_LEVELS = ['READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'];

/** Runs `work` in a savepoint of the open scope, as a call made from `origin`. */
export function runJoinedCall<T>(open: Scope, origin: Scope, work: (call: Scope) => Promise<T>): Promise<T> {
  const { runner, isOwned } = open.transaction;
  const run = (): Promise<T> => open.runCall(work, origin.currentSavepoint);
  return isOwned ? run() : withWatchdog(runner, run, NO_LIMIT);
}

/** Runs TypeORM's `transaction()` inside a scope as a joined call, with the events that subscribers expect of it. */
export async function runNestedTransaction<T>(
  open: Scope,
  origin: Scope,
  { isolation, hasOwnSettings }: { readonly isolation?: string; readonly hasOwnSettings: boolean },
  work: (manager: EntityManager) => Promise<T>,
): Promise<T> {
  const { runner, dataSource, acceptsAnyIsolation } = open.transaction;
  const checksIsolation = !acceptsAnyIsolation && !hasSingleConnection(dataSource);
  const { broadcaster } = runner;
  let hasStarted = false;
  let result: T;
  try {
    result = await runJoinedCall(open, origin, async (call) => {
      call.hasOwnSettings = hasOwnSettings;
      if (isolation !== undefined && checksIsolation) await requireIsolation(open.transaction, isolation);
      await broadcaster.broadcast('BeforeTransactionStart');
      hasStarted = true;
      await broadcaster.broadcast('AfterTransactionStart');
      const value = await work(runner.manager);
      await broadcaster.broadcast('BeforeTransactionCommit');
      return value;
    });
  } catch (error) {
    // As TypeORM does, ignore a subscriber's error during the rollback and throw the original error.
    // What a subscriber writes elsewhere about a rollback is separate on purpose.
    const broadcast = (): Promise<void> => runWith({ separatedFrom: currentScopes() }, () => broadcastRollback(runner));
    if (hasStarted && !open.transaction.isOver) await broadcast().catch(() => undefined);
    throw error;
  }
  await broadcaster.broadcast('AfterTransactionCommit');
  return result;
}

async function broadcastRollback({ broadcaster }: QueryRunner): Promise<void> {
  await broadcaster.broadcast('BeforeTransactionRollback');
  await broadcaster.broadcast('AfterTransactionRollback');
}

/** A savepoint cannot raise the level of its transaction. */
async function requireIsolation({ runner }: TrackedTransaction, requested: string): Promise<void> {
  const level = requested.trim().replace(/\s+/g, ' ').toUpperCase();
  if (/^READ (UN)?COMMITTED$/.test(level)) return;
  const strength = ISOLATION_LEVELS.indexOf(level);
  const [row]: { transaction_isolation: string }[] = await runner.query('show transaction_isolation');
  const actual = String(row?.transaction_isolation).toUpperCase();
  if (strength > 0 && ISOLATION_LEVELS.indexOf(actual) >= strength) return;
  throw new ConfigurationError(
    `isolation ${requested} was requested inside a transaction that runs at ${actual}. Set it on the outermost transaction, or start a separate one in outsideTransaction().`,
  );
}
