import { createHash } from 'node:crypto';
import type { QueryRunner } from 'typeorm';
import { literal } from '../database/sql.js';
import { isLockTimeout } from '../database/sql-state.js';
import { describeError } from '../support/log-text.js';
import { pause } from '../support/timing.js';
import type { Queryable } from './component.js';
import { findByDefinition } from './find-index.js';
import { SESSIONS_IN_WORDS } from './lock-tables.js';
import { type MigrationWait, withSessionSettings } from './migration-wait.js';
import type { IndexBuild } from './step-plan.js';

const RETRY_MS = 500;

/** A row if the ordinary table $1 lacks a valid index named $2. A partitioned table allows no concurrent build. */
const IS_UNFINISHED_SQL = `select to_regclass($2)::text as invalid from pg_class where oid = to_regclass($1) and relkind = 'r'
  and not exists (select from pg_index where indexrelid = to_regclass($2) and indisvalid)`;

/**
 * The transactions that a concurrent build on the table $1 would wait for: other builds on it, and snapshots in this
 * database. If $2 is not null, only the snapshots of the transactions in that list count.
 */
const FIND_OBSTACLES_SQL = `select string_agg(l.virtualtransaction, ',') as transactions, ${SESSIONS_IN_WORDS} as sessions
from pg_stat_activity a join pg_locks l on l.pid = a.pid and l.virtualxid = l.virtualtransaction
where a.datname = current_database() and a.pid <> pg_backend_pid() and a.usesysid is not null
  and a.pid not in (select pid from pg_stat_progress_vacuum)
  and (a.backend_xmin is not null and ($2::text is null or l.virtualtransaction = any(string_to_array($2, ',')))
    or a.pid in (select pid from pg_stat_progress_create_index join pg_locks using (pid) where relation = to_regclass($1)))`;

/** The indexes that are missing or invalid, as after an interrupted migration. */
export async function unfinishedAmong(queryable: Queryable, builds: readonly IndexBuild[]): Promise<IndexBuild[]> {
  const unfinished: IndexBuild[] = [];
  for (const build of builds) {
    const [row] = (await queryable.query(IS_UNFINISHED_SQL, [build.table, build.index])) as { invalid: unknown }[];
    if (row === undefined) continue;
    // An index with another name can replace a missing index, but an invalid one is always rebuilt.
    if (row.invalid || !(await findByDefinition(queryable, build))?.isValid) unfinished.push(build);
  }
  return unfinished;
}

/**
 * Idempotent statements that build an index without blocking writers; each must run outside a transaction. An invalid
 * index is renamed first, because `drop index concurrently` cannot be conditional.
 */
export function concurrentBuildSql({ schema, index, table, statement }: IndexBuild): string[] {
  const discarded = `outbox_invalid_${createHash('sha256').update(index).digest('hex').slice(0, 16)}`;
  const isInvalid = `exists (select from pg_index where indexrelid = to_regclass(${literal(index)}) and not indisvalid)`;
  const renameInvalid = `begin
  if not ${isInvalid} then return; end if;
  lock table ${table} in share update exclusive mode;
  if ${isInvalid} then
    alter index ${index} rename to ${discarded};
  end if;
end`;
  return [
    `do ${literal(renameInvalid)}`,
    `drop index concurrently if exists ${schema}.${discarded}`,
    statement.replace('create index', 'create index concurrently if not exists'),
  ];
}

/**
 * Returns when the index is valid, whichever process built it. It takes no advisory lock: a session lock does not work
 * through a transaction pooler. If two processes start a build in the same instant, PostgreSQL aborts one, which retries.
 */
export async function buildConcurrently(runner: QueryRunner, build: IndexBuild, wait: MigrationWait): Promise<void> {
  while ((await unfinishedAmong(runner, [build])).length > 0) {
    await waitForObstacles(runner, build, wait);
    try {
      await withSessionSettings(runner, wait.settings, async () => {
        for (const statement of concurrentBuildSql(build)) await runner.query(statement);
      });
    } catch (error) {
      if (!isLockTimeout(error)) throw error;
      const { sessions } = await findObstacles(runner, build, null);
      await wait.beforeRetry(sessions === null ? describeError(error) : reasonOf(build, sessions), RETRY_MS, error);
    }
  }
}

/** Waits for the transactions that block the build and logs them. The build itself would wait silently. */
async function waitForObstacles(runner: QueryRunner, build: IndexBuild, wait: MigrationWait): Promise<void> {
  let { transactions } = await findObstacles(runner, build, null);
  if (transactions !== null) await pause(RETRY_MS); // most are short and not worth a report
  while (transactions !== null) {
    const remaining = await findObstacles(runner, build, transactions);
    if (remaining.sessions !== null) await wait.beforeRetry(reasonOf(build, remaining.sessions), RETRY_MS);
    transactions = remaining.transactions;
  }
}

async function findObstacles(
  runner: QueryRunner,
  { table }: IndexBuild,
  among: string | null,
): Promise<Record<'transactions' | 'sessions', string | null>> {
  const [row] = await runner.query(FIND_OBSTACLES_SQL, [table, among]);
  return row;
}

function reasonOf({ index }: IndexBuild, sessions: string): string {
  return `the build of ${index} waits for ${sessions}`;
}
