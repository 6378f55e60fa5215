import { PENDING } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { headOf, IS_READY, ofAggregate, timeOfUs } from './delivery-expressions.sql.js';

export const SET_ASIDE = namedParameters({
  destination: 'text',
  fromUs: 'float8',
  mostExamined: 'int',
  blockedKeys: 'bigint[]',
});
const p = SET_ASIDE.placeholders;

/** Heads overtake a backlog only within these limits on the blocking aggregates and on all aggregates. */
const MOST_IN_THE_WAY = 4;
const MOST_AGGREGATES = 100;
/** An aggregate with no more deliveries than this is cheap to set aside. */
const SHORT_BACKLOG = 100;

/**
 * Clears the way for a claim that met deliveries which wait behind the head of their aggregate. If a long backlog is in the
 * way and is making progress, and there are few other aggregates, their heads overtake it, and no waiting delivery is
 * written. Otherwise the waiting deliveries are set aside.
 *
 * Uses `…_key` and `…_ready`, and skips locked rows. Returns one row: whether a delivery was changed, whether heads could
 * overtake, and whether all aggregates in the way are leased.
 */
export function setAsideSql(names: OutboxNames): string {
  return `with recursive ${overtake(names)}, ${setAside(names)}
select exists (select from overtaken) or exists (select from set_aside), may_overtake, are_leased from choice`;
}

/** Moves other aggregates' heads ahead of the backlog, and sets `has_waiters` so that claims take their followers. */
function overtake(names: OutboxNames): string {
  const { delivery } = names;
  const firstKey = (condition: string): string =>
    `(select k.ordering_key from ${delivery} k
      where k.destination = ${p.destination} and k.lane is not null and (k.status = ${PENDING} or k.holds_key) and ${condition}
      order by k.ordering_key, k.id limit 1)`;
  return `in_the_way as materialized (
  select distinct unnest(${p.blockedKeys}) as key
), aggregates(key) as (
  select ${firstKey('true')}
  where (select count(*) from in_the_way) <= ${MOST_IN_THE_WAY} and exists (select from in_the_way w
    where (select k.id ${ofAggregate(names, 'w.key', p.destination)}
      order by k.ordering_key, k.id offset ${SHORT_BACKLOG} limit 1) is not null)
  union all
  select ${firstKey('k.ordering_key > a.key')} from aggregates a where a.key is not null
), heads as materialized (
  select d.id, a.key = any (${p.blockedKeys}) as is_in_the_way, coalesce(d.lease_until >= now(), false) as is_leased,
    ${IS_READY} and d.lease_until is null and d.redrives = 0 and d.available_at <= now() as is_claimable
  from (select key, ${headOf(names, 'key', p.destination)} as head_id from aggregates where key is not null
    limit ${MOST_AGGREGATES + 1}) a
  join ${delivery} d on d.id = a.head_id
), choice as materialized (
  select count(*) between 1 and ${MOST_AGGREGATES} and bool_and(is_leased or is_claimable or not is_in_the_way) as may_overtake,
    bool_and(is_leased or not is_in_the_way) as are_leased
  from heads
), overtaken as (
  update ${delivery} set available_at = ${timeOfUs(p.fromUs)} - interval '1 microsecond', has_waiters = true
  where id = any (array(select d.id from ${delivery} d
    where d.id = any (array(select id from heads)) and (select may_overtake from choice)
      and ${IS_READY} and (d.lease_until is null or d.lease_until < now()) and d.available_at between ${timeOfUs(p.fromUs)} and now()
    for update skip locked))
  returning id
)`;
}

/**
 * Removes waiting deliveries from `…_ready`. Sets `has_waiters` on their head under its row lock, so the transaction
 * that finalizes the head sees the flag, and a trigger resumes the aggregate. A head that was never rescheduled becomes
 * due here if the clock went back since it was written.
 */
function setAside(names: OutboxNames): string {
  const { delivery } = names;
  return `examined as materialized (
  select s.ordering_key, array_agg(s.id) as ids, max(s.id) as last_id, ${headOf(names, 's.ordering_key', p.destination)} as head_id
  from (select d.id, d.ordering_key from ${delivery} d
    where d.destination = ${p.destination} and ${IS_READY} and d.available_at >= ${timeOfUs(p.fromUs)} and d.available_at <= now()
      and (d.lease_until is null or d.lease_until < now()) and not (select may_overtake from choice)
    order by d.available_at, d.id limit ${p.mostExamined}) s
  group by s.ordering_key
), blocked as materialized (
  select x.head_id, array_remove(x.ids, x.head_id) as ids from examined x
  cross join lateral (select from ${delivery} h
    where h.id = x.head_id and (h.status = ${PENDING} or h.holds_key)
      and (h.status <> ${PENDING} or h.lease_until is not null or h.available_at > now() or x.ordering_key = any (${p.blockedKeys}))
    for update skip locked) head
  where x.last_id > x.head_id
), marked as (
  update ${delivery} set has_waiters = true,
    available_at = case when holds_key then available_at else least(available_at, now()) end
  where id = any (array(select head_id from blocked))
), set_aside as (
  update ${delivery} set is_waiting = true
  where id = any (array(
    select f.id from ${delivery} f where f.id = any (array(select unnest(ids) from blocked)) for update skip locked))
  returning id
)`;
}
