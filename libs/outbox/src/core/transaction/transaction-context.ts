import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import { ForeignDataSourceError, NoActiveTransactionError } from '../support/errors/transaction-errors.js';
import { hasLostConnection } from './connection/connection-state.js';
import { setDatabaseTimeout } from './connection/database-timeout.js';
import { dataSourceOf } from './connection/pg-client.js';
import { type TransactionTicket, takeTicket } from './connection/transaction-bound-query.js';
import { type IsolationLevel, runOwnTransaction } from './owned-transaction.js';
import { hasSingleConnection } from './scope/exclusive-turn.js';
import { runJoinedCall } from './scope/joined-call.js';
import { isOfLeftTransaction } from './scope/left-transactions.js';
import { ambientScope, currentScopes, runInScope, type Scope } from './scope/scope.js';
import { committedError, connectionLostError, rolledBackError } from './transaction-errors.js';
import { enlistDataSource } from './typeorm/ambient-hooks.js';
import { enclosingPlainTransaction, type PlainTransaction } from './typeorm/plain-transaction.js';
import { joinRunner } from './typeorm/runner-hooks.js';

/**
 * Returns the current EntityManager of another library (nestjs-cls, typeorm-transactional). It is called when this
 * library has no open transaction. A manager without an active transaction is ignored.
 */
export type CurrentManager = (dataSource: DataSource) => EntityManager | undefined;

/** A ticket with the runner whose transaction it is for. */
export interface BoundTicket extends TransactionTicket {
  readonly runner: QueryRunner;
  /** Calls back on a later turn of the event loop, once per transaction, and only if the work really committed. */
  onCommit(callback: () => void): void;
  /** Waits for the emits that were called earlier in the transaction. */
  takeTurn(): Promise<void>;
}

export interface RunOptions {
  /** Required of the transaction, so it is an error to join one. */
  readonly isolation?: IsolationLevel;
  /** Applies only if a new transaction is opened. */
  readonly isolationIfOpened?: IsolationLevel;
  /** The first of these that has an active transaction is joined, in preference to the ambient transaction. */
  readonly managers?: readonly EntityManager[];
  /** Also joins an enclosing `dataSource.transaction()`. */
  readonly joinsPlainTransaction?: boolean;
  /** The call keeps its place among the emits of the caller, even if the caller does not await them. */
  readonly precedesEmits?: boolean;
}

/** Finds, opens and joins the transactions of one DataSource. */
export class TransactionContext {
  readonly dataSource: DataSource;
  /** Resolves when the calls with `precedesEmits` of a scope have ended. */
  private readonly beforeEmits = new WeakMap<Scope, Promise<unknown>>();

  constructor(
    injected: DataSource,
    /** Name for error messages. */
    private readonly name: string,
    private readonly foreignManager: CurrentManager | undefined,
    databaseTimeoutMs?: number,
  ) {
    // Instrumentation has Nest inject a proxy. What managers and runners name is the DataSource itself.
    this.dataSource = dataSourceOf(injected.manager) ?? injected;
    setDatabaseTimeout(this.dataSource, databaseTimeoutMs);
    enlistDataSource(this.dataSource);
  }

  /** The manager of the open transaction that the running code takes part in, whoever opened it. */
  current(): EntityManager | undefined {
    const scope = ambientScope(this.dataSource);
    if (scope !== undefined) return scope.standing() === 'rolled-back' ? undefined : scope.transaction.runner.manager;
    // No second transaction can be opened on a single connection.
    const plain = hasSingleConnection(this.dataSource) ? enclosingPlainTransaction(this.dataSource) : undefined;
    const manager = plain?.manager ?? this.foreignManager?.(this.dataSource);
    return hasTransaction(manager?.queryRunner) && !isOfLeftTransaction(manager) ? manager : undefined;
  }

  /** True for a manager of this DataSource with an active transaction. */
  isActive(manager: EntityManager): boolean {
    return dataSourceOf(manager) === this.dataSource && hasTransaction(manager.queryRunner);
  }

  /** @throws the errors of `withTicket()` unless the manager has an active transaction of this DataSource. */
  requireActive(manager: EntityManager, caller: string): void {
    this.requireScope(manager, caller);
  }

  /** @throws TransactionEndedError if the running code was started in a transaction that has been rolled back. */
  rejectIfRolledBack(): void {
    const standing = ambientScope(this.dataSource)?.standing() ?? enclosingPlainTransaction(this.dataSource)?.state;
    if (standing === 'rolled-back') throw rolledBackError();
  }

