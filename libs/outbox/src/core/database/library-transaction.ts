import type { DataSource } from 'typeorm';
import { outsideTransaction } from '../transaction/ambient-context.js';
import { withDefaultTypes } from '../transaction/connection/default-types.js';
import { withExplanation } from '../transaction/connection/explain-failure.js';
import { runOwnTransaction } from '../transaction/owned-transaction.js';
import { rowsOf, type SqlClient } from './sql.js';

/**
 * Runs the library's own statements in a transaction that is independent of the caller's. Each statement sees earlier
 * commits, whatever the default isolation level is.
 */
export function inLibraryTransaction<T>(dataSource: DataSource, work: (client: SqlClient) => Promise<T>): Promise<T> {
  const transaction = outsideTransaction(() =>
    runOwnTransaction(
      dataSource,
      'READ COMMITTED',
      (manager) =>
        work({
          query: async (text, values) => ({
            rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))),
          }),
        }),
      { reserveUse: 'in-transaction' },
    ),
  );
  return withExplanation(dataSource, transaction);
}
