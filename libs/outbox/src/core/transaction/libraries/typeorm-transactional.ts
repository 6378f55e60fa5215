import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { Module } from 'node:module';
import { join } from 'node:path';
import { Logger } from '@nestjs/common';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { type AmbientContext, ambient, contextOutside, contextWith, outsideTransaction } from '../ambient-context.js';
import { enlisted, hasHooks, markHookedOnce } from '../process-state.js';
import { ambientScope, currentScopes, type Scope } from '../scope/scope.js';
import { isOfLeftTransaction } from '../typeorm/plain-transaction.js';
import { markUnhooked, restoreQueryHook } from '../typeorm/runner-hooks.js';

/** The synchronous start of one `storage.run()`. */
interface Run {
  readonly callback: () => unknown;
  readonly context: AmbientContext;
  readonly outer: Run | undefined;
  /** False until the callback of a transactional method has asked for the current manager. */
  hasStarted: boolean;
  /** The DataSource of the transactional method. */
  dataSource?: DataSource;
  /** Whether a transaction of the package or of the library is open, which the method may have to leave. */
  isInTransaction?: boolean;
}

const connected = new WeakSet<DataSource>();

/** True once `addTransactionalDataSource()` has run. It replaces methods of the DataSource without calling them. */
export function hasTypeormTransactional(dataSource: DataSource): boolean {
  return MARK in dataSource;
}

/**
 * Does nothing unless the application has registered the DataSource with typeorm-transactional.
 *
 * @throws ConfigurationError if the installed version is not supported.
 */
export function connectTypeormTransactional(dataSource: DataSource): void {
  // Version 1 sets no mark. It gives every manager an accessor, unlike a test that spies on one of them.
  if (hasForeignAccessor(dataSource.manager) && hasForeignAccessor(dataSource.createEntityManager())) {
    throw unsupportedError('1, or another package that replaces "queryRunner" of every EntityManager,');
  }
  if (!hasTypeormTransactional(dataSource) || connected.has(dataSource)) return;
  const found = loadPackage();
  connected.add(dataSource);
  if (found === undefined) {
    new Logger('Outbox').warn(
      'typeorm-transactional is in use, but is bundled or cannot be found. Inside @EmitsEvent and inbox handlers, its REQUIRES_NEW, NOT_SUPPORTED and hooks do not work. Call such methods in outsideTransaction().',
    );
  } else if (markHookedOnce(found.storage)) new StorageHooks(found).install();
}

function hasForeignAccessor(manager: EntityManager | undefined): boolean {
  const get = manager && Object.getOwnPropertyDescriptor(manager, 'queryRunner')?.get;
  return get !== undefined && !hasHooks(get);
}

/**
 * Makes the propagation modes and hooks of typeorm-transactional apply to the ambient transaction.
 *
 * For each transactional method the package calls `run()`, and asks with `get()` for its current manager. Inside a
 * scope, REQUIRED gets none: it then calls `dataSource.transaction()`, which joins with a savepoint. Every other mode
 * gets a manager. To leave it, the package calls `run()` again and stores new hooks with `set()`.
 */
class StorageHooks {
  private running: Run | undefined;
  /** For each hook emitter that the package has created: the scope and DataSource that were current then. */
  private readonly origins = new WeakMap<object, { readonly scope?: Scope; readonly dataSource?: DataSource }>();

  constructor(private readonly found: Package) {}

  install(): void {
    const { storage } = this.found;
    wrapMethod(storage, 'run', (run, self, args) => this.run(args[0] as Run['callback'], () => run.apply(self, args))); // see Storage
    wrapMethod(storage, 'get', (get, self, args) => {
      const own = get.apply(self, args);
      return args[0] === HOOKS_KEY ? this.hooks(own) : this.get(String(args[0]), own);
    });
    wrapMethod(storage, 'set', (set, self, args) => {
      if (args[0] === HOOKS_KEY) this.leaveTransaction(Object(args[1]));
      else keepQueryHook(args[1], storage.get(String(args[0])));
      return set.apply(self, args);
    });
  }

  private run(callback: () => unknown, proceed: () => unknown): unknown {
    // The application can call run() too, and its callback must never get a dry run.
    const hasStarted = !String(callback).includes(MODE_SWITCH);
    const run: Run = { callback, context: contextWith({}), outer: this.running, hasStarted };
    this.running = run;
    try {
      return ambient.run(run.context, proceed);
    } finally {
      this.running = run.outer;
    }
  }

  private get(key: string, stored: unknown): unknown {
    const own = this.ownManager(key, stored);
    const run = this.running;
    if (run === undefined || run.hasStarted) return own;
    run.hasStarted = true;
    run.dataSource = this.found.dataSourceOfKey(key);
    if (!own && (currentScopes().length === 0 || this.found.hasMode(run.callback, 'REQUIRED'))) return own;
    if (!own && ambientScope(run.dataSource) === undefined) {
      // The scopes are those of other DataSources.
      run.isInTransaction = !this.found.hasMode(run.callback, 'SUPPORTS');
      return own;
    }
    run.isInTransaction = true;
    return own || run.dataSource?.createEntityManager();
  }

  /** Makes `outsideTransaction()` leave the package's transaction too. */
  private ownManager(key: string, own: unknown): unknown {
    const dataSource = own ? this.found.dataSourceOfKey(key) : undefined;
    // Under the key of a DataSource, the package stores a manager.
    return dataSource && enlisted.has(dataSource) && isOfLeftTransaction(own as EntityManager) ? undefined : own;
  }

