import { Logger } from '@nestjs/common';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { describeError } from '../../support/log-text.js';
import { outsideTransaction } from '../ambient-context.js';
import { hasSingleConnection } from '../connection/check-out.js';
import { dataSourceOf } from '../connection/pg-client.js';
import { hookSecondConnections } from '../connection/second-connections.js';
import { connectTypeormTransactional } from '../libraries/typeorm-transactional.js';
import { enlisted, hasHooks, isEnlistedByEarlierRelease, needsHooks } from '../process-state.js';
import { runNestedTransaction } from '../scope/joined-call.js';
import { readOnlyRunner } from '../scope/late-statements.js';
import { ambientScope, currentScopes, type Scope } from '../scope/scope.js';
import { committedError, rolledBackError } from '../transaction-errors.js';
import { PlainTransaction } from './plain-transaction.js';
import { scopeOn } from './runner-hooks.js';

/** The runner that a manager was made with. A property, so that proxies and derived objects have it too. */
const OWN_RUNNER = Symbol.for('nestjs-transactional-outbox/own-runner');

type Manager = EntityManager & { [OWN_RUNNER]?: QueryRunner };
type Method = (this: Manager, ...args: unknown[]) => unknown;
type Callback = (manager: EntityManager) => Promise<unknown>;

/** Methods that write with several statements, or that would release a runner if the ambient one changed meanwhile. */
const OPERATIONS = ['save', 'remove', 'softRemove', 'recover', 'clear'];
/** Methods that must not see the ambient runner, because they would keep it or release it. */
const WITHOUT_AMBIENT_RUNNER = ['getRepository', 'getTreeRepository', 'release'];

/**
 * Makes repositories, managers, query builders, `dataSource.query`, ActiveRecord statics and lazy relations of this
 * DataSource take part in the ambient transaction. Idempotent. Outside a transaction nothing changes.
 *
 * The hooks are on the prototype of EntityManager, because many applications build repositories with
 * `dataSource.createEntityManager()` before the module is initialized.
 */
export function enlistDataSource(dataSource: DataSource): void {
  if (isEnlistedByEarlierRelease(dataSource)) {
    throw new ConfigurationError(
      'two versions of nestjs-transactional-outbox use the same DataSource, and cannot share its transactions. Install one version; "npm ls nestjs-transactional-outbox" lists the copies.',
    );
  }
  const prototype = entityManagerPrototype(dataSource.manager);
  // An earlier release that uses another DataSource in this process has an accessor of its own.
  const accessor = Object.getOwnPropertyDescriptor(prototype, 'queryRunner')?.get;
  if (accessor === undefined || !hasHooks(accessor)) defineRunnerAccessor(prototype, accessor);
  if (needsHooks(prototype)) hookManager(prototype);
  if (needsHooks(dataSource)) {
    hookDataSource(dataSource);
    hookWritingBuilders(dataSource);
    hookQueryCache(dataSource);
    if (!hasSingleConnection(dataSource)) hookSecondConnections(dataSource);
  }
  enlisted.add(dataSource);
  connectTypeormTransactional(dataSource);
}

function defineRunnerAccessor(prototype: EntityManager, previous: (() => QueryRunner | undefined) | undefined): void {
  function get(this: Manager): QueryRunner | undefined {
    return this[OWN_RUNNER] ?? previous?.call(this) ?? runnerFor(dataSourceOf(this), undefined);
  }
  function set(this: Manager, runner: QueryRunner | undefined): void {
    Object.defineProperty(this, OWN_RUNNER, { value: runner, configurable: true, writable: true });
    // As in TypeORM, the manager then lists the property among its own keys.
    Object.defineProperty(this, 'queryRunner', { get, set, configurable: true, enumerable: true });
  }
  needsHooks(get);
  Object.defineProperty(prototype, 'queryRunner', { get, set, configurable: true });
}

