import { isUnread, PENDING } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ofAggregate } from '../../core/dispatch/store/delivery-expressions.sql.js';

// An event that only waits in a paused queue has overtaken nothing, so a backfill can put older events in front of it.

export const MOVE_FORWARD = namedParameters({ destination: 'text', eventIds: 'uuid[]', operation: 'int' });

/** A condition: the delivery was never claimed. One that a replay has queued has a history. */
function isUntried(alias: string): string {
  return `${alias}.status = ${PENDING} and ${alias}.lease_version = 0 and ${alias}.history is null`;
}

/** An expression: when the destination was paused, or null. */
export function pausedAt(names: OutboxNames, destination: string): string {
  return `(select paused_at from ${names.destination} where destination = ${destination})`;
}

/**
 * A condition: the destination is paused, and has never been sent the event. That is queued, or was emitted during the pause and
 * is unread in the WAL. Uses `…_event`.
 */
export function waitsInPause(names: OutboxNames, event: string, destination: string): string {
  return `(${pausedAt(names, destination)} is not null and coalesce(
    (select ${isUntried('w')} from ${names.delivery} w where w.event_id = ${event}.id and w.destination = ${destination}),
    ${event}.created_at > ${pausedAt(names, destination)} and ${isUnread(names, event)}))`;
}

/**
 * Moves the deliveries that a batch has just queued in front of the newer untried ones of their aggregates. Each aggregate's
 * deliveries only exchange their ids, so whatever is queued later is still behind all of them. An id cannot be updated, so the
 * rows are inserted again, after the count has made PostgreSQL delete them all. Uses `…_event` and `…_key`, and must run while
 * claims of these aggregates are excluded.
 */
export function moveForwardSql(names: OutboxNames): string {
  const p = MOVE_FORWARD.placeholders;
  const eventOf = (alias: string): string =>
    `cross join lateral (select sequence, created_at from ${names.event} where id = ${alias}.event_id limit 1) e`;
  return `with added as materialized (
  select d.id, d.ordering_key, e.* from ${names.delivery} d ${eventOf('d')}
  where d.event_id = any (${p.eventIds}) and d.destination = ${p.destination} and d.redrives = ${p.operation}
    and ${pausedAt(names, p.destination)} is not null
), waiting as materialized (
  select k.id, g.ordering_key, e.* from (select ordering_key, max(id) as last_id from added group by 1) g
  cross join lateral (select k.id, k.event_id ${ofAggregate(names, 'g.ordering_key', p.destination)}
    and k.id < g.last_id and k.redrives <> ${p.operation} and ${isUntried('k')} offset 0) k ${eventOf('k')}
), merged as materialized (
  select id, ordering_key, max(before) over (partition by ordering_key order by id) as before, false as was_waiting
  from (select a.id, a.ordering_key, least(a.id, min(w.id)) as before from added a
    left join waiting w on w.ordering_key = a.ordering_key and coalesce(w.sequence > a.sequence, w.created_at > a.created_at)
    group by 1, 2) placed
  union all
  select id, ordering_key, id, true from waiting
), exchanged as materialized (
  select m.id, i.id as new_id
  from (select id, row_number() over (order by ordering_key, before, was_waiting, id) as place from merged) m
  join (select id, row_number() over (order by ordering_key, id) as place from merged) i using (place)
  where m.id <> i.id
), removed as (
  delete from ${names.delivery} d where d.id = any (array(select id from exchanged)) returning d.id, d as kept
)
insert into ${names.delivery} overriding system value
select moved.*
from (select r.kept, x.new_id from removed r join exchanged x using (id) where (select count(*) from removed) > 0) r,
  jsonb_populate_record(r.kept, jsonb_build_object('id', r.new_id, 'is_waiting', false, 'has_waiters', true, 'is_checked', false)) moved`;
}
