import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { monotonicMs } from '../../core/support/runtime/clock.js';
import { findRestoredEventSql, markRestoredEventsSql } from './restored-events.sql.js';

const BATCH_SIZE = 2000;
const BEFORE_EVERY_ID = '00000000-0000-0000-0000-000000000000';

/**
 * An event that was restored from another server carries a transaction id of that server. It would count as unread when
 * this server reaches the same id, so the id is removed.
 */
export class RestoredEvents {
  /** Where an unfinished pass continues. */
  private afterId: string | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** Starts no batch after `withinMs`; the next call continues. */
  async markRead(withinMs = Number.POSITIVE_INFINITY): Promise<{ readonly marked: number; readonly isDone: boolean }> {
    const stopAt = monotonicMs() + withinMs;
    if (this.afterId === undefined) {
      const { rows } = await this.client.query(findRestoredEventSql(this.names), []);
      if (rows.length > 0) this.afterId = BEFORE_EVERY_ID;
    }
    let marked = 0;
    while (this.afterId !== undefined && monotonicMs() < stopAt) {
      const { rows } = await this.client.query(markRestoredEventsSql(this.names), [this.afterId, BATCH_SIZE]);
      const [row] = rows;
      marked += Number(row?.marked);
      this.afterId = row?.last_id == null ? undefined : String(row.last_id);
    }
    return { marked, isDone: this.afterId === undefined };
  }
}
