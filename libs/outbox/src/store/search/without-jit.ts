import type { DataSource } from 'typeorm';
import { outsideTransaction, runOwnTransaction, withDefaultTypes } from '../../transaction/index.js';
import { rowsOf } from '../db/data-source-client.js';
import type { SqlClient } from '../db/sql-client.js';

/** Runs each statement in its own transaction with JIT off. Compiling a search takes seconds, far longer than running it. */
export function withoutJit(dataSource: DataSource): SqlClient {
  return {
    query: (text, values) =>
      outsideTransaction(() =>
        runOwnTransaction(dataSource, 'READ COMMITTED', async (manager) => {
          await manager.query("select set_config('jit', 'off', true), set_config('lock_timeout', '30s', true)");
          return { rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))) };
        }),
      ),
  };
}
