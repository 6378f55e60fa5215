import type { SqlClient } from '../../core/database/sql.js';
import { monotonicMs, waitFor } from '../../core/support/timing.js';
import { FIND_WRITERS_SQL } from './backfill.sql.js';

const WRITERS_END_WITHIN_MS = 5000;
const CHECK_EVERY_MS = 20;

/** Waits a few seconds at most for the transactions that have written to the table so far. @returns whether all of them have ended. */
export async function waitForWriters(
  client: SqlClient,
  table: string,
  signal: AbortSignal = new AbortController().signal,
): Promise<boolean> {
  const giveUpAtMs = monotonicMs() + WRITERS_END_WITHIN_MS;
  let open: string[] | undefined;
  while (!signal.aborted && monotonicMs() < giveUpAtMs) {
    open = (await client.query(FIND_WRITERS_SQL, [table, open])).rows[0]?.transactions as string[]; // a text[]
    if (open.length === 0) return true;
    await waitFor(CHECK_EVERY_MS, signal);
  }
  return false;
}
