import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import {
  type AmbientContext,
  ambient,
  contextOutside,
  currentContext,
  outsideTransaction,
} from '../ambient-context.js';
import { needsHooks } from '../process-state.js';
import { ambientScope, currentScopes, type Scope } from '../scope.js';
import { HOOKS_KEY, loadPackage, MARK, type Package, type Storage } from './typeorm-transactional-package.js';

/** The synchronous start of one `storage.run()`. */
interface Run {
  readonly callback: () => unknown;
  readonly context: AmbientContext;
  readonly outer: Run | undefined;
  /** The callback has made its first use of the storage, which tells what the run is for. */
  hasStarted: boolean;
  /** The DataSource for which the package was told that a transaction is open. */
  openIn?: DataSource;
}

const connected = new WeakSet<DataSource>();

/** Does nothing unless the application has registered the DataSource with typeorm-transactional. */
export function connectTypeormTransactional(dataSource: DataSource): void {
  if (!(MARK in dataSource) || connected.has(dataSource)) return;
  connected.add(dataSource);
  const found = loadPackage();
  if (found === undefined) {
    new Logger('Outbox').warn(
      'typeorm-transactional is in use, but is bundled or is not version 0.5. Inside @EmitsEvent and inbox handlers, its REQUIRES_NEW, NOT_SUPPORTED and hooks do not work. Call such methods in outsideTransaction().',
    );
  } else if (needsHooks(found.storage)) new StorageHooks(found).install();
}

/**
 * Makes the propagation modes and hooks of typeorm-transactional apply to the ambient transaction.
 *
 * For each transactional method the package calls `run()`, and asks with `get()` for its current manager. Inside a scope,
 * REQUIRED is told that there is none: it then calls `dataSource.transaction()`, which joins with a savepoint. Every
 * other mode is told that there is one. To leave it, the package calls `run()` again and stores new hooks with `set()`.
 */
class StorageHooks {
  private readonly original: Storage;
  private running: Run | undefined;
  /** The innermost scope at the time when the package created its own hooks. */
  private readonly createdIn = new WeakMap<object, Scope | undefined>();

  constructor(private readonly found: Package) {
    const { storage } = found;
    this.original = { get: storage.get.bind(storage), set: storage.set.bind(storage), run: storage.run.bind(storage) };
  }

  install(): void {
    const { storage } = this.found;
    storage.run = (callback) => this.run(callback);
    storage.get = (key) => (key === HOOKS_KEY ? this.hooks() : this.get(key));
    storage.set = (key, value) => {
      if (key === HOOKS_KEY) this.leaveTransaction(Object(value));
      this.original.set(key, value);
    };
  }

  private run(callback: () => unknown): unknown {
    const run: Run = { callback, context: { ...currentContext() }, outer: this.running, hasStarted: false };
    this.running = run;
    try {
      return ambient.run(run.context, () => this.original.run(callback));
    } finally {
      this.running = run.outer;
    }
  }

  private get(key: string): unknown {
    const own = this.original.get(key);
    const run = this.running;
    if (run === undefined || run.hasStarted) return own;
    run.hasStarted = true;
    const dataSource = this.found.dataSourceOfKey(key);
    const scope = ambientScope(dataSource);
    if (!own && (scope === undefined || this.found.isRequired(run.callback))) return own;
    run.openIn = dataSource;
    return own || dataSource?.createEntityManager();
  }

  /** REQUIRES_NEW, NESTED and NOT_SUPPORTED. */
  private leaveTransaction(hooks: object): void {
    const run = this.running;
    if (run !== undefined) run.hasStarted = true;
    if (run?.outer?.openIn !== undefined) Object.assign(run.context, contextOutside(run.outer.openIn));
    this.createdIn.set(hooks, innermostScope());
  }

  /** The emitter on which `runOnTransactionCommit()` and its siblings register. It follows the real outcome. */
  private hooks(): unknown {
    const own = this.original.get(HOOKS_KEY);
    const scope = innermostScope();
    if (scope === undefined || (own && this.createdIn.get(own) === scope)) return own;
    const hooks = new EventEmitter();
    const emit = AsyncResource.bind((event: string, ...args: unknown[]) =>
      outsideTransaction(() => {
        hooks.emit(event, ...args);
        hooks.emit('end', args[0]);
      }),
    );
    scope.transaction.onOutcome(scope.part, {
      onCommit: () => emit('commit'),
      onRollback: (cause) => emit('rollback', cause),
    });
    return hooks;
  }
}

function innermostScope(): Scope | undefined {
  return currentScopes().find((scope) => MARK in scope.dataSource && scope.standing() !== 'committed');
}
