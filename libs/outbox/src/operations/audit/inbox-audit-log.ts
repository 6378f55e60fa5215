import type { FailedMessageKey } from '../../brokers/shared/parking/parked-rows.js';
import type { SqlClient, SqlRow } from '../../core/database/sql.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { InboxNames } from '../../core/database/table-names.js';
import { checkChange, type ManualChange } from '../../core/manual-changes/manual-change.js';
import { describeError } from '../../core/support/log-text.js';
import { beginInboxOperationSql, finishInboxOperationSql, listInboxOperationsSql } from './audit.sql.js';
import { checkRange, type Operation, type OperationRange } from './operation-log.service.js';

interface InboxChange extends Partial<ManualChange> {
  readonly action: 'redrive' | 'discard' | 'release';
  readonly messages: readonly FailedMessageKey[];
  readonly allowOutOfOrder?: boolean;
}

type Warn = (text: string) => void;

/** The SQLSTATEs undefined_table and insufficient_privilege. */
const UNAVAILABLE: ReadonlySet<string | undefined> = new Set(['42P01', '42501']);

/** Redrives, discards and releases of parked messages. A missing table or grant causes a warning and blocks nothing. */
export class InboxAuditLog {
  constructor(
    private readonly client: SqlClient,
    private readonly names: InboxNames,
    private readonly inDialect: (sql: string) => string = (sql) => sql,
  ) {}

  /** Newest first. */
  async list(range: OperationRange, warn: Warn): Promise<readonly Operation[]> {
    const { limit, after } = checkRange(range);
    const rows = await this.query(listInboxOperationsSql, [after, limit], (why) => warn(`Cannot read ${why}`));
    return rows.map((row) => ({
      id: Number(row.id),
      at: new Date(row.at as string | Date), // text on SQLite
      by: String(row.actor),
      action: row.action as Operation['action'], // as record() wrote it
      reason: String(row.reason),
      details: typeof row.details === 'string' ? JSON.parse(row.details) : row.details,
      affected: Number(row.affected),
    }));
  }

  /**
   * A redrive spans many transactions, so the entry is written first, and stays `unfinished` if `work` is interrupted.
   *
   * @param work returns the number of messages that it changed.
   */
  async record(change: InboxChange, work: () => Promise<number>, warn: Warn): Promise<number> {
    const { action, messages, allowOutOfOrder, by = 'the application', reason = 'no reason given' } = change;
    checkChange(action, { by, reason });
    if (messages.length === 0) return 0;
    const details = {
      consumers: [...new Set(messages.map(({ consumer }) => consumer))],
      messageIds: messages.map(({ messageId }) => messageId),
      ...(allowOutOfOrder && { allowOutOfOrder }),
    };
    const values = [by, reason, `inbox-${action}`, JSON.stringify({ ...details, unfinished: true })];
    const [entry] = await this.query(beginInboxOperationSql, values, (why) => warn(`Not recorded in ${why}`));
    const affected = await work();
    if (entry === undefined) return affected;
    const outcome = [affected, JSON.stringify(details), entry.id];
    await this.query(finishInboxOperationSql, outcome, (why) => warn(`Left unfinished in ${why}`));
    return affected;
  }

  private async query(
    sql: (names: InboxNames) => string,
    values: readonly unknown[],
    warn: Warn,
  ): Promise<readonly SqlRow[]> {
    try {
      return (await this.client.query(this.inDialect(sql(this.names)), values)).rows;
    } catch (error) {
      const cause = describeError(error);
      if (!UNAVAILABLE.has(sqlStateOf(error)) && !cause.includes('no such table')) throw error;
      warn(
        `the inbox's audit log (${cause}). Run the inbox migrations, and grant select, insert and update on ${this.names.audit}.`,
      );
      return [];
    }
  }
}
