import { Logger } from '@nestjs/common';
import type { DataSource, QueryRunner } from 'typeorm';
import { resolvesWithin } from '../support/deadline.js';
import { whenSettled } from '../support/timing.js';
import type { Opener } from './after-release.js';
import { outsideTransaction } from './ambient-context.js';
import { type CommitProof, commitProofFor, rollbackErrorOf } from './connection/commit-proof.js';
import { observerOf } from './connection/connection-state.js';
import { NO_LIMIT, withWatchdog } from './connection/connection-watchdog.js';
import { databaseTimeoutMs, stallLimitMs } from './connection/database-timeout.js';
import { clientOf } from './connection/pg-client.js';
import type { ObservedTransaction } from './connection/transaction-observer.js';
import { type Savepoint, SavepointStack } from './scope/savepoint-stack.js';
import { StatementOrder } from './scope/statement-order.js';
import {
  lostWorkError,
  notCommittedError,
  rolledBackError,
  stalledEmitError,
  unfinishedWorkError,
} from './transaction-errors.js';
import { SavepointCommands } from './typeorm/savepoint-commands.js';

/** Callbacks for the final outcome of a piece of work. They run on a later iteration of the event loop. */
interface OutcomeListener {
  /** Called once per transaction, however often the same function is registered. */
  readonly onCommit: () => void;
  readonly onRollback?: (cause: unknown) => void;
}

/**
 * One database transaction that the library has opened or joined. It commits only if no rollback to a savepoint has
 * removed other work, and it reports success only if the database really committed.
 */
export class TrackedTransaction implements Opener {
  readonly stack = new SavepointStack();
  readonly order = new StatementOrder();
  readonly savepoints: SavepointCommands;
  outcome: 'committed' | 'rolled-back' | undefined;
  /** False once the query runner is free for other transactions. */
  holdsRunner = true;
  /** True for a test's transaction, which wraps code that would otherwise choose its own isolation level. */
  acceptsAnyIsolation = false;
  /** Distinguishes a failed commit from a deliberate rollback. */
  hasTriedCommit = false;
  /** The number of calls of the runner's `rollbackTransaction()`. */
  rollbackCalls = 0;
  /** True while the statement COMMIT passes through the wrappers below the library's. */
  isSendingCommit = false;
  /** Resolves when the emits that have started so far have ended. */
  emitsEnded: Promise<void> | undefined;
  /** The savepoints whose code has taken or released a session advisory lock, and whether such a statement was refused. */
  readonly sessionLocks = new Set<Savepoint | 'refused'>();
  /** The number of the application's statements that may have written, since the library opened or joined it. */
  applicationWrites = 0;
  /** True once a statement has visibly changed a local setting. */
  hasChangedSettings = false;
  /** The number of cursors that streams have declared. */
  cursorCount = 0;
  /** What open cursors must do before the commit closes them. */
  readonly beforeCommit = new Set<() => Promise<void>>();
  afterRelease: Opener['afterRelease'] = [];
  private readonly observed: ObservedTransaction | undefined;
  private proof: CommitProof | undefined;
  private writes = 0;
  private hasWarned = false;
  private resolveEnded: () => void = () => undefined;
  /** Resolves when the outcome is known. */
  readonly ended = new Promise<void>((resolve) => {
    this.resolveEnded = resolve;
  });
  private readonly listeners: { readonly savepoint: Savepoint; readonly listener: OutcomeListener }[] = [];

  constructor(
    readonly dataSource: DataSource,
    readonly runner: QueryRunner,
    /** The library opened the transaction and will end it. */
    readonly isOwned: boolean,
  ) {
    this.savepoints = new SavepointCommands(runner, this.stack, this.order);
    this.observed = dataSource.options.type === 'postgres' ? observerOf(runner)?.current : undefined;
  }

  /** Also true after a ROLLBACK that did not pass the runner's hooks, when each further write would commit on its own. */
  get isRolledBackOnServer(): boolean {
    return this.observed?.outcome === 'rolled-back';
  }

  get isOver(): boolean {
    return this.outcome !== undefined;
  }

  /**
   * True if a session advisory lock may remain: it survives a rollback, after which the application's unlock fails or
   * reaches another connection.
   */
  get mayLeakSessionLock(): boolean {
    return [...this.sessionLocks].some((savepoint) => savepoint === 'refused' || savepoint.undone !== undefined);
  }

  get timeoutMs(): number {
    return databaseTimeoutMs(this.dataSource);
  }

  onOutcome(savepoint: Savepoint, listener: OutcomeListener): void {
    this.listeners.push({ savepoint, listener });
    if (this.isOver) this.notifyListeners();
  }

  /** Sends a statement that may write. */
  sendWrite<T>(savepoint: Savepoint, send: () => Promise<T>): Promise<T> {
    this.stack.noteWrite(savepoint);
    this.writes += 1;
    return this.order.sendStatement(send);
  }

  /**
   * Keeps emits in call order. `emit` receives a function that waits for the earlier ones, whose validation may be
   * slower.
   */
  orderEmit<T>(emit: (waitForEarlierEmits: () => Promise<void>) => Promise<T>): Promise<T> {
    const earlier = this.emitsEnded;
    const result = emit(() => this.waitForEmits(earlier));
    const ended: Promise<void> = Promise.allSettled([earlier, result]).then(() => {
      if (this.emitsEnded === ended) this.emitsEnded = undefined;
    });
    this.emitsEnded = ended;
    return result;
  }

  async waitForEmits(ended: Promise<void> | undefined): Promise<void> {
    if (ended !== undefined && (await this.stallsBefore(ended, 'an earlier emit'))) throw stalledEmitError();
  }

