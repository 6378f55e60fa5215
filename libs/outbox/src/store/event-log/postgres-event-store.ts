import { endedError, type TransactionTicket } from '../../transaction/index.js';
import { POLL, WAL, WAL_ONLY } from '../db/relay-mode.js';
import { type Statement, statementOf } from '../db/statement.js';
import type { OutboxNames } from '../table-names.js';
import { toEventRows } from './event-rows.js';
import type { EventStore, StorableEvent, StoredEvents } from './event-store.js';
import {
  insertEventsAtCommitSql,
  insertEventsWithoutSlotSql,
  insertOrderedEventsSql,
  insertUnorderedEventsSql,
} from './insert-events.sql.js';
import { sendEventsSql, sendEventsToIdleSlotSql } from './send-events.sql.js';

export class PostgresEventStore implements EventStore {
  private readonly unordered: Statement;
  private readonly atCommit: Statement;
  private readonly ordered: Statement;
  private readonly sent: Statement;
  private readonly sentToIdleSlot: Statement;
  private readonly withoutSlot: Statement;
  /** As it was last seen; each statement looks for itself whether it still is, and does nothing when not. */
  private mode: unknown;

  /** @param options.preparesStatements whether connections that reach PostgreSQL directly keep the statements. */
  constructor(names: OutboxNames, { preparesStatements }: { readonly preparesStatements: boolean }) {
    this.unordered = statementOf('outbox_emit', insertUnorderedEventsSql(names), { preparesStatements });
    this.atCommit = statementOf('outbox_emit', insertEventsAtCommitSql(names), { preparesStatements });
    this.ordered = statementOf('outbox_emit', insertOrderedEventsSql(names), { preparesStatements });
    this.sent = statementOf('outbox_emit', sendEventsSql(names), { preparesStatements });
    this.sentToIdleSlot = statementOf('outbox_emit', sendEventsToIdleSlotSql(names), { preparesStatements });
    this.withoutSlot = statementOf('outbox_emit', insertEventsWithoutSlotSql(names), { preparesStatements });
  }

  async insert(ticket: TransactionTicket, events: readonly StorableEvent[]): Promise<StoredEvents> {
    if (events.length === 0) return { areQueued: false };
    const inserted = events.some((event) => event.orderingKey !== undefined) ? this.ordered : this.unordered;
    const rowsJson = toEventRows(events);
    if (inserted === this.unordered && this.postpone(ticket, rowsJson)) return { areQueued: this.mode === POLL };
    const execute = async (statement: Statement) => {
      const { rows } = await ticket.query((transactionId) => ({ ...statement, values: [rowsJson, transactionId] }));
      const [row = {}] = rows;
      return { isStored: row.stored === events.length, mode: row.mode, mayReadRelay: row.may_read_relay === true };
    };
    for (;;) {
      const isSending = this.mode === WAL_ONLY;
      const { isStored, mode, mayReadRelay } = await execute(isSending ? this.sent : inserted);
      this.mode = mode;
      if (isStored) return { areQueued: mode === POLL };
      if ((mode === WAL_ONLY) !== isSending) continue;
      if (!isSending) throw endedError();
      // No reader streams the slot. The transaction now shares the senders' lock, so the mode cannot change.
      if (mayReadRelay && (await execute(this.sentToIdleSlot)).isStored) return { areQueued: false };
      if ((await execute(this.withoutSlot)).isStored) return { areQueued: false };
      throw endedError();
    }
  }

  private postpone(ticket: TransactionTicket, rowsJson: string): boolean {
    if (ticket.sendWithCommit === undefined || (this.mode !== POLL && this.mode !== WAL)) return false;
    return ticket.sendWithCommit({ ...this.atCommit, values: [rowsJson, null] }, ({ rows }) => {
      this.mode = rows[0]?.mode;
    });
  }
}
