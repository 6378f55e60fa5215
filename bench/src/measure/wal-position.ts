import type { BenchDatabase } from './bench-server.js';

/** Bytes of write-ahead log that the whole server has written so far. */
export async function readWalPosition(database: BenchDatabase): Promise<number> {
  const [row] = await database.query<{ bytes: number }>(
    `select pg_wal_lsn_diff(pg_current_wal_insert_lsn(), '0/0')::float8 as bytes`,
  );
  return row?.bytes ?? Number.NaN;
}
