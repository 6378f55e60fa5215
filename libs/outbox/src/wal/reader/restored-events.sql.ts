import type { OutboxNames } from '../../core/database/table-names.js';
import { isRestored } from '../../core/database/unread.js';

/** A row if the log has a restored event. The first condition uses the BRIN index on `wal_xid`. */
export function findRestoredEventSql(names: OutboxNames): string {
  return `select from ${names.event} e, ${names.relay} r
where (e.wal_xid::text::bigint) >= (select pg_snapshot_xmax(pg_current_snapshot())::text::bigint) and ${isRestored('e')}
limit 1`;
}

/**
 * Removes the transaction id of the restored events among the $2 events after id $1. Uses the primary key, and locks only
 * those events. One row; `last_id` is null at the end of the log.
 */
export function markRestoredEventsSql(names: OutboxNames): string {
  return `with batch as materialized (
  select id from ${names.event} where id > $1::uuid order by id limit $2::int
), marked as (
  update ${names.event} e set wal_xid = null from ${names.relay} r
  where e.id = any (array(select id from batch)) and ${isRestored('e')}
  returning 1
)
select (select id::text from batch order by batch.id desc limit 1) as last_id, (select count(*) from marked)::int as marked`;
}
