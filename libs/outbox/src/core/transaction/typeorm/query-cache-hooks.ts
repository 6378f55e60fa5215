import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { describeError } from '../../support/log-text.js';
import type { Around } from '../../support/wrap-method.js';
import { ambientScope } from '../scope/scope.js';
import { type Hook, hook } from './hook.js';

type Cache = NonNullable<DataSource['queryResultCache']>;

/** Makes removals from TypeORM's query cache use the ambient transaction, in which a cached read has stored its entry. */
export function queryCacheHooks(dataSource: DataSource): Hook[] {
  const cache = dataSource.queryResultCache;
  if (cache === undefined) return [];
  return [hook(cache, 'remove', invalidating(dataSource, 1)), hook(cache, 'clear', invalidating(dataSource, 0))];
}

/** @param position of the query runner among the arguments. */
function invalidating(dataSource: DataSource, position: number): Around<Cache> {
  return (invalidate, cache, args) => {
    const scope = ambientScope(dataSource)?.activeOrOutcome();
    if (args[position] !== undefined || typeof scope !== 'object') return invalidate.apply(cache, args);
    // Invalidate again after the commit, because until then other connections can cache the old value.
    const onCommit = (): void => {
      Promise.resolve(invalidate.apply(cache, args)).catch((error: unknown) => {
        new Logger('Outbox').warn(`the query cache was not invalidated after the commit: ${describeError(error)}`);
      });
    };
    scope.transaction.onOutcome(scope.currentSavepoint, { onCommit });
    return invalidate.apply(cache, Object.assign([...args], { [position]: scope.transaction.runner }));
  };
}