  /** Runs `work` in a savepoint of the open transaction, or in a new one that commits when `work` resolves. */
  async run<T>(work: (manager: EntityManager) => Promise<T>, options: RunOptions = {}): Promise<T> {
    enlistDataSource(this.dataSource);
    const given = options.managers?.find((manager) => this.isActive(manager));
    const plain = this.plainTransactionFor(given, options);
    if (plain !== undefined && plain.state !== 'open') {
      if (!(await plain.commits())) throw rolledBackError();
      return this.run(work, options);
    }
    // Another transaction library opens plain transactions too, and only it knows whether they are suspended.
    const scope = this.scopeOf(given ?? this.current() ?? (this.foreignManager ? undefined : plain?.manager));
    if (scope === undefined) {
      return runOwnTransaction(this.dataSource, options.isolation ?? options.isolationIfOpened, work);
    }
    return scope.admit('call', {
      open: async (open) => {
        if (options.isolation !== undefined) throw isolationError(options.isolation);
        const { transaction } = open;
        if (hasLostConnection(transaction.runner)) throw connectionLostError();
        const call = runJoinedCall(open, scope, async () => {
          if (options.precedesEmits) await transaction.waitForEmits(transaction.emitsEnded);
          return work(given ?? transaction.runner.manager);
        });
        if (options.precedesEmits) this.beforeEmits.set(open, Promise.allSettled([this.beforeEmits.get(open), call]));
        return call;
      },
      // TypeORM clears the runner's flag a moment after the commit.
      committed: () => new Promise(setImmediate).then(() => this.run(work, options)),
    });
  }

  /** Makes the runner's transaction the ambient one for `work`, without a savepoint. For tests that roll back. */
  async enlist<T>(runner: QueryRunner, work: () => Promise<T>): Promise<T> {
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
  withTicket<T>(
    manager: EntityManager | undefined,
    caller: string,
    store: (ticket: BoundTicket) => Promise<T>,
  ): Promise<T> {
    const scope = this.requireScope(manager, caller);
    return scope.admit('emit', {
      open: (open) => {
        const ticket = bindTicket(scope, { isLast: false });
        const inOrder = (): Promise<T> => scope.transaction.placeEmit((takeTurn) => store({ ...ticket, takeTurn }));
        return open.trackEmit(this.beforeEmits.get(open)?.then(inOrder) ?? inOrder(), scope.part);
      },
      committed: () => Promise.reject(committedError(caller)),
    });
  }

  /**
   * Lets `store` write the last events of the function that `run()` called, once its other work has finished. The ticket
   * offers `sendWithCommit` if the commit comes next.
   */
  withLastTicket<T>(store: (ticket: BoundTicket) => Promise<T>): Promise<T> {
    const scope = this.requireScope(undefined, '@EmitsEvent');
    return scope.close('closing', () => {
      const ticket = bindTicket(scope, { isLast: scope === scope.root });
      return scope.transaction.placeEmit((takeTurn) => store({ ...ticket, takeTurn }));
    });
  }

  /** Rejects an emit that has not reached its transaction. The enclosing call fails too, unless the error is handled. */
  rejectEmit(error: unknown): Promise<never> {
    const scope = currentScopes()[0]?.standing();
    return typeof scope === 'object' ? scope.trackEmit(Promise.reject(error), scope.part) : Promise.reject(error);
  }

  /** The enclosing `dataSource.transaction()`, if the call is part of it. */
  private plainTransactionFor(given: EntityManager | undefined, options: RunOptions): PlainTransaction | undefined {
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
      (scope) => scope.dataSource === this.dataSource && scope.standing() === 'committed',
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
    if (owner !== this.dataSource) {
      throw new ForeignDataSourceError(
        `${caller} was given a manager of ${nameOf(owner)}, but this outbox is in ${this.name} (${nameOf(this.dataSource)}). Use an outbox and a manager of the same DataSource.`,
      );
    }
  }

  private noTransaction(caller: string): NoActiveTransactionError {
    return new NoActiveTransactionError(
      `${caller} was called outside a transaction of ${this.name}, and nothing was stored. Use @EmitsEvent or outbox.transaction(), or pass the manager of dataSource.transaction(). If typeorm-transactional or nestjs-cls opened the transaction, set "currentManager" in OutboxModule.`,
    );
  }
}

function nameOf(dataSource: DataSource): string {
  // Of the driver, not of the options: those may hold a URL instead.
  return `database "${dataSource.driver.database ?? 'unnamed'}"`;
}

function hasTransaction(runner: QueryRunner | undefined): boolean {
  return runner?.isTransactionActive === true && !runner.isReleased;
}

function bindTicket(scope: Scope, { isLast }: { readonly isLast: boolean }): Omit<BoundTicket, 'takeTurn'> {
  const { transaction, part } = scope;
  const { query, sendWithCommit } = takeTicket(scope);
  return {
    query,
    sendWithCommit: isLast ? sendWithCommit : undefined,
    runner: transaction.runner,
    onCommit: (onCommit) => transaction.onOutcome(part, { onCommit }),
  };
}

function isolationError(isolation: IsolationLevel): ConfigurationError {
  return new ConfigurationError(
    `isolation ${isolation} was requested inside a transaction that is already open. Set it on the outermost transaction.`,
  );
}
