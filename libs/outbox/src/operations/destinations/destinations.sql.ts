import { hasPendingDelivery, IS_FAILING } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { operationId, recordOperation } from '../audit/record-operation.js';

const OPERATION = { actor: '$2', reason: '$3', details: '$4' };

/** What is known of each destination. Locks nothing. */
export function listDestinationsSql(names: OutboxNames): string {
  return `select destination, failures, failing_since, delivered::float8 as delivered, progressed_at, paused_at, paused_by, pause_reason,
  case when failures > 0 then last_error end as last_error,
  case when failures > 0 and resume_at > clock_timestamp() then resume_at end as resume_at
from ${names.destination} order by destination`;
}

/** At most $2 failing endpoints and hosts of destination $1, or null for all. Reads the receiver table and locks nothing. */
export function listFailingEndpointsSql(names: OutboxNames): string {
  return `select r.destination, r.kind, r.name, r.failing_since, r.failed_count, r.failures, r.last_error,
  case when r.failures > 0 and r.resume_at > clock_timestamp() then r.resume_at end as resume_at,
  ${hasPendingDelivery(names)} as has_pending
from ${names.receiver} r
where ($1::text is null or r.destination = $1) and ${IS_FAILING}
order by has_pending desc, r.failing_since, r.destination, r.name limit $2`;
}

/** Pauses destination $1 for all dispatchers, also before its first event. Locks its row; zero rows: it was paused. */
export function pauseDestinationSql(names: OutboxNames): string {
  return `with ${operationId(names)}, changed as (
  insert into ${names.destination} as t (destination, paused_at, paused_by, pause_reason)
  values ($1, clock_timestamp(), $2, $3)
  on conflict (destination) do update set paused_at = excluded.paused_at, paused_by = $2, pause_reason = $3
  where t.paused_at is null
  returning destination
), ${recordOperation(names, 'pause', OPERATION)}
select destination from changed`;
}

/** Lets destination $1 go on. Locks its row; zero rows: it was not paused. */
export function resumeDestinationSql(names: OutboxNames): string {
  return `with ${operationId(names)}, changed as (
  update ${names.destination} set paused_at = null, paused_by = null, pause_reason = null
  where destination = $1 and paused_at is not null
  returning destination
), ${recordOperation(names, 'resume', OPERATION)}
select destination from changed`;
}
