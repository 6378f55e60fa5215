import {
  DEAD,
  DONE,
  hasPendingDelivery,
  IS_FAILING,
  inMs,
  LANES,
  OWN_FAULT,
  PENDING,
  POLL,
} from '../../core/database/fragments.sql.js';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';
import { headOf, IS_READY } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { holdsBack, IS_IN_FLIGHT, isRetrying } from '../delivery-state.sql.js';

/** Fewer failures in a row than this are normal. */
export const FAILING_AFTER = 3;

export const MOST_ENDPOINTS_COUNTED = 1000;

const MOST_DEAD_COUNTED = 1000;
/** How many deliveries are searched for a free, an untried or a refused one. */
const MOST_EXAMINED = 100;

/**
 * The `VitalSigns` of the destinations $1 and of those that dispatchers have served. Reads only the ends of the indexes
 * `…_unordered`, `…_lane`, `…_ready`, `…_key`, `…_holding`, `…_dead` and `…_by_receiver`. Locks nothing.
 *
 * In a long queue, a retrying event in the middle of an index may be older than the reported oldest. Nothing is due
 * while a destination waits for its rate limit.
 */
export function readVitalSignsSql(names: OutboxNames): string {
  const { delivery } = names;
  const first = `(select d.available_at from ${delivery} d
    where d.destination = n.destination and d.lane is null and d.status = ${PENDING} order by d.available_at, d.id limit 1)`;
  // The lane is compared as a range, because with `=` the planner may walk the primary key for every empty lane.
  const firstOfLane = `(select d.available_at, d.created_at from ${delivery} d
      where d.destination = n.destination and d.lane >= l.lane and d.lane <= l.lane and d.status = ${PENDING} order by d.lane, d.id limit 1)`;
  // The array and the null limit make the planner expect one destination. It would assume hundreds for a table without
  // statistics, and that cost would start JIT, which takes far longer than the statement.
  return `with named as (
  select unnest(array(select unnest($1::text[]) union select destination from ${names.destination})) as destination
  limit (select null::bigint)
)
select n.destination, (select last_value > ${POLL} from ${names.relayMode}) as is_read_from_wal,
  coalesce(t.failures, 0) as failures, t.paused_at is not null as is_paused,
  case when t.failures > 0 or t.failing_since is not null then t.last_error end as error,
  (extract(epoch from clock_timestamp() - t.failing_since) * 1000)::float8 as failing_ms,
  coalesce(t.is_down, false) as is_down,
  case when t.destination is not null then coalesce(t.unconfigured_at <= now(), false) end as is_unconfigured,
  coalesce(t.is_external, false) as is_external, t.missed_types, t.expected_since,
  endpoints.count as endpoint_count, endpoints.names as endpoint_names,
  s.expired_leases, s.is_in_flight, s.most_attempts, s.failed_attempts, s.event_error,
  ${ownFault(names)} as own_fault,
  ${refusedEvent(names)} as refused_event,
  ${holder(names)} as holder,
  (extract(epoch from clock_timestamp() - t.failed_at) * 1000)::float8 as failure_ms,
  (extract(epoch from clock_timestamp() - t.progressed_at) * 1000)::float8 as progress_ms,
  (extract(epoch from clock_timestamp() - least(s.created_at, o.created_at)) * 1000)::float8 as oldest_ms,
  case when t.failures = 0 and t.resume_at > now() - interval '1 second' then null else
    (extract(epoch from clock_timestamp() - least(case when u.available_at <= now() then u.available_at end, ${freeHeadDueSince(names)})) * 1000)::float8 end as due_ms,
  case when t.failures > 0 then (extract(epoch from clock_timestamp() - ${untriedDueSince(names)}) * 1000)::float8 end as untried_due_ms,
  (select count(*) from (
    select from ${delivery} d where d.destination = n.destination and d.status = ${DEAD} limit ${MOST_DEAD_COUNTED}) x)::int as dead
from named n
left join ${names.destination} t on t.destination = n.destination
left join lateral ${first} u on true
cross join lateral ${queueSample(names)} s
cross join lateral ${failingEndpoints(names)} endpoints
left join lateral (
  select min(f.created_at) as created_at
  from generate_series(0, ${LANES - 1}) as l(lane)
  left join lateral ${firstOfLane} f on true
) o on true
order by n.destination`;
}

