import { CANCELED_COLUMNS, CANCELLATION_DETAILS } from '../../core/database/cancellations.js';
import { DEAD, PENDING } from '../../core/database/delivery-state.js';
import { causeOf, hasCause, patternOf } from '../../core/database/failure-cause.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { releaseDedupeKeys } from '../../core/emit/store/release-dedupe-keys.js';
import { operationId, recordOperation } from '../audit/record-operation.js';
import type { RetryFilter } from './event-views.js';
import { queueState } from './expressions.js';

const OPERATION = { actor: '$1', reason: '$2', details: '$3' };

/** The $2 largest groups of failures, for destination $1 and endpoint $3, each null for all. Reads the whole queue and locks nothing. */
export function groupFailuresSql(names: OutboxNames): string {
  return `with errors as materialized (
  select d.status, d.destination, d.endpoint, d.last_error, ${patternOf('d.last_error')} as pattern,
    count(*), min(d.created_at) as oldest
  from ${names.delivery} d
  where ($1::text is null or d.destination = $1) and ($3::text is null or d.endpoint = $3)
    and (d.status = ${DEAD} or ${isRetrying(names)})
  group by d.status, d.destination, d.endpoint, d.last_error
)
select case status when ${DEAD} then 'dead' else 'retrying' end as state, destination, endpoint,
  ${causeOf('pattern')} as cause, pattern,
  coalesce(min(last_error), '') as example, sum(count)::int as count, min(oldest) as oldest
from errors group by status, destination, endpoint, pattern
order by sum(count) desc, min(oldest), destination, endpoint, pattern limit $2`;
}

/** Counts what `retryNowSql` would change: $1 event id, $2 destination, $3 cause, $4 endpoint. Locks nothing. */
export function countRetryingSql(names: OutboxNames): string {
  const filter = { eventId: '$1', destination: '$2', cause: '$3', endpoint: '$4' };
  return `select count(*)::int as total ${retrying(names, filter)}`;
}

/**
 * Makes retrying deliveries due: $4 event id, $5 destination, $6 cause, $7 endpoint, each null for all. Locks them, and skips
 * those that a dispatcher is claiming. One row for each destination; none if nothing is retrying.
 */
export function retryNowSql(names: OutboxNames): string {
  const filter = { eventId: '$4', destination: '$5', cause: '$6', endpoint: '$7' };
  return `with ${operationId(names)}, selected as materialized (
  select d.id ${retrying(names, filter)} for update of d skip locked
), changed as (
  update ${names.delivery} d set available_at = least(d.available_at, now()) from selected s where d.id = s.id
  returning d.destination
), ${recordOperation(names, 'retry', OPERATION)}
select destination, count(*)::int as count from changed group by destination`;
}

/** Deletes the scheduled event $4 and frees its dedupe key. The row lock decides a race with a dispatcher; no row if that won. */
export function cancelScheduledSql(names: OutboxNames): string {
  const details = `($3::jsonb || (select ${CANCELLATION_DETAILS} from changed c))`;
  return `with ${operationId(names)}, changed as (
  delete from ${names.scheduled} where id = $4 returning ${CANCELED_COLUMNS}
), ${releaseDedupeKeys(names, 'changed')}, ${recordOperation(names, 'cancel', { ...OPERATION, details })}
select id from changed`;
}

function retrying(names: OutboxNames, { eventId, destination, cause, endpoint }: Required<RetryFilter>): string {
  return `from ${names.delivery} d where ${isRetrying(names)} and (${eventId}::uuid is null or d.event_id = ${eventId})
    and (${destination}::text is null or d.destination = ${destination}) and ${hasCause(cause)}
    and (${endpoint}::text is null or d.endpoint = ${endpoint})`;
}

function isRetrying(names: OutboxNames): string {
  return `d.status = ${PENDING} and d.last_error is not null and ${queueState(names)} = 'retrying'`;
}
