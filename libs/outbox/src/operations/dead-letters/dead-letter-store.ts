import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { EventHeaders } from '../../core/event/envelope.js';
import {
  type ChangedDeliveries,
  type Confirmed,
  changedIn,
  type ManualChange,
} from '../../core/manual-changes/manual-change.js';
import { auditValues } from '../audit/record-operation.js';
import { queryRows } from '../query-rows.js';
import {
  countDeadLettersSql,
  DISCARD_DEAD,
  discardDeadLettersSql,
  LIST_DEAD,
  listDeadLetterIdsSql,
  listDeadLettersSql,
  MATCH_DEAD,
  oldestDeadLetterSql,
  REDRIVE_DEAD,
  redriveDeadLettersSql,
  showDeadLetterSql,
} from './dead-letters.sql.js';

/** An event whose delivery to one destination has failed permanently. */
export interface DeadLetter {
  /** Id of the delivery, by which it is redriven or discarded. */
  readonly id: string;
  readonly eventId: string;
  readonly destination: string;
  /** The label of its endpoint, for a destination with a `url` function. */
  readonly endpoint?: string;
  readonly type: string | undefined;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  readonly attempts: number;
  readonly error: string | undefined;
  readonly createdAt: Date;
  /** True if it blocks later events of its aggregate. */
  readonly blocksKey: boolean;
}

/** A failed attempt or a redrive in a delivery's history. */
export interface AttemptRecord {
  readonly at: Date;
  /** The number of the failed attempt; undefined for a redrive. */
  readonly attempt: number | undefined;
  readonly error: string | undefined;
  /** The operator who redrove it; undefined for an attempt. */
  readonly redrivenBy: string | undefined;
}

/** A dead letter with its history and event. The event's fields are undefined if it is no longer in the event log. */
export interface DeadLetterDetails extends DeadLetter {
  /** The newest 20, oldest first. */
  readonly history: readonly AttemptRecord[];
  /** The audit log id of its last redrive or replay, or 0. */
  readonly redrives: number;
  /** How many later events of the aggregate wait behind it. */
  readonly followers: number;
  readonly emittedAt: Date | undefined;
  readonly version: number | undefined;
  readonly sequence: bigint | undefined;
  readonly headers: EventHeaders | undefined;
  /** JSON text. */
  readonly payload: string | undefined;
}

/** Selects dead letters. All given conditions must hold. */
export interface DeadLetterFilter {
  readonly destination?: string;
  /** The label of an endpoint. */
  readonly endpoint?: string;
  readonly ids?: readonly string[];
  readonly type?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
  /** The cause of a group of `EventLogService.failures()`. */
  readonly cause?: string;
  /** Compared with the time at which the delivery was queued. */
  readonly createdBefore?: Date;
  readonly createdAfter?: Date;
}

/** The size and rate of a redrive. */
export interface RedriveRequest extends Confirmed {
  /** Maximum number of dead letters, oldest first. */
  readonly limit: number;
  /** Interval between deliveries in ms; 0 makes all due immediately. */
  readonly spacingMs: number;
}

/** Storage operations on dead letters. They must not change pending or completed deliveries. */
export interface DeadLetterStore {
  /** Lists dead letters with an id greater than `after`, oldest first. */
  list(filter: DeadLetterFilter, limit: number, after?: string): Promise<readonly DeadLetter[]>;
  /** Queues the dead letters again and resets their attempts. */
  redrive(filter: DeadLetterFilter, change: ManualChange, request?: RedriveRequest): Promise<ChangedDeliveries>;
  /** Discards the dead letters and unblocks their aggregates. The events stay in the event log. */
  discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    limit?: number,
    confirmedIds?: readonly string[],
  ): Promise<ChangedDeliveries>;
}

interface DetailsRow extends Omit<DeadLetterDetails, 'history' | 'sequence'> {
  readonly history?: readonly (Omit<AttemptRecord, 'at'> & { readonly at: string })[];
  readonly sequence?: string;
}

const EVERYTHING_AT_ONCE: RedriveRequest = { limit: Number.MAX_SAFE_INTEGER, spacingMs: 0 };

export class PostgresDeadLetterStore implements DeadLetterStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  async list(filter: DeadLetterFilter, limit: number, after?: string): Promise<readonly DeadLetter[]> {
    const values = LIST_DEAD.values(filter, { limit, after });
    const rows = await queryRows<DeadLetter>(this.client, listDeadLettersSql(this.names), values);
    // With pg-native, the application's type parser may return a time as text.
    return rows.map((row) => ({ ...row, createdAt: new Date(row.createdAt) }));
  }

  async count(filter: DeadLetterFilter): Promise<number> {
    const { rows } = await this.client.query(countDeadLettersSql(this.names), MATCH_DEAD.values(filter, {}));
    return Number(rows[0]?.total);
  }

  async ids(filter: DeadLetterFilter): Promise<readonly string[]> {
    const { rows } = await this.client.query(listDeadLetterIdsSql(this.names), MATCH_DEAD.values(filter, {}));
    return rows.map(({ id }) => String(id));
  }

  async oldestEmittedAt(filter: DeadLetterFilter): Promise<Date | undefined> {
    const { rows } = await this.client.query(oldestDeadLetterSql(this.names), MATCH_DEAD.values(filter, {}));
    return (rows[0]?.oldest as Date | null) ?? undefined; // a timestamptz
  }

  async show(id: string): Promise<DeadLetterDetails | undefined> {
    const [row] = await queryRows<DetailsRow>(this.client, showDeadLetterSql(this.names), [id]);
    if (row === undefined) return undefined;
    const { history = [], sequence } = row;
    return {
      ...row,
      createdAt: new Date(row.createdAt),
      emittedAt: row.emittedAt && new Date(row.emittedAt),
      history: history.map(({ at, attempt, error, redrivenBy }) => ({ at: new Date(at), attempt, error, redrivenBy })),
      sequence: sequence === undefined ? undefined : BigInt(sequence),
    };
  }

  async redrive(
    filter: DeadLetterFilter,
    change: ManualChange,
    { limit, spacingMs, confirmedIds } = EVERYTHING_AT_ONCE,
  ): Promise<ChangedDeliveries> {
    const details = { ...filter, ...(spacingMs > 0 ? { spacingMs } : {}) };
    const values = REDRIVE_DEAD.values(filter, { ...auditValues(change, details), limit, confirmedIds, spacingMs });
    return changedIn((await this.client.query(redriveDeadLettersSql(this.names), values)).rows);
  }

  async discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    limit = EVERYTHING_AT_ONCE.limit,
    confirmedIds?: readonly string[],
  ): Promise<ChangedDeliveries> {
    const values = DISCARD_DEAD.values(filter, { ...auditValues(change, filter), limit, confirmedIds });
    return changedIn((await this.client.query(discardDeadLettersSql(this.names), values)).rows);
  }
}
