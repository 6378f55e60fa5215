import { APPLICATION_CANCEL, DONE, isUnread } from '../../core/database/fragments.sql.js';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';
import { isMissed } from '../backfill/missed-events.sql.js';

// These statements use now(), because an index cannot serve a comparison with the volatile clock_timestamp().

/**
 * Deletes up to $2 kept and $2 archived deliveries that finished more than $1 ms ago, by the database's clock. Skips
 * rows that another process is deleting. A count of zero means that nothing is left. The record of a discard is deleted
 * only after its event; otherwise a replay would treat the event as delivered.
 */
export function pruneDeliveriesSql(names: OutboxNames): string {
  return `with kept as (
  delete from ${names.delivery} where id = any (array(
    select id from ${names.delivery} where status = ${DONE} and done_at < now() - $1 * interval '1 millisecond'
    order by id limit $2 for update skip locked))
  returning id
), archived as (
  delete from ${names.archive} where id = any (array(
    select id from ${names.archive} a where done_at < now() - $1 * interval '1 millisecond'
      and (outcome <> 'discarded' or not exists (select from ${names.event} e where e.id = a.event_id))
    order by id limit $2 for update skip locked))
  returning id
)
select ((select count(*) from kept) + (select count(*) from archived))::int as pruned`;
}

/** Whether the role may prune the table $1. One row. */
export const MAY_PRUNE_SQL = `select has_table_privilege(t, 'select') and has_table_privilege(t, 'delete') as is_granted from to_regclass($1) t`;

/** Removes at most $2 records of events that the application canceled more than $1 ms ago. Zero means that none is left. */
export function pruneCancellationsSql(names: OutboxNames): string {
  return `with pruned as (
  delete from ${names.operation} where id = any (array(
    select id from ${names.operation} where action = ${APPLICATION_CANCEL} and at < now() - $1 * interval '1 millisecond'
    order by id limit $2))
  returning id
)
select count(*)::int as pruned from pruned`;
}

/**
 * Removes at most $2 events older than $1 ms from one table of the log. An event stays while it has a delivery in any
 * state, may be unread in the WAL, or is missed by a listener.
 *
 * Starts after the ctid $3, so that it skips the dead rows of earlier batches; the planner uses that or the BRIN index
 * on created_at. `place` is the cursor: the last ctid, or null if nothing was removed.
 */
export function pruneEventsSql(names: OutboxNames, table = names.event): string {
  return `with old as materialized (
  select e.id, e.ctid as place from ${table} e
  where e.created_at < now() - $1 * interval '1 millisecond' and e.ctid > $3::tid
    and not exists (select from ${names.delivery} d where d.event_id = e.id)
    and not exists (select from ${names.archive} a where a.event_id = e.id
      and (a.outcome <> 'discarded' or a.done_at >= now() - $1 * interval '1 millisecond'))
    and not ${isUnread(names, 'e')} and not ${isMissed(names)}
  limit $2 for update skip locked
), pruned as (
  delete from ${table} where id = any (array(select id from old))
  returning id
)
select count(*)::int as pruned, (select max(place)::text from old) as place from pruned`;
}

/**
 * Deletes at most $2 inbox records older than $1 ms by the database's clock, and skips locked rows. Returns one row per
 * deleted record. Avoids clock_timestamp(), which is volatile and would prevent use of the processed_at index.
 */
export function pruneProcessedEventsSql(names: InboxNames): string {
  return `with old as (
  select p.consumer_name, p.event_id from ${names.processed} p
  where p.processed_at < now() - $1 * interval '1 millisecond' and ${hasNoParkedCopy(names)}
  order by p.processed_at limit $2 for update skip locked
), pruned as (
  delete from ${names.processed} p using old
  where p.consumer_name = old.consumer_name and p.event_id = old.event_id
  returning 1 as pruned
)
select pruned from pruned`;
}

/** A condition on the record `p`. While a copy of its event is parked, only the record keeps a redrive from applying it twice. */
function hasNoParkedCopy({ failed }: InboxNames): string {
  return `not exists (select 1 from ${failed} f
    where f.consumer_name = p.consumer_name and f.message_id = p.event_id and f.parked_at is not null)`;
}

/**
 * `pruneProcessedEventsSql` for the consumers $3. It starts at the time $4, so that a batch does not read the old records of
 * other consumers again. One row; `place` is the cursor: the time of the last deleted record, or null if there is none.
 */
export function pruneConsumersSql(names: InboxNames): string {
  return `with old as (
  select p.consumer_name, p.event_id from ${names.processed} p
  where p.processed_at < now() - $1 * interval '1 millisecond' and p.processed_at >= $4::timestamptz
    and p.consumer_name = any ($3::text[])
  order by p.processed_at limit $2 for update skip locked
), pruned as (
  delete from ${names.processed} p using old
  where p.consumer_name = old.consumer_name and p.event_id = old.event_id
  returning p.processed_at
)
select count(*)::int as pruned, to_json(max(processed_at)) #>> '{}' as place from pruned`;
}

/** `pruneProcessedEventsSql` for SQLite: ?1 the age as a time modifier, ?2 the maximum number of records. */
export function pruneProcessedEventsOnSqliteSql(names: InboxNames): string {
  return `delete from ${names.processed} where (consumer_name, event_id) in (
  select consumer_name, event_id from ${names.processed} p
  where processed_at < strftime('%Y-%m-%dT%H:%M:%fZ', 'now', ?) and ${hasNoParkedCopy(names)} order by processed_at limit ?)
returning 1 as pruned`;
}
