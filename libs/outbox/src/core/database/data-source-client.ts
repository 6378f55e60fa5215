import type { DataSource } from 'typeorm';
import { withConnection } from '../transaction/connection/with-connection.js';
import type { SqlClient, SqlRow } from './sql-client.js';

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

/** TypeORM answers rows, but `[rows, count]` for UPDATE and DELETE. */
export function rowsOf(raw: unknown): SqlRow[] {
  if (!Array.isArray(raw)) return [];
  const [first] = raw;
  return (Array.isArray(first) ? first : raw) as SqlRow[];
}
