import { DONE, PENDING } from '../core/database/fragments.sql.js';
import type { InboxNames, OutboxNames } from '../core/database/table-names.js';
import { queueState } from '../operations/delivery-state.sql.js';

/**
 * Reads the logged events of type $1 (null for all), oldest first, including the current transaction's events. Locks
 * nothing, but reads the whole log, so it suits only tests. No rows: this transaction can see no such event. Every
 * column is text, because the caller's connection may have custom type parsers.
 */
export function readEmittedEventsSql(names: OutboxNames): string {
  return `select e.id::text, e.type, e.aggregatetype, e.aggregateid, e.payload::text, e.headers::text, e.version::text,
  e.sequence::text, to_json(e.destinations)::text as destinations, to_json(e.created_at) #>> '{}' as created_at
from ${names.event} e
where $1::text is null or e.type = $1
order by e.created_at, e.id`;
}

/**
 * Reads the unfinished deliveries, oldest first, each with the reason why it waits. Locks nothing, but reads the whole
 * queue, so it suits only tests. No rows: everything was delivered or discarded.
 */
export function readUnfinishedSql(names: OutboxNames): string {
  return `select d.id::text, d.event_id::text, d.destination, e.type,
  case when q.state = 'dead' then 'dead'
    when q.state = 'in-flight' then 'processing'
    when q.state <> 'waiting' and d.available_at > clock_timestamp() then 'waiting'
    when t.paused_at is not null then 'paused'
    when t.failures > 0 then 'unreachable'
    when q.state = 'waiting' then 'blocked'
    else 'due' end as state,
  d.attempts, coalesce(d.last_error, t.last_error) as error,
  (extract(epoch from d.available_at - clock_timestamp()) * 1000)::float8 as due_in_ms
from ${names.delivery} d
cross join lateral (select ${queueState(names)} as state offset 0) q
left join ${names.event} e on e.id = d.event_id
left join ${names.destination} t on t.destination = d.destination
where d.status <> ${DONE}
order by d.id`;
}

/**
 * Makes every retry and every circuit breaker's probe due. Leases, ages and attempts do not change. Reads the whole
 * queue and locks the changed rows. Returns one row with the number of deliveries that were `moved`.
 */
export function makeRetriesDueSql(names: OutboxNames): string {
  return `with reachable as (
  update ${names.destination} set resume_at = clock_timestamp() where resume_at > clock_timestamp()
), endpoints as (
  update ${names.receiver} set resume_at = clock_timestamp() where resume_at > clock_timestamp()
), due as (
  update ${names.delivery} set available_at = clock_timestamp()
  where status = ${PENDING} and available_at > clock_timestamp()
  returning id
)
select count(*)::int as moved from due`;
}

/**
 * Acts as if `maxOutageMs` had passed for every receiver whose circuit breaker is open, although it is not known to be
 * down. Locks those rows, and is meant for tests. Zero rows mean that no destination is in that state.
 */
export function endOutageWaitsSql(names: OutboxNames): string {
  const ended = "set failing_since = 'epoch' where failing_since is not null and failures > 0 and not is_down";
  return `with endpoints as (update ${names.receiver} ${ended})
update ${names.destination} ${ended}`;
}

/**
 * Empties the log, queue, archive, counters and audit log, and closes all circuit breakers. The rows of destinations
 * stay. Locks what it deletes. Returns one row with the number of `events`.
 */
export function clearOutboxSql(names: OutboxNames): string {
  return `with queue as (delete from ${names.delivery}),
archive as (delete from ${names.archive}),
counters as (delete from ${names.aggregate}),
operations as (delete from ${names.operation}),
receivers as (delete from ${names.receiver}),
reachable as (update ${names.destination}
  set failures = 0, resume_at = 'epoch', last_error = null, failing_since = null, failed_at = null, failed_count = 0,
    only_failed_id = null, is_down = false, accepted_at = null, recovered_at = null
  where failures > 0 or resume_at > now() or failed_at is not null),
log as (delete from ${names.event} returning 1)
select count(*)::int as events from log`;
}

/** Deletes an inbox's applied sequences, which would be ahead of the emptied counters. Locks what it deletes. */
export function clearPositionsSql({ sequence }: Pick<InboxNames, 'sequence'>): string {
  return `delete from ${sequence}`;
}

/** As readEmittedEventsSql, for the events that are still scheduled, in the order in which they are due. */
export function readScheduledEventsSql(names: OutboxNames): string {
  return `select id::text, type, aggregatetype, aggregateid, payload::text, headers::text, version::text, null as sequence,
  to_json(destinations)::text as destinations, to_json(created_at) #>> '{}' as created_at, to_json(due_at) #>> '{}' as deliver_at
from ${names.scheduled} where $1::text is null or type = $1
order by due_at, place`;
}

/**
 * Moves all due times and the expiry of all dedupe keys $1 ms closer, which keeps their order. Leaves the locks of cancel
 * keys alone. Returns one row with the number of events that are `due`.
 */
export function advanceScheduleSql(names: OutboxNames): string {
  return `with moved as (
  update ${names.scheduled} set due_at = due_at - $1::float8 * interval '1 millisecond' returning due_at
), aged as (
  update ${names.dedupe} set expires_at = expires_at - $1::float8 * interval '1 millisecond' where event_ids <> '{}'
)
select count(*)::int as due from moved where due_at <= statement_timestamp()`;
}

/** Deletes scheduled events and dedupe keys. Returns one row with the number of `events`. */
export function clearScheduledSql(names: OutboxNames): string {
  return `with keys as (delete from ${names.dedupe}), scheduled as (delete from ${names.scheduled} returning 1)
select count(*)::int as events from scheduled`;
}
