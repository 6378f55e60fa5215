import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import {
  ConfigurationError,
  ForeignDataSourceError,
  NoActiveTransactionError,
  TransactionEndedError,
} from '../errors/index.js';
import { ambientRunner, findFrame, openFrame, runInFrame } from './ambient-frame.js';
import { dataSourceOf, enlistDataSource } from './ambient-hooks.js';
import { CommitWatch } from './commit-watch.js';
import { setDatabaseTimeout } from './database-timeout.js';
import { hasSingleConnection } from './exclusive-turn.js';
import { JoinedTransaction } from './joined-transaction.js';
import { type IsolationLevel, runOwnTransaction } from './owned-transaction.js';
import { plainManager } from './plain-transaction.js';
import { runInSavepoint } from './savepoint.js';
import { type TransactionTicket, takeTicket } from './transaction-bound-query.js';

/**
 * Returns the current EntityManager of another library (nestjs-cls, typeorm-transactional). It is called when this
 * library has no open transaction. A manager without an active transaction is ignored.
 */
export type CurrentManager = (dataSource: DataSource) => EntityManager | undefined;

/** A ticket with the runner whose transaction it is for. */
export interface BoundTicket extends TransactionTicket {
  readonly runner: QueryRunner;
  /** Calls back once the transaction has really committed; see CommitWatch. */
  onCommit(callback: () => void): void;
}

/** Who is the current EntityManager of one DataSource, and how to open or join its transaction. */
export class TransactionContext {
  readonly dataSource: DataSource;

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

  /** The manager of the transaction that the running code takes part in, whoever opened it. */
  current(): EntityManager | undefined {
    const frame = findFrame(this.dataSource);
    if (frame !== undefined && !frame.ended) return frame.runner.manager;
    // No second transaction can be opened on a single connection.
    const plain = hasSingleConnection(this.dataSource) ? plainManager(this.dataSource) : undefined;
    const foreign = plain ?? this.foreignManager?.(this.dataSource);
    return foreign?.queryRunner?.isTransactionActive ? foreign : undefined;
  }

  /**
   * The manager that `@EmitsEvent` joins: the current one, or that of an enclosing `dataSource.transaction()`. The latter does not
   * apply with another transaction library, which opens its transactions that way and may have suspended them.
   */
  joinable(): EntityManager | undefined {
    return this.current() ?? (this.foreignManager === undefined ? plainManager(this.dataSource) : undefined);
  }

  /**
   * Runs `work` in a savepoint of the open transaction, or in a new one that commits when `work` resolves.
   *
   * @param joinable a manager with an active transaction, which is more to the point than the ambient one.
   */
  async run<T>(
    work: (manager: EntityManager) => Promise<T>,
    options: { isolation?: IsolationLevel; joinable?: EntityManager } = {},
  ): Promise<T> {
    const existing = options.joinable ?? this.current();
    if (existing?.queryRunner === undefined) {
      return runOwnTransaction(this.dataSource, options.isolation, work);
    }
    if (options.isolation !== undefined) {
      throw new ConfigurationError(
        `isolation ${options.isolation} was requested inside a transaction that is already open. Set it on the outermost transaction.`,
      );
    }
    const runner = existing.queryRunner;
    return this.enlist(runner, () => runInSavepoint(this.dataSource, runner, () => work(existing)));
  }

  /** Makes the runner's transaction the ambient one during `work`. */
  async enlist<T>(runner: QueryRunner, work: () => Promise<T>): Promise<T> {
    // The frame that is there ends with its transaction; one of our own would end with this call, and what the call
    // did not await would then auto-commit while the transaction is still open.
    if (runner === ambientRunner(this.dataSource)) return work();
    const frame = openFrame(this.dataSource, runner);
    try {
      const result = await runInFrame(frame, work);
      frame.ended = true;
      return result;
    } catch (error) {
      // Work that the failed call left running must be rejected; outside the frame it would auto-commit.
      JoinedTransaction.of(this.dataSource, runner).atEnd(() => {
        frame.ended = true;
      });
      throw error;
    }
  }

  /** True for a manager of this DataSource with an active transaction. */
  isActive(manager: EntityManager): boolean {
    return dataSourceOf(manager) === this.dataSource && manager.queryRunner?.isTransactionActive === true;
  }

  /**
   * Proof of the transaction of `manager`, or of the ambient one. Synchronous on purpose: see TransactionTicket.
   *
   * @param options.isLast the caller commits next, so the ticket may offer `sendWithCommit`.
   * @throws NoActiveTransactionError, TransactionEndedError, ForeignDataSourceError
   */
  ticket(manager?: EntityManager, { isLast = false, caller = 'emit()' } = {}): BoundTicket {
    const runner = (manager === undefined ? this.requireAmbient(caller) : this.requireOwn(manager, caller)).queryRunner;
    if (runner === undefined) throw this.noTransaction(caller);
    const watch = CommitWatch.of(this.dataSource);
    const ticket = takeTicket(runner);
    return {
      runner,
      query: ticket.query,
      sendWithCommit: isLast ? ticket.sendWithCommit : undefined,
      onCommit: (callback) => watch.afterCommit(runner, callback),
    };
  }

  private requireAmbient(caller: string): EntityManager {
    const current = this.current();
    if (current !== undefined) return current;
    if (findFrame(this.dataSource)?.ended) {
      throw new TransactionEndedError(
        `${caller} was called after the transaction of this call had ended, and nothing was stored. Await it inside the decorated method or transaction.`,
      );
    }
    throw this.noTransaction(caller);
  }

  private requireOwn(manager: EntityManager, caller: string): EntityManager {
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
    if (manager.queryRunner?.isTransactionActive !== true || manager.queryRunner.isReleased)
      throw this.noTransaction(caller);
    return manager;
  }

  private noTransaction(caller: string): NoActiveTransactionError {
    return new NoActiveTransactionError(
      `${caller} was called outside a transaction of ${this.name}, and nothing was stored. Use @EmitsEvent or outbox.transaction(), or pass the manager of dataSource.transaction().`,
    );
  }
}

function nameOf(dataSource: DataSource): string {
  // Of the driver, not of the options: those may hold a URL instead.
  return `database "${dataSource.driver.database ?? 'unnamed'}"`;
}
