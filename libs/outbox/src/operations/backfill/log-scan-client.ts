import type { DataSource } from 'typeorm';
import { inLibraryTransaction } from '../../core/database/library-transaction.js';
import { type SqlClient, type SqlRow } from '../../core/database/sql.js';

/**
 * The log has no index on aggregates, so a nested loop would read it once for each of them, and a sort by id once for
 * each page. Parallel workers would take the server's other cores from the application.
 */
export const PLAN_LOG_SCAN_SQL = `select set_config('enable_nestloop', 'off', true), set_config('enable_sort', 'off', true),
  set_config('jit', 'off', true), set_config('max_parallel_workers_per_gather', '0', true)`;

/** Runs each statement in its own transaction, planned to read the event log on one core and a fixed number of times. */
export class LogScanClient implements SqlClient {
  constructor(private readonly dataSource: DataSource) {}

  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }> {
    return inLibraryTransaction(this.dataSource, async (client) => {
      await client.query(PLAN_LOG_SCAN_SQL, []);
      return client.query(text, values);
    });
  }
}
