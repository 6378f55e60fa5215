import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import type { EventEnvelope } from '../core/event/envelope.js';
import { splitMarks } from '../core/event/sensitive.js';
import { readAccess } from '../core/scheduled/scheduled-tables.js';
import { queryRows } from '../operations/query-rows.js';
import * as sql from './test-store.sql.js';

/** An emitted event and its destinations. */
export interface EmittedEvent extends EventEnvelope {
  /** Names of the destinations that its type was routed to when it was emitted. */
  readonly destinations: readonly string[];
  /** The due time of an event that is still scheduled. */
  readonly deliverAt?: Date;
}

/** A delivery that has not completed. */
export interface UnfinishedDelivery {
  readonly id: string;
  readonly eventId: string;
  readonly destination: string;
  /** Undefined if the event is no longer in the event log. */
  readonly type: string | undefined;
  /**
   * `waiting`: in backoff; `due`: not claimed yet; `blocked`: behind an earlier event of its aggregate; `unreachable`: the
   * circuit breaker is open; `paused`: an operator paused the destination; `processing`: leased; `dead`: a dead letter.
   */
  readonly state: 'waiting' | 'due' | 'blocked' | 'unreachable' | 'paused' | 'processing' | 'dead';
  readonly attempts: number;
  /** Why its last attempt failed, or why its destination could not be reached. */
  readonly error: string | undefined;
  /** Milliseconds until its retry is due; 0 for one that does not wait. */
  readonly dueInMs: number;
}

interface EventRow {
  readonly id: string;
  readonly type: string;
  readonly aggregatetype: string;
  readonly aggregateid: string;
  readonly payload: string | null;
  readonly headers: string;
  readonly version: string;
  readonly sequence: string | null;
  readonly destinations: string;
  readonly created_at: string;
  readonly deliver_at?: string;
}

export class PostgresTestStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** @param type of the events; undefined for all. */
  async emitted(type?: string): Promise<EmittedEvent[]> {
    // Read scheduled events before the log, so that an event that becomes due in between is not missed.
    const scheduled = await this.scheduledRows<EventRow>(sql.readScheduledEventsSql(this.names), [type ?? null]);
    const logged = await this.rows<EventRow>(sql.readEmittedEventsSql(this.names), [type ?? null]);
    const ids = new Set(logged.map(({ id }) => id));
    return [...logged, ...scheduled.filter(({ id }) => !ids.has(id))].map((row) => ({
      id: row.id,
      type: row.type,
      aggregateType: row.aggregatetype,
      aggregateId: row.aggregateid,
      payload: row.payload === null ? null : JSON.parse(row.payload),
      headers: splitMarks(JSON.parse(row.headers)).headers,
      version: Number(row.version),
      sequence: row.sequence === null ? undefined : BigInt(row.sequence),
      createdAt: new Date(row.created_at),
      destinations: JSON.parse(row.destinations),
      ...(row.deliver_at === undefined ? {} : { deliverAt: new Date(row.deliver_at) }),
    }));
  }

  async unfinished(): Promise<UnfinishedDelivery[]> {
    const rows = await queryRows<UnfinishedDelivery>(this.client, sql.readUnfinishedSql(this.names));
    return rows.map((row) => ({ ...row, dueInMs: Math.max(0, Math.round(row.dueInMs)) }));
  }

  /** @returns how many deliveries waited. */
  async makeRetriesDue(): Promise<number> {
    return (await this.rows<{ moved: number }>(sql.makeRetriesDueSql(this.names)))[0]?.moved ?? 0;
  }

  async endOutageWaits(): Promise<void> {
    await this.rows(sql.endOutageWaitsSql(this.names));
  }

  /** @returns how many events there were. */
  async clear(): Promise<number> {
    const [scheduled] = await this.scheduledRows<{ events: number }>(sql.clearScheduledSql(this.names));
    const [logged] = await this.rows<{ events: number }>(sql.clearOutboxSql(this.names));
    return (scheduled?.events ?? 0) + (logged?.events ?? 0);
  }

  async clearPositions(tables: readonly string[]): Promise<void> {
    for (const sequence of tables) await this.rows(sql.clearPositionsSql({ sequence }));
  }

  /** @returns how many scheduled events are due now. */
  async advanceSchedule(byMs: number): Promise<number> {
    return (await this.rows<{ due: number }>(sql.advanceScheduleSql(this.names), [byMs]))[0]?.due ?? 0;
  }

  private async scheduledRows<Row>(text: string, values?: readonly unknown[]): Promise<readonly Row[]> {
    return (await readAccess(this.client, this.names)).isGranted ? this.rows(text, values) : [];
  }

  private async rows<Row>(text: string, values: readonly unknown[] = []): Promise<readonly Row[]> {
    // `Row` lists the statement's columns; a test prepares each statement against the migrated schema.
    return (await this.client.query(text, values)).rows as unknown as readonly Row[];
  }
}
