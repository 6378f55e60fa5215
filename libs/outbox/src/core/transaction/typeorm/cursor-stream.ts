import { Readable } from 'node:stream';
import { resolvesWithin } from '../../support/deadline.js';
import { hasState, IN_FAILED_TRANSACTION } from '../connection/pg-client.js';
import type { Savepoint } from '../scope/savepoint-stack.js';
import { currentScopes, type Scope } from '../scope/scope.js';
import { rolledBackError } from '../transaction-errors.js';
import { asSubquery } from './transaction-commands.js';

type Statement = readonly [sql: string, parameters: unknown[] | undefined];
/** Sends a statement in its turn, and records its writes and locks for a rollback. */
type Recorder = (statement: Statement, send: () => Promise<unknown>) => Promise<unknown>;

const BATCH_ROWS = 100;
/** The commit loads this many batches without waiting for their reader. */
const BATCHES_AHEAD = 50;

/**
 * Replaces `QueryRunner.stream()` in a managed transaction. TypeORM's stream occupies the connection until its last row,
 * so code that writes for each row would wait forever. A cursor frees the connection between batches.
 */
export async function streamInScope(scope: Scope, [sql, parameters]: Statement, record: Recorder): Promise<Readable> {
  const query = asSubquery(sql);
  const { runner, stack } = scope.transaction;
  // A cursor needs a query, and would end with the rollback of a concurrent nested transaction.
  if (query === undefined || stack.hasUnfinishedAbove(scope.currentSavepoint)) {
    return Readable.from((await runner.query(sql, parameters, true)).records);
  }
  const stream = new CursorStream(scope);
  await stream.open([query, parameters], record);
  return stream;
}

class CursorStream extends Readable {
  private readonly cursor: string;
  private readonly savepoint: Savepoint;
  private readonly batches: object[][] = [];
  private position = 0;
  private pushed = 0;
  private isOpen = true;
  private onCursorClosed: (() => void) | undefined;
  private computed: Promise<void> | undefined;
  private lastStep: Promise<unknown> = Promise.resolve();

  constructor(private readonly scope: Scope) {
    super({ objectMode: true });
    this.cursor = `outbox_stream_${++scope.transaction.cursorCount}`;
    this.savepoint = scope.currentSavepoint;
  }

  /** The common table expression keeps the rows that `computeRest` skips. */
  async open([query, parameters]: Statement, record: Recorder): Promise<void> {
    const { order, beforeCommit } = this.scope.transaction;
    const rows = `with outbox_rows as materialized (${query}) select * from outbox_rows`;
    const sql = `declare ${this.cursor} scroll cursor for ${rows}`;
    // First, or the declaration would wait for `computeRest`, which waits for it.
    const declared = record([sql, parameters], () => this.sendNow(sql, parameters));
    order.beforeNext.add(this.computeRest);
    beforeCommit.add(this.finish);
    await this.step(async () => {
      try {
        await declared;
        await this.fetch();
      } catch (error) {
        this.isOpen = false;
        beforeCommit.delete(this.finish);
        throw error;
      }
    });
  }

  override _read(): void {
    const fetched = this.batches.length > 0 ? Promise.resolve() : this.step(() => this.fetch());
    fetched.then(
      () => {
        this.pushed += 1;
        for (const row of this.batches.shift() ?? [null]) this.push(row);
      },
      (error: Error) => this.destroy(error),
    );
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    // If this fails, the end of the transaction closes the cursor.
    const closed = this.step(() => this.close()).catch(() => undefined);
    void closed.then(() => done(error));
  }

  /**
   * Runs before any other statement of the transaction. The remaining rows then neither depend on a setting that it
   * changes, such as the tenant, nor take locks that the rollback of a nested transaction would release.
   */
  private readonly computeRest = (): Promise<void> => {
    this.computed ??= this.step(async () => {
      try {
        if (!this.isOpen || this.savepoint.undone !== undefined) return;
        await this.sendNow(`move forward all in ${this.cursor}; move absolute ${this.position} in ${this.cursor}`);
      } catch (error) {
        this.rethrowIfOwn(error);
      } finally {
        this.scope.transaction.order.beforeNext.delete(this.computeRest);
      }
    });
    return this.computed;
  };

  /** The commit closes the cursor. It waits for a reader that makes progress, and then loads the remaining rows. */
  private readonly finish = async (): Promise<void> => {
    const closed = new Promise<void>((resolve) => {
      this.onCursorClosed = resolve;
    });
    try {
      await this.fetchUpTo(BATCHES_AHEAD);
      for (let seen = -1; this.isOpen && this.readableFlowing !== null && seen !== this.pushed;) {
        seen = this.pushed;
        await resolvesWithin(this.scope.transaction.timeoutMs, closed);
      }
      await this.fetchUpTo(Infinity);
    } catch (error) {
      this.rethrowIfOwn(error);
    }
  };

  /** A rollback must go ahead, and the statement or commit that waits reports an earlier failure itself. */
  private rethrowIfOwn(error: unknown): void {
    if (this.savepoint.undone === undefined && !hasState(error, IN_FAILED_TRANSACTION)) throw error;
  }

  private async fetchUpTo(batches: number): Promise<void> {
    do await this.step(() => this.fetch());
    while (this.isOpen && this.batches.length < batches);
  }

  private async fetch(): Promise<void> {
    if (!this.isOpen) return;
    const rows = await this.send(`fetch ${BATCH_ROWS} from ${this.cursor}`);
    this.position += rows.length;
    if (rows.length > 0) this.batches.push(rows);
    if (rows.length < BATCH_ROWS) await this.close();
  }

  private async close(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.onCursorClosed?.();
    const { order, beforeCommit } = this.scope.transaction;
    try {
      await this.send(`close ${this.cursor}`);
    } finally {
      order.beforeNext.delete(this.computeRest);
      beforeCommit.delete(this.finish);
    }
  }

  private step(work: () => Promise<void>): Promise<void> {
    const result = this.lastStep.then(work, work);
    this.lastStep = result;
    return result;
  }

  /** A stream reads ahead, so a nested transaction may have failed just then. The statement is repeated after its end. */
  private async send(sql: string): Promise<object[]> {
    const { transaction } = this.scope;
    try {
      return await this.sendNow(sql);
    } catch (error) {
      const mayRepeat = hasState(error, IN_FAILED_TRANSACTION) && !transaction.hasTriedCommit;
      if (!mayRepeat || transaction.order.beforeNext.has(this.computeRest)) throw error;
      const scopes = [...currentScopes().filter((scope) => scope.transaction === transaction), this.scope];
      const open = scopes.map((scope) => scope.activeOrOutcome()).find((active) => typeof active !== 'string');
      if (open === undefined) throw error;
      return open.runCall(() => this.sendNow(sql), open.currentSavepoint);
    }
  }

  /** Sent like a command, because it is no write that the rollback of a concurrent nested transaction would lose. */
  private sendNow(sql: string, parameters?: unknown[]): Promise<object[]> {
    const { order, runner } = this.scope.transaction;
    if (this.savepoint.undone !== undefined) return Promise.reject(rolledBackError());
    return order.track(order.asCommand(() => runner.query(sql, parameters)));
  }
}
