import { PENDING } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';

const HOLDS_AGGREGATE = `d.lane is not null and (d.status = ${PENDING} or d.holds_key)`;

/**
 * The deliveries of an aggregate are claimed in the order of their ids. This finds those that have a lower id than one
 * which is older both by its time in the queue and by its event's sequence; so neither a replay nor a clock change counts.
 */
function overtaking(names: OutboxNames): string {
  return `select first.destination, first.ordering_key, first.created_at
  from (
    select d.destination, d.ordering_key, d.id, d.event_id, d.created_at,
      min(d.created_at) over (partition by d.destination, d.ordering_key order by d.id desc) as oldest_behind
    from ${names.delivery} d where ${HOLDS_AGGREGATE}) first
  where first.oldest_behind < first.created_at and exists (
    select from ${names.delivery} d join ${names.event} e on e.id = d.event_id
    where d.destination = first.destination and d.ordering_key = first.ordering_key and ${HOLDS_AGGREGATE}
      and d.id > first.id and d.created_at < first.created_at
      and e.sequence < (select sequence from ${names.event} where id = first.event_id))`;
}

/** A condition on a delivery `d`: the archive has its id, so it can be neither archived nor discarded. */
function reusesId(names: OutboxNames): string {
  return `exists (select from ${names.archive} a where a.id = d.id)`;
}

/** One row: how many deliveries have an id that the archive has. Reads the queue, and locks nothing. */
export function countReusedIdsSql(names: OutboxNames): string {
  return `select count(*)::int as count from ${names.delivery} d where ${reusesId(names)}`;
}

/** One row: how many deliveries would overtake older events of their aggregate. Reads every ordered delivery, and locks nothing. */
export function countOvertakingSql(names: OutboxNames): string {
  return `select count(*)::int as count from (${overtaking(names)}) found`;
}

/**
 * Gives new ids to both kinds of deliveries and to the later ones of their aggregates, in the order in which they were queued. The
 * caller has locked the queue and advanced its sequence. One that is in flight is sent again when its lease ends.
 */
export function restoreOrderSql(names: OutboxNames): string {
  return `with since as (
  select destination, ordering_key, min(created_at) as created_at
  from (${overtaking(names)}
    union all
    select d.destination, d.ordering_key, d.created_at from ${names.delivery} d where ${HOLDS_AGGREGATE} and ${reusesId(names)}) found
  group by 1, 2
), moved as (
  delete from ${names.delivery} where id in (
    select d.id from ${names.delivery} d join since s using (destination, ordering_key)
    where d.created_at >= s.created_at and ${HOLDS_AGGREGATE}
    union
    select d.id from ${names.delivery} d where ${reusesId(names)})
  returning *
), queued as (
  insert into ${names.delivery} overriding user value select * from moved order by created_at, id returning 1
)
select count(*)::int as count from queued`;
}
