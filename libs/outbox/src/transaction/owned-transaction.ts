import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConnectionError } from '../errors/index.js';
import { openFrame, runInFrame } from './ambient-frame.js';
import { checkOut } from './check-out.js';
import { closeAfterTransaction, commitRolledBack, nestedStillOpen } from './client-gate.js';
import { CommitWatch } from './commit-watch.js';
import { ConnectionState } from './connection-state.js';
import { NO_LIMIT, withWatchdog } from './connection-watchdog.js';
import { inExclusiveTurn } from './exclusive-turn.js';
import { clientOf, depthOf, destroyConnection, libraryErrorBehind } from './pg-client.js';

/** A PostgreSQL transaction isolation level. */
export type IsolationLevel = 'READ COMMITTED' | 'REPEATABLE READ' | 'SERIALIZABLE';

/**
 * Opens a transaction, runs `work` in it and commits. It resolves only when PostgreSQL answered COMMIT with COMMIT:
 * an error that was swallowed inside `work` makes it reject. The connection returns to its pool idle or not at all.
 */
export function runOwnTransaction<T>(
  dataSource: DataSource,
  isolation: IsolationLevel | undefined,
  work: (manager: EntityManager) => Promise<T>,
): Promise<T> {
  return inExclusiveTurn(dataSource, () => runOnOwnRunner(dataSource, isolation, work));
}

async function runOnOwnRunner<T>(
  dataSource: DataSource,
  isolation: IsolationLevel | undefined,
  work: (manager: EntityManager) => Promise<T>,
): Promise<T> {
  const watch = CommitWatch.of(dataSource);
  const runner = await checkOut(dataSource, (fresh) => orRollBack(fresh, () => fresh.startTransaction(isolation)));
  const frame = openFrame(dataSource, runner);
  const client = clientOf(runner);
  const openGate = client && closeAfterTransaction(client);
  const workAndCommit = async (): Promise<T> => {
    const result = await runInFrame(frame, () => work(runner.manager));
    await commit(runner, watch);
    return result;
  };
  try {
    return await withWatchdog(runner, () => orRollBack(runner, workAndCommit), NO_LIMIT);
  } finally {
    // Not before COMMIT or ROLLBACK was answered: what was not awaited must still meet the gate, not auto-commit.
    frame.ended = true;
    openGate?.();
    watch.forget(runner);
    await giveBack(runner);
  }
}

async function commit(runner: QueryRunner, watch: CommitWatch): Promise<void> {
  if (depthOf(runner) > 1) throw nestedStillOpen();
  try {
    await runner.commitTransaction();
  } catch (error) {
    throw libraryErrorBehind(error);
  }
  const answer = watch.answerOf(runner);
  if (answer === 'COMMIT' || !isPostgres(runner)) return;
  throw commitRolledBack(answer);
}

async function orRollBack<T>(runner: QueryRunner, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    await rollBack(runner);
    throw error;
  }
}

/** Ends every level that is still open. A failure here is not reported: the error that led here says more. */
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

async function giveBack(runner: QueryRunner): Promise<void> {
  if (!runner.isReleased) await runner.release();
}

function isPostgres(runner: QueryRunner): boolean {
  return (runner.manager.dataSource ?? runner.manager.connection).options.type === 'postgres';
}
