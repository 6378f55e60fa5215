import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError, ForeignDataSourceError, NoActiveTransactionError } from '../support/errors.js';
import { currentContext } from './ambient-context.js';
import { hasSingleConnection } from './connection/check-out.js';
import { hasLostConnection } from './connection/connection-state.js';
import { setDatabaseTimeout } from './connection/database-timeout.js';
import { dataSourceOf, poolOf } from './connection/pg-client.js';
import type { FirstStatement } from './connection/send-with-begin.js';
import { type TransactionClient, transactionClientFor } from './connection/transaction-client.js';
import { type IsolationLevel, runOwnTransaction } from './owned-transaction.js';
import { runJoinedCall } from './scope/joined-call.js';
import { ambientScope, currentScopes, type ManagedCall, runInScope, type Scope } from './scope/scope.js';
import { admitRecord, admitWrite } from './scope/separate-writes.js';
import { committedError, connectionLostError, rolledBackError } from './transaction-errors.js';
import { enlistDataSource } from './typeorm/ambient-hooks.js';
import { enclosingPlainTransaction, isOfLeftTransaction, type PlainTransaction } from './typeorm/plain-transaction.js';
import { joinRunner } from './typeorm/runner-hooks.js';

/**
 * Returns the current EntityManager of another library (nestjs-cls, typeorm-transactional). It is called when this
 * library has no open transaction. A manager without an active transaction is ignored.
 */
export type CurrentManager = (dataSource: DataSource) => EntityManager | undefined;

/** The TransactionClient of one emit. */
export interface EmitClient extends TransactionClient {
  readonly runner: QueryRunner;
  /** Calls back on a later iteration of the event loop, once per transaction, and only if the work really committed. */
  onCommit(callback: () => void): void;
  /** Waits for the emits that were called earlier in the transaction. */
  waitForEarlierEmits(): Promise<void>;
}

export interface RunOptions {
  readonly call: ManagedCall;
  /** The isolation level of a new transaction. If it is set, joining an open transaction is an error. */
  readonly isolation?: IsolationLevel;
  /** Applies only if a new transaction is opened. */
  readonly isolationIfOpened?: IsolationLevel;
  /** Sent with the BEGIN of a new transaction, if that is possible. */
  readonly firstStatement?: FirstStatement | undefined;
  /** When it aborts, a new transaction that has committed no longer waits for the callbacks of `afterCommit()`. */
  readonly signal?: AbortSignal | undefined;
  /** Called when a new transaction has ended, before those callbacks. */
  readonly onEnded?: (() => void) | undefined;
  /** The first of these that has an active transaction is joined, in preference to the ambient transaction. */
  readonly managers?: readonly EntityManager[];
  /** Also joins an enclosing `dataSource.transaction()`. */
  readonly joinsPlainTransaction?: boolean;
  /** The call keeps its place among the emits of the caller, even if the caller does not await them. */
  readonly precedesEmits?: boolean;
}

/**
 * Finds, opens and joins the transactions of one DataSource. A TrackedTransaction is the database transaction, and a Scope
 * is one function that runs in it. scope/scope.ts defines the terms.
 *
 * For example, `placeOrder()` saves an order and awaits `reserveStock()`. Both have `@EmitsEvent`:
 *
 *   BEGIN               `run()` finds no scope. `runOwnTransaction` runs `placeOrder()` in a new root scope.
 *   INSERT order        The hooks in typeorm/ find that scope in the async context, and use its connection.
 *   SAVEPOINT outbox_1  `run()` finds the root scope. `Scope.runCall` runs `reserveStock()` in a child scope.
 *   UPDATE stock        This operation belongs to the child scope.
 *   INSERT event        `reserveStock()` has returned. `withLastEmitClient` first waits for work that it did not await.
 *   RELEASE outbox_1    The child has succeeded. Work that its timers start now belongs to the root scope.
 *   INSERT event        `placeOrder()` has returned. The commit waits for the response.
 *   COMMIT              TrackedTransaction checks the response, and schedules the `onCommit` callbacks of both emits.
 *
 * If `reserveStock()` throws, ROLLBACK TO outbox_1 undoes its update, and its later writes are rejected. `placeOrder()` may
 * catch the error and commit, unless that rollback also undid a concurrent write of its own (see SavepointStack).
 */
export class TransactionContext {
  readonly dataSource: DataSource;
  /** Resolves when the calls with `precedesEmits` of a scope have ended. */
  private readonly beforeEmits = new WeakMap<Scope, Promise<unknown>>();
  private readonly prepareForCall: () => void;

  constructor(
    injected: DataSource,
    /** Name for error messages. */
    private readonly name: string,
    private readonly foreignManager: CurrentManager | undefined,
    databaseTimeoutMs?: number,
  ) {
    // Instrumentation may inject a proxy. Use the real DataSource, to which managers and runners refer.
    this.dataSource = dataSourceOf(injected.manager) ?? injected;
    setDatabaseTimeout(this.dataSource, databaseTimeoutMs);
    this.prepareForCall = enlistDataSource(this.dataSource);
  }

