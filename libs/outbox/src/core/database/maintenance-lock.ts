import type { DataSource } from 'typeorm';
import { inLibraryTransaction } from './library-transaction.js';
import { TRY_MAINTENANCE_LOCK_SQL } from './maintenance-lock.sql.js';
import { type SqlClient } from './sql.js';

/** The result of the work, or `isOurs: false` if another process held the lock. */
export type LockAttempt<T> = { readonly isOurs: true; readonly result: T } | { readonly isOurs: false };

/**
 * Lets one process at a time maintain a set of tables. Each piece of work is a short transaction with a lock timeout,
 * and is skipped while another process holds the advisory lock.
 */
export class MaintenanceLock {
  constructor(
    private readonly dataSource: DataSource,
    /** The name of the lock, which must be the same in every process. */
    private readonly lockName: string,
  ) {}

  /** @throws what `work` throws; the transaction is then rolled back. See `isLockTimeout`. */
  take<T>(lockTimeoutMs: number, work: (client: SqlClient) => Promise<T>): Promise<LockAttempt<T>> {
    return inLibraryTransaction(this.dataSource, async (client): Promise<LockAttempt<T>> => {
      const { rows } = await client.query(TRY_MAINTENANCE_LOCK_SQL, [this.lockName, `${lockTimeoutMs}ms`]);
      if (rows[0]?.is_mine !== true) return { isOurs: false };
      return { isOurs: true, result: await work(client) };
    });
  }
}
