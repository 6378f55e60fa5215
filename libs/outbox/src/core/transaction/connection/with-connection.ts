import type { DataSource, QueryRunner } from 'typeorm';
import { outsideTransaction } from '../ambient-context.js';
import { ambientScope } from '../scope/scope.js';
import { enclosingPlainTransaction } from '../typeorm/plain-transaction.js';
import { checkOut } from './check-out.js';
import { withWatchdog } from './connection-watchdog.js';
import { withDefaultTypes } from './default-types.js';
import { runExclusively } from './single-connection.js';

/** Lends `work` a connection of the application's pool that is outside any transaction, with deadlines. */
export function withConnection<T>(
  dataSource: DataSource,
  work: (runner: QueryRunner) => Promise<T>,
  lockLimitMs = 0,
): Promise<T> {
  const lend = (): Promise<T> =>
    outsideTransaction(async () => {
      const runner = await checkOut(dataSource);
      try {
        return await withWatchdog(runner, () => withDefaultTypes(runner, () => work(runner)), lockLimitMs);
      } finally {
        await runner.release();
      }
    });
  // SQLite has no second connection: a caller inside a transaction would wait for itself.
  const isInTransaction =
    ambientScope(dataSource)?.transaction.holdsRunner || enclosingPlainTransaction(dataSource)?.state === 'open';
  return isInTransaction ? lend() : runExclusively(dataSource, lend);
}