  /** Leaves the ambient transaction for REQUIRES_NEW, NESTED and NOT_SUPPORTED, which store a new hook emitter. */
  private leaveTransaction(hooks: object): void {
    const run = this.running;
    if (run === undefined) return;
    const { dataSource, isInTransaction } = run.outer ?? {};
    if (dataSource !== undefined && isInTransaction) Object.assign(run.context, contextOutside(dataSource));
    this.origins.set(hooks, { scope: ambientScope(dataSource), dataSource });
  }

  /** The emitter on which `runOnTransactionCommit()` and its siblings register. It follows the real outcome. */
  private hooks(own: unknown): unknown {
    const origin = own ? this.origins.get(own) : undefined;
    const scope = origin?.dataSource === undefined ? innermostScope() : ambientScope(origin.dataSource);
    if (scope === undefined || origin?.scope === scope) return own;
    const hooks = new EventEmitter();
    const emit = AsyncResource.bind((event: string, ...args: unknown[]) =>
      outsideTransaction(() => {
        hooks.emit(event, ...args);
        hooks.emit('end', args[0]);
      }),
    );
    scope.transaction.onOutcome(scope.currentSavepoint, {
      onCommit: () => emit('commit'),
      onRollback: (cause) => emit('rollback', cause),
    });
    return hooks;
  }
}

/** Version 0.6 stores a method's manager, and wraps its `query()`. Afterwards, it puts the earlier one back, and stores null. */
function keepQueryHook(stored: unknown, replaced: unknown): void {
  const runner: QueryRunner | undefined = Object(stored ?? replaced).queryRunner;
  if (!runner) return;
  if (stored === null) restoreQueryHook(runner);
  else markUnhooked(runner);
}

function innermostScope(): Scope | undefined {
  return currentScopes().find((scope) => MARK in scope.dataSource && scope.activeOrOutcome() !== 'committed');
}

/** The package marks its DataSources with this property, and stores their managers under `${MARK}/${name}`. */
const MARK = '@transactional/data-source';
const HOOKS_KEY = '@transactional/hook';
/** A line of the callback in which the package applies the propagation mode of a method. */
const MODE_SWITCH = 'case propagation_1.Propagation.MANDATORY:';

/** The package's wrapper around cls-hooked or AsyncLocalStorage. */
export interface Storage {
  get(key: string): unknown;
  set(key: string, value: unknown): void;
  run(callback: () => unknown): unknown;
}

/** The internals of typeorm-transactional 0.5 and 0.6. It has no public way to learn of a transaction that it did not open. */
interface Package {
  readonly storage: Storage;
  dataSourceOfKey(key: string): DataSource | undefined;
  /** @param decide the callback in which the package applies the propagation mode of a method. */
  hasMode(decide: () => unknown, mode: 'REQUIRED' | 'SUPPORTS'): boolean;
}

interface Enums {
  Propagation: object;
}

/** Loads the application's initialized copy of typeorm-transactional, which is not a dependency of this library. */
function loadPackage(): Package | undefined {
  let unsupported: string | undefined;
  for (const base of [import.meta.url, join(process.cwd(), 'package.json'), String(process.argv[1])]) {
    try {
      // webpack would replace the call of an imported createRequire() with undefined.
      const load = Module.createRequire(base);
      const { version } = load('typeorm-transactional/package.json');
      if (!/^0\.[56]\./.test(version)) {
        // In a monorepo, this can be the copy of another application.
        if (load.resolve('typeorm-transactional') in load.cache) unsupported = version;
        continue;
      }
      const { getTransactionalContext, getDataSourceByName } = load('typeorm-transactional/dist/common/index.js');
      const enums: Enums = load('typeorm-transactional/dist/enums/propagation.js');
      const storage: Storage = getTransactionalContext();
      return {
        storage,
        dataSourceOfKey: (key) => getDataSourceByName(key.slice(MARK.length + 1)),
        hasMode: (decide, mode) => hasMode(decide, mode, storage, enums),
      };
    } catch {
      // Not installed there, or not initialized. The caller warns if no copy is found.
    }
  }
  if (unsupported === undefined) return undefined;
  throw unsupportedError(unsupported);
}

function unsupportedError(version: string): ConfigurationError {
  return new ConfigurationError(
    `typeorm-transactional ${version} is not supported: inside @EmitsEvent and handlers, REQUIRES_NEW would join the transaction, and commit hooks would run before its outcome is known. Run "npm install typeorm-transactional@0.6".`,
  );
}

/**
 * The options of a method are private to its wrapper, so this is a synchronous dry run of the wrapper's `switch`. With
 * `mode` as the only one, any other method matches no case and nothing happens. A method of that mode finds no
 * transaction and calls `run()`, which is where the dry run stops. The method itself is never called.
 */
function hasMode(decide: () => unknown, mode: string, storage: Storage, enums: Enums): boolean {
  const { get, run } = storage;
  const { Propagation } = enums;
  let hasCalledRun = false;
  enums.Propagation = { [mode]: mode };
  storage.get = () => undefined;
  storage.run = () => {
    hasCalledRun = true;
  };
  try {
    decide();
    return hasCalledRun;
  } finally {
    enums.Propagation = Propagation;
    Object.assign(storage, { get, run });
  }
}
