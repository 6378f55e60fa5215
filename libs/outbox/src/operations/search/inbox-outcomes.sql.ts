import { firstHeld } from '../../brokers/shared/parking/holds.sql.js';
import { POSTGRES } from '../../core/database/dialect.js';
import type { InboxNames } from '../../core/database/table-names.js';

export interface InboxTables extends Pick<InboxNames, 'processed' | 'failed'> {
  /** Set for tables without the column `hold`. They may belong to a service that has not been upgraded. */
  readonly lacksHolds?: boolean;
}

/**
 * The tables of up to $2 inboxes in this database, recognized by their names and columns. Those in the schema of the table $1
 * come first. Reads the catalog and needs no grant. No rows: there is no inbox.
 */
export const FIND_INBOXES_SQL = `select format('%I.%I', n.nspname, p.relname) as processed, format('%I.%I', n.nspname, f.relname) as failed,
  has_schema_privilege(n.oid, 'usage') and has_table_privilege(p.oid, 'select') and has_table_privilege(f.oid, 'select') as is_granted,
  not exists (select from pg_attribute where attrelid = f.oid and attname = 'hold') as lacks_holds
from pg_class f
join pg_class p on p.relnamespace = f.relnamespace and p.relname = left(f.relname, -length('_failed'))::name
join pg_namespace n on n.oid = f.relnamespace
where f.relkind = 'r' and f.relname like '%failed' and f.relname = p.relname || '_failed'
  and exists (select from pg_attribute where attrelid = p.oid and attname = 'content_digest')
  and exists (select from pg_attribute where attrelid = f.oid and attname = 'parked_at')
order by n.oid = (select relnamespace from pg_class where oid = to_regclass($1)) desc, is_granted desc, processed limit $2`;

/**
 * One row for each of the events $1 and each consumer that has a record of it. Both unique indexes start with the consumer, so
 * it steps through the consumers and reads neither table as a whole. A success leaves the row of an earlier failure behind.
 * Locks nothing.
 */
export function readInboxOutcomesSql(tables: InboxTables): string {
  const { processed, failed } = tables;
  return `with recursive ${consumersOf(processed, 'processing')}, ${consumersOf(failed, 'failing')}
select e.id as event_id, json_strip_nulls(json_build_object('consumer', c.name,
  'state', case when f.held_by is not null then 'waiting' when f.parked_at is not null then 'parked'
    when p.processed_at is not null then 'processed' else 'retrying' end,
  'at', coalesce(f.parked_at, p.processed_at, f.failed_at), 'attempts', f.attempts,
  'error', case when f.held_by is null then f.last_error end, 'heldBy', f.held_by::text,
  'parkedId', case when f.parked_at is not null then f.id::text end))::text as outcome
from (select name from processing union select name from failing) c
cross join unnest($1::text[]) as e(id)
left join lateral (select processed_at from ${processed} where consumer_name = c.name and event_id = e.id limit 1) p on true
left join lateral (select id, attempts, last_error, failed_at, parked_at, ${heldBy(tables)} as held_by from ${failed} f
  where consumer_name = c.name and message_id = e.id limit 1) f on true
where p.processed_at is not null or f.id is not null
order by c.name`;
}

/** The ids of parked messages that can be events of an outbox, without followers. Reads all failed messages and locks nothing. */
export function listParkedEventIdsSql(tables: InboxTables): string {
  return `select distinct message_id from ${tables.failed} f
where parked_at is not null and ${heldBy(tables)} is null and message_id ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'`;
}

/** Counts parked messages without followers, and stops at $1. Locks nothing. One row. */
export function countParkedSql(tables: InboxTables): string {
  return `select count(*)::int as total from (
  select from ${tables.failed} f where parked_at is not null and ${heldBy(tables)} is null limit $1
) parked`;
}

/** The id of the holder if the row `f` was never tried and waits behind it, and otherwise null. */
function heldBy(tables: InboxTables): string {
  if (tables.lacksHolds) return 'null::bigint';
  const holder = firstHeld(tables, POSTGRES, 'f.consumer_name', 'f.aggregate_digest');
  return `case when f.hold = 'waits' then nullif((${holder}), f.id) end`;
}

function consumersOf(table: string, name: string): string {
  return `${name}(name) as (
  select min(consumer_name) from ${table}
  union all
  select (select min(consumer_name) from ${table} where consumer_name > c.name) from ${name} c where c.name is not null
)`;
}
