import type { DataSource, DataSourceOptions } from 'typeorm';
import { outsideTransaction } from '../transaction/ambient-context.js';
import { withDefaultTypes } from '../transaction/connection/default-types.js';
import { withConnection } from '../transaction/connection/with-connection.js';
import { runOwnTransaction } from '../transaction/owned-transaction.js';
import { TAKE_TURN_SQL } from './take-turn.sql.js';

/** Runs one statement on any connection, outside the application's transactions. */
export interface SqlClient {
  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }>;
}

export type SqlRow = Readonly<Record<string, unknown>>;

/** A frequently executed statement. It is prepared once per connection where possible. */
export interface Statement {
  /** Unique among the statements of a client; at most 63 bytes. */
  readonly name: string;
  readonly text: string;
}

/** One execution of a statement. */
export interface Step {
  readonly statement: Statement;
  readonly values: readonly unknown[];
}

/** Columns in the order of the statement, each as PostgreSQL writes it as text. */
export type TextRow = readonly (string | null)[];

export interface StepResult {
  readonly rows: readonly TextRow[];
  /** Rows written, or read by a select. */
  readonly count: number;
}

/** Runs several statements as one: all of them or none, in one round trip and with one commit. */
export interface SqlSteps {
  /** @throws the error of the first step that failed; all steps are then rolled back. */
  execute(steps: readonly Step[]): Promise<readonly StepResult[]>;
}

/** Statements on the application's own pool, never inside a transaction of the caller. For rare work, not for dispatch. */
export class DataSourceClient implements SqlClient {
  constructor(
    private readonly dataSource: DataSource,
    /** Lets a statement wait for a lock longer than the database timeout. */
    private readonly lockLimitMs = 0,
  ) {}

  async query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    const raw: unknown = await withConnection(
      this.dataSource,
      (runner) => this.dataSource.query(text, [...values], runner),
      this.lockLimitMs,
    );
    return { rows: rowsOf(raw) };
  }
}

/** TypeORM returns rows, but `[rows, count]` for UPDATE and DELETE. */
export function rowsOf(raw: unknown): SqlRow[] {
  if (!Array.isArray(raw)) return [];
  const [first] = raw;
  return (Array.isArray(first) ? first : raw) as SqlRow[];
}

interface PgClient {
  query(text: string, values: unknown[]): Promise<{ rows: SqlRow[] }>;
}

/**
 * Runs single statements on the application's pool, outside the caller's transaction. It bypasses TypeORM's query
 * handling, which would add noticeably to the latency of a wake-up.
 */
export class ApplicationPool implements SqlClient {
  constructor(private readonly dataSource: DataSource) {}

  /** Also rejects if the DataSource is not initialized or has been destroyed. */
  async query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    return withConnection(this.dataSource, async (runner) => {
      const client: PgClient = await runner.connect();
      return client.query(text, [...values]);
    });
  }
}

/** The default of pg-pool. */
const DEFAULT_POOL_SIZE = 10;

export function applicationPoolSize(options: DataSourceOptions): number {
  const { poolSize, extra } = options as { readonly poolSize?: number; readonly extra?: { readonly max?: number } };
  return extra?.max ?? poolSize ?? DEFAULT_POOL_SIZE;
}

/** The result of the work, or `isOurs: false` if another process held the lock. */
export type Turn<T> = { readonly isOurs: true; readonly result: T } | { readonly isOurs: false };

/**
 * Lets one process at a time maintain a set of tables. Each turn is a short transaction with a lock timeout, and is
 * skipped while another process holds the advisory lock.
 */
export class Turns {
  constructor(
    private readonly dataSource: DataSource,
    /** The name of the lock, which must be the same in every process. */
    private readonly lockName: string,
  ) {}

  /** @throws what `work` throws; the transaction is then rolled back. See `isLockTimeout`. */
  take<T>(lockTimeoutMs: number, work: (client: SqlClient) => Promise<T>): Promise<Turn<T>> {
    return outsideTransaction(() =>
      // Each statement must see earlier commits, whatever the default isolation level is.
      runOwnTransaction(this.dataSource, 'READ COMMITTED', async (manager): Promise<Turn<T>> => {
        const client: SqlClient = {
          query: async (text, values) => ({
            rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))),
          }),
        };
        const { rows } = await client.query(TAKE_TURN_SQL, [this.lockName, `${lockTimeoutMs}ms`]);
        if (rows[0]?.is_mine !== true) return { isOurs: false };
        return { isOurs: true, result: await work(client) };
      }),
    );
  }
}