  /**
   * The manager of the open transaction that the running code uses, even if the application or another library opened
   * it.
   */
  current(): EntityManager | undefined {
    const scope = ambientScope(this.dataSource);
    if (scope !== undefined)
      return scope.activeOrOutcome() === 'rolled-back' ? undefined : scope.transaction.runner.manager;
    // No second transaction can be opened on a single connection.
    const plain = hasSingleConnection(this.dataSource) ? enclosingPlainTransaction(this.dataSource) : undefined;
    const manager = plain?.manager ?? this.foreignManager?.(this.dataSource);
    return hasTransaction(manager?.queryRunner) && !isOfLeftTransaction(manager) ? manager : undefined;
  }

  isActive(manager: EntityManager): boolean {
    return dataSourceOf(manager) === this.dataSource && hasTransaction(manager.queryRunner);
  }

  /** @throws the errors of `withEmitClient()` unless the manager has an active transaction of this DataSource. */
  requireActive(manager: EntityManager, caller: string): void {
    this.requireScope(manager, caller);
  }

  /** @throws TransactionEndedError if the running code was started in a transaction that has been rolled back. */
  rejectIfRolledBack(): void {
    const active =
      ambientScope(this.dataSource)?.activeOrOutcome() ?? enclosingPlainTransaction(this.dataSource)?.state;
    if (active === 'rolled-back') throw rolledBackError();
  }

  /** Runs `work` in a savepoint of the open transaction, or in a new one that commits when `work` resolves. */
  async run<T>(work: (manager: EntityManager) => Promise<T>, options: RunOptions): Promise<T> {
    this.prepareForCall();
    const given = options.managers?.find((manager) => this.isActive(manager));
    const plain = this.plainTransactionFor(given, options);
    if (plain !== undefined && plain.state !== 'open') {
      if (!(await plain.commits())) throw rolledBackError();
      return this.run(work, options);
    }
    // With `currentManager`, ignore plain transactions: only the other library knows if it has suspended them.
    const scope = this.scopeOf(given ?? this.current() ?? (this.foreignManager ? undefined : plain?.manager));
    if (scope === undefined) {
      // The methods for webhook endpoints, which use the reserve, have their own transaction by design.
      const mayStandAlone = options.call.isDelivery || currentContext().reserveUser?.isRunning;
      const call = {
        ...options.call,
        unjoined: mayStandAlone ? undefined : enclosingPlainTransaction(this.dataSource),
      };
      if (call.kind === 'handler' && call.unjoined !== undefined) await admitRecord(call.unjoined);
      return runOwnTransaction(this.dataSource, options.isolation ?? options.isolationIfOpened, work, {
        ...options,
        call,
      });
    }
    return scope.admit('call', {
      open: async (open) => {
        if (options.isolation !== undefined) throw isolationError(options.isolation);
        const { transaction } = open;
        if (hasLostConnection(transaction.runner)) throw connectionLostError();
        const call = runJoinedCall(open, scope, async (joined) => {
          joined.call = options.call;
          if (options.precedesEmits) await transaction.waitForEmits(transaction.emitsEnded);
          return work(given ?? transaction.runner.manager);
        });
        if (options.precedesEmits) this.beforeEmits.set(open, Promise.allSettled([this.beforeEmits.get(open), call]));
        return call;
      },
      // Wait before retrying, because TypeORM clears `isTransactionActive` a moment after the commit.
      committed: () => yieldToEventLoop().then(() => this.run(work, options)),
    });
  }

  /** Makes the runner's transaction the ambient one for `work`, without a savepoint. For tests that roll back. */
  async enlist<T>(runner: QueryRunner, work: () => Promise<T>): Promise<T> {
    this.prepareForCall();
    const scope = joinRunner(this.dataSource, runner);
    scope.transaction.acceptsAnyIsolation = true;
    return runInScope(scope, work);
  }

  /**
   * Lets `store` write events in the transaction of `manager`, or in the ambient one. The transaction is chosen
   * synchronously, and its commit waits for `store`.
   *
   * @throws NoActiveTransactionError, TransactionEndedError, ForeignDataSourceError
   */
  withEmitClient<T>(
    manager: EntityManager | undefined,
    caller: string,
    store: (client: EmitClient) => Promise<T>,
  ): Promise<T> {
    const scope = this.requireScope(manager, caller);
    return scope.admit('emit', {
      open: (open) => {
        const inOrder = emitInOrder(scope, `call ${caller}`, store);
        return open.trackEmit(this.beforeEmits.get(open)?.then(inOrder) ?? inOrder(), scope.currentSavepoint);
      },
      committed: () => Promise.reject(committedError(caller)),
    });
  }

  /** Lets `store` write the last events of the function that `run()` called, once its other work has finished. */
  withLastEmitClient<T>(store: (client: EmitClient) => Promise<T>): Promise<T> {
    const scope = this.requireScope(undefined, '@EmitsEvent');
    return scope.close('closing', () => emitInOrder(scope, 'emit its event', store)());
  }

