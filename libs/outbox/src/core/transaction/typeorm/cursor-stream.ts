import { Readable } from 'node:stream';
import { hasState, IN_FAILED_TRANSACTION } from '../connection/pg-client.js';
import type { Savepoint } from '../scope/savepoint-stack.js';
import { currentScopes, type Scope } from '../scope/scope.js';
import { rolledBackError } from '../transaction-errors.js';
import { tableWrittenBy, withoutFinalSemicolon } from './transaction-commands.js';

const BATCH_ROWS = 100;

/**
 * Replaces `QueryRunner.stream()` in a managed transaction. TypeORM's stream occupies the connection until its last row,
 * so code that writes for each row would wait forever. A cursor frees the connection between batches.
 */
export async function streamInScope(scope: Scope, sql: string, parameters: unknown[] | undefined): Promise<Readable> {
  const { runner } = scope.transaction;
  const query = withoutFinalSemicolon(sql);
  // A cursor cannot write. PostgreSQL computes the whole result of such a statement before it returns a row.
  if (tableWrittenBy(query) !== undefined) return Readable.from((await runner.query(sql, parameters, true)).records);
  const cursor = new Cursor(scope);
  await cursor.open(query, parameters);
  return new Readable({
    objectMode: true,
    read(): void {
      cursor.nextBatch().then(
        (rows) => {
          for (const row of rows ?? [null]) this.push(row);
        },
        (error: Error) => this.destroy(error),
      );
    },
    destroy(error, done): void {
      void cursor.discard().then(() => done(error));
    },
  });
}

/** The rows of one query, which PostgreSQL keeps until they are fetched. */
class Cursor {
  private readonly name: string;
  private readonly savepoint: Savepoint;
  private readonly batches: object[][] = [];
  private isOpen = true;
  private lastStep: Promise<unknown> = Promise.resolve();

  constructor(private readonly scope: Scope) {
    this.name = `outbox_stream_${++scope.transaction.cursorCount}`;
    this.savepoint = scope.currentSavepoint;
  }

  /**
   * The count makes the first fetch compute all rows. A later fetch can then run beside any nested transaction, because
   * it neither takes a lock that a rollback would release, nor depends on a setting such as the tenant.
   */
  async open(query: string, parameters: unknown[] | undefined): Promise<void> {
    const { transaction } = this.scope;
    const rows = `with outbox_rows as materialized (${query}\n) select * from outbox_rows`;
    await transaction.runner.query(
      `declare ${this.name} no scroll cursor for ${rows} where (select count(*) from outbox_rows) > 0`,
      parameters,
    );
    transaction.beforeCommit.add(this.fetchRest);
    await this.step(async () => this.keep(await transaction.runner.query(this.fetchSql)));
  }

  /** Undefined after the last batch. */
  async nextBatch(): Promise<object[] | undefined> {
    if (this.batches.length === 0) await this.step(() => this.fetch());
    return this.batches.shift();
  }

  /** Never rejects, because the end of the transaction closes the cursor too. */
  discard(): Promise<void> {
    return this.step(() => this.close()).catch(() => undefined);
  }

  /** The commit closes the cursor, so a stream that is read later needs its remaining rows in memory. */
  private readonly fetchRest = async (): Promise<void> => {
    while (this.isOpen && this.savepoint.undone === undefined) await this.step(() => this.fetch());
  };

  private get fetchSql(): string {
    return `fetch ${BATCH_ROWS} from ${this.name}`;
  }

  private async fetch(): Promise<void> {
    if (this.isOpen) await this.keep(await this.send(this.fetchSql));
  }

  private async keep(rows: object[]): Promise<void> {
    if (rows.length > 0) this.batches.push(rows);
    if (rows.length < BATCH_ROWS) await this.close();
  }

  private async close(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.scope.transaction.beforeCommit.delete(this.fetchRest);
    await this.send(`close ${this.name}`);
  }

  private step(work: () => Promise<void>): Promise<void> {
    const result = this.lastStep.then(work, work);
    this.lastStep = result;
    return result;
  }

  /** A stream reads ahead, so a nested transaction may have failed just then. The statement is repeated after its end. */
  private async send(sql: string): Promise<object[]> {
    const { transaction } = this.scope;
    const { order, runner } = transaction;
    // Sent like a command, because it is no write that the rollback of a concurrent nested transaction would lose.
    const sendNow = (): Promise<object[]> =>
      this.savepoint.undone === undefined
        ? order.asCommand(() => order.sendStatement(() => runner.query(sql)))
        : Promise.reject(rolledBackError());
    try {
      return await sendNow();
    } catch (error) {
      if (!hasState(error, IN_FAILED_TRANSACTION) || transaction.hasTriedCommit) throw error;
      const reader = currentScopes().find((scope) => scope.transaction === transaction) ?? this.scope;
      const active = reader.activeOrOutcome();
      const open = typeof active === 'string' ? this.scope.activeOrOutcome() : active;
      if (typeof open === 'string') throw error;
      return open.runCall(sendNow, open.currentSavepoint);
    }
  }
}
