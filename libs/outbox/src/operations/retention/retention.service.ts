import type { OutboxRetentionOptions } from '../../core/config/module-options.js';
import { namesOf } from '../../core/config/option-checks.js';
import { RETENTION_NUMBERS, refuseMissingPeriod, resolveShorterPeriods } from '../../core/config/resolve-retention.js';
import { MaintenanceLock } from '../../core/database/maintenance-lock.js';
import { SqlClient } from '../../core/database/sql.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { markOvertaken } from '../overtaken-events.js';
import { readLogLayout } from '../partitions/log-layout.js';
import {
  ageMs,
  type LockOptions,
  lockTimeoutMs,
  type MaintainedPartitions,
  type MaintainOptions,
  type PartitionService,
} from '../partitions/partition.service.js';
import { queryRows } from '../query-rows.js';
import { pruneWebhookAttempts } from '../webhook-attempts.js';
import type { AggregateTypePruning, AggregateTypeRequest } from './aggregate-type-pruning.js';
import { MAY_PRUNE_SQL, pruneCancellationsSql, pruneDeliveriesSql, pruneEventsSql } from './retention.sql.js';

const FIRST_CTID = '(0,0)';
const UNDEFINED_TABLE = '42P01';

export interface PruneRequest {
  /** By the database's clock. */
  readonly olderThanMs: number;
  /** Most rows removed from each table. */
  readonly batchSize: number;
  readonly lockTimeoutMs: number;
}

/** Its `olderThanMs` is `Infinity` if there is no general period. */
type RunRequest = PruneRequest & AggregateTypeRequest;

/** Counts the rows that retention deleted. */
export interface PrunedRows {
  /** Completed deliveries that had been kept or archived. */
  readonly deliveries: number;
  /** Rows of the event log. */
  readonly events: number;
  /** True if the run stopped because another process holds the retention lock. */
  readonly yielded: boolean;
}

interface RunOptions extends LockOptions, Pick<OutboxRetentionOptions, 'aggregateTypes'> {
  /** Rows removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
}

/** The minimum age and batch settings for `prune()`. */
export interface RetentionOptions extends RunOptions {
  /**
   * Age in ms, by the database's clock, at which delivered events are removed. Removed events cannot be searched or
   * replayed. With `Infinity`, only the events of `aggregateTypes` are removed.
   */
  readonly olderThanMs: number;
}

/** The retention period, and the batch and partition settings for `enforce()`. */
export interface RetentionPolicy extends RunOptions, MaintainOptions {
  /**
   * Age in ms, by the database's clock, at which delivered events are removed. Removed events cannot be searched or
   * replayed. With `Infinity`, only the events of `aggregateTypes` are removed.
   */
  readonly deliveredForMs: number;
}

/** The rows that retention removed, and the result of partition maintenance. */
export interface RetentionReport extends PrunedRows {
  readonly partitions: MaintainedPartitions;
}

/**
 * Removes old events that were delivered to all their destinations. It never removes undelivered events or dead
 * letters. Concurrent calls are safe: one process applies the general period, and each call applies `aggregateTypes`.
 */
export class RetentionService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly lock: MaintenanceLock,
    private readonly partitions: PartitionService,
    private readonly aggregateTypes: AggregateTypePruning,
  ) {}

  /**
   * Deletes all expired rows in batches, whether or not the event log is partitioned.
   *
   * @param signal stops after the current batch.
   * @throws ConfigurationError for a missing or invalid period, before any SQL; the database's error, including a lock
   *   timeout. Earlier batches remain committed.
   */
  async prune(options: RetentionOptions, signal?: AbortSignal): Promise<PrunedRows> {
    const request = requestOf('olderThanMs', options.olderThanMs, options);
    checkOptions('prune()', options, {
      olderThanMs: true,
      aggregateTypes: 'opaque',
      batchSize: true,
      lockTimeoutMs: true,
    });
    const run = new RetentionRun(this.client, this.names, this.lock, request, signal);
    await run.pruneByTypeThen(this.aggregateTypes, async () => {
      if (!run.hasGeneralPeriod) return;
      await run.removeDeliveries();
      await run.removeEvents({ includeDays: true });
      await run.removeRecordsOfEvents();
    });
    return run.pruned;
  }

  /**
   * Runs retention once, as the `retention` option does: creates and drops partitions if the event log is partitioned,
   * and deletes expired rows outside daily partitions. Expired events of `aggregateTypes` are deleted from all partitions.
   *
   * @param signal stops after the current batch.
   * @throws the errors of `prune()`.
   */
  async enforce(policy: RetentionPolicy, signal?: AbortSignal): Promise<RetentionReport> {
    const request = requestOf('deliveredForMs', policy.deliveredForMs, policy);
    // The module's own `retention` options are a valid policy.
    checkOptions<object>('enforce()', policy, {
      ...namesOf(RETENTION_NUMBERS),
      aggregateTypes: 'opaque',
      onDenied: true,
    });
    const run = new RetentionRun(this.client, this.names, this.lock, request, signal);
    const partitions = await run.pruneByTypeThen(this.aggregateTypes, async () => {
      // Completed deliveries go first, because they prevent the partition of their events from being dropped.
      if (run.hasGeneralPeriod) await run.removeDeliveries();
      const deliveredForMs = request.olderThanMs;
      // Spreading the policy would omit the getters of its class.
      const { aheadDays, lockTimeoutMs } = policy;
      const maintained = await this.partitions.maintain(
        { aheadDays, lockTimeoutMs, deliveredForMs, onDenied: 'postpone' },
        signal,
      );
      if (run.hasGeneralPeriod) {
        await run.removeEvents({ includeDays: false });
        await run.removeRecordsOfEvents();
      }
      return maintained;
    });
    return { ...run.pruned, yielded: run.pruned.yielded || partitions.yielded, partitions };
  }
}

