import { causeOf, patternOf } from '../../core/database/failure-cause.js';
import { CANCELED_COLUMNS, CANCELLATION_DETAILS, DEAD, PENDING } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { IS_READY, IS_UNORDERED } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { releaseDedupeKeys } from '../../core/emit/store/release-dedupe-keys.sql.js';
import { PENDING_FILTER, RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { archiveDiscarded, DISCARDED_COLUMNS } from '../archive-discarded.sql.js';
import { AUDIT_TYPES, operationId, recordDeliveries, recordOperation } from '../audit/record-operation.js';
import { countFollowers, IS_IN_FLIGHT, isRetrying, queueState } from '../delivery-state.sql.js';
import { filterParameters } from '../filter-parameters.js';

export const COUNT_RETRYING = filterParameters(RETRY_FILTER, {});
export const RETRY_NOW = filterParameters(RETRY_FILTER, {
  ...AUDIT_TYPES,
  spacingMs: 'float8',
  confirmedIds: 'bigint[]',
});
export const CANCEL_EVENT = namedParameters({ eventId: 'uuid', ...AUDIT_TYPES });
export const COUNT_PENDING = filterParameters(PENDING_FILTER, {});
export const DISCARD_PENDING = filterParameters(PENDING_FILTER, {
  ...AUDIT_TYPES,
  limit: 'bigint',
  confirmedIds: 'bigint[]',
});

/** The $2 largest groups of failures, for destination $1 and endpoint $3, each null for all. Reads the whole queue and locks nothing. */
export function groupFailuresSql(names: OutboxNames): string {
  return `with errors as materialized (
  select d.status, d.destination, d.endpoint, d.last_error, ${patternOf('d.last_error')} as pattern,
    count(*), min(d.created_at) as oldest, sum(${countFollowers(names)}) as followers
  from ${names.delivery} d
  where ($1::text is null or d.destination = $1) and ($3::text is null or d.endpoint = $3)
    and (d.status = ${DEAD} or ${isRetrying(names)})
  group by d.status, d.destination, d.endpoint, d.last_error
)
select case status when ${DEAD} then 'dead' else 'retrying' end as state, destination, endpoint,
  ${causeOf('pattern')} as cause, pattern,
  coalesce(min(last_error), '') as example, sum(count)::int as count, min(oldest) as oldest,
  nullif(sum(followers), 0)::int as followers
from errors group by status, destination, endpoint, pattern
order by sum(count) desc, min(oldest), destination, endpoint, pattern limit $2`;
}

/** One row: the `UngroupedFailures` for endpoint $1, or null for all. Reads the whole queue and locks nothing. */
export function countUngroupedFailuresSql(names: OutboxNames): string {
  return `select count(*) filter (where ${IS_IN_FLIGHT})::int as in_flight,
  count(*) filter (where not ${IS_IN_FLIGHT} and d.is_postponed)::int as postponed
from ${names.delivery} d
where d.status = ${PENDING} and d.last_error is not null and ($1::text is null or d.endpoint = $1)`;
}

/** Counts what `retryNowSql` would change. Locks nothing. */
export function countRetryingSql(names: OutboxNames): string {
  return `select count(*)::int as total ${retrying(names)}`;
}

/** The ids of what `retryNowSql` would change. Locks nothing. */
export function listRetryingSql(names: OutboxNames): string {
  return `select d.id::text ${retrying(names)} order by d.id`;
}

/**
 * Makes retrying deliveries due. A single event moves to the front of its queue, ahead of a backlog.
 * With `spacingMs`, each gets its own time, and so does each postponed one, which a closing circuit breaker would release at once.
 * `confirmedIds` is null, or has the ids that an operator has confirmed. Locks the deliveries, and skips those that a dispatcher is claiming.
 * One row for each destination; none if nothing is retrying.
 */
export function retryNowSql(names: OutboxNames): string {
  const firstDue = (kind: string): string => `(select d.available_at from ${names.delivery} d
    where d.destination = s.destination and ${kind} order by d.available_at, d.id limit 1)`;
  const { confirmedIds } = RETRY_NOW.placeholders;
  const isPaced = `${RETRY_NOW.placeholders.spacingMs} > 0`;
  const isPostponed = `d.status = ${PENDING} and d.is_postponed and not ${IS_IN_FLIGHT}`;
  const front = `case when ${RETRY_NOW.placeholders.eventId} is not null
    then least(${firstDue(IS_UNORDERED)}, ${firstDue(IS_READY)}) - interval '1 microsecond' end`;
  return `with ${operationId(names)}, selected as materialized (
  select d.id, d.destination, d.available_at ${retrying(names, `${isPaced} and ${isPostponed}`)}
    and (${confirmedIds} is null or d.id = any (${confirmedIds})) for update of d skip locked
), spaced as (
  select id, destination,
    now() + (row_number() over (order by available_at, id) - 1) * ${RETRY_NOW.placeholders.spacingMs} * interval '1 millisecond' as due_at
  from selected
), changed as (
  update ${names.delivery} d set is_postponed = false,
    available_at = case when ${isPaced} then s.due_at else least(d.available_at, now(), ${front}) end
  from spaced s where d.id = s.id
  returning d.event_id, d.destination
), ${recordDeliveries(names, 'retry', RETRY_NOW.placeholders)}
select destination, count(*)::int as count from changed group by destination`;
}

/** Deletes a scheduled event and frees its dedupe key. No row if a dispatcher locked and moved the event first. */
export function cancelScheduledSql(names: OutboxNames): string {
  const p = CANCEL_EVENT.placeholders;
  const details = `(${p.details} || (select ${CANCELLATION_DETAILS} from changed c))`;
  return `with ${operationId(names)}, changed as (
  delete from ${names.scheduled} where id = ${p.eventId} returning ${CANCELED_COLUMNS}
), ${releaseDedupeKeys(names, 'changed')}, ${recordOperation(names, 'cancel', { ...p, details })}
select id from changed`;
}

function retrying(names: OutboxNames, orElse = 'false'): string {
  const selected = COUNT_RETRYING.matches({ eventId: `d.event_id = ${COUNT_RETRYING.placeholders.eventId}` });
  return `from ${names.delivery} d where (${isRetrying(names)} or ${orElse}) and ${selected}`;
}

/** Counts deliveries with no endpoint label. Any may match, but only a dispatcher can call the `url` function. */
const UNLABELED = `(select count(*) from candidates
    where not is_match and destination in (select destination from matching))::int as unlabeled`;

/** One row: the ids that `discardPendingSql` would discard, and how many deliveries it would skip. Locks nothing. */
export function countPendingSql(names: OutboxNames): string {
  return `with ${matching(names)}
select array(select id::text from matching where is_free) as ids,
  (select count(*) from matching where not is_free)::int as in_flight, ${UNLABELED}`;
}

/**
 * Moves the oldest `limit` selected deliveries to the archive. `confirmedIds` is null or has the ids
 * that an operator has confirmed. The delete trigger resumes their aggregates.
 * A leased delivery stays, because its successor could otherwise overtake a publish that is still running.
 *
 * Locks the deliveries, and skips those that a dispatcher has locked. The lock rechecks the lease, so a concurrent claim
 * wins. Reads the queue unless the filter has event ids. Returns one row.
 */
export function discardPendingSql(names: OutboxNames): string {
  const p = DISCARD_PENDING.placeholders;
  return `with ${operationId(names)}, ${matching(names)}, chosen as materialized (
  select id from matching where is_free and (${p.confirmedIds} is null or id = any (${p.confirmedIds})) order by id limit ${p.limit}
), locked as materialized (
  select d.id from ${names.delivery} d
  where d.id = any (array(select id from chosen)) and d.status = ${PENDING} and not ${IS_IN_FLIGHT}
  for update skip locked
), changed as (
  delete from ${names.delivery} d where id = any (array(select id from locked))
  returning ${DISCARDED_COLUMNS}
), archived as (
  ${archiveDiscarded(names, 'changed', '(select at from operation)')}
), ${recordDeliveries(names, 'discard-pending', p)}
select count(*)::int as discarded, coalesce(json_agg(distinct destination), '[]')::text as destinations,
  ((select count(*) from matching where not is_free) + (select count(*) from chosen) - count(*))::int as in_flight,
  ${UNLABELED}
from changed`;
}

function matching(names: OutboxNames): string {
  const p = COUNT_PENDING.placeholders;
  const selected = COUNT_PENDING.matches({
    eventIds: `d.event_id = any (${p.eventIds})`,
    endpoint: `d.endpoint = ${p.endpoint} or d.endpoint is null`,
    state: `${queueState(names)} = ${p.state}`,
    correlationId: `e.headers ->> 'correlation-id' = ${p.correlationId} or e.id::text = lower(${p.correlationId})`,
    causationId: `e.headers ->> 'causation-id' = ${p.causationId}`,
  });
  return `candidates as materialized (
  select d.id, d.destination, not ${IS_IN_FLIGHT} as is_free, ${p.endpoint} is null or d.endpoint is not null as is_match
  from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
  where d.status = ${PENDING} and not d.is_erased and ${selected}
), matching as (select * from candidates where is_match)`;
}
