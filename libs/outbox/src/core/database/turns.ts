import type { DataSource } from 'typeorm';
import { outsideTransaction } from '../transaction/ambient-context.js';
import { withDefaultTypes } from '../transaction/connection/default-types.js';
import { runOwnTransaction } from '../transaction/owned-transaction.js';
import { rowsOf, type SqlClient } from './sql.js';
import { TAKE_TURN_SQL } from './take-turn.sql.js';

/** The result of the work, or `isOurs: false` if another process held the lock. */
export type Turn<T> = { readonly isOurs: true; readonly result: T } | { readonly isOurs: false };

/**
 * Lets one process at a time maintain a set of tables. Each turn is a short transaction with a lock timeout, and is
 * skipped while another process holds the advisory lock.
 */
export class Turns {
  constructor(
    private readonly dataSource: DataSource,
    /** The name of the lock, which must be the same in every process. */
    private readonly lockName: string,
  ) {}

  /** @throws what `work` throws; the transaction is then rolled back. See `isLockTimeout`. */
  take<T>(lockTimeoutMs: number, work: (client: SqlClient) => Promise<T>): Promise<Turn<T>> {
    return outsideTransaction(() =>
      // Each statement must see earlier commits, whatever the default isolation level is.
      runOwnTransaction(this.dataSource, 'READ COMMITTED', async (manager): Promise<Turn<T>> => {
        const client: SqlClient = {
          query: async (text, values) => ({
            rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))),
          }),
        };
        const { rows } = await client.query(TAKE_TURN_SQL, [this.lockName, `${lockTimeoutMs}ms`]);
        if (rows[0]?.is_mine !== true) return { isOurs: false };
        return { isOurs: true, result: await work(client) };
      }),
    );
  }
}
