import { WAL_ONLY } from '../../core/database/relay-mode.js';
import { literal, type OutboxNames, quoteIdentifier } from '../../core/database/table-names.js';
import { findUnreadEventsSql } from '../reader/queue-unread-events.sql.js';

// What defines, locks and reads on; it cannot be prepared, unlike the statements in ../sql.

/** The name of an outbox's slot, unique on the server. @param table an expression that yields the event log's name. */
export function slotNameOf(table: string): string {
  return `'outbox_' || left(encode(sha256(convert_to(current_database() || '.' || ${table}, 'UTF8')), 'hex'), 16)`;
}

/** Says nothing of rows that are changed or removed, and the name of the log for those of its partitions. */
export function createPublicationSql(names: OutboxNames, name: string): string {
  return `create publication ${quoteIdentifier(name)} for table ${names.event} with (publish = 'insert', publish_via_partition_root = true)`;
}

export function dropPublicationSql(name: string): string {
  return `drop publication if exists ${quoteIdentifier(name)}`;
}

/**
 * Has the server keep the WAL for the slot $1 from here on; waits for every transaction that has written by now. Where PostgreSQL
 * can copy slots (since 17), standbys that synchronise them have this one too.
 */
export function createSlotSql({ copiesSlots }: { readonly copiesSlots: boolean }): string {
  return `select lsn::text from pg_create_logical_replication_slot($1, 'pgoutput'${copiesSlots ? ', failover => true' : ''})`;
}

/** Waits for the transactions that emit, and lets no other begin to, until the caller's ends. */
export function blockRowEmitsSql(names: OutboxNames): string {
  return `lock table ${names.event} in share mode`;
}

/** A cursor over the events of `findUnreadEventsSql`, to the end of the transaction. */
export function openUnreadSql(names: OutboxNames): string {
  return `declare unread no scroll cursor for ${findUnreadEventsSql(names)}`;
}

/** The next events of the cursor; none at its end. */
export const NEXT_UNREAD_SQL = 'fetch 5000 from unread';

export const CLOSE_UNREAD_SQL = 'close unread';

/**
 * A text that stands for the publication `name` as it is, or null when it does not tell of every row that is inserted into
 * the log, with all of its columns: it is missing, names another table, or has a filter. Another text after it was changed,
 * or dropped and made anew, because PostgreSQL passes over what was written meanwhile and says nothing.
 *
 * @param name an expression of type text.
 */
export function publicationOf(names: OutboxNames, name: string): string {
  return `(select format('%s.%s.%s.%s', p.oid, p.xmin, t.oid, t.xmin)
    from pg_publication p join pg_publication_rel t on t.prpubid = p.oid
    where p.pubname = ${name} and t.prrelid = to_regclass(${literal(names.event)})
      and p.pubinsert and p.pubviaroot and to_jsonb(t) ->> 'prqual' is null and to_jsonb(t) ->> 'prattrs' is null)`;
}

/**
 * Whether the row `r` of the relay has the publication that it had when its slot was made. In mode 3 events are messages, which no
 * publication filters.
 */
export function isPublished(names: OutboxNames): string {
  return `((select last_value from ${names.relayMode}) = ${WAL_ONLY} or coalesce(r.publication = ${publicationOf(names, 'r.slot')}, false))`;
}
