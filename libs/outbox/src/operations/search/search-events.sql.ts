import { hasCause } from '../../core/database/failure-cause.js';
import {
  CANCELED_AGGREGATE_ID,
  CANCELED_EVENT_ID,
  DEAD,
  DONE,
  isUnread,
  PENDING,
} from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { headOf } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { EVENT_FILTER } from '../../core/manual-changes/filters.js';
import { allDestinations, isArchivedDelivery, wasBackfilled } from '../backfill/backfill-records.sql.js';
import { IS_IN_FLIGHT, queueState } from '../delivery-state.sql.js';
import { filterParameters } from '../filter-parameters.js';
import { headerKey } from './expressions.sql.js';

/** Where a search starts. Scheduled and canceled events are outside the log, and all others are in it. */
export type SearchStart = 'log' | 'queue' | 'archive' | 'parked' | 'scheduled' | 'canceled';

/**
 * How events and their deliveries are joined: as the planner chooses, from the deliveries by the events' primary key, or from
 * the events of one correlation id to their deliveries.
 */
export type Join = 'planned' | 'by-id' | 'by-chain';

/** The second comparison is planned only for a long value, because it makes the planner expect far too few rows. */
const hasHeader = (header: string, parameter: string): string =>
  `${headerKey(header)} = left(${parameter}, 255) and (length(${parameter}) < 255 or headers ->> '${header}' = ${parameter})`;

export const SEARCH_EVENTS = filterParameters(EVENT_FILTER, {
  /** The correlation id if it is a UUID, which also matches the event that started the chain. */
  rootEventId: 'uuid',
  afterTime: 'timestamptz',
  afterId: 'uuid',
  from: 'timestamptz',
  parkedIds: 'uuid[]',
  limit: 'bigint',
  includeInFlight: 'boolean',
  /** Only then are the records of backfills read, because that keeps the planner from using a destination's index. */
  hasBackfill: 'boolean',
});

const p = SEARCH_EVENTS.placeholders;

const IS_IN_CHAIN = hasHeader('correlation-id', p.correlationId);
const IS_ROOT = `e.id = ${p.rootEventId}`;

function selected(names: OutboxNames, hasCorrelationId = `${IS_IN_CHAIN} or ${IS_ROOT}`): string {
  const matchesFilter = SEARCH_EVENTS.matches({
    destination: `${p.destination} = any (e.destinations) or ${p.hasBackfill} is true and ${wasBackfilled(names, 'e', p.destination)}`,
    correlationId: hasCorrelationId,
    causationId: hasHeader('causation-id', p.causationId),
    state: null,
    cause: null,
    endpoint: null,
  });
  return `${matchesFilter}
  and (${p.afterTime} is null or e.created_at <= ${p.afterTime} and (e.created_at < ${p.afterTime} or e.id < ${p.afterId}))
  and (${p.from} is null or e.created_at >= ${p.from}) and (${p.parkedIds} is null or e.id = any (${p.parkedIds}))`;
}

const COLUMNS = `e.id, e.type, e.aggregatetype, e.aggregateid, e.created_at, e.destinations,
  e.headers ->> 'correlation-id' as correlation_id, e.headers ->> 'causation-id' as causation_id`;

/** Causes, endpoints and leases are known only for deliveries in the queue. */
const IGNORES_QUEUE = `${p.cause} is null and ${p.endpoint} is null and ${p.includeInFlight} is not true`;

const NEWEST = `order by created_at desc, id desc limit ${p.limit}`;

/**
 * One page of events with their deliveries, newest first.
 * Locks nothing. Uses the search index, the primary key or the BRIN index on `created_at`, so it must be planned for its values.
 */
export function searchEventsSql(names: OutboxNames, start: SearchStart = 'queue', join: Join = 'planned'): string {
  return `with found as materialized (
  ${matches(names, start, join)} ${NEWEST}
)
select to_char(e.created_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z_"') || e.id as cursor,
  json_strip_nulls(json_build_object('id', e.id, 'type', e.type, 'aggregateType', e.aggregatetype, 'aggregateId', e.aggregateid,
    'sequence', e.sequence::text, 'emittedAt', e.created_at, 'dueAt', e.due_at,
    'correlationId', e.correlation_id, 'causationId', e.causation_id, 'cancellation', e.cancellation,
    'deliveries', (select coalesce(json_agg(${delivery(names)} order by t.destination), '[]') ${deliveries(names)})))::text as event
from found e order by e.created_at desc, e.id desc`;
}