/** The runner for a statement that starts now, given the one that the caller named, if any. */
function runnerFor(dataSource: DataSource | undefined, named: QueryRunner | undefined): QueryRunner | undefined {
  const scope = named ? scopeOn(named) : ambientScope(dataSource);
  if (scope === undefined) return named;
  const { transaction } = scope;
  const active = scope.activeOrOutcome();
  if (active === 'rolled-back') return readOnlyRunner(transaction.dataSource, rolledBackError);
  if (active === 'committed') return readOnlyRunner(transaction.dataSource, managerCommittedError);
  return transaction.runner;
}

function hookDataSource(dataSource: DataSource): void {
  const query = dataSource.query;
  dataSource.query = function (this: DataSource, text: string, parameters?: unknown[], runner?: QueryRunner) {
    return query.call(this, text, parameters, runnerFor(dataSource, runner));
  } as DataSource['query'];

  // Lazy relations of entities that were loaded outside come through here too.
  // The overloads cannot be spelled out once for both major versions; the arguments pass through unchanged.
  const createQueryBuilder = dataSource.createQueryBuilder as unknown as (...args: unknown[]) => unknown;
  dataSource.createQueryBuilder = function (this: DataSource, first?: unknown, alias?: unknown, runner?: QueryRunner) {
    return alias
      ? createQueryBuilder.call(this, first, alias, runnerFor(dataSource, runner))
      : createQueryBuilder.call(this, runnerFor(dataSource, first as QueryRunner | undefined));
  } as DataSource['createQueryBuilder'];
}

function hookManager(prototype: EntityManager): void {
  // The methods have different signatures; arguments and results pass through unchanged.
  const methods = prototype as unknown as Record<string, Method>;
  const wrap = (name: string, around: (manager: Manager, method: Method, args: unknown[]) => unknown): void => {
    const method = methods[name];
    if (method === undefined) return;
    methods[name] = function (...args) {
      return around(this, method, args);
    };
  };
  for (const name of WITHOUT_AMBIENT_RUNNER) wrap(name, withoutAmbientRunner);
  for (const name of OPERATIONS) wrap(name, asOperation);
  wrap('transaction', asTransaction);
}

function withoutAmbientRunner(manager: Manager, method: Method, args: unknown[]): unknown {
  const isUnaffected = manager[OWN_RUNNER] !== undefined || currentScopes().length === 0;
  return isUnaffected ? method.apply(manager, args) : outsideTransaction(() => method.apply(manager, args));
}

function asOperation(manager: Manager, method: Method, args: unknown[]): unknown {
  const scope = scopeOf(manager);
  if (scope === undefined) return method.apply(manager, args);
  const work = async (): Promise<unknown> => method.apply(manager, args);
  const isAtomic = manager[OWN_RUNNER] === undefined && (args.length < 2 || Object(args.at(-1)).transaction !== false);
  return scope.admit('operation', {
    open: (open) =>
      isAtomic
        ? open.runAtomicOperation(work, scope.currentSavepoint)
        : open.runOperation(work, scope.currentSavepoint),
    committed: () => afterCommit(manager, () => asOperation(manager, method, args)),
  });
}

function asTransaction(manager: Manager, method: Method, args: unknown[]): unknown {
  const dataSource = dataSourceOf(manager);
  const work = args.find((argument): argument is Callback => typeof argument === 'function');
  if (work === undefined || dataSource === undefined || !enlisted.has(dataSource)) return method.apply(manager, args);
  connectTypeormTransactional(dataSource);
  const scope = scopeOf(manager);
  // Leave the transaction to TypeORM unless a library call encloses it, even if the library has used the runner.
  if (scope === undefined || ambientScope(dataSource)?.transaction !== scope.transaction) {
    const transact = async (callback: Callback): Promise<unknown> =>
      method.apply(
        manager,
        args.map((argument) => (argument === work ? callback : argument)),
      );
    return new PlainTransaction(dataSource).run(transact, work);
  }
  // TypeORM ignores the isolation level on a transaction's own manager. On others it would open a new transaction.
  const hasOwnSettings = manager[OWN_RUNNER] === undefined;
  const isolation = hasOwnSettings && typeof args[0] === 'string' ? args[0] : undefined;
  return scope.admit('call', {
    open: (open) => runNestedTransaction(open, scope, { isolation, hasOwnSettings }, work),
    committed: () => afterCommit(manager, () => asTransaction(manager, method, args)),
  });
}

