import { PENDING } from '../db/delivery-state.js';
import { namedParameters } from '../db/parameters.js';
import type { OutboxNames } from '../table-names.js';
import { headOf, IS_READY, timeOfUs } from './ordered-rows.js';

export const SET_ASIDE = namedParameters({
  destination: 'text',
  fromUs: 'float8',
  mostExamined: 'int',
  blockedKeys: 'bigint[]',
});
const p = SET_ASIDE.placeholders;

/**
 * Removes deliveries that wait behind the head of their aggregate from `…_ready`. The head is marked under its lock, so
 * whoever finishes it sees the mark, and its trigger resumes the aggregate. A head that was never rescheduled becomes due
 * here if the clock went back since it was written.
 *
 * Skips locked rows. Zero rows mean that the aggregates moved on, or that another dispatcher is changing them.
 */
export function setAsideSql(names: OutboxNames): string {
  const { delivery } = names;
  return `with examined as materialized (
  select s.ordering_key, array_agg(s.id) as ids, max(s.id) as last_id, ${headOf(names, 's.ordering_key', p.destination)} as head_id
  from (select d.id, d.ordering_key from ${delivery} d
    where d.destination = ${p.destination} and ${IS_READY} and d.available_at >= ${timeOfUs(p.fromUs)} and d.available_at <= now()
      and (d.lease_until is null or d.lease_until < now())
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
)
update ${delivery} set is_waiting = true
where id = any (array(
  select f.id from ${delivery} f where f.id = any (array(select unnest(ids) from blocked)) for update skip locked))`;
}