/** When the newest $1 deliveries began to be queued, by primary key. Locks nothing. No row if the queue is shorter. */
export function readRecentStartSql(names: OutboxNames): string {
  return `select created_at from ${names.delivery} order by id desc offset $1 limit 1`;
}

/**
 * Whether destination $1 has fewer than $3 events with the correlation id $2 (`is_short_chain`), and whether a search for state
 * $4 would start from fewer than $3 rows (`is_short_start`). Uses the destination's index and locks nothing. One row.
 */
export function compareStartsSql(names: OutboxNames, start: 'queue' | 'archive'): string {
  const rows =
    start === 'archive'
      ? `${names.archive} where $4::text is not null`
      : `${names.delivery} where $4::text is distinct from 'dead' or destination = $1 and status = ${DEAD}`;
  return `select (select count(*) from (select from ${names.event} where $1::text = any (destinations)
    and ${headerKey('correlation-id')} = left($2, 255) order by created_at desc, id desc limit $3) chain) < $3 as is_short_chain,
  (select count(*) from (select from ${rows} limit $3) start) < $3 as is_short_start`;
}

/** Counts scheduled events, and stops at $1. Locks nothing. One row. */
export function countScheduledSql(names: OutboxNames): string {
  return `select count(*)::int as total from (select from ${names.scheduled} limit $1) scheduled`;
}

/** The payload and headers of event $1, by primary key. Locks nothing. No row if the table does not have it. */
export function readPayloadSql(names: OutboxNames, table = names.event): string {
  return `select coalesce(payload::text, 'null') as payload, headers::text from ${table} where id = $1`;
}

function matches(names: OutboxNames, start: SearchStart, join: Join): string {
  const query = `${candidates(names, start, join)} and ${start === 'queue' ? 'true' : IGNORES_QUEUE}`;
  if (start !== 'log' && join !== 'by-chain') return `${query} and ${selected(names)}`;
  // The first event of a chain is read separately, so that an index can return the others in order.
  return `(${query} and ${selected(names, IS_IN_CHAIN)} ${NEWEST})
  union all (${query} and ${IS_ROOT} and ${selected(names, `(${IS_IN_CHAIN}) is not true`)})`;
}

/** A query of events `e` that ends with a condition. */
function candidates(names: OutboxNames, start: SearchStart, join: Join): string {
  // A scalar subquery is run for each event, whatever the statistics say.
  const isAmong = (ids: string): string =>
    ({
      planned: `e.id in (${ids})`,
      'by-id': `e.id = any (array(${ids}))`,
      'by-chain': `(${ids} and d.event_id = e.id limit 1) is not null`,
    })[join];
  const logged = `select ${COLUMNS}, e.sequence, e.wal_xid, null::timestamptz as due_at, null::json as cancellation
    from ${names.event} e`;
  const unlogged = `select ${COLUMNS}, null::bigint as sequence, null::xid8 as wal_xid`;
  const searched = `case when ${p.destination} is null or ${p.hasBackfill} then ${allDestinations(names, 'e')} else e.destinations end`;
  const inState = `(${p.state} is null or exists (select ${deliveries(names, searched)}
    where (${p.destination} is null or t.destination = ${p.destination}) and ${state(names)} = ${p.state}))`;
  return {
    log: `${logged} where ${inState}`,
    archive: `${logged} where ${isAmong(`select d.event_id from ${names.archive} d
      where outcome = 'discarded' and ${isArchivedDelivery('d')}`)} and ${inState}`,
    queue: `${logged} where ${isAmong(`select d.event_id from ${names.delivery} d
      where d.status <> ${DONE} and (${p.destination} is null or d.destination = ${p.destination})
        and (${p.state} is distinct from 'dead' or d.status = ${DEAD})
        and (${p.endpoint} is null or d.endpoint = ${p.endpoint})
        and (${p.state} is null or ${queueState(names)} = ${p.state} or ${p.includeInFlight} and ${IS_IN_FLIGHT})
        and ${hasCause(p.cause)}`)}`,
    parked: `${logged} where ${p.state} = 'parked'`,
    scheduled: `${unlogged}, e.due_at, null::json as cancellation from ${names.scheduled} e
      where coalesce(${p.state}, 'scheduled') = 'scheduled'`,
    // Select the audit entries first, so that the event columns are built for one page only.
    canceled: `${unlogged}, null::timestamptz as due_at, e.cancellation from (${canceledEvents(names)}) e
      where e.entry_id = any (array(select e.entry_id from (${canceledEvents(names)}) e where ${selected(names)} ${NEWEST}))
        and coalesce(${p.state}, 'canceled') = 'canceled'`,
  }[start];
}

