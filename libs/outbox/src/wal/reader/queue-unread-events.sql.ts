import { isRestored, isUnread } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { emitOrder, insertDeliveries, orderingKeyAt } from '../../core/emit/store/insert-deliveries.sql.js';

/** The current snapshot, and a time that is not earlier than any event in it. */
export const READ_SNAPSHOT_SQL = 'select pg_current_snapshot()::text as snapshot, clock_timestamp()::text as at';

/**
 * Finds the events that may not have been read from the WAL, in the order of their emits. The snapshot $1 limits them to those
 * visible in it. Pass null only while emits are blocked.
 *
 * The first two conditions are implied by the third. They let the BRIN indexes on `wal_xid` and `created_at` skip old
 * events.
 */
export function findUnreadEventsSql(names: OutboxNames): string {
  return `select e.id::text, e.aggregatetype, e.aggregateid
from ${names.event} e where (
    (e.wal_xid::text::bigint) >= coalesce((select pg_snapshot_xmin(r.horizon)::text::bigint from ${names.relay} r), 0)
    or e.created_at > (select r.horizon_at from ${names.relay} r))
  and ${isUnread(names, 'e')}
  and ($1::pg_snapshot is null or pg_visible_in_snapshot(e.wal_xid, $1::pg_snapshot))
order by ${emitOrder('e')}`;
}

/**
 * Queues the events $1 (JSON: place, id, ordering_key), in their order. Returns the number of new deliveries for each
 * destination.
 */
export function queueUnreadEventsSql(names: OutboxNames): string {
  const insert = insertDeliveries(names, {
    event_id: 'e.id',
    destination: 'd.destination',
    ordering_key: orderingKeyAt('e', 'd.destination', 'i.ordering_key'),
    payload_bytes: 'coalesce(octet_length(e.payload::text), 0)',
  });
  return `with queued as (
  ${insert}
  from json_to_recordset($1::json) as i(place int, id uuid, ordering_key bigint)
  join ${names.event} e on e.id = i.id cross join lateral unnest(e.destinations) as d(destination)
  order by i.place
  on conflict (event_id, destination) do nothing
  returning destination
)
select destination::text, count(*)::int as count from queued group by destination`;
}

/** Marks all events that are visible in snapshot $1, taken at $2, as read. Locks the relay's row. */
export function moveHorizonSql(names: OutboxNames): string {
  return `update ${names.relay} set horizon = $1::pg_snapshot, horizon_at = $2::timestamptz, next_horizon = null, next_horizon_at = null, next_lsn = null`;
}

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
