import type { SqlClient } from '../../core/database/sql-client.js';
import type { InboxNames } from '../../core/database/table-names.js';
import { readInboxBacklogOnSqliteSql, readInboxBacklogSql } from './read-inbox-backlog.sql.js';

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

/** Contract: answers from one statement, so that the figures fit together. */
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