/**
 * An expression: since when the first delivery of one of destination `n`'s aggregates has been due; null in a pause or an outage.
 * Followers fill the front of `…_ready` while no dispatcher sets them aside. The search then reads one entry of `…_key` for each
 * aggregate, however many events it has.
 */
function freeHeadDueSince(names: OutboxNames): string {
  const isDue = `${IS_READY} and d.available_at <= now()`;
  const nextHead = (
    condition: string,
  ): string => `select d.ordering_key, case when ${isDue} then d.available_at end as due_at
      from ${names.delivery} d
      where d.destination = n.destination and d.lane is not null and (d.status = ${PENDING} or d.holds_key) and ${condition}
      order by d.ordering_key, d.id limit 1`;
  return `(with recursive front as (
      select d.id, d.ordering_key, d.available_at from ${names.delivery} d where d.destination = n.destination and ${isDue}
      order by d.available_at, d.id limit ${MOST_EXAMINED}
    ), heads as (
      (${nextHead(`(select count(*) from front) = ${MOST_EXAMINED}`)})
      union all
      select next.* from heads h cross join lateral (${nextHead('d.ordering_key > h.ordering_key')}) next
    )
    select coalesce(
      (select f.available_at from front f where f.id = ${headOf(names, 'f.ordering_key', 'n.destination')} limit 1),
      (select min(h.due_at) from (select due_at from heads where due_at is not null limit ${MOST_EXAMINED}) h))
    where t.paused_at is null and coalesce(t.failures, 0) = 0)`;
}

/** An expression: the earliest due time of destination `n`'s deliveries that have not failed and are not blocked. */
function untriedDueSince(names: OutboxNames): string {
  const first = (kind: string): string => `(select front.available_at
    from (select d.id, d.ordering_key, d.available_at, d.last_error from ${names.delivery} d
      where d.destination = n.destination and ${kind} and d.available_at <= now()
      order by d.available_at, d.id limit ${MOST_EXAMINED}) front
    where front.last_error is null
      and (front.ordering_key is null or front.id = ${headOf(names, 'front.ordering_key', 'n.destination')})
    order by front.available_at limit 1)`;
  return `least(${first(`d.lane is null and d.status = ${PENDING}`)}, ${first(IS_READY)})`;
}

const ROWS_PER_END = 10;
/** Enough to reach `FAILING_AFTER`, even if only one event fails. */
const ATTEMPTS_PER_ROW = 3;

/**
 * A subquery with one row about destination `n`, whose state is `t`. It reads both ends of `…_unordered`, `…_ready` and
 * `…_dead`: leased deliveries and due retries are at the front, future retries and new dead letters at the back.
 * Only the last `attempts` entries of a history count, because a redrive starts over.
 */
function queueSample(names: OutboxNames): string {
  const ends = (predicate: string, ...columns: string[]): string[] =>
    ['asc', 'desc'].map(
      (direction) => `(select d.id, d.status, d.created_at, d.lease_until, d.attempts, d.last_error, d.history
      from ${names.delivery} d where d.destination >= n.destination and d.destination <= n.destination and ${predicate}
      order by ${['destination', ...columns].map((column) => `d.${column} ${direction}`).join(', ')} limit ${ROWS_PER_END})`,
    );
  // The destination is a range so that the primary key cannot supply the order, whatever the statistics say.
  const parts = [
    ...ends(`d.lane is null and d.status = ${PENDING}`, 'available_at', 'id'),
    ...ends(IS_READY, 'available_at', 'id'),
    ...ends(`d.status = ${DEAD}`, 'id'),
  ];
  return `(select min(d.created_at) filter (where d.status = ${PENDING}) as created_at,
    count(*) filter (where d.status = ${PENDING} and d.lease_until < now())::int as expired_leases,
    coalesce(bool_or(d.status = ${PENDING} and d.lease_until >= now()), false) as is_in_flight,
    coalesce(max(d.attempts - (d.lease_until is not null)::int) filter (where d.status = ${PENDING}), 0)::int as most_attempts,
    coalesce(sum(h.failed), 0)::int as failed_attempts,
    (array_agg(coalesce(d.last_error, d.history -> -1 ->> 'error') order by h.at desc nulls last, d.id desc)
      filter (where d.last_error is not null or h.at is not null))[1] as event_error
  from (${parts.join('\n    union ')}) d
  cross join lateral (
    select max(e.at) as at, count(*) filter (where e.at > coalesce(t.progressed_at, '-infinity')) as failed
    from (select (d.history -> -back ->> 'at')::timestamptz as at from generate_series(1, ${ATTEMPTS_PER_ROW}) as back
      where back <= d.attempts and d.history -> -back ->> 'error' is not null) e
  ) h)`;
}

