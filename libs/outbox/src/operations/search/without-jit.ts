import type { DataSource } from 'typeorm';
import { rowsOf } from '../../core/database/data-source-client.js';
import type { SqlClient } from '../../core/database/sql-client.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import { withDefaultTypes } from '../../core/transaction/connection/default-types.js';
import { runOwnTransaction } from '../../core/transaction/owned-transaction.js';

/**
 * Runs each statement in its own transaction with JIT off. Compiling a search takes seconds, far longer than running it.
 *
 * @param timeoutMs after which PostgreSQL cancels the statement; by default, the `statement_timeout` of the connection.
 */
export function withoutJit(dataSource: DataSource, timeoutMs?: number): SqlClient {
  return {
    query: (text, values) =>
      outsideTransaction(() =>
        runOwnTransaction(dataSource, 'READ COMMITTED', async (manager) => {
          await manager.query("select set_config('jit', 'off', true), set_config('lock_timeout', '30s', true)");
          if (timeoutMs !== undefined)
            await manager.query("select set_config('statement_timeout', $1, true)", [timeoutMs]);
          return { rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))) };
        }),
      ),
  };
}
