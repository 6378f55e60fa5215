import type { DataSource, QueryRunner } from 'typeorm';
import { isLockTimeout } from '../database/sql-state.js';
import { describeError } from '../support/log-text.js';
import { depthOf } from '../transaction/connection/pg-client.js';
import type { SchemaComponent } from './component.js';
import { SESSIONS_IN_WORDS } from './lock-tables.js';
import { changedSettings, type MigrationWait, type Settings, setForTransaction } from './migration-wait.js';

const RETRY_MS = 1000;

/** Releases the locks if the process stops responding. The session's own setting takes precedence. */
const BOUND_IDLE_TIME_SQL = `select set_config(name, '1min', true)
from (values ('idle_in_transaction_session_timeout')) as defaults(name) where current_setting(name) = '0'`;

/** Grows with every change to the catalog. Creating a type or a function, for example, leaves no lock on a table. */
const CATALOG_WRITES = `(select sum(n_tup_ins + n_tup_upd + n_tup_del)::text from pg_stat_xact_sys_tables
  where schemaname = 'pg_catalog' and current_setting('track_counts')::boolean)`;

// Both statements store a marker in a custom setting, which lasts to the end of the caller's transaction.
const MARK_RESTART_SQL = `select set_config('outbox.writes_at_restart', ${CATALOG_WRITES}, true)`;
const MARK_NEW_TABLES_SQL = `select set_config('outbox.new_tables', concat(current_setting('outbox.new_tables', true), $1::text), true)`;

/**
 * `new-tables`: the transaction created the tables $2, so no other session sees them. `empty`: it has written and locked
 * nothing, or a step started it and only TypeORM's history, the table $1, was written since. `has-work`: anything else.
 */
const READ_STATE_SQL = `select case
  when strpos(current_setting('outbox.new_tables', true), $2) > 0 then 'new-tables'
  when exists (select from pg_locks l left join pg_class c on c.oid = l.relation
    where l.pid = pg_backend_pid() and (l.locktype = 'advisory' or l.locktype = 'relation' and l.mode <> 'AccessShareLock'
      and (c.oid is null or c.relkind in ('r', 'p', 'f') and c.relname <> $1))) then 'has-work'
  when pg_current_xact_id_if_assigned() is null then 'empty'
  when current_setting('outbox.writes_at_restart', true) = ${CATALOG_WRITES} then 'empty'
  else 'has-work'
end as state`;

/** The sessions that this session has blocked for three seconds. Omits advisory locks, which other migrations await. */
const FIND_BLOCKED_SQL = `select ${SESSIONS_IN_WORDS} as sessions from pg_locks l left join pg_stat_activity a on a.pid = l.pid
where not l.granted and l.locktype <> 'advisory' and l.waitstart < clock_timestamp() - interval '3 s'
  and pg_backend_pid() = any(pg_blocking_pids(l.pid))`;

export type CallerTransaction = 'none' | 'new-tables' | 'empty' | 'has-work';

export async function callerTransactionOf(runner: QueryRunner, component: SchemaComponent): Promise<CallerTransaction> {
  if (!runner.isTransactionActive) return 'none';
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const history = dataSource.options.migrationsTableName ?? 'migrations';
  const [{ state }] = await runner.query(READ_STATE_SQL, [history, markOf(component)]);
  return state === 'empty' && depthOf(runner) > 1 ? 'has-work' : state;
}

export async function markNewTables(runner: QueryRunner, component: SchemaComponent): Promise<void> {
  await runner.query(MARK_NEW_TABLES_SQL, [markOf(component)]);
}

function markOf({ schema, key }: SchemaComponent): string {
  return JSON.stringify([schema, key]);
}

/**
 * Commits the caller's `empty` transaction, runs `work`, and starts another one with the same settings. A second connection
 * would not do: the pool may have only one, and a concurrent index build would wait for the caller's snapshot.
 */
export async function betweenTransactions(
  runner: QueryRunner,
  work: (settings: Settings) => Promise<void>,
): Promise<void> {
  const settings = await changedSettings(runner);
  await runner.commitTransaction();
  try {
    await work(settings);
  } catch (error) {
    // The caller expects a transaction to roll back. If the connection is lost, the first error is more useful.
    await runner.startTransaction().catch(() => undefined);
    throw error;
  }
  await runner.startTransaction();
  await setForTransaction(runner, settings);
  await runner.query(MARK_RESTART_SQL);
}

/**
 * Runs `work` in a transaction, or in a savepoint of the caller's. If a lock is not available, it rolls back and retries,
 * unless the caller's locks stop other sessions meanwhile. PostgreSQL cannot detect a deadlock with such a wait.
 */
export async function retryTransaction(
  runner: QueryRunner,
  wait: MigrationWait,
  work: () => Promise<void>,
): Promise<void> {
  const isOwn = !runner.isTransactionActive;
  for (;;) {
    await runner.startTransaction(isOwn ? 'READ COMMITTED' : undefined);
    try {
      if (isOwn) {
        await setForTransaction(runner, wait.settings);
        await runner.query(BOUND_IDLE_TIME_SQL);
      }
      await work();
      await runner.commitTransaction();
      return;
    } catch (error) {
      await runner.rollbackTransaction().catch(() => Promise.reject(error));
      if (!isLockTimeout(error)) throw error;
      const [{ sessions }] = await runner.query(FIND_BLOCKED_SQL);
      if (sessions !== null) throw wait.blocksOthers(sessions, error);
      await wait.beforeRetry(describeError(error), RETRY_MS, error);
    }
  }
}
