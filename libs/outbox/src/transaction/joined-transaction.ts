import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, QueryRunner } from 'typeorm';
import { TransactionNotCommittedError } from '../errors/index.js';
import { commitRolledBack, nestedStillOpen, statementTooLate } from './client-gate.js';
import { CommitWatch } from './commit-watch.js';
import { NO_LIMIT, withWatchdog } from './connection-watchdog.js';
import { databaseTimeoutMs, resolvesWithin } from './database-timeout.js';
import { depthOf } from './pg-client.js';

/** One call of the library inside a transaction that was already open. */
export interface JoinedCall {
  readonly transaction: JoinedTransaction;
  /** The enclosing call, which may belong to another transaction. */
  readonly outer: JoinedCall | undefined;
  /** TypeORM's transaction depth at the call. */
  readonly depth: number;
  /** `canceled`: still running, but the work around it was rolled back. */
  state: 'queued' | 'open' | 'canceled' | 'failed' | 'ended';
  /** Other code has run a statement since this call's savepoint, so a rollback to it would undo that too. */
  isInterleaved: boolean;
}

export const currentCall = new AsyncLocalStorage<JoinedCall>();

const transactions = new WeakMap<QueryRunner, JoinedTransaction>();
const FOREIGN_SAVEPOINT_ROLLBACK = /^\s*rollback\s+to\s+(?!savepoint outbox_)/i;

/**
 * Attributes the statements of a query runner to the calls that joined its transaction. Guarantees that the transaction
 * does not commit a part of a call, and that a call runs no statement after its work was rolled back.
 */
export class JoinedTransaction {
  /** Unfinished calls, each with a promise for its end. */
  readonly pending = new Map<JoinedCall, Promise<unknown>>();
  /** Calls that have set their savepoint and are unfinished. */
  readonly open = new Set<JoinedCall>();
  private readonly cleanUps: (() => void)[] = [];
  private savepoints = 0;
  private obstacle: TransactionNotCommittedError | undefined;

  static of(dataSource: DataSource, runner: QueryRunner): JoinedTransaction {
    return transactions.get(runner) ?? new JoinedTransaction(dataSource, runner);
  }

  /** For statements that bypass TypeORM. @throws TransactionEndedError */
  static noteStatement(runner: QueryRunner): void {
    transactions.get(runner)?.attribute('');
  }

  private constructor(
    private readonly dataSource: DataSource,
    readonly runner: QueryRunner,
  ) {
    transactions.set(runner, this);
    const { query, startTransaction, commitTransaction, rollbackTransaction } = runner;
    runner.query = async (sql: string, ...rest: unknown[]) => {
      this.attribute(sql);
      const send = () => Reflect.apply(query, runner, [sql, ...rest]);
      if (sql === 'ROLLBACK') this.end();
      return sql === 'COMMIT' ? this.commit(send) : send();
    };
    runner.startTransaction = async (isolation) => {
      this.attribute('');
      await startTransaction.call(runner, isolation);
    };
    runner.commitTransaction = async () => {
      await this.waitFor(this.innerCalls(this.depth()));
      await commitTransaction.call(runner).finally(() => this.cleanUpIfOver());
    };
    runner.rollbackTransaction = async () => {
      const depth = this.depth();
      this.cancel(this.innerCalls(depth));
      Object.assign(runner, { transactionDepth: depth });
      await withWatchdog(runner, () => rollbackTransaction.call(runner), NO_LIMIT).finally(() => this.cleanUpIfOver());
    };
  }

  get timeoutMs(): number {
    return databaseTimeoutMs(this.dataSource);
  }

  nameSavepoint(): string {
    this.savepoints += 1;
    return `outbox_${this.savepoints}`;
  }

  /** The unfinished calls around the running code, innermost first. @throws TransactionEndedError after their rollback. */
  callers(): JoinedCall[] {
    const calls = this.chainOf(currentCall.getStore());
    if (calls.some(({ state }) => state === 'canceled' || state === 'failed')) throw statementTooLate();
    return calls;
  }

  /** TypeORM's depth for the running code, without the nested transactions of a concurrent call. */
  depth(): number {
    const callers = this.callers();
    const other = [...this.open].find((call) => !callers.includes(call));
    return other === undefined || other.isInterleaved ? depthOf(this.runner) : other.depth;
  }

  /** Unfinished calls that were made inside the current one, at `depth` or deeper. */
  innerCalls(depth: number): JoinedCall[] {
    const [caller] = this.callers();
    const isInside = (call: JoinedCall): boolean => caller === undefined || this.chainOf(call.outer).includes(caller);
    return [...this.pending.keys()].filter((call) => call.depth >= depth && isInside(call));
  }

  /** Lets calls finish that the application did not await. */
  async waitFor(calls: readonly JoinedCall[]): Promise<void> {
    for (const call of calls) {
      const ended = this.pending.get(call);
      if (ended !== undefined && !(await resolvesWithin(this.timeoutMs, ended))) throw nestedStillOpen();
    }
  }

  cancel(calls: Iterable<JoinedCall>): void {
    for (const call of calls) this.close(call, 'canceled');
  }

  close(call: JoinedCall, state: 'canceled' | 'failed' | 'ended'): void {
    call.state = state;
    this.pending.delete(call);
    this.open.delete(call);
    if (state === 'failed') this.atEnd(() => this.close(call, 'ended'));
  }

  /** Calls back when the transaction is over, or now if it already is. */
  atEnd(cleanUp: () => void): void {
    this.cleanUps.push(cleanUp);
    this.cleanUpIfOver();
  }

  forbidCommit(cause?: unknown): void {
    this.obstacle ??= new TransactionNotCommittedError(
      'a part of the transaction failed and could not be rolled back separately, so nothing was committed. Do not run other statements of the transaction concurrently with a call whose failure you catch.',
      cause,
    );
  }

  private cleanUpIfOver(): void {
    if (this.runner.isTransactionActive && !this.runner.isReleased) return;
    for (const cleanUp of this.cleanUps.splice(0)) cleanUp();
  }

  private chainOf(innermost: JoinedCall | undefined): JoinedCall[] {
    const calls: JoinedCall[] = [];
    for (let call = innermost; call !== undefined; call = call.outer) {
      if (call.transaction === this && call.state !== 'ended') calls.push(call);
    }
    return calls;
  }

  private attribute(sql: string): void {
    const callers = this.callers();
    for (const call of this.open) {
      if (callers.includes(call)) continue;
      call.isInterleaved = true;
      if (FOREIGN_SAVEPOINT_ROLLBACK.test(sql)) this.forbidCommit();
    }
  }

  /** After an error TypeORM still regards the transaction as active, so its owner rolls back as usual. */
  private async commit<T>(send: () => Promise<T>): Promise<T> {
    if (this.obstacle !== undefined) throw this.obstacle;
    if (this.innerCalls(0).length > 0) throw nestedStillOpen();
    const wasJoined = this.savepoints > 0;
    this.end();
    const watch = CommitWatch.of(this.dataSource);
    const result = await withWatchdog(this.runner, send, NO_LIMIT);
    if (wasJoined && watch.answerOf(this.runner) === 'ROLLBACK') throw commitRolledBack('ROLLBACK');
    return result;
  }

  /** The runner may be used for further transactions. */
  private end(): void {
    this.cancel(this.pending.keys());
    this.obstacle = undefined;
    this.savepoints = 0;
  }
}
