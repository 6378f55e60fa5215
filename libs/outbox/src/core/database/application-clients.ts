import type { DataSource, DataSourceOptions, QueryRunner } from 'typeorm';
import { destroyedError, onDestroy } from '../support/on-destroy.js';
import type { ReserveUse } from '../transaction/connection/borrowers.js';
import { withExplanation } from '../transaction/connection/explain-failure.js';
import { clientBeside, clientOf, poolOf } from '../transaction/connection/pg-client.js';
import { withConnection } from '../transaction/owned-transaction.js';
import { rowsOf, type SqlClient, type SqlRow } from './sql.js';

/** Statements on the application's own pool, never inside a transaction of the caller. For rare work, not for dispatch. */
export class DataSourceClient implements SqlClient {
  constructor(
    private readonly dataSource: DataSource,
    /** Lets a statement wait for a lock longer than the database timeout. */
    private readonly lockLimitMs = 0,
    private readonly reserveUse?: ReserveUse,
  ) {}

  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }> {
    return this.withOneConnection((client) => client.query(text, values));
  }

  /** Waits for the pool only once. `work` must use no other client, because the pool may have no second connection. */
  withOneConnection<T>(work: (client: SqlClient) => Promise<T>): Promise<T> {
    const { dataSource } = this;
    const clientOn = (runner: QueryRunner): SqlClient => ({
      query: async (text, values) => ({
        rows: rowsOf(await withExplanation(dataSource, dataSource.query(text, [...values], runner))),
      }),
    });
    return withConnection(dataSource, (runner) => work(clientOn(runner)), this.lockLimitMs, this.reserveUse);
  }
}

const CONNECT_TIMEOUT_MS = 30_000;

/** Opens a connection beside the pool for each statement, without the pool's timeouts. For statements that can take hours. */
export class SeparateConnectionClient implements SqlClient {
  constructor(private readonly dataSource: DataSource) {}

  async query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    const pooled = await withConnection(this.dataSource, async (runner) =>
      runner.connect().then(() => clientOf(runner)),
    );
    const pool = poolOf(this.dataSource);
    if (pool === undefined || pooled === undefined) throw destroyedError();
    const unlimited = { query_timeout: undefined, statement_timeout: undefined, lock_timeout: undefined };
    const client = clientBeside(pool, pooled, CONNECT_TIMEOUT_MS, unlimited);
    const forget = onDestroy(this.dataSource, () => client.end());
    try {
      await client.connect();
      return (await client.query(text, [...values])) as { rows: SqlRow[] }; // the result of node-postgres
    } finally {
      forget();
      await client.end();
    }
  }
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
