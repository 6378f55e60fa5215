import type { DataSource } from 'typeorm';
import type { SqlClient, SqlRow } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { EventHeaders } from '../../core/event/envelope.js';
import {
  type ChangedDeliveries,
  changedIn,
  type ManualChange,
  operationValues,
} from '../../core/manual-changes/manual-change.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import { countPendingSql, discardPendingSql } from './discard-pending.sql.js';
import { cancelScheduledSql, countRetryingSql, groupFailuresSql, retryNowSql } from './event-actions.sql.js';
import type {
  DiscardedPending,
  EventFilter,
  FailureGroup,
  FoundEvent,
  PendingCount,
  PendingFilter,
  RetryFilter,
} from './event-views.js';
import { InboxOutcomes } from './inbox-outcomes.js';
import { countScheduledSql, readPayloadSql, type SearchStart, searchEventsSql } from './search-events.sql.js';
import { withoutJit } from './without-jit.js';

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const TIMES: ReadonlySet<string> = new Set(['at', 'emittedAt', 'dueAt', 'nextAttemptAt', 'finishedAt']);

export interface SearchRequest {
  readonly limit: number;
  /** The cursor of the last event of the previous page: its time and id, joined by `_`. */
  readonly after?: string;
  /** The earliest emit time, in addition to that of the filter. */
  readonly from?: Date;
  /** The candidates for the state `parked`. */
  readonly parkedIds?: readonly string[];
  readonly timeoutMs?: number;
}

export interface FoundRow {
  readonly cursor: string;
  readonly event: FoundEvent;
}

export interface FoundPending extends Omit<PendingCount, 'discardable'> {
  /** The deliveries that can be discarded. */
  readonly ids: readonly string[];
}

/** The table that a search starts from. Only the log needs an index or a time bound. */
export function startOf({ state, cause, endpoint }: EventFilter): SearchStart {
  if (state === 'scheduled' || state === 'canceled' || state === 'parked') return state;
  if (state === 'discarded') return 'archive';
  if (state === 'delivered' || state === 'unread') return 'log';
  return (state ?? cause ?? endpoint) === undefined ? 'log' : 'queue';
}

/** An operator's reads of events across the log, the queue and the schedule, and the actions on what they find. */
export class PostgresSearchStore {
  private readonly client: SqlClient;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {
    this.client = withoutJit(dataSource);
  }

  inboxes(): Promise<InboxOutcomes> {
    return InboxOutcomes.find(this.client, this.names);
  }

  /** Stops at `limit`. Undefined if the role has no grant on scheduled events and there may be some. */
  async countScheduled(limit: number): Promise<number | undefined> {
    const { isGranted, isUsed } = await this.scheduledAccess();
    if (!isUsed) return 0;
    if (!isGranted) return undefined;
    return Number((await this.client.query(countScheduledSql(this.names), [limit])).rows[0]?.total);
  }

  scheduledAccess(): Promise<{ isGranted: boolean; isUsed: boolean }> {
    return readAccess(this.client, this.names);
  }

  async search(
    start: SearchStart,
    filter: EventFilter,
    { limit, after, from, parkedIds, timeoutMs }: SearchRequest,
  ): Promise<FoundRow[]> {
    const [afterTime, afterId] = after?.split('_') ?? [];
    const values = [
      filter.eventId,
      filter.aggregateType,
      filter.aggregateId,
      filter.type,
      filter.destination,
      filter.state,
      filter.cause,
      filter.correlationId,
      filter.correlationId?.match(UUID)?.[0],
      filter.causationId,
      filter.emittedAfter,
      filter.emittedBefore,
      afterTime,
      afterId,
      limit,
      from,
      filter.endpoint,
      parkedIds,
    ];
    const { rows } = await withoutJit(this.dataSource, timeoutMs).query(searchEventsSql(this.names, start), values);
    return rows.map((row) => ({ cursor: String(row.cursor), event: JSON.parse(String(row.event), revive) }));
  }

  async payload(id: string): Promise<{ payload: string; headers: EventHeaders } | undefined> {
    const { scheduled, event } = this.names;
    // In the order in which an event moves, so that one that becomes due meanwhile is still found.
    for (const table of (await this.scheduledAccess()).isGranted ? [scheduled, event] : [event]) {
      const [row] = (await this.client.query(readPayloadSql(this.names, table), [id])).rows;
      if (row !== undefined) return { payload: String(row.payload), headers: JSON.parse(String(row.headers)) };
    }
    return undefined;
  }

  async failures(
    { destination, endpoint }: Pick<EventFilter, 'destination' | 'endpoint'>,
    limit: number,
  ): Promise<readonly FailureGroup[]> {
    const { rows } = await this.client.query(groupFailuresSql(this.names), [destination, limit, endpoint]);
    const groups = rows.map((row) => ({ ...row, endpoint: row.endpoint ?? undefined }));
    return groups as unknown as readonly FailureGroup[]; // the statement names its columns after the fields
  }

  async countRetrying(filter: RetryFilter): Promise<number> {
    const { rows } = await this.client.query(countRetryingSql(this.names), retryValues(filter));
    return Number(rows[0]?.total);
  }

  async retryNow(filter: RetryFilter, change: ManualChange): Promise<ChangedDeliveries> {
    const values = [...operationValues(change, filter), ...retryValues(filter)];
    return changedIn((await this.client.query(retryNowSql(this.names), values)).rows);
  }

  async findPending(filter: PendingFilter): Promise<FoundPending> {
    const [row] = (await this.client.query(countPendingSql(this.names), pendingValues(filter))).rows;
    return { ids: row?.ids as string[], ...leftIn(row) }; // a text[]
  }

  async discardPending(
    filter: PendingFilter,
    change: ManualChange,
    limit: number,
    confirmedIds: readonly string[] | undefined,
  ): Promise<DiscardedPending & Pick<ChangedDeliveries, 'destinations'>> {
    const values = [...pendingValues(filter), limit, ...operationValues(change, filter), confirmedIds];
    const [row] = (await this.client.query(discardPendingSql(this.names), values)).rows;
    return {
      discarded: Number(row?.discarded),
      ...leftIn(row),
      destinations: JSON.parse(String(row?.destinations)),
    };
  }

  async cancel(eventId: string, change: ManualChange): Promise<boolean> {
    const values = [...operationValues(change, { eventId }), eventId];
    return (await this.client.query(cancelScheduledSql(this.names), values)).rows.length > 0;
  }
}

function leftIn(row: SqlRow | undefined): Omit<PendingCount, 'discardable'> {
  const unlabeled = Number(row?.unlabeled);
  return { inFlight: Number(row?.in_flight), ...(unlabeled > 0 && { unlabeled }) };
}

function retryValues({ eventId, destination, cause, endpoint }: RetryFilter): unknown[] {
  return [eventId, destination, cause, endpoint];
}

function pendingValues(filter: PendingFilter): unknown[] {
  return [
    filter.eventIds,
    filter.destination,
    filter.endpoint,
    filter.state,
    filter.cause,
    filter.type,
    filter.aggregateType,
    filter.aggregateId,
    filter.correlationId,
    filter.causationId,
    filter.emittedAfter,
    filter.emittedBefore,
  ];
}

function revive(key: string, value: unknown): unknown {
  if (key === 'sequence') return BigInt(String(value));
  return TIMES.has(key) ? new Date(String(value)) : value;
}
