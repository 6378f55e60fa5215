import { WAL_ONLY } from '../../core/database/fragments.sql.js';
import { literal } from '../../core/database/sql.js';
import { type OutboxNames, quoteIdentifier } from '../../core/database/table-names.js';
import { findUnreadEventsSql } from '../reader/queue-unread-events.sql.js';

// DDL, locks, cursors and expressions.

/** Publishes only inserts, and reports those into a partition under the name of the event log. */
export function createPublicationSql(names: OutboxNames, name: string): string {
  return `create publication ${quoteIdentifier(name)} for table ${names.event} with (publish = 'insert', publish_via_partition_root = true)`;
}

export function dropPublicationSql(name: string): string {
  return `drop publication if exists ${quoteIdentifier(name)}`;
}

/**
 * Creates the slot $1, which waits for all open write transactions. From PostgreSQL 17 on, it is a failover slot, which
 * standbys can synchronize.
 */
export function createSlotSql({ copiesSlots }: { readonly copiesSlots: boolean }): string {
  return `select lsn::text from pg_create_logical_replication_slot($1, 'pgoutput'${copiesSlots ? ', failover => true' : ''})`;
}

/** Waits for emitting transactions, and blocks new emits until the caller's transaction ends. */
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
 * An expression: a fingerprint of the publication, or null if it is missing or omits rows or columns of the event log.
 * The fingerprint changes when the publication is altered or recreated, because PostgreSQL may have silently skipped
 * rows meanwhile.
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
 * A condition on the relay row `r`: the publication is unchanged since the slot was created. Always true in `wal-only`
 * mode, where events are WAL messages, which no publication filters.
 */
export function isPublished(names: OutboxNames): string {
  return `((select last_value from ${names.relayMode}) = ${WAL_ONLY} or coalesce(r.publication = ${publicationOf(names, 'r.slot')}, false))`;
}
