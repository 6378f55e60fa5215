import type { SqlRow } from '../core/database/sql-client.js';
import { type Statement, statementOf } from '../core/database/statement.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { ALL_EMITTED, type EmittedInput, unlessDuplicate } from '../core/emit/store/emitted-input.js';
import type { PendingEmit } from '../core/emit/store/event-relay.js';
import { insertEventsWithoutSlotSql, sendEventsSql, sendEventsToIdleSlotSql } from './send-events.sql.js';

type Statements = Readonly<Record<'toStreamedSlot' | 'toIdleSlot' | 'withoutSlot', Statement>>;

/** Stores events in `wal-only` mode: as WAL messages if a reader will receive them, and otherwise as rows. */
export class WalOnlyWriter {
  private readonly plain: Statements;
  private readonly deduplicating: Statements;

  constructor(names: OutboxNames, options: { readonly preparesStatements: boolean }) {
    const statement = (text: string): Statement => statementOf('outbox_emit', text, options);
    const statements = (emitted: EmittedInput): Statements => ({
      toStreamedSlot: statement(sendEventsSql(names, emitted)),
      toIdleSlot: statement(sendEventsToIdleSlotSql(names, emitted)),
      withoutSlot: statement(insertEventsWithoutSlotSql(names, emitted)),
    });
    this.plain = statements(ALL_EMITTED);
    this.deduplicating = statements(unlessDuplicate(names));
  }

  async store(emit: PendingEmit): Promise<SqlRow> {
    const statements = emit.hasDedupeKey ? this.deduplicating : this.plain;
    const streamed = await emit.execute(statements.toStreamedSlot);
    if (isStoredOrDuplicate(streamed) || streamed.takeover !== 'events') return streamed;
    // No reader streams the slot. The transaction now shares the senders' lock, so the mode cannot change.
    if (streamed.may_read_relay === true) {
      const idle = await emit.execute(statements.toIdleSlot);
      if (isStoredOrDuplicate(idle)) return idle;
    }
    return emit.execute(statements.withoutSlot);
  }
}

function isStoredOrDuplicate(row: SqlRow): boolean {
  return Number(row.stored) > 0 || Array.isArray(row.first_ids);
}
