import type { DataSource } from 'typeorm';
import { outsideTransaction } from '../../transaction/ambient-context.js';
import { withDefaultTypes } from '../../transaction/default-types.js';
import { runOwnTransaction } from '../../transaction/owned-transaction.js';
import { rowsOf } from '../db/data-source-client.js';
import type { SqlClient } from '../db/sql-client.js';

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
