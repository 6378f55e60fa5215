import { DONE } from '../db/delivery-state.js';
import { isUnread } from '../db/unread.js';
import { releaseDedupeKeys } from '../event-log/release-dedupe-keys.js';
import type { OutboxNames } from '../table-names.js';

// Results are text, because the caller's connection may have custom type parsers.

/**
 * Deletes the scheduled events of aggregate $1, $2 and frees their dedupe keys. Reads the whole table. Waits for a
 * dispatcher that is moving one to the log, so the next statement finds it there. One row for each event.
 */
export function eraseScheduledSql(names: OutboxNames): string {
  return `with erased as (
  delete from ${names.scheduled} where aggregatetype = $1 and aggregateid = $2 returning id, due_at, dedupe_digest
), ${releaseDedupeKeys(names, 'erased')}
select id::text from erased`;
}

/** The ids of the logged events of aggregate $1, $2. Uses the search index, or reads the whole log. Locks no row. */
export function findEmittedSql(names: OutboxNames): string {
  return `select id::text from ${names.event} where aggregatetype = $1 and aggregateid = $2`;
}

/**
 * The same for events of background routes (inbox/core/stored-event.ts). One that is stored as text is returned in
 * `json` if it contains $3, and the caller decides: PostgreSQL may be unable to parse it. Reads the whole log.
 */
export function findReceivedSql(names: OutboxNames): string {
  return `select id::text, payload ->> 'json' as json from ${names.event}
where aggregatetype = 'inbox.' || destinations[1]
  and (payload ->> 'aggregateType' = $1 and payload ->> 'aggregateId' = $2 or strpos(payload ->> 'json', $3) > 0)`;
}

/**
 * Deletes the events $1 by primary key. Returns one row.
 *
 * The WAL relay still sees them until the commit, and could queue one that would then be a dead letter without an
 * event. So each unread event gets finished deliveries, which the relay's insert waits for and then skips. `fences` are
 * their ids.
 */
export function eraseLoggedSql(names: OutboxNames): string {
  return `with erased as (
  delete from ${names.event} e where e.id = any ($1::uuid[]) returning e.id, e.destinations, e.wal_xid, e.created_at
), fenced as (
  insert into ${names.delivery} (event_id, destination, payload_bytes, status, done_at)
  select e.id, t.destination, 0, ${DONE}, clock_timestamp()
  from erased e cross join lateral unnest(e.destinations) as t(destination) where ${isUnread(names, 'e')}
  on conflict (event_id, destination) do nothing
  returning id
)
select json_build_object('count', (select count(*) from erased), 'fences', array(select id::text from fenced),
  'destinations', array(select distinct unnest(destinations) from erased))::text as result`;
}

/**
 * Deletes the deliveries of the events $1, except $2, and those with the ordering key $3 whose event was deleted by other
 * means. A late finalize finds no row, and the delete trigger resumes the aggregate. Reads the queue for $3, and locks
 * only these rows. One row for each delivery.
 *
 * The delete is a join, because PostgreSQL would process an array of ids again for each row that a dispatcher has updated.
 */
export function eraseDeliveriesSql(names: OutboxNames): string {
  return `with found as materialized (
  select id from ${names.delivery} where event_id = any ($1::uuid[]) and id <> all ($2::bigint[])
  union
  select d.id from ${names.delivery} d
  where d.ordering_key = $3::bigint and not exists (select from ${names.event} e where e.id = d.event_id)
), erased as (
  delete from ${names.delivery} d using found f where d.id = f.id
  returning d.id, d.destination, d.endpoint, d.status, d.lease_until
), unarchived as (
  delete from ${names.archive} where event_id = any ($1::uuid[])
)
select id::text, destination, endpoint, (status <> ${DONE})::text as is_undelivered,
  (lease_until > clock_timestamp())::text as is_in_flight
from erased`;
}