function scopeOf(manager: Manager): Scope | undefined {
  const own = manager[OWN_RUNNER];
  return own ? scopeOn(own) : ambientScope(dataSourceOf(manager));
}

/** A transaction's own manager is unusable after the commit. Any other manager continues without the transaction. */
async function afterCommit(manager: Manager, retry: () => unknown): Promise<unknown> {
  if (manager[OWN_RUNNER]) throw managerCommittedError();
  return retry();
}

function managerCommittedError(): Error {
  return committedError('the EntityManager');
}

function entityManagerPrototype(manager: EntityManager): EntityManager {
  for (
    let prototype = Object.getPrototypeOf(manager);
    prototype !== null;
    prototype = Object.getPrototypeOf(prototype)
  ) {
    if (Object.getPrototypeOf(prototype) === Object.prototype) return prototype as EntityManager;
  }
  throw new ConfigurationError('dataSource.manager is not an EntityManager. Provide a TypeORM DataSource.');
}

/** A query builder that writes. TypeORM declares its runner as protected. */
interface WritingBuilder {
  queryRunner?: QueryRunner | undefined;
  readonly expressionMap: { readonly useTransaction: boolean };
  execute(): Promise<unknown>;
}

/**
 * Makes the execution of an insert, update or delete one operation, so that a commit does not come between its
 * statement and what its subscribers write. The corresponding methods of managers and repositories use these builders.
 */
function hookWritingBuilders(dataSource: DataSource): void {
  const select = (): ReturnType<DataSource['createQueryBuilder']> => dataSource.createQueryBuilder();
  for (const builder of [select().insert(), select().update(), select().delete(), select().softDelete()]) {
    const prototype: WritingBuilder = Object.getPrototypeOf(builder);
    if (needsHooks(prototype)) hookExecute(prototype);
  }
}

function hookExecute(prototype: WritingBuilder): void {
  const { execute } = prototype;
  function executeInScope(this: WritingBuilder): Promise<unknown> {
    const scope = this.queryRunner && scopeOn(this.queryRunner);
    if (!scope) return execute.call(this);
    const work = (): Promise<unknown> => execute.call(this);
    const isAtomic = this.expressionMap.useTransaction && ambientScope(scope.dataSource) !== undefined;
    return scope.admit('operation', {
      open: (open) =>
        isAtomic
          ? open.runAtomicOperation(work, scope.currentSavepoint)
          : open.runOperation(work, scope.currentSavepoint),
      committed: () => {
        this.queryRunner = ambientScope(scope.dataSource)?.transaction.runner;
        return executeInScope.call(this);
      },
    });
  }
  prototype.execute = executeInScope;
}

/** Makes removals from TypeORM's query cache use the ambient transaction, in which a cached read has stored its entry. */
function hookQueryCache(dataSource: DataSource): void {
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
  const scope = ambientScope(dataSource)?.activeOrOutcome();
  if (given !== undefined || typeof scope !== 'object') return remove(given);
  // Invalidate again after the commit, because until then other connections can cache the old value.
  const onCommit = (): void => {
    remove().catch((error: unknown) => {
      new Logger('Outbox').warn(`the query cache was not invalidated after the commit: ${describeError(error)}`);
    });
  };
  scope.transaction.onOutcome(scope.currentSavepoint, { onCommit });
  return remove(scope.transaction.runner);
}
