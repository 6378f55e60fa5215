import type { DataSource } from 'typeorm';
import { rowsOf, type SqlClient, type SqlRow } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import { withDefaultTypes } from '../../core/transaction/connection/default-types.js';
import { runOwnTransaction } from '../../core/transaction/owned-transaction.js';

// One advisory lock for each event log keeps a replay from queuing an event that is being erased. Locking the events
// would need the UPDATE privilege, which a role with an append-only log lacks.

/** Takes the lock $1 until the transaction ends. Erasures share it, and wait only for a replay. */
export const SHARE_ERASURE_LOCK_SQL = 'select from pg_advisory_xact_lock_shared(hashtextextended($1, 0))';

/** Waits until no erasure is open. If the process then stops, the server frees the lock after ten seconds. */
const EXCLUDE_ERASURES_SQL = `select set_config('idle_in_transaction_session_timeout', '10s', true)
from pg_advisory_xact_lock(hashtextextended($1, 0))`;

export function erasureLockOf(names: OutboxNames): string {
  return `erasure of ${names.event}`;
}

/** Runs each statement in a transaction of its own, while no erasure is open and with a snapshot that follows the last. */
export class BetweenErasuresClient implements SqlClient {
  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {}

  query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    return outsideTransaction(() =>
      runOwnTransaction(this.dataSource, 'READ COMMITTED', async (manager) => {
        await manager.query(EXCLUDE_ERASURES_SQL, [erasureLockOf(this.names)]);
        return { rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))) };
      }),
    );
  }
}
