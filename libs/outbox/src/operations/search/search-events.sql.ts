import { CANCELED_AGGREGATE_ID, CANCELED_EVENT_ID } from '../../core/database/cancellations.js';
import { DONE, PENDING } from '../../core/database/delivery-state.js';
import { hasCause } from '../../core/database/failure-cause.js';
import { isUnread } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { headOf } from '../../core/dispatch/queue/delivery-expressions.js';
import { headerKey, queueState } from './expressions.js';

/** Where a search starts. Scheduled and canceled events are outside the log, and all others are in it. */
export type SearchStart = 'log' | 'queue' | 'archive' | 'parked' | 'scheduled' | 'canceled';

const hasHeader = (header: string, parameter: string): string =>
  `${headerKey(header)} = left(${parameter}, 255) and headers ->> '${header}' = ${parameter}`;

const SELECTED = `($1::uuid is null or e.id = $1) and ($2::text is null or e.aggregatetype = $2)
  and ($3::text is null or e.aggregateid = $3) and ($4::text is null or e.type = $4)
  and ($5::text is null or $5 = any (e.destinations))
  and ($8::text is null or ${hasHeader('correlation-id', '$8')} or e.id = $9::uuid)
  and ($10::text is null or ${hasHeader('causation-id', '$10')})
  and ($11::timestamptz is null or e.created_at >= $11) and ($12::timestamptz is null or e.created_at < $12)
  and ($13::timestamptz is null or e.created_at <= $13 and (e.created_at < $13 or e.id < $14::uuid))
  and ($16::timestamptz is null or e.created_at >= $16) and ($18::uuid[] is null or e.id = any ($18))`;

const COLUMNS = `e.id, e.type, e.aggregatetype, e.aggregateid, e.created_at, e.destinations,
  e.headers ->> 'correlation-id' as correlation_id, e.headers ->> 'causation-id' as causation_id`;

/** Causes and endpoints are known only for deliveries in the queue. */
const IGNORES_QUEUE = '$7::text is null and $17::text is null';

const NEWEST = 'order by created_at desc, id desc limit $15';

/**
 * Up to $15 events with their deliveries, newest first. Each null for all: $1 id, $2 aggregate type, $3 aggregate id, $4 type,
 * $5 destination, $6 state, $7 cause, $8 correlation id, $9 the same if it is a UUID, $10 causation id, $11 emitted from,
 * $12 emitted before, $13 and $14 the cursor, $16 another lower time bound, $17 endpoint, $18 candidate ids.
 * Locks nothing. Uses the search index, the primary key or the BRIN index on `created_at`, so it must be planned for its values.
 */
export function searchEventsSql(names: OutboxNames, start: SearchStart = 'queue'): string {
  return `with found as materialized (
  ${candidates(names, start)} and ${SELECTED} ${start === 'queue' ? '' : `and ${IGNORES_QUEUE}`} ${NEWEST}
)
select to_char(e.created_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z_"') || e.id as cursor,
  json_strip_nulls(json_build_object('id', e.id, 'type', e.type, 'aggregateType', e.aggregatetype, 'aggregateId', e.aggregateid,
    'sequence', e.sequence::text, 'emittedAt', e.created_at, 'dueAt', e.due_at,
    'correlationId', e.correlation_id, 'causationId', e.causation_id, 'cancellation', e.cancellation,
    'deliveries', (select coalesce(json_agg(${delivery(names)} order by t.destination), '[]') ${deliveries(names)})))::text as event
from found e order by e.created_at desc, e.id desc`;
}

/** Counts scheduled events, and stops at $1. Locks nothing. One row. */
export function countScheduledSql(names: OutboxNames): string {
  return `select count(*)::int as total from (select from ${names.scheduled} limit $1) scheduled`;
}

/** The payload and headers of event $1, by primary key. Locks nothing. No row if the table does not have it. */
export function readPayloadSql(names: OutboxNames, table = names.event): string {
  return `select coalesce(payload::text, 'null') as payload, headers::text from ${table} where id = $1`;
}