/**
 * An expression: the oldest delivery of destination `n` that first failed over a minute ago, and whose last failure spent
 * no attempt, as JSON. Such a failure is not in the history. Reads the start of `…_by_receiver`, which has no deferrals.
 */
function refusedEvent(names: OutboxNames): string {
  return `(select json_build_object('eventId', f.event_id, 'failingMs', ${inMs('now() - f.failed_at')}, 'error', f.last_error)::text
    from (select d.id, d.event_id, d.failed_at, d.last_error, d.history from ${names.delivery} d
      where d.destination = n.destination and not d.is_postponed and d.status = ${PENDING} and d.receiver is not null
      order by d.receiver, d.id limit ${MOST_EXAMINED}) f
    where f.failed_at < now() - interval '1 minute' and f.last_error is not null
      and starts_with(f.last_error, f.history -> -1 ->> 'error') is not true
    order by f.id limit 1)`;
}

/** An expression: a holder behind which events of destination `n` wait, as JSON, or null. Reads the start of `…_holding`. */
function holder(names: OutboxNames): string {
  return `(select json_build_object('eventId', d.event_id, 'error', d.last_error)::text
    from (select h.* from ${names.delivery} h
      where h.destination = n.destination and h.holds_key order by h.lane, h.ordering_key limit ${MOST_DEAD_COUNTED}) d
    where ${holdsBack(names)} limit 1)`;
}

/** For each of the destinations $1, whether events wait because of the sender's own fault. Locks nothing. */
export function readOwnFaultsSql(names: OutboxNames): string {
  return `select n.destination, ${ownFault(names)} is not null as has_own_fault from unnest($1::text[]) as n(destination)`;
}

/**
 * An expression: the error of one receiver of destination `n` whose deliveries wait because of the sender's own fault, or
 * null. Its cost depends on the number of receivers that have failed, and not on the queue.
 */
function ownFault(names: OutboxNames): string {
  const isMarked = `destination = n.destination and only_failed_id = ${OWN_FAULT} and failing_since is not null`;
  return `(select concat(r.label, r.last_error) from (
      select destination, '' as receiver, null as label, last_error from ${names.destination} where ${isMarked}
      union all
      select destination, receiver, case when kind = 'endpoint' then 'endpoint ' || name || ': ' end, last_error
      from ${names.receiver} where ${isMarked}) r
    where ${hasPendingDelivery(names)} limit 1)`;
}

const MOST_NAMED = 3;

/**
 * A subquery with one row about destination `n`: how many failing endpoints and hosts have pending deliveries, and the names
 * of those that have failed longest. Its cost depends on the number of receivers that have failed, and not on the queue.
 */
function failingEndpoints(names: OutboxNames): string {
  return `(select count(*)::int as count,
    coalesce(to_json((array_agg(f.name order by f.failing_since, f.name))[1:${MOST_NAMED}]), '[]')::text as names
  from (select r.name, r.failing_since from ${names.receiver} r
    where r.destination = n.destination and ${IS_FAILING} and (r.failures > 0 or r.failed_count >= ${FAILING_AFTER})
      and ${hasPendingDelivery(names)}
    limit ${MOST_ENDPOINTS_COUNTED}) f)`;
}

