import type { EntityManager } from 'typeorm';
import { byteaText } from '../../database/pg-native.js';
import { isTransientError } from '../../database/sql-state.js';
import { type ApplicationStatement, statementOf } from '../../database/statement.js';
import type { InboxNames } from '../../database/table-names.js';
import type { PgQueryConfig } from '../../transaction/connection/pg-client.js';
import type { FirstStatement } from '../../transaction/connection/send-with-begin.js';
import { transactionClientOf } from '../../transaction/connection/transaction-client.js';
import {
  type AppliedPosition,
  type PositionKey,
  type PositionRow,
  positionFromRows,
  positionValues,
} from './applied-position.js';
import * as sql from './inbox.sql.js';
import type { InboxStore, ProcessedEntry, ProcessedEvent, RecordLimits, RecordOutcome } from './inbox-store.js';

/**
 * Serialization failure, deadlock, lock not available, read-only, connection exception, insufficient resources, shutdown,
 * system error. 08P01 is excluded: a statement with the wrong number of parameters raises it every time.
 * So is 53400, for a statement that exceeds `temp_file_limit`.
 */
const TRANSIENT = /^(40001|40P01|55P03|25006|080..|53[0-3]..|57P0.|58...)$/;

interface ProcessedRow {
  readonly content_digest: Buffer;
  readonly result: unknown;
}

/** The result of recordProcessedEventSql. It includes the earlier record if the statement's snapshot has it. */
type RecordRow = { readonly is_recorded: boolean; readonly held: unknown } & (
  | ProcessedRow
  | { readonly content_digest: null }
);

export class PostgresInboxStore implements InboxStore {
  readonly table: string;
  private readonly recordStatement: ApplicationStatement;
  private readonly recordUnlessHeldStatement: ApplicationStatement;
  private readonly recordAllStatement: ApplicationStatement;

  /** @param options.preparesStatements whether connections that reach PostgreSQL directly keep the statement. */
  constructor(
    private readonly names: InboxNames,
    { preparesStatements }: { readonly preparesStatements: boolean },
  ) {
    this.table = names.processed;
    this.recordStatement = statementOf('outbox_inbox', sql.recordProcessedEventSql(names), { preparesStatements });
    this.recordUnlessHeldStatement = statementOf('outbox_inbox', sql.recordUnlessHeldSql(names), {
      preparesStatements,
    });
    this.recordAllStatement = statementOf('outbox_inbox', sql.recordProcessedEventsSql(names), { preparesStatements });
  }

  async record(
    manager: EntityManager,
    entry: ProcessedEntry,
    limits: RecordLimits,
    first?: FirstStatement,
  ): Promise<RecordOutcome> {
    const result =
      first?.result ?? transactionClientOf(manager, limits.waitMs).query(() => this.recordQuery(entry, limits));
    const { rows } = await result;
    const row = rows[0] as unknown as RecordRow;
    if (row.is_recorded) return row.held === null ? { isRecorded: true } : { isRecorded: true, isHeld: true };
    return { isRecorded: false, earlier: row.content_digest === null ? undefined : toProcessedEvent(row) };
  }

  recordAtBegin(entry: ProcessedEntry, limits: () => RecordLimits): FirstStatement {
    return {
      name: this.statementFor(entry).name,
      build: () => {
        const current = limits();
        return { statement: this.recordQuery(entry, current), lockLimitMs: current.waitMs };
      },
    };
  }

  async recordAll(
    manager: EntityManager,
    entries: readonly ProcessedEntry[],
    { waitMs, idleLimitMs }: RecordLimits,
  ): Promise<string[]> {
    const events = entries.map((entry) => ({
      id: entry.eventId,
      type: entry.eventType,
      digest: entry.contentDigest.toString('hex'),
    }));
    const values = [entries[0]?.consumer, JSON.stringify(events), lockTimeout(waitMs), idleLimitMs?.toString() ?? null];
    const { rows } = await transactionClientOf(manager, waitMs).query(() => ({ ...this.recordAllStatement, values }));
    return JSON.parse(String(rows[0]?.recorded ?? '[]'));
  }

  async find(manager: EntityManager, consumer: string, eventId: string): Promise<ProcessedEvent | undefined> {
    const { rows } = await transactionClientOf(manager).query(() => ({
      text: sql.findProcessedEventSql(this.names),
      values: [consumer, eventId],
    }));
    const row = rows[0] as ProcessedRow | undefined; // the columns of the statement
    return row && toProcessedEvent(row);
  }

  async keepResult(
    manager: EntityManager,
    consumer: string,
    eventId: string,
    resultJson: string,
    aggregateDigest?: string,
  ): Promise<void> {
    const values = sql.RESULT_PARAMETERS.values({
      consumer,
      eventId,
      resultJson,
      aggregateDigest: aggregateDigest ?? null,
    });
    await manager.query(sql.keepProcessedResultSql(this.names), values);
  }

  async lockPosition(manager: EntityManager, key: PositionKey): Promise<AppliedPosition> {
    const values = positionValues(key, { sequence: 0n }).map(bindable);
    const { rows } = await transactionClientOf(manager).query(() => ({
      text: sql.lockPositionSql(this.names),
      values,
    }));
    return positionFromRows(key, rows as unknown as PositionRow[]); // the columns of the statement
  }

  async savePosition(manager: EntityManager, key: PositionKey, position: AppliedPosition): Promise<void> {
    const values = positionValues(key, position).map(bindable);
    await transactionClientOf(manager).query(() => ({ text: sql.savePositionSql(this.names), values }));
  }

  isTransient(error: unknown): boolean {
    return isTransientError(error, TRANSIENT);
  }

  private recordQuery(entry: ProcessedEntry, { waitMs, idleLimitMs }: RecordLimits): PgQueryConfig {
    const digest = byteaText(entry.contentDigest);
    const values = sql.RECORD_PARAMETERS.values({
      ...entry,
      digest,
      waitMs: lockTimeout(waitMs),
      idleLimitMs: idleLimitMs?.toString() ?? null,
    });
    if (entry.heldAggregate !== undefined) values.push(entry.heldAggregate);
    return { ...this.statementFor(entry), values };
  }

  /** Listeners and routes neither pay for the lookup nor need a grant for it. */
  private statementFor({ heldAggregate }: ProcessedEntry): ApplicationStatement {
    return heldAggregate === undefined ? this.recordStatement : this.recordUnlessHeldStatement;
  }
}

/** At least 1 ms, because a `lock_timeout` of zero means no limit. */
function lockTimeout(waitMs: number): string {
  return String(Math.max(1, Math.ceil(waitMs)));
}

function toProcessedEvent(row: ProcessedRow): ProcessedEvent {
  return { contentDigest: row.content_digest, result: row.result ?? undefined };
}

function bindable(value: string | Buffer): string {
  return typeof value === 'string' ? value : byteaText(value);
}
