import type { DataSource } from 'typeorm';
import { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import { namesOf } from '../../core/config/option-checks.js';
import { PRUNING_NUMBERS } from '../../core/config/resolve-retention.js';
import { type LockAttempt, MaintenanceLock } from '../../core/database/maintenance-lock.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { InboxNames } from '../../core/database/table-names.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import type { PruneRequest } from './retention.service.js';
import { pruneConsumersSql, pruneProcessedEventsOnSqliteSql, pruneProcessedEventsSql } from './retention.sql.js';

/** What pruning the inbox removed. */
export interface InboxPrunedRows {
  /** Records of processed events. */
  readonly records: number;
  /** Failure counters of messages that were not parked. */
  readonly failures: number;
  /** True when it stopped because another process was pruning. */
  readonly yielded: boolean;
}

/** The batch size and lock timeout for pruning. */
export interface InboxPruneOptions {
  /** Rows of each table removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
  /** Longest wait for a lock in ms; 1 to 60,000, default 200. SQLite uses its busy timeout. */
  readonly lockTimeoutMs?: number;
}

/** Deletes inbox records and failure counters older than the deduplication window, in batches. Parked messages are kept. */
export class InboxRetentionService {
  constructor(
    private readonly retention: ProcessedEventRetention,
    /** How long this inbox recognizes a processed event. */
    readonly dedupeWindowMs: number,
  ) {}

  /**
   * Deletes all expired records. If several processes call it concurrently, only one prunes.
   *
   * @param signal stops after the current batch.
   * @throws database errors, including lock timeouts. Earlier batches stay committed.
   */
  async prune(options: InboxPruneOptions = {}, signal?: AbortSignal): Promise<InboxPrunedRows> {
    checkOptions<object>('prune()', options, namesOf(PRUNING_NUMBERS));
    const request = {
      olderThanMs: this.dedupeWindowMs,
      batchSize: wholeNumber('batchSize', options.batchSize, 1000, 1, 100_000),
      lockTimeoutMs: wholeNumber('lockTimeoutMs', options.lockTimeoutMs, 200, 1, 60_000),
    };
    let total: InboxPrunedRows = { records: 0, failures: 0, yielded: false };
    let cursor: string | undefined;
    while (!signal?.aborted) {
      const attempt = await this.retention.prune(request, cursor);
      if (!attempt.isOurs) return { ...total, yielded: true };
      const { records, failures } = attempt.result;
      if (records === 0 && failures === 0) break;
      cursor = attempt.result.cursor;
      total = { records: total.records + records, failures: total.failures + failures, yielded: false };
    }
    return total;
  }
}

interface PrunedInboxBatch {
  readonly records: number;
  /** Counts of failures of messages that were not parked. */
  readonly failures: number;
  /** Where the next batch of this run can start. */
  readonly cursor?: string;
}

/**
 * Contract: each call is a short transaction of its own, which removes at most `batchSize` rows of each table, oldest
 * first, and does nothing while another process is pruning the same tables.
 */
export interface ProcessedEventRetention {
  prune(request: PruneRequest, cursor?: string): Promise<LockAttempt<PrunedInboxBatch>>;
}

export function postgresProcessedEventRetention(lock: MaintenanceLock, names: InboxNames): ProcessedEventRetention {
  return {
    prune({ olderThanMs, batchSize, lockTimeoutMs }) {
      return lock.take(lockTimeoutMs, async (client) => {
        const { rows } = await client.query(pruneProcessedEventsSql(names), [olderThanMs, batchSize]);
        const failed = FailedMessageStore.onPostgres(client, names);
        return { records: rows.length, failures: await failed.prune(olderThanMs, batchSize) };
      });
    },
  };
}

/**
 * Prunes only the records of these consumers, because another process may need the others for longer. Listeners have no
 * failure counters.
 */
export function listenerRecordRetention(
  lock: MaintenanceLock,
  names: InboxNames,
  consumers: () => readonly string[],
): ProcessedEventRetention {
  return {
    prune({ olderThanMs, batchSize, lockTimeoutMs }, cursor = '-infinity') {
      return lock.take(lockTimeoutMs, async (client) => {
        const { rows } = await client.query(pruneConsumersSql(names), [olderThanMs, batchSize, consumers(), cursor]);
        return { records: Number(rows[0]?.pruned), failures: 0, cursor: String(rows[0]?.place ?? cursor) };
      });
    },
  };
}

/** The lock that lets one process at a time prune an inbox on PostgreSQL. */
export function inboxRetentionLock(dataSource: DataSource, names: InboxNames): MaintenanceLock {
  return new MaintenanceLock(dataSource, `retention of ${names.processed}`);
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
