import { Logger } from '@nestjs/common';
import type { DataSource, QueryRunner } from 'typeorm';
import { describeError } from '../../support/errors/describe-error.js';
import { ambientScope } from '../scope/scope.js';

/** Makes removals from TypeORM's query cache use the ambient transaction, in which a cached read has stored its entry. */
export function hookQueryCache(dataSource: DataSource): void {
  const cache = dataSource.queryResultCache;
  if (cache === undefined) return;
  const { remove, clear } = cache;
  cache.remove = (ids, runner) => invalidate(dataSource, runner, (on) => remove.call(cache, ids, on));
  cache.clear = (runner) => invalidate(dataSource, runner, (on) => clear.call(cache, on));
}

function invalidate(
  dataSource: DataSource,
  given: QueryRunner | undefined,
  remove: (runner?: QueryRunner) => Promise<void>,
): Promise<void> {
  const scope = ambientScope(dataSource)?.standing();
  if (given !== undefined || typeof scope !== 'object') return remove(given);
  // Until the commit, other connections can cache the old value again.
  const onCommit = (): void => {
    remove().catch((error: unknown) => {
      new Logger('Outbox').warn(`the query cache was not invalidated after the commit: ${describeError(error)}`);
    });
  };
  scope.transaction.onOutcome(scope.part, { onCommit });
  return remove(scope.transaction.runner);
}
