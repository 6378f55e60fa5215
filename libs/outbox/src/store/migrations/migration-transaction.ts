import type { DataSource, QueryRunner } from 'typeorm';
import { describeError } from '../../errors/index.js';
import { depthOf } from '../../transaction/index.js';
import { isLockTimeout } from '../db/sql-state.js';
import type { MigrationWait } from './migration-wait.js';

const RETRY_MS = 1000;

/** Long enough to wait for another process that migrates. The session's own settings take precedence. */
const BOUND_WAITS_SQL = `select set_config(name, value, true)
from (values ('lock_timeout', '5min'), ('idle_in_transaction_session_timeout', '1min')) as defaults(name, value)
where current_setting(name) = '0'`;

/** Records, to the end of the caller's transaction, what earlier steps did with it. */
const MARK_SQL = `select set_config('outbox.migration', $1, true)`;

/**
 * `new-tables`: the transaction created the tables, so no other session sees them. `empty`: it has written nothing, or a
 * step started it and only TypeORM's history, the table $1, was written since. `has-work`: anything else.
 */
const READ_STATE_SQL = `select case
  when current_setting('outbox.migration', true) = 'new-tables' then 'new-tables'
  when exists (select from pg_locks l left join pg_class c on c.oid = l.relation
    where l.pid = pg_backend_pid() and l.locktype = 'relation' and l.mode <> 'AccessShareLock'
      and (c.oid is null or c.relkind in ('r', 'p') and c.relname <> $1)) then 'has-work'
  when pg_current_xact_id_if_assigned() is null or current_setting('outbox.migration', true) = 'restarted' then 'empty'
  else 'has-work'
end as state`;

export type CallerTransaction = 'none' | 'new-tables' | 'empty' | 'has-work';

/** What the transaction that is open on the runner contains. */
export async function callerTransactionOf(runner: QueryRunner): Promise<CallerTransaction> {
  if (!runner.isTransactionActive) return 'none';
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const [{ state }] = await runner.query(READ_STATE_SQL, [dataSource.options.migrationsTableName ?? 'migrations']);
  return state === 'empty' && depthOf(runner) > 1 ? 'has-work' : state;
}

export async function markNewTables(runner: QueryRunner): Promise<void> {
  await runner.query(MARK_SQL, ['new-tables']);
}

/**
 * Commits the caller's `empty` transaction, runs `work`, and starts another one for the caller. A second connection would
 * not do: the pool may have only one, and a concurrent index build would wait for the caller's snapshot.
 */
export async function betweenTransactions(runner: QueryRunner, work: () => Promise<void>): Promise<void> {
  await runner.commitTransaction();
  try {
    await work();
  } catch (error) {
    // The caller expects a transaction to roll back. If the connection is lost, the first error says more.
    await runner.startTransaction().catch(() => undefined);
    throw error;
  }
  await runner.startTransaction();
  await runner.query(MARK_SQL, ['restarted']);
}

/** Runs `work` in a transaction, or in a savepoint of the caller's. If a lock is not available, it rolls back and retries. */
export async function retryTransaction(
  runner: QueryRunner,
  wait: MigrationWait,
  work: () => Promise<void>,
): Promise<void> {
  const isOwn = !runner.isTransactionActive;
  for (;;) {
    await runner.startTransaction(isOwn ? 'READ COMMITTED' : undefined);
    try {
      if (isOwn) await runner.query(BOUND_WAITS_SQL);
      await work();
      await runner.commitTransaction();
      return;
    } catch (error) {
      await runner.rollbackTransaction().catch(() => Promise.reject(error));
      if (!isLockTimeout(error)) throw error;
      await wait.beforeRetry(describeError(error), RETRY_MS, error);
    }
  }
}