function requestOf(
  ageName: string,
  age: number,
  { aggregateTypes, batchSize, lockTimeoutMs: given }: RunOptions,
): RunRequest {
  refuseMissingPeriod(ageName, age);
  const olderThanMs = age === Infinity ? Infinity : ageMs('retention period', age);
  return {
    olderThanMs,
    shorterPeriods: resolveShorterPeriods(aggregateTypes, olderThanMs),
    batchSize: wholeNumber('batchSize', batchSize, 1000, 1, 100_000),
    lockTimeoutMs: lockTimeoutMs(given),
  };
}

/** Deletes in batches, each in a short transaction. It stops when another process holds the retention lock. */
class RetentionRun {
  readonly pruned = { deliveries: 0, events: 0, yielded: false };

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly lock: MaintenanceLock,
    private readonly request: RunRequest,
    private readonly signal: AbortSignal | undefined,
  ) {}

  get hasGeneralPeriod(): boolean {
    return this.request.olderThanMs !== Infinity;
  }

  /** Deletes the events of the aggregate types, and then runs `rest`. A failure of one does not prevent the other. */
  async pruneByTypeThen<T>(pruning: AggregateTypePruning, rest: () => Promise<T>): Promise<T> {
    const [removed] = await Promise.allSettled([pruning.removeExpired(this.request, this.signal)]);
    const result = await rest();
    if (removed.status === 'rejected') throw removed.reason;
    this.pruned.events += removed.value.events;
    this.pruned.deliveries += removed.value.deliveries;
    return result;
  }

  async removeDeliveries(): Promise<void> {
    for (;;) {
      const batch = await this.underLock((client) => this.deleteBatch(client, pruneDeliveriesSql(this.names)));
      if (!batch?.pruned) return;
      this.pruned.deliveries += batch.pruned;
    }
  }

  /** Runs after `removeEvents`, because the record of a discard and a message's attempts can go only after their event. */
  async removeRecordsOfEvents(): Promise<void> {
    await this.removeDeliveries();
    await this.removeCancellations();
    await this.removeWebhookAttempts();
  }

  /** Removes the audit entries of events that the application canceled, if the role has a grant on them. */
  private async removeCancellations(): Promise<void> {
    for (;;) {
      const batch = await this.underLock(async (client) => {
        const [access] = (await client.query(MAY_PRUNE_SQL, [this.names.operation])).rows;
        return access?.is_granted === true ? this.deleteBatch(client, pruneCancellationsSql(this.names)) : undefined;
      });
      if (!batch?.pruned) return;
    }
  }

  private async removeWebhookAttempts(): Promise<void> {
    const locking: SqlClient = {
      query: async (text, values) => (await this.underLock((client) => client.query(text, values))) ?? { rows: [] },
    };
    await pruneWebhookAttempts(locking, this.names, this.request.olderThanMs);
  }

  /** @param includeDays false if daily partitions are dropped instead. */
  async removeEvents({ includeDays }: { readonly includeDays: boolean }): Promise<void> {
    await this.underLock((client) => markOvertaken(client, this.names, this.request.olderThanMs));
    const { isPartitioned, partitions } = await readLogLayout(this.client, this.names);
    const selected = partitions.filter(({ kind }) => includeDays || kind !== 'day');
    for (const table of isPartitioned ? selected.map(({ name }) => this.names.table(name)) : [this.names.event]) {
      // A pass misses rows that expire behind it or are not read in ctid order, so repeat until one removes nothing.
      while ((await this.passOver(table)) > 0);
    }
  }

  private async passOver(table: string): Promise<number> {
    const sql = pruneEventsSql(this.names, table);
    let removed = 0;
    let after: string | undefined = FIRST_CTID;
    try {
      while (after !== undefined) {
        const batch: PrunedBatch | undefined = await this.underLock((client) => this.deleteBatch(client, sql, after));
        removed += batch?.pruned ?? 0;
        after = batch?.place;
      }
    } catch (error) {
      // Another process may have dropped the partition.
      if (table === this.names.event || sqlStateOf(error) !== UNDEFINED_TABLE) throw error;
    }
    this.pruned.events += removed;
    return removed;
  }

  private async deleteBatch(client: SqlClient, sql: string, ...values: unknown[]): Promise<PrunedBatch | undefined> {
    return (
      await queryRows<PrunedBatch>(client, sql, [this.request.olderThanMs, this.request.batchSize, ...values])
    )[0];
  }

  /** Returns undefined without running `work` once the run is aborted or has yielded to another process. */
  private async underLock<T>(work: (client: SqlClient) => Promise<T>): Promise<T | undefined> {
    if (this.pruned.yielded || this.signal?.aborted) return undefined;
    const attempt = await this.lock.take(this.request.lockTimeoutMs, work);
    if (attempt.isOurs) return attempt.result;
    this.pruned.yielded = true;
    return undefined;
  }
}

interface PrunedBatch {
  readonly pruned: number;
  /** The ctid after which the next batch of events starts; undefined at the end of the table. */
  readonly place?: string;
}
