import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConnectionError } from '../support/errors.js';
import { untilAborted } from '../support/timing.js';
import { runAfterRelease } from './after-release.js';
import { outsideTransaction } from './ambient-context.js';
import type { ReserveUse } from './connection/borrowers.js';
import { checkOut, runExclusively } from './connection/check-out.js';
import { ConnectionState, noteServerTimeout } from './connection/connection-state.js';
import { NO_LIMIT, startWatchdog, withWatchdog } from './connection/connection-watchdog.js';
import { withDefaultTypes } from './connection/default-types.js';
import { clientOf, depthOf, destroyConnection, libraryErrorBehind } from './connection/pg-client.js';
import { holdsConnection } from './connection/second-connections.js';
import { type FirstStatement, sendBegin } from './connection/send-with-begin.js';
import { sharedRunnerError } from './connection/test-wrappers.js';
import { ambientScope, type ManagedCall, runInScope, type Scope } from './scope/scope.js';
import { leaveToNode } from './scope/unhandled-rejections.js';
import type { TrackedTransaction } from './tracked-transaction.js';
import { notCommittedError, unfinishedWorkError } from './transaction-errors.js';
import { enclosingPlainTransaction } from './typeorm/plain-transaction.js';
import { trackTransaction } from './typeorm/runner-hooks.js';
import { requireKnownRunner } from './typeorm/typeorm-checks.js';

/** A PostgreSQL transaction isolation level. */
export type IsolationLevel = 'READ COMMITTED' | 'REPEATABLE READ' | 'SERIALIZABLE';

interface OwnTransactionOptions {
  /** Unset for the library's own statements. */
  readonly call?: ManagedCall;
  readonly firstStatement?: FirstStatement | undefined;
  /** Ends the wait for the callbacks that follow the commit. */
  readonly signal?: AbortSignal | undefined;
  /** Called before those callbacks. */
  readonly onEnded?: (() => void) | undefined;
  /** See checkOut. */
  readonly reserveUse?: ReserveUse;
}

/**
 * Opens a transaction, runs `work` in it and commits. It resolves only when PostgreSQL has
 * confirmed the COMMIT: an error that was swallowed inside `work` makes it reject. The connection returns to its pool idle
 * or not at all.
 */
export async function runOwnTransaction<T>(
  dataSource: DataSource,
  isolation: IsolationLevel | undefined,
  work: (manager: EntityManager) => Promise<T>,
  options: OwnTransactionOptions = {},
): Promise<T> {
  const { signal } = options;
  let opened: TrackedTransaction | undefined;
  try {
    return await runExclusively(dataSource, async () => {
      const { firstStatement, reserveUse } = options;
      const runner = await checkOut(dataSource, {
        begin: (fresh) => begin(dataSource, fresh, isolation, firstStatement),
        isSecondConnection: () => holdsConnection(dataSource),
        reserveUse,
      });
      const root = trackTransaction(dataSource, runner, { isOwned: true });
      if (firstStatement?.result !== undefined) root.savepoint.noteWrite();
      root.call = options.call;
      opened = root.transaction;
      return runAndEnd(root, work);
    });
  } finally {
    options.onEnded?.();
    const callbacks = opened && runAfterRelease(opened);
    if (callbacks) await (signal ? untilAborted(callbacks, signal, () => undefined) : callbacks);
  }
}

async function runAndEnd<T>(root: Scope, work: (manager: EntityManager) => Promise<T>): Promise<T> {
  const { transaction } = root;
  const { runner } = transaction;
  const watchdog = startWatchdog(runner, NO_LIMIT);
  try {
    const result = await runInScope(root, () => work(runner.manager));
    await root.close('closing', () => commit(transaction));
    return result;
  } catch (error) {
    transaction.abandon(error);
    await rollBack(runner);
    noteServerTimeout(runner, error);
    leaveToNode(error);
    throw error;
  } finally {
    watchdog?.stop();
    transaction.holdsRunner = false;
    if (!runner.isReleased) await runner.release();
  }
}

async function commit(transaction: TrackedTransaction): Promise<void> {
  const { runner } = transaction;
  if (depthOf(runner) > 1) throw unfinishedWorkError();
  const commitTransaction = (): Promise<void> => runner.commitTransaction();
  const isUndecided = (): boolean => !transaction.isOver;
  try {
    // The application may have sent COMMIT itself.
    await (transaction.isOver ? commitTransaction() : transaction.proveCommit(commitTransaction, isUndecided));
  } catch (error) {
    throw libraryErrorBehind(error);
  }
  // A wrapper of the method has swallowed its error, or has rolled back instead.
  if (transaction.outcome !== 'committed') throw notCommittedError(transaction.stack.root.undone?.cause);
}

async function begin(
  dataSource: DataSource,
  runner: QueryRunner,
  isolation: IsolationLevel | undefined,
  first: FirstStatement | undefined,
): Promise<void> {
  requireKnownRunner(dataSource, runner);
  if (runner.isTransactionActive && clientOf(runner) !== undefined) throw sharedRunnerError();
  const start = (): Promise<void> => runner.startTransaction(isolation);
  try {
    await (first === undefined ? start() : sendBegin(runner, start, first));
  } catch (error) {
    await rollBack(runner);
    throw error;
  }
}

/**
 * Ends every level that is still open. A failure here is not reported: the error that caused the rollback is more
 * useful.
 */
async function rollBack(runner: QueryRunner): Promise<void> {
  while (runner.isTransactionActive && !runner.isReleased) {
    try {
      await runner.rollbackTransaction();
    } catch (error) {
      const client = clientOf(runner);
      if (client !== undefined) ConnectionState.of(client).isLost = true;
      await destroyConnection(runner, error instanceof Error ? error : new ConnectionError('rollback failed'));
      return;
    }
  }
}

/** Lends `work` a connection of the application's pool that is outside any transaction, with deadlines. */
export function withConnection<T>(
  dataSource: DataSource,
  work: (runner: QueryRunner) => Promise<T>,
  lockLimitMs = 0,
  reserveUse: ReserveUse = 'in-transaction',
): Promise<T> {
  const lend = (): Promise<T> =>
    outsideTransaction(async () => {
      const runner = await checkOut(dataSource, { reserveUse });
      try {
        return await withWatchdog(runner, () => withDefaultTypes(runner, () => work(runner)), lockLimitMs);
      } finally {
        await runner.release();
      }
    });
  // SQLite has no second connection: a caller inside a transaction would wait for itself.
  const isInTransaction =
    ambientScope(dataSource)?.transaction.holdsRunner || enclosingPlainTransaction(dataSource)?.state === 'open';
  return isInTransaction ? lend() : runExclusively(dataSource, lend);
}