  /**
   * True if the open transaction is idle for the stall limit, without a write in between, before `work` ends. A read does
   * not restart that time, because it may be polling for the result of `work`.
   *
   * @param what names `work` in the warning.
   */
  async stallsBefore(work: Promise<unknown>, what = 'other work'): Promise<boolean> {
    const ended = Promise.allSettled([work]);
    let idleMs = 0;
    for (let seen = this.writes; !(await resolvesWithin(this.timeoutMs, ended)) && !this.isOver; seen = this.writes) {
      if (seen !== this.writes) idleMs = 0;
      if (seen !== this.writes || this.order.isBusy) continue;
      idleMs += this.timeoutMs;
      if (idleMs >= stallLimitMs(this.dataSource)) return true;
      this.warnOfWait(what);
    }
    return false;
  }

  /** Waits for work that was not awaited. The stall limit does not end a statement that the server is executing. */
  async waitFor(work: Promise<unknown>): Promise<void> {
    const ended = Promise.allSettled([work]);
    for (let waitedMs = this.timeoutMs; !(await resolvesWithin(this.timeoutMs, ended)); waitedMs += this.timeoutMs) {
      if (this.runner.isReleased) throw unfinishedWorkError();
      if (clientOf(this.runner)?.readyForQuery === false) continue;
      if (waitedMs >= stallLimitMs(this.dataSource)) throw unfinishedWorkError();
      this.warnOfWait('work that was not awaited');
    }
  }

  /** Sends a statement that was recognized as COMMIT. */
  commit<T>(send: () => Promise<T>): Promise<T> {
    this.hasTriedCommit = true;
    return this.sendEnd(() => {
      this.isSendingCommit = true;
      return whenSettled(this.proveCommit(send), () => {
        this.isSendingCommit = false;
      });
    });
  }

  /**
   * Runs code that should commit the transaction, and records the outcome that the server reports. The statement, the
   * runner's method and the library's own commit all come through here, so a wrapper between them can hide nothing. The
   * innermost one records the outcome before TypeORM's subscribers hear of it.
   *
   * @param hasEnded false if the code has resolved without claiming that the transaction has ended.
   * @throws TransactionNotCommittedError
   */
  async proveCommit<T>(commit: () => Promise<T>, hasEnded = (): boolean => true): Promise<T> {
    this.hasTriedCommit = true;
    this.requireCommittable();
    for (const finish of this.beforeCommit) await finish();
    if (this.dataSource.options.type === 'postgres') this.proof ??= commitProofFor(this.runner, this, this.observed);
    const { proof } = this;
    if (proof?.prepare) await proof.prepare();
    let result: T;
    let isReplaced: boolean;
    try {
      const { rollbackCalls } = this;
      const committing = commit();
      // Only a synchronous call counts, because a later one may come from other code while the COMMIT succeeds.
      isReplaced = this.rollbackCalls > rollbackCalls;
      result = await committing;
    } catch (error) {
      if (!this.isOver && (await proof?.hasCommitted())) this.end('committed');
      throw error;
    }
    if (this.outcome === 'committed' || !hasEnded()) return result;
    await proof?.confirm();
    // No proof shows this on SQLite, or for a transaction without writes.
    if (isReplaced) throw notCommittedError(undefined);
    this.end('committed');
    return result;
  }

  /** Calls that are still running are not waited for: from now on their writes are rejected. */
  async rollBack<T>(send: () => Promise<T>): Promise<T> {
    this.abandon(undefined);
    try {
      return await this.sendEnd(send);
    } finally {
      this.holdsRunner = false;
    }
  }

  /** Records that the transaction will not commit. Does nothing if the outcome is already known. */
  abandon(cause: unknown): void {
    if (this.isOver) return;
    this.stack.root.markUndone(cause);
    this.end('rolled-back');
  }

  private warnOfWait(what: string): void {
    if (this.hasWarned) return;
    this.hasWarned = true;
    new Logger('Outbox').warn(
      `code in an idle transaction has waited at least ${this.timeoutMs} ms for ${what}. The cause is a slow step or a deadlock in the application. A deadlock is ended after ${stallLimitMs(this.dataSource)} ms; set databaseTimeoutMs to change that limit.`,
    );
  }

  private requireCommittable(): void {
    if (this.isOver) throw rolledBackError();
    const lost = this.stack.lostWork;
    if (lost !== undefined) throw lostWorkError(lost.cause);
    if (this.observed?.outcome === 'rolled-back') throw rollbackErrorOf(this.observed);
  }

  private sendEnd<T>(send: () => Promise<T>): Promise<T> {
    const step = (): Promise<T> => this.order.step(() => this.order.sendCommand(send));
    // The library's transactions already have a watchdog. The application's get one only if a call has joined them.
    return this.isOwned || this.savepoints.count === 0 ? step() : withWatchdog(this.runner, step, NO_LIMIT);
  }

  private end(outcome: 'committed' | 'rolled-back'): void {
    this.outcome = outcome;
    this.resolveEnded();
    this.notifyListeners();
  }

  private notifyListeners(): void {
    const callbacks = new Set<() => void>();
    for (const { savepoint, listener } of this.listeners.splice(0)) {
      const { undone } = savepoint;
      if (undone === undefined) callbacks.add(listener.onCommit);
      else if (listener.onRollback !== undefined) callbacks.add(() => listener.onRollback?.(undone.cause));
    }
    if (callbacks.size === 0) return;
    outsideTransaction(() => {
      for (const callback of callbacks) setImmediate(callback);
    });
  }
}