/**
 * Counts the deliveries of each destination by state, lease and attempts. Reads the whole queue once, but not the log,
 * and locks nothing. An empty queue yields one row without a destination, which still has the relay mode.
 */
export function readBacklogSql(names: OutboxNames): string {
  return `with grouped as (
  select destination, attempts, status = ${DEAD} as is_dead,
    case when lease_until is null then 'none' when ${IS_IN_FLIGHT} then 'held' else 'ended' end as lease,
    count(*) as total, min(created_at) as oldest,
    count(*) filter (where ${isRetrying(names)}) as tried
  from ${names.delivery} d where status <> ${DONE}
  group by destination, attempts, is_dead, lease
)
select g.destination, m.last_value > ${POLL} as is_read_from_wal,
  coalesce(sum(g.total) filter (where not g.is_dead and g.lease = 'none'), 0)::int as pending,
  coalesce(sum(g.tried) filter (where not g.is_dead and g.lease = 'none'), 0)::int as retrying,
  coalesce(sum(g.total) filter (where not g.is_dead and g.lease = 'held'), 0)::int as processing,
  coalesce(sum(g.total) filter (where not g.is_dead and g.lease = 'ended'), 0)::int as expired_leases,
  coalesce(sum(g.total) filter (where g.is_dead), 0)::int as dead,
  (extract(epoch from clock_timestamp() - min(g.oldest) filter (where not g.is_dead)) * 1000)::float8 as oldest_undelivered_ms,
  coalesce((select jsonb_object_agg(h.attempts, h.total) from (
    select attempts, sum(total) as total from grouped where destination = g.destination and not is_dead group by attempts
  ) h), '{}')::text as attempts
from ${names.relayMode} m left join grouped g on true
group by g.destination, m.last_value
order by g.destination`;
}

/**
 * For each consumer: how much it processed within the last $1 ms, what failed and is tried again, what is parked. Uses the
 * index on processed_at, and reads all failed messages. Locks nothing.
 *
 * A success leaves the row of an earlier failure until retention deletes it, so that processing needs no extra statement.
 * The failure is over if the event is recorded as processed, which is looked up by primary key.
 */
export function readInboxBacklogSql(names: InboxNames): string {
  return perConsumer(names, "statement_timestamp() - $1 * interval '1 millisecond'");
}

/** `readInboxBacklogSql` for SQLite: ?1 the window as a time modifier. */
export function readInboxBacklogOnSqliteSql(names: InboxNames): string {
  return perConsumer(names, "strftime('%Y-%m-%dT%H:%M:%fZ', 'now', ?)");
}

function perConsumer({ processed, failed }: InboxNames, since: string): string {
  return `select consumer_name, sum(processed) as processed, sum(failing) as failing, sum(parked) as parked, sum(waiting) as waiting from (
  select consumer_name, count(*) as processed, 0 as failing, 0 as parked, 0 as waiting
  from ${processed} where processed_at >= ${since} group by consumer_name
  union all
  select consumer_name, 0, count(*) filter (where parked_at is null), count(parked_at), 0
  from ${failed} f
  where parked_at is not null
    or (select 1 from ${processed} p where p.consumer_name = f.consumer_name and p.event_id = f.message_id) is null
  group by consumer_name
  union all
  select consumer_name, 0, 0, 0, count(*) filter (where hold = 'waits') - case when min(id) = min(id) filter (where hold = 'waits') then 1 else 0 end
  from ${failed} where hold is not null group by consumer_name, aggregate_digest
) figures
group by consumer_name order by consumer_name`;
}

const MOST_OVERDUE_EXAMINED = 100;

/**
 * How long scheduled events have been overdue, by destination. Reads only the start of the index on the due time, and
 * locks nothing. No rows: no scheduled event is due.
 */
export function readOverdueSql(names: OutboxNames): string {
  return `select destination, (extract(epoch from clock_timestamp() - min(s.due_at)) * 1000)::float8 as due_ms
from (select due_at, destinations from ${names.scheduled} where due_at <= now() order by due_at limit ${MOST_OVERDUE_EXAMINED}) s
cross join lateral unnest(s.destinations) as destination
group by destination`;
}
