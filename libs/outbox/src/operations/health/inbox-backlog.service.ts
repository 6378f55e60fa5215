import type { SqlClient } from '../../core/database/sql-client.js';
import type { InboxNames } from '../../core/database/table-names.js';
import { DAY_MS } from '../../core/support/runtime/clock.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import { readInboxBacklogOnSqliteSql, readInboxBacklogSql } from './health.sql.js';

const FIVE_MINUTES_MS = 300_000;

/** Counts of one consumer's processed, failing and parked messages. */
export interface ConsumerBacklog {
  readonly consumer: string;
  /** Events processed within the requested window. */
  readonly processed: number;
  /** Messages that failed or were deferred, and are neither processed nor parked yet. */
  readonly failing: number;
  /** Messages parked for an operator. */
  readonly parked: number;
}

/** Reports the throughput, failures and parked messages of each consumer. */
export class InboxBacklogService {
  constructor(private readonly store: InboxBacklogStore) {}

  /**
   * Returns one entry for each consumer with recently processed events or failed messages.
   *
   * @param options.windowMs how far back processed events are counted, in ms; 1 to a day, default 5 minutes.
   */
  async read(options: { readonly windowMs?: number } = {}): Promise<readonly ConsumerBacklog[]> {
    return this.store.read(wholeNumber('windowMs', options.windowMs, FIVE_MINUTES_MS, 1, DAY_MS));
  }
}

/** Reads all counts with one statement, so that they are consistent. */
export interface InboxBacklogStore {
  read(windowMs: number): Promise<readonly ConsumerBacklog[]>;
}

export function postgresInboxBacklog(client: SqlClient, names: InboxNames): InboxBacklogStore {
  return { read: (windowMs) => readFigures(client, readInboxBacklogSql(names), windowMs) };
}

export function sqliteInboxBacklog(client: SqlClient, names: InboxNames): InboxBacklogStore {
  return {
    read: (windowMs) => readFigures(client, readInboxBacklogOnSqliteSql(names), `-${windowMs / 1000} seconds`),
  };
}

async function readFigures(client: SqlClient, sql: string, window: unknown): Promise<readonly ConsumerBacklog[]> {
  const { rows } = await client.query(sql, [window]);
  return rows.map((row) => ({
    consumer: String(row.consumer_name),
    processed: Number(row.processed),
    failing: Number(row.failing),
    parked: Number(row.parked),
  }));
}