/** A query of events `e` that ends with a condition. */
function candidates(names: OutboxNames, start: SearchStart): string {
  const logged = `select ${COLUMNS}, e.sequence, e.wal_xid, null::timestamptz as due_at, null::json as cancellation
    from ${names.event} e`;
  const unlogged = `select ${COLUMNS}, null::bigint as sequence, null::xid8 as wal_xid`;
  const inState = `($6::text is null or exists (select ${deliveries(names)}
    where ($5::text is null or t.destination = $5) and ${state(names)} = $6))`;
  return {
    log: `${logged} where ${inState}`,
    archive: `${logged} where e.id in (select event_id from ${names.archive} where outcome = 'discarded') and ${inState}`,
    queue: `${logged} where e.id in (select d.event_id from ${names.delivery} d
      where d.status <> ${DONE} and ($5::text is null or d.destination = $5)
        and ($17::text is null or d.endpoint = $17)
        and ($6::text is null or ${queueState(names)} = $6) and ${hasCause('$7')})`,
    parked: `${logged} where $6::text = 'parked'`,
    scheduled: `${unlogged}, e.due_at, null::json as cancellation from ${names.scheduled} e
      where coalesce($6::text, 'scheduled') = 'scheduled'`,
    // The entries are chosen first, so that the columns are built for one page only.
    canceled: `${unlogged}, null::timestamptz as due_at, e.cancellation from (${canceledEvents(names)}) e
      where e.entry_id = any (array(select e.entry_id from (${canceledEvents(names)}) e where ${SELECTED} ${NEWEST}))
        and coalesce($6::text, 'canceled') = 'canceled'`,
  }[start];
}

/**
 * The cancellations in the audit log, with the columns of an event. The expressions are those of the `…_op_` indexes. An erased
 * entry has no details, and one of an earlier release has only the id, the type and the aggregate.
 */
function canceledEvents(names: OutboxNames): string {
  return `select id as entry_id, ${CANCELED_EVENT_ID} as id, details ->> 'type' as type,
      details ->> 'aggregateType' as aggregatetype, ${CANCELED_AGGREGATE_ID} as aggregateid,
      coalesce(to_timestamp((details ->> 'emittedEpoch')::float8), at) as created_at,
      array(select jsonb_array_elements_text(details -> 'destinations')) as destinations, details as headers,
      json_build_object('at', at, 'by', actor, 'reason', nullif(reason, ''), 'dueAt', details -> 'dueAt') as cancellation
    from ${names.operation} where ${CANCELED_EVENT_ID} is not null`;
}

/** The limits keep both lookups on their indexes, whatever the statistics of the queue are. */
function deliveries(names: OutboxNames): string {
  return `from unnest(e.destinations) as t(destination)
    left join lateral (select * from ${names.delivery} where event_id = e.id and destination = t.destination limit 1) d on true
    left join lateral (select attempts, history, done_at, outcome from ${names.archive}
      where event_id = e.id and destination = t.destination and d.id is null order by done_at desc limit 1) a on true`;
}

function state(names: OutboxNames): string {
  return `case when d.id is not null then ${queueState(names)} when a.outcome is not null then a.outcome
    when ${isUnread(names, 'e')} then 'unread' else 'delivered' end`;
}

function delivery(names: OutboxNames): string {
  const isIdle = `d.status = ${PENDING} and (d.lease_until is null or d.lease_until <= now())`;
  return `json_build_object('destination', t.destination, 'id', d.id::text, 'endpoint', d.endpoint,
    'state', case when e.due_at is not null then 'scheduled' when e.cancellation is not null then 'canceled' else ${state(names)} end,
    'attempts', coalesce(d.attempts, a.attempts), 'error', case when d.status <> ${DONE} then d.last_error end,
    'history', case when d.id is not null then coalesce(d.history, '[]') else a.history end,
    'isPostponed', case when d.is_postponed and ${queueState(names)} = 'pending' then true end,
    'nextAttemptAt', case when not d.is_postponed and ${queueState(names)} in ('pending', 'retrying') then d.available_at end,
    'finishedAt', coalesce(d.done_at, a.done_at),
    'waitsBehind', (select h.event_id from ${names.delivery} h
      where ${isIdle} and h.id = ${headOf(names, 'd.ordering_key', 'd.destination')} and h.id < d.id),
    'heldBecause', (select case when s.paused_at is not null then concat('paused by ', s.paused_by, ': ', s.pause_reason)
        when s.failures > 0 and s.failing_since is not null and not s.is_down
          then concat_ws(': ', 'failing, which can be an outage or bad events', s.last_error)
        when s.failures > 0 then concat_ws(': ', 'unreachable', s.last_error) end
      from ${names.destination} s where ${isIdle} and s.destination = t.destination))`;
}
