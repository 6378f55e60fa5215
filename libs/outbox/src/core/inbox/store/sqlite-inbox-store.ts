import type { EntityManager } from 'typeorm';
import { SQLITE } from '../../database/dialect.js';
import { withQuestionMarks } from '../../database/sql.js';
import { isTransientError } from '../../database/sql-state.js';
import type { InboxNames } from '../../database/table-names.js';
import {
  type AppliedPosition,
  type PositionKey,
  type PositionRow,
  positionFromRows,
  positionValues,
} from './applied-position.js';
import {
  findProcessedEventOnSqliteSql,
  keepProcessedResultOnSqliteSql,
  lastHeld,
  lockPositionSql,
  recordProcessedEventOnSqliteSql,
  savePositionSql,
} from './inbox.sql.js';
import type { InboxStore, ProcessedEntry, ProcessedEvent, RecordOutcome } from './inbox-store.js';

/** Another connection held the write lock beyond the busy timeout, or the file cannot be written at present. */
const TRANSIENT = /^SQLITE_(BUSY|LOCKED|READONLY|FULL|IOERR|CANTOPEN|NOMEM)/;

/**
 * Processed events on SQLite, in the transaction of the TypeORM manager that it is given. SQLite lets one transaction
 * write at a time, so this store never waits for a row. A second delivery finds the record, or fails with a transient
 * SQLITE_BUSY.
 */
export class SqliteInboxStore implements InboxStore {
  constructor(private readonly names: InboxNames) {}

  async record(manager: EntityManager, entry: ProcessedEntry): Promise<RecordOutcome> {
    const { consumer, eventId, eventType, contentDigest, heldAggregate } = entry;
    const rows: unknown[] = await manager.query(recordProcessedEventOnSqliteSql(this.names), [
      consumer,
      eventId,
      eventType,
      contentDigest,
    ]);
    if (rows.length === 0) return { isRecorded: false, earlier: undefined };
    if (heldAggregate === undefined) return { isRecorded: true };
    const held: unknown[] = await manager.query(lastHeld(this.names, '?', '?', SQLITE), [consumer, heldAggregate]);
    return { isRecorded: true, isHeld: held.length > 0 };
  }

  async recordAll(manager: EntityManager, entries: readonly ProcessedEntry[]): Promise<string[]> {
    const recorded: string[] = [];
    for (const entry of entries) if ((await this.record(manager, entry)).isRecorded) recorded.push(entry.eventId);
    return recorded;
  }

  async find(manager: EntityManager, consumer: string, eventId: string): Promise<ProcessedEvent | undefined> {
    const [row]: { content_digest: Uint8Array; result: string | null }[] = await manager.query(
      findProcessedEventOnSqliteSql(this.names),
      [consumer, eventId],
    );
    if (row === undefined) return undefined;
    return {
      contentDigest: Buffer.from(row.content_digest),
      result: row.result === null ? undefined : JSON.parse(row.result),
    };
  }

  async keepResult(
    manager: EntityManager,
    consumer: string,
    eventId: string,
    resultJson: string,
    aggregateDigest?: string,
  ): Promise<void> {
    await manager.query(keepProcessedResultOnSqliteSql(this.names), [
      resultJson,
      aggregateDigest ?? null,
      consumer,
      eventId,
    ]);
  }

  async lockPosition(manager: EntityManager, key: PositionKey): Promise<AppliedPosition> {
    const sql = withQuestionMarks(lockPositionSql(this.names));
    const rows: PositionRow[] = await manager.query(sql, positionValues(key, { sequence: 0n }));
    return positionFromRows(key, rows);
  }

  async savePosition(manager: EntityManager, key: PositionKey, position: AppliedPosition): Promise<void> {
    await manager.query(withQuestionMarks(savePositionSql(this.names)), positionValues(key, position));
  }

  isTransient(error: unknown): boolean {
    return isTransientError(error, TRANSIENT);
  }
}
