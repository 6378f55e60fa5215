import { AsyncResource } from 'node:async_hooks';
import { Logger } from '@nestjs/common';
import type { DataSource, QueryRunner } from 'typeorm';
import { describeError, printable } from '../../support/log-text.js';
import type { Method } from '../../support/wrap-method.js';
import { afterCommitOf } from '../after-commit.js';
import { outsideTransaction } from '../ambient-context.js';
import { isReadOnlyRunner } from '../scope/late-statements.js';
import { ambientScope, type Scope } from '../scope/scope.js';
import type { TrackedTransaction } from '../tracked-transaction.js';
import { type Hook, hook } from './hook.js';
import { scopeOn } from './runner-hooks.js';

type Cache = NonNullable<DataSource['queryResultCache']>;
type StoreArguments = Parameters<Cache['storeInCache']>;

/** Limits the results that one transaction keeps in memory, and the time that storing them adds to its call. */
const MAX_POSTPONED = 1000;

const instances = new WeakMap<Cache, QueryCacheHooks>();

/** The hooks of the DataSource's current cache. `setOptions()` can replace it, and `restore()` then hooks the new one. */
export function queryCacheHook(dataSource: DataSource): Hook {
  let hooked: Cache | undefined;
  let hooks: readonly Hook[] = [];
  function install(): void {
    hooked = dataSource.queryResultCache;
    hooks = hooked === undefined ? [] : hooksOf(dataSource, hooked);
    for (const one of hooks) one.install();
  }
  function restore(): void {
    if (dataSource.queryResultCache !== hooked) install();
    else for (const one of hooks) one.restore();
  }
  return { install, restore };
}

function hooksOf(dataSource: DataSource, cache: Cache): Hook[] {
  const hooks = instances.get(cache) ?? new QueryCacheHooks(dataSource, 'queryResultCacheTable' in cache);
  instances.set(cache, hooks);
  return [
    // TypeORM declares these arguments.
    hook(cache, 'storeInCache', (store, self, args) => hooks.store(store, self, args as StoreArguments)),
    hook(cache, 'remove', (remove, self, args) => hooks.invalidate(remove, self, args, 1)),
    hook(cache, 'clear', (clear, self, args) => hooks.invalidate(clear, self, args, 0)),
  ];
}

/**
 * Keeps the uncommitted rows of a call out of TypeORM's query cache, and its cached reads from locking the cache table.
 *
 * The table gets a result after the commit, unless it may be wrong by then. A cache outside the database gets it at once
 * if the transaction has written nothing, and otherwise never: a later store could undo another process's invalidation.
 */
class QueryCacheHooks {
  private invalidations = 0;
  /** For each transaction: the functions that store its results, by the key of the entry. */
  private readonly postponed = new WeakMap<TrackedTransaction, Map<string | undefined, () => unknown>>();

  constructor(
    private readonly dataSource: DataSource,
    private readonly isTable: boolean,
  ) {}

  store(store: Method<Cache>, cache: Cache, args: StoreArguments): unknown {
    const [entry, previous, runner] = args;
    const scope = this.callOn(runner);
    if (scope === undefined) return store.apply(cache, args);
    const { transaction } = scope;
    const { applicationWrites, isOwned } = transaction;
    const hasOnlyCommittedRows = isOwned && applicationWrites === 0;
    if (!this.isTable) return hasOnlyCommittedRows ? store.apply(cache, args) : Promise.resolve();
    // After the commit, the name of the table would be resolved without the transaction's search path.
    const mayUseOtherTable = !isOwned || transaction.hasChangedSettings;
    if (mayUseOtherTable || transaction.isOver) return Promise.resolve();
    const { invalidations } = this;
    // A write that was sent behind the read has been counted already, but the result does not show it.
    const isLastStatement = !transaction.order.isBusy;
    const isCommittedResult = (): boolean =>
      hasOnlyCommittedRows ||
      (isLastStatement && transaction.applicationWrites === applicationWrites && !transaction.stack.hasRolledBack);
    this.postpone(scope, entry.identifier ?? entry.query, () =>
      this.invalidations === invalidations && isCommittedResult() ? store.call(cache, entry, previous) : undefined,
    );
    return Promise.resolve();
  }

  /** @param position of the query runner among the arguments. */
  invalidate(invalidate: Method<Cache>, cache: Cache, args: unknown[], position: number): unknown {
    const send = (given: unknown[]): unknown => {
      this.invalidations += 1;
      return invalidate.apply(cache, given);
    };
    const scope = ambientScope(this.dataSource)?.activeOrOutcome();
    if (args[position] !== undefined || typeof scope !== 'object') return send(args);
    // Invalidate again after the commit, because until then other connections can cache the old value.
    const onCommit = inCallerContext(() => {
      Promise.resolve(send(args)).catch((error: unknown) => {
        new Logger('Outbox').warn(
          `the query cache was not invalidated after the commit: ${printable(describeError(error))}`,
        );
      });
    });
    scope.transaction.onOutcome(scope.currentSavepoint, { onCommit });
    return send(Object.assign([...args], { [position]: scope.transaction.runner }));
  }

  /** The scope of the call that has read on this runner. Undefined if the read was not part of a call. */
  private callOn(runner: QueryRunner | undefined): Scope | undefined {
    const ambient = ambientScope(this.dataSource);
    const scope = runner && scopeOn(runner);
    if (scope) return scope.transaction.isOwned || scope.transaction === ambient?.transaction ? scope : undefined;
    return runner && isReadOnlyRunner(runner) ? ambient : undefined;
  }

  private postpone(scope: Scope, key: string | undefined, store: () => unknown): void {
    const stores = this.postponed.get(scope.transaction) ?? new Map<string | undefined, () => unknown>();
    this.postponed.set(scope.transaction, stores);
    if (!stores.has(key)) {
      if (stores.size === MAX_POSTPONED) return;
      afterCommitOf(scope, 'storing a result in the query cache', () => stores.get(key)?.());
    }
    stores.set(key, inCallerContext(store));
  }
}

/** Keeps the async context, apart from its transactions, because a cache may take the tenant of its keys from there. */
function inCallerContext<T>(work: () => T): () => T {
  return AsyncResource.bind(() => outsideTransaction(work));
}