/**
 * The cancellations in the audit log, with the columns of an event. The expressions match the `…_op_` indexes. An
 * erased entry has no details, and some stored entries have only the id, the type and the aggregate.
 */
function canceledEvents(names: OutboxNames): string {
  return `select id as entry_id, ${CANCELED_EVENT_ID} as id, details ->> 'type' as type,
      details ->> 'aggregateType' as aggregatetype, ${CANCELED_AGGREGATE_ID} as aggregateid,
      coalesce(to_timestamp((details ->> 'emittedEpoch')::float8), at) as created_at,
      array(select jsonb_array_elements_text(details -> 'destinations')) as destinations, details as headers,
      json_build_object('at', at, 'by', actor, 'reason', nullif(reason, ''), 'dueAt', details -> 'dueAt') as cancellation
    from ${names.operation} where ${CANCELED_EVENT_ID} is not null`;
}

/** Joins event `e` to its queued or archived deliveries. `limit 1` forces index lookups, whatever the statistics. */
function deliveries(names: OutboxNames, destinations = allDestinations(names, 'e')): string {
  return `from unnest(${destinations}) as t(destination)
    left join lateral (select * from ${names.delivery} where event_id = e.id and destination = t.destination limit 1) d on true
    left join lateral (select attempts, history, done_at, outcome from ${names.archive} r
      where event_id = e.id and destination = t.destination and d.id is null and ${isArchivedDelivery('r')}
      order by done_at desc limit 1) a on true`;
}

function state(names: OutboxNames): string {
  return `case when d.id is not null then ${queueState(names)} when a.outcome is not null then a.outcome
    when ${isUnread(names, 'e')} then 'unread' else 'delivered' end`;
}

function delivery(names: OutboxNames): string {
  const isIdle = `d.status = ${PENDING} and not ${IS_IN_FLIGHT}`;
  return `json_build_object('destination', t.destination, 'id', d.id::text, 'endpoint', d.endpoint,
    'state', case when e.due_at is not null then 'scheduled' when e.cancellation is not null then 'canceled' else ${state(names)} end,
    'attempts', coalesce(d.attempts, a.attempts), 'error', case when d.status <> ${DONE} then d.last_error end,
    'history', case when d.id is not null then coalesce(d.history, '[]') else a.history end,
    'isPostponed', case when d.is_postponed and ${queueState(names)} = 'pending' then true end,
    'nextAttemptAt', case when not d.is_postponed and ${queueState(names)} in ('pending', 'retrying') then d.available_at end,
    'finishedAt', case when d.status = ${DONE} then d.done_at else a.done_at end,
    'waitsBehind', (select h.event_id from ${names.delivery} h
      where ${isIdle} and h.id = ${headOf(names, 'd.ordering_key', 'd.destination')} and h.id < d.id),
    'heldBecause', (select case when s.paused_at is not null then concat('paused by ', s.paused_by, ': ', s.pause_reason)
        when s.failures > 0 and s.failing_since is not null and not s.is_down
          then concat_ws(': ', 'failing, which can be an outage or bad events', s.last_error)
        when s.failures > 0 then concat_ws(': ', 'unreachable', s.last_error) end
      from ${names.destination} s where ${isIdle} and s.destination = t.destination))`;
}

// Indexes are recognized by their definitions, because partitioning copies them under generated names.

/** Whether the table $1 has a valid index for each of the `like` patterns $2. One row. */
export const HAS_INDEXES_SQL = `select bool_and(exists (select from pg_index i
  where i.indrelid = to_regclass($1) and i.indisvalid and pg_get_indexdef(i.indexrelid) like pattern)) as is_present
from unnest($2::text[]) as pattern`;

/**
 * The log $1 and those of its partitions that have no valid index like $2, partitions first, with what interrupted builds
 * left behind. No rows: the index is complete.
 */
export const LACKING_INDEX_SQL = `select format('%s.%I', c.relnamespace::regnamespace, c.relname) as name, c.relkind = 'p' as is_parent,
  (select min(i.indexrelid::regclass::text) from pg_index i
    where i.indrelid = c.oid and pg_get_indexdef(i.indexrelid) like $2) as invalid,
  exists (select from pg_stat_progress_create_index p where p.relid = c.oid and p.datname = current_database()) as is_building
from pg_class c
where c.oid in (select to_regclass($1)::oid union select inhrelid from pg_inherits where inhparent = to_regclass($1))
  and not exists (select from pg_index i where i.indrelid = c.oid and i.indisvalid and pg_get_indexdef(i.indexrelid) like $2)
order by is_parent, name`;
