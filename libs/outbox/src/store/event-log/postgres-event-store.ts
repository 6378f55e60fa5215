import { endedError, type PgResult, type TransactionTicket } from '../../transaction/index.js';
import { byteaText } from '../db/pg-native.js';
import { POLL, WAL, WAL_ONLY } from '../db/relay-mode.js';
import type { SqlRow } from '../db/sql-client.js';
import { type Statement, statementOf } from '../db/statement.js';
import type { OutboxNames } from '../table-names.js';
import { cancelEventsSql, lockCancelKeySql } from './cancel-events.sql.js';
import { ALL_EMITTED, type EmittedInput, unlessDuplicate } from './emitted-input.js';
import { toEventRows } from './event-rows.js';
import type { CancelTarget, EventStore, StorableEvent, StoredEvents, StoreOptions } from './event-store.js';
import {
  insertEventsAtCommitSql,
  insertEventsWithoutSlotSql,
  insertOrderedEventsSql,
  insertUnorderedEventsSql,
} from './insert-events.sql.js';
import { scheduleEventsSql } from './schedule-events.sql.js';
import { sendEventsSql, sendEventsToIdleSlotSql } from './send-events.sql.js';

type Statements = Readonly<Record<'unordered' | 'ordered' | 'sent' | 'sentToIdleSlot' | 'withoutSlot', Statement>>;

export class PostgresEventStore implements EventStore {
  private readonly plain: Statements;
  private readonly deduplicating: Statements;
  private readonly atCommit: Statement;
  private readonly scheduling: Statement;
  private readonly lockCancelKeySql: string;
  private readonly cancelSql: string;
  /** The relay mode that was last seen. Each statement checks the current one itself. */
  private mode: unknown;

  /** @param options.preparesStatements whether connections that reach PostgreSQL directly keep the statements. */
  constructor(names: OutboxNames, options: { readonly preparesStatements: boolean }) {
    const statement = (text: string): Statement => statementOf('outbox_emit', text, options);
    const statements = (emitted: EmittedInput): Statements => ({
      unordered: statement(insertUnorderedEventsSql(names, emitted)),
      ordered: statement(insertOrderedEventsSql(names, emitted)),
      sent: statement(sendEventsSql(names, emitted)),
      sentToIdleSlot: statement(sendEventsToIdleSlotSql(names, emitted)),
      withoutSlot: statement(insertEventsWithoutSlotSql(names, emitted)),
    });
    this.plain = statements(ALL_EMITTED);
    this.deduplicating = statements(unlessDuplicate(names));
    this.atCommit = statement(insertEventsAtCommitSql(names));
    this.scheduling = statement(scheduleEventsSql(names));
    this.lockCancelKeySql = lockCancelKeySql(names);
    this.cancelSql = cancelEventsSql(names);
  }

  async insert(
    ticket: TransactionTicket,
    events: readonly StorableEvent[],
    options: StoreOptions = {},
  ): Promise<StoredEvents> {
    if (events.length === 0) return { areQueued: false };
    const statements = options.dedupe === undefined ? this.plain : this.deduplicating;
    const inserted = events.some((event) => event.orderingKey !== undefined)
      ? statements.ordered
      : statements.unordered;
    const rowsJson = toEventRows(events);
    const execute = async ({ text, name }: Statement) => {
      const { rows } = await ticket.query((id) => ({ text, name, values: [rowsJson, id, ...valuesOf(options)] }));
      const [row = {}] = rows;
      return { stored: outcomeOf(row, events.length), mode: row.mode, mayReadRelay: row.may_read_relay === true };
    };
    if (options.schedule !== undefined) return (await execute(this.scheduling)).stored ?? throwEnded();
    if (inserted === this.plain.unordered && this.postpone(ticket, rowsJson)) return { areQueued: this.mode === POLL };
    for (;;) {
      const isSending = this.mode === WAL_ONLY;
      const { stored, mode, mayReadRelay } = await execute(isSending ? statements.sent : inserted);
      this.mode = mode;
      if (stored !== undefined) return stored;
      if ((mode === WAL_ONLY) !== isSending) continue;
      if (!isSending) throwEnded();
      // No reader streams the slot. The transaction now shares the senders' lock, so the mode cannot change.
      const sent = mayReadRelay ? (await execute(statements.sentToIdleSlot)).stored : undefined;
      return sent ?? (await execute(statements.withoutSlot)).stored ?? throwEnded();
    }
  }

  async cancel(ticket: TransactionTicket, { id, key }: CancelTarget): Promise<boolean> {
    const execute = (text: string): Promise<PgResult> =>
      ticket.query((transactionId) => ({ text, values: [id, key, transactionId] }));
    // Both are queued at once. An emit that the caller starts next could otherwise run between them and be canceled.
    const [, { rows }] = await Promise.all([execute(this.lockCancelKeySql), execute(this.cancelSql)]);
    return (rows[0] ?? throwEnded()).is_canceled === true;
  }

  private postpone(ticket: TransactionTicket, rowsJson: string): boolean {
    if (ticket.sendWithCommit === undefined || (this.mode !== POLL && this.mode !== WAL)) return false;
    const { text, name } = this.atCommit;
    return ticket.sendWithCommit({ text, name, values: [rowsJson, null] }, ({ rows }) => {
      this.mode = rows[0]?.mode;
    });
  }
}

/** The parameters from $3 on. */
function valuesOf({ dedupe, schedule }: StoreOptions): unknown[] {
  const key = [dedupe && byteaText(dedupe.digest), dedupe?.windowMs];
  if (schedule !== undefined) return [...key, schedule.deliverAt?.toISOString(), schedule.delayMs, schedule.cancelKey];
  return dedupe === undefined ? [] : key;
}

/** Undefined if the statement did nothing. */
function outcomeOf(row: SqlRow, events: number): StoredEvents | undefined {
  if (Array.isArray(row.first_ids)) return { areQueued: false, firstIds: row.first_ids };
  return row.stored === events ? { areQueued: row.mode === POLL } : undefined;
}

function throwEnded(): never {
  throw endedError();
}
