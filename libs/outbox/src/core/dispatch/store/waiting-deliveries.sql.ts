import { FAILURES_IN_A_ROW, PENDING } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { headOf, IS_READY, IS_UNORDERED } from './delivery-expressions.sql.js';

export const RESUME_CHOSEN = namedParameters({ destination: 'text', resumes: 'json' });
export const RESUME_ALL = namedParameters({ destination: 'text', perReceiver: 'int' });

/** Resumes the postponed deliveries that `resumes` selects. Uses `…_by_receiver` and skips locked rows. */
export function resumeChosenSql(names: OutboxNames): string {
  const p = RESUME_CHOSEN.placeholders;
  return `with wanted as (
  select w.receiver, w.count, 0 as from_id
  from json_to_recordset(${p.resumes}) as w(receiver text, count int, "ignoresBreaker" boolean)
  where w."ignoresBreaker" or not exists (select from ${names.receiver} r
    where r.destination = ${p.destination} and r.receiver = w.receiver and r.failures > 0)
)
${resumeWanted(names, p.destination)}`;
}

/**
 * Resumes postponed deliveries of every receiver. If its circuit breaker is open, resumes only one, as the probe, when
 * that is due: the newest or a random delivery, because failing events may be at the front.
 * Reads a few index entries per receiver. Returns one row: whether any delivery was postponed.
 */
export function resumeAllSql(names: OutboxNames): string {
  const p = RESUME_ALL.placeholders;
  const nextAfter = (key: string): string =>
    `(select d.receiver ${postponed(names, p.destination)} and d.receiver > ${key} order by d.receiver limit 1)`;
  const end = (direction: string): string =>
    `(select d.id ${postponed(names, p.destination)} and d.receiver >= a.receiver and d.receiver <= a.receiver
      order by d.receiver ${direction}, d.id ${direction} limit 1)`;
  const anywhere = `(${end('desc')} - floor(greatest(0, 2 * random() - 1) * (${end('desc')} - ${end('asc')})))::bigint`;
  return `with recursive awaited(receiver) as (
  select ${nextAfter("''")}
  union all
  select ${nextAfter('a.receiver')} from awaited a where a.receiver is not null
), wanted as materialized (
  select a.receiver, case when probe.is_due is null then ${p.perReceiver} else probe.is_due::int end as count,
    case when probe.is_due then ${anywhere} else 0 end as from_id
  from awaited a
  left join lateral (select r.resume_at <= now() as is_due from ${names.receiver} r
    where r.destination = ${p.destination} and r.receiver = a.receiver and r.failures > 0 limit 1) probe on true
  where a.receiver is not null
), resumed as (
  ${resumeWanted(names, p.destination)}
)
select exists (select from wanted)`;
}

/** Matches the receiver as a range, so that the planner must use `…_by_receiver`, whatever the statistics say. */
function resumeWanted(names: OutboxNames, destination: string): string {
  return `update ${names.delivery} set is_postponed = false, available_at = least(available_at, now())
  where id = any (array(
    select oldest.id from wanted w cross join lateral (
      select d.id ${postponed(names, destination)} and d.receiver >= w.receiver and d.receiver <= w.receiver
        and d.id >= w.from_id and d.lease_until is null
      order by d.receiver, d.id limit w.count for update skip locked) oldest))`;
}

function postponed(names: OutboxNames, destination: string): string {
  return `from ${names.delivery} d where d.destination = ${destination} and d.status = ${PENDING} and d.is_postponed`;
}

/** The assignments that take a delivery out of its aggregate's order. `repairWaitingSql` resumes any that wait behind it. */
export const UNORDER = 'ordering_key = null, lane = null, holds_key = false, is_waiting = false, has_waiters = false';

export const UNORDERED_PER_PASS = 5000;

/**
 * Takes the deliveries of destination $1 out of their order, unless they are leased or their event has a sequence. Uses
 * `…_key`, and skips locked rows. Returns one row for each.
 */
export function unorderSql(names: OutboxNames): string {
  return `update ${names.delivery} set ${UNORDER}
where id = any (array(select k.id from ${names.delivery} k
  where k.destination = $1 and k.lane is not null and (k.status = ${PENDING} or k.holds_key)
    and (k.lease_until is null or k.lease_until < now()) and not k.is_erased
    and (select e.sequence from ${names.event} e where e.id = k.event_id) is null
  order by k.ordering_key, k.id limit ${UNORDERED_PER_PASS} for update skip locked))
returning true`;
}

const AGGREGATES_PER_PASS = 200;

/**
 * Resumes each head of destination $1 that is still marked as waiting, because the trigger did not fire when its predecessor
 * left. A pass examines a bounded run of aggregates from a random key on, so that repeated passes reach all of them without
 * a stored position. Uses `…_waiting` and `…_key`, and skips locked rows. Zero rows are the normal case.
 */
export function repairWaitingSql(names: OutboxNames): string {
  const first = (condition: string): string =>
    `(select d.ordering_key from ${names.delivery} d
      where d.destination = $1 and d.status = ${PENDING} and d.is_waiting and ${condition} order by d.ordering_key limit 1)`;
  const nextInRing = (key: string): string => `coalesce(${first(`d.ordering_key > ${key}`)}, ${first('true')})`;
  return `with recursive start(key) as materialized (
  select ((random() - 0.5) * 1.8e19)::bigint
), ring(key) as (
  select ${nextInRing('s.key')} from start s
  union
  select ${nextInRing('r.key')} from ring r
), heads as (
  select ${headOf(names, 'r.key', '$1')} as id from (select key from ring limit ${AGGREGATES_PER_PASS}) r
)
update ${names.delivery} set is_waiting = false, has_waiters = true
where id = any (array(
  select h.id from ${names.delivery} h where h.id = any (array(select id from heads)) and h.is_waiting for update skip locked))`;
}

/** The search examines at most this many deliveries of each kind. */
const MOST_EXAMINED = 5000;

/**
 * Finds the newest due delivery of destination $1 that has never failed. Uses `…_unordered` and `…_ready`; locks nothing.
 * Returns its time in µs since 1970, or null. Returns no row unless the destination keeps failing without being
 * certainly down, and either its probe is due or, with a closed circuit breaker, it has been failing for 5 seconds.
 */
export function findUntriedSql(names: OutboxNames): string {
  const newest = [IS_UNORDERED, IS_READY].map(
    (kind) => `(select s.available_at
    from (select d.* from ${names.delivery} d where d.destination = $1 and ${kind} and d.available_at <= now()
      order by d.available_at desc, d.id desc limit ${MOST_EXAMINED}) s
    where s.last_error is null and s.lease_until is null and (s.lane is null or s.id = ${headOf(names, 's.ordering_key', '$1')})
    limit 1)`,
  );
  return `select extract(epoch from greatest(${newest.join(', ')})) * 1000000
from ${names.destination}
where destination = $1 and failed_count >= ${FAILURES_IN_A_ROW} and not is_down
  and case when failures > 0 then resume_at <= now() else failing_since < now() - interval '5 seconds' end`;
}