  /** Rejects an emit that has not reached its transaction. The enclosing call fails too, unless the error is handled. */
  rejectEmit(error: unknown): Promise<never> {
    const scope = currentScopes()[0]?.activeOrOutcome();
    return typeof scope === 'object'
      ? scope.trackEmit(Promise.reject(error), scope.currentSavepoint)
      : Promise.reject(error);
  }

  /** The enclosing `dataSource.transaction()`, if the call is part of it. */
  private plainTransactionFor(
    given: EntityManager | undefined,
    options: Pick<RunOptions, 'joinsPlainTransaction'>,
  ): PlainTransaction | undefined {
    const plain = enclosingPlainTransaction(this.dataSource);
    if (plain === undefined || ambientScope(this.dataSource) !== undefined) return undefined;
    if (given !== undefined) return given.queryRunner === plain.manager?.queryRunner ? plain : undefined;
    const joins = options.joinsPlainTransaction || this.foreignManager || hasSingleConnection(this.dataSource);
    return joins ? plain : undefined;
  }

  private scopeOf(manager: EntityManager | undefined): Scope | undefined {
    const runner = manager?.queryRunner;
    return runner !== undefined && hasTransaction(runner)
      ? joinRunner(this.dataSource, runner)
      : ambientScope(this.dataSource);
  }

  private requireScope(manager: EntityManager | undefined, caller: string): Scope {
    if (manager !== undefined) this.requireSameDataSource(manager, caller);
    const chosen = manager ?? this.current();
    if (chosen?.queryRunner !== undefined && hasTransaction(chosen.queryRunner)) {
      if (this.plainTransactionFor(chosen, {})?.state === 'rolled-back') throw rolledBackError();
      return joinRunner(this.dataSource, chosen.queryRunner);
    }
    this.rejectIfRolledBack();
    const runner = manager === undefined ? ambientScope(this.dataSource)?.openRunner : manager.queryRunner;
    if (runner?.isTransactionActive && hasLostConnection(runner)) throw connectionLostError();
    const hasCommitted = currentScopes().some(
      (scope) => scope.dataSource === this.dataSource && scope.activeOrOutcome() === 'committed',
    );
    throw manager === undefined && hasCommitted ? committedError(caller) : this.noTransaction(caller);
  }

  private requireSameDataSource(manager: EntityManager, caller: string): void {
    const owner = dataSourceOf(manager);
    if (owner === undefined) {
      throw new NoActiveTransactionError(
        `${caller} was given a value that is not an EntityManager. Pass the manager of the open transaction as the first argument.`,
      );
    }
    if (owner !== this.dataSource && poolOf(owner) !== undefined && poolOf(owner) === poolOf(this.dataSource)) {
      throw new ForeignDataSourceError(
        `${caller} was given a manager of a copy of ${this.name}, such as one for a tenant. Open the transaction on the original, and set the tenant in it with set_config().`,
      );
    }
    if (owner !== this.dataSource) {
      throw new ForeignDataSourceError(
        `${caller} was given a manager of ${nameOf(owner)}, but this outbox is in ${this.name} (${nameOf(this.dataSource)}). Use an outbox and a manager of the same DataSource.`,
      );
    }
  }

  private noTransaction(caller: string): NoActiveTransactionError {
    return new NoActiveTransactionError(
      `${caller} was called outside a transaction of ${this.name}, and nothing was stored. Pass the manager of the open transaction as the first argument, and write through it too. If typeorm-transactional or nestjs-cls opened it, you can instead set "currentManager" in OutboxModule. Use @EmitsEvent or outbox.transaction() only if no caller has a transaction.`,
    );
  }
}

function nameOf(dataSource: DataSource): string {
  // Read from the driver, because the options may contain only a URL.
  return `database "${dataSource.driver.database ?? 'unnamed'}"`;
}

function hasTransaction(runner: QueryRunner | undefined): boolean {
  return runner?.isTransactionActive === true && !runner.isReleased;
}

/** Returns a function that lets `store` write in the savepoint that the scope has now. */
function emitInOrder<T>(scope: Scope, what: string, store: (client: EmitClient) => Promise<T>): () => Promise<T> {
  const { transaction, currentSavepoint: savepoint } = scope;
  const { runner } = transaction;
  const { query } = transactionClientFor(scope);
  const onCommit = (callback: () => void): void => transaction.onOutcome(savepoint, { onCommit: callback });
  return () =>
    transaction.orderEmit((waitForEarlierEmits) =>
      admitWrite(runner, what, () => store({ query, transaction, runner, onCommit, waitForEarlierEmits })),
    );
}

function isolationError(isolation: IsolationLevel): ConfigurationError {
  return new ConfigurationError(
    `isolation ${isolation} was requested inside a transaction that is already open. Set it on the outermost transaction.`,
  );
}
