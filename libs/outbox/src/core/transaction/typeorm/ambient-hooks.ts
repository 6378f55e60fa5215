import { isProxy } from 'node:util/types';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { type Method, wrapMethod } from '../../support/wrap-method.js';
import { outsideTransaction } from '../ambient-context.js';
import { hasSingleConnection } from '../connection/check-out.js';
import { dataSourceOf } from '../connection/pg-client.js';
import { secondConnectionHooks } from '../connection/second-connections.js';
import { connectTypeormTransactional, hasTypeormTransactional } from '../libraries/typeorm-transactional.js';
import { enlisted, hasHooks, markHookedOnce } from '../process-state.js';
import { runNestedTransaction } from '../scope/joined-call.js';
import { readOnlyRunner } from '../scope/late-statements.js';
import { ambientScope, currentScopes, type Scope } from '../scope/scope.js';
import { admitStatement } from '../scope/separate-writes.js';
import { committedError, rolledBackError } from '../transaction-errors.js';
import { type Hook, hook } from './hook.js';
import { PlainTransaction } from './plain-transaction.js';
import { primaryReadsHooks } from './primary-reads.js';
import { queryCacheHook } from './query-cache-hooks.js';
import { withOwnData } from './runner-data.js';
import { scopeOn } from './runner-hooks.js';
import { requireWorkingAccessor } from './typeorm-checks.js';

/** The runner that a manager was made with. A property, so that proxies and derived objects have it too. */
const OWN_RUNNER = Symbol.for('nestjs-transactional-outbox/own-runner');

type Manager = EntityManager & { [OWN_RUNNER]?: QueryRunner };
type Callback = (manager: EntityManager) => Promise<unknown>;

/** Methods that write with several statements, or that would release a runner if the ambient one changed meanwhile. */
const OPERATIONS = ['save', 'remove', 'softRemove', 'recover', 'clear'];
/** Methods that must not see the ambient runner, because they would keep it or release it. */
const WITHOUT_AMBIENT_RUNNER = ['getRepository', 'getTreeRepository', 'release'];

/**
 * Makes repositories, managers, query builders, `dataSource.query`, ActiveRecord statics and lazy relations of this
 * DataSource take part in the ambient transaction. Idempotent. Outside transactions and handlers nothing changes.
 *
 * The hooks are on the prototype of EntityManager, because many applications build repositories with
 * `dataSource.createEntityManager()` before the module is initialized.
 *
 * @returns a function to run before each call. It adapts to what other code has patched or restored in the meantime.
 * @throws ConfigurationError if the installed TypeORM would ignore the hooks.
 */
export function enlistDataSource(dataSource: DataSource): () => void {
  const prototype = basePrototypeOf(dataSource.manager);
  const builders = writingBuilderPrototypes(dataSource);
  const cacheHook = queryCacheHook(dataSource);
  const onInstances = [
    ...dataSourceHooks(dataSource, cacheHook),
    cacheHook,
    ...primaryReadsHooks(dataSource),
    ...(hasSingleConnection(dataSource) ? [] : secondConnectionHooks(dataSource)),
  ];
  const hooks = [
    ...managerHooks(prototype),
    ...builders.map((builder) => hook(builder, 'execute', executeInScope)),
    hook(basePrototypeOf(dataSource), 'createQueryRunner', checkWritesOfRunner),
    ...onInstances,
  ];
  let hadTransactional = hasTypeormTransactional(dataSource);
  function prepare(): void {
    const accessor = Object.getOwnPropertyDescriptor(prototype, 'queryRunner')?.get;
    if (accessor === undefined || !hasHooks(accessor)) defineRunnerAccessor(prototype);
    const wereReplaced = !hadTransactional && hasTypeormTransactional(dataSource);
    hadTransactional ||= wereReplaced;
    if (wereReplaced) for (const { install } of hooks) install();
    else for (const { restore } of onInstances) restore();
    connectTypeormTransactional(dataSource);
  }
  prepare();
  requireWorkingAccessor(dataSource, prototype, OWN_RUNNER);
  for (const { install } of hooks) install();
  enlisted.add(dataSource);
  return prepare;
}

