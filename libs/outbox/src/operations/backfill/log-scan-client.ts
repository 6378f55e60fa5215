import type { DataSource } from 'typeorm';
import { rowsOf, type SqlClient, type SqlRow } from '../../core/database/sql.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import { withDefaultTypes } from '../../core/transaction/connection/default-types.js';
import { runOwnTransaction } from '../../core/transaction/owned-transaction.js';

/**
 * The log has no index on aggregates, so a nested loop would read it once for each of them, and a sort by id once for
 * each page. Parallel workers would take the server's other cores from the application.
 */
const PLAN_SQL = `select set_config('enable_nestloop', 'off', true), set_config('enable_sort', 'off', true),
  set_config('jit', 'off', true), set_config('max_parallel_workers_per_gather', '0', true)`;

/** Runs each statement in its own transaction, planned to read the event log on one core and a fixed number of times. */
export class LogScanClient implements SqlClient {
  constructor(private readonly dataSource: DataSource) {}

  query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    return outsideTransaction(() =>
      runOwnTransaction(this.dataSource, 'READ COMMITTED', async (manager) => {
        await manager.query(PLAN_SQL);
        return { rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))) };
      }),
    );
  }
}
