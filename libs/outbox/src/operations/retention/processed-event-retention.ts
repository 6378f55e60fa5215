import { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { SqlClient } from '../../core/database/sql-client.js';
import type { InboxNames } from '../../core/database/table-names.js';
import type { Turn, Turns } from '../../core/database/turns.js';
import type { PruneRequest } from '../retention/retention-store.js';
import { pruneProcessedEventsOnSqliteSql, pruneProcessedEventsSql } from './prune-processed-events.sql.js';

/** What one batch removed. */
export interface PrunedInboxBatch {
  readonly records: number;
  /** Counts of failures of messages that were not parked. */
  readonly failures: number;
}

/**
 * Contract: each call is a short transaction of its own, which removes at most `batchSize` rows of each table, oldest
 * first, and does nothing while another process is pruning the same tables.
 */
export interface ProcessedEventRetention {
  prune(request: PruneRequest): Promise<Turn<PrunedInboxBatch>>;
}

export function postgresProcessedEventRetention(turns: Turns, names: InboxNames): ProcessedEventRetention {
  return {
    prune({ olderThanMs, batchSize, lockTimeoutMs }) {
      return turns.take(lockTimeoutMs, async (client) => {
        const { rows } = await client.query(pruneProcessedEventsSql(names), [olderThanMs, batchSize]);
        const failed = FailedMessageStore.onPostgres(client, names);
        return { records: rows.length, failures: await failed.prune(olderThanMs, batchSize) };
      });
    },
  };
}

/** SQLite lets one process write at a time, and its own busy timeout bounds the wait. */
export function sqliteProcessedEventRetention(client: SqlClient, names: InboxNames): ProcessedEventRetention {
  const failed = FailedMessageStore.onSqlite(client, names);
  return {
    async prune({ olderThanMs, batchSize }) {
      const values = [`-${olderThanMs / 1000} seconds`, batchSize];
      const { rows } = await client.query(pruneProcessedEventsOnSqliteSql(names), values);
      return { isOurs: true, result: { records: rows.length, failures: await failed.prune(olderThanMs, batchSize) } };
    },
  };
}