function defineRunnerAccessor(prototype: EntityManager): void {
  function get(this: Manager): QueryRunner | undefined {
    return this[OWN_RUNNER] ?? runnerFor(dataSourceOf(this), undefined);
  }
  function set(this: Manager, runner: QueryRunner | undefined): void {
    Object.defineProperty(this, OWN_RUNNER, { value: runner, configurable: true, writable: true });
    // As in TypeORM, the manager then lists the property among its own keys.
    Object.defineProperty(this, 'queryRunner', { get, set, configurable: true, enumerable: true });
  }
  markHookedOnce(get);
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

function dataSourceHooks(dataSource: DataSource, cacheHook: Hook): Hook[] {
  /** Adds the runner only if it differs from the caller's, because other packages count the arguments. */
  function withRunner(self: DataSource | undefined, args: unknown[], position: number): unknown[] {
    if (!usesDriverOf(dataSource, self)) return args;
    const named = args[position] as QueryRunner | undefined; // TypeORM takes a runner at this position
    const runner = runnerFor(dataSource, named);
    if (runner === named) return args;
    const changed = [...args];
    changed[position] = runner;
    return changed;
  }
  return [
    hook(dataSource, 'query', (query, self, args) => query.apply(self, withRunner(self, args, 2))),
    // Lazy relations of entities that were loaded outside come through here too.
    hook(dataSource, 'createQueryBuilder', (create, self, args) => {
      // Every cached read starts here, and the cache may have been replaced since its call began.
      if (currentScopes().length > 0) cacheHook.restore();
      return create.apply(self, withRunner(self, args, args[1] ? 2 : 0));
    }),
  ];
}

/** Covers the runners of every DataSource. Those of an enlisted PostgreSQL driver have the check already. */
function checkWritesOfRunner(create: Method<DataSource>, source: DataSource, args: unknown[]): unknown {
  const runner = create.apply(source, args) as QueryRunner; // as DataSource declares it
  if (markHookedOnce(runner)) {
    wrapMethod(runner, 'query', (query, self, given) => admitStatement(self, given[0], () => query.apply(self, given)));
  }
  return runner;
}

/** False for a copy with its own driver, whose runners may set a tenant. Instrumentation may wrap the driver in a proxy. */
function usesDriverOf({ driver }: DataSource, other: DataSource | undefined): boolean {
  return other?.driver === driver || isProxy(other?.driver);
}

function managerHooks(prototype: Manager): Hook[] {
  return [
    ...WITHOUT_AMBIENT_RUNNER.map((name) => hook(prototype, name, withoutAmbientRunner)),
    ...OPERATIONS.map((name) => hook(prototype, name, asOperation)),
    hook(prototype, 'transaction', asTransaction),
  ];
}

function withoutAmbientRunner(method: Method<Manager>, manager: Manager, args: unknown[]): unknown {
  const isUnaffected = manager[OWN_RUNNER] !== undefined || currentScopes().length === 0;
  return isUnaffected ? method.apply(manager, args) : outsideTransaction(() => method.apply(manager, args));
}

function asOperation(method: Method<Manager>, manager: Manager, args: unknown[]): unknown {
  const scope = scopeOf(manager);
  if (scope === undefined) return method.apply(manager, args);
  const options = args.length < 2 ? {} : Object(args.at(-1));
  const isOnOwnRunner = manager[OWN_RUNNER] !== undefined;
  const isAtomic = !isOnOwnRunner && options.transaction !== false;
  const isInCall = ambientScope(scope.dataSource)?.transaction === scope.transaction;
  const operation = { hasData: isInCall && Boolean(options.data), inheritsData: isOnOwnRunner };
  const work = async (): Promise<unknown> =>
    withOwnData(scope.transaction.runner, operation, () => method.apply(manager, args));
  return scope.admit('operation', {
    open: (open) =>
      isAtomic
        ? open.runAtomicOperation(work, scope.currentSavepoint)
        : open.runOperation(work, scope.currentSavepoint),
    committed: () => afterCommit(manager, () => asOperation(method, manager, args)),
  });
}

function asTransaction(method: Method<Manager>, manager: Manager, args: unknown[]): unknown {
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
    committed: () => afterCommit(manager, () => asTransaction(method, manager, args)),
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

/** The prototype of TypeORM's own class, also for an instance of a subclass. */
function basePrototypeOf<T extends EntityManager | DataSource>(instance: T): T {
  for (
    let prototype = Object.getPrototypeOf(instance);
    prototype !== null;
    prototype = Object.getPrototypeOf(prototype)
  ) {
    if (Object.getPrototypeOf(prototype) === Object.prototype) return prototype as T;
  }
  throw new ConfigurationError('dataSource.manager is not an EntityManager. Provide a TypeORM DataSource.');
}

/** A query builder that writes. TypeORM declares its runner as protected. */
interface WritingBuilder {
  queryRunner?: QueryRunner | undefined;
  readonly expressionMap: { readonly useTransaction: boolean };
}

function writingBuilderPrototypes(dataSource: DataSource): WritingBuilder[] {
  const select = (): ReturnType<DataSource['createQueryBuilder']> => dataSource.createQueryBuilder();
  return [select().insert(), select().update(), select().delete(), select().softDelete()].map(Object.getPrototypeOf);
}

/**
 * Makes the execution of an insert, update or delete one operation, so that a commit does not come between its
 * statement and what its subscribers write. The corresponding methods of managers and repositories use these builders.
 */
function executeInScope(execute: Method<WritingBuilder>, builder: WritingBuilder, args: unknown[]): unknown {
  const scope = builder.queryRunner && scopeOn(builder.queryRunner);
  if (!scope) return execute.apply(builder, args);
  const work = (): Promise<unknown> => Promise.resolve(execute.apply(builder, args));
  const isAtomic = builder.expressionMap.useTransaction && ambientScope(scope.dataSource) !== undefined;
  return scope.admit('operation', {
    open: (open) =>
      isAtomic
        ? open.runAtomicOperation(work, scope.currentSavepoint)
        : open.runOperation(work, scope.currentSavepoint),
    committed: async () => {
      builder.queryRunner = ambientScope(scope.dataSource)?.transaction.runner;
      return executeInScope(execute, builder, args);
    },
  });
}
