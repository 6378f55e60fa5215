import { hasPendingDelivery, IS_FAILING, milliseconds, PENDING } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { AUDIT_TYPES, operationId, recordOperation } from '../audit/record-operation.js';

export const PAUSE_OR_RESUME = namedParameters({ destination: 'text', ...AUDIT_TYPES });

/** The circuit breaker, progress and pause of each destination. Locks nothing. */
export function listDestinationsSql(names: OutboxNames): string {
  return `select destination, failures, case when failures > 0 then last_error end as error, failing_since,
  case when failures > 0 and resume_at > clock_timestamp() then resume_at end as resume_at,
  delivered::float8 as delivered, progressed_at, paused_at, paused_by, pause_reason
from ${names.destination} order by destination`;
}

/** The destinations with the option `externalEndpoints`. Locks nothing. */
export function listExternalSql(names: OutboxNames): string {
  return `select destination from ${names.destination} where is_external`;
}

/** At most $2 failing endpoints and hosts of destination $1, or null for all. Reads the receiver table and locks nothing. */
export function listFailingEndpointsSql(names: OutboxNames): string {
  return `select r.destination, r.kind, r.name, r.failing_since, r.failed_count, r.failures > 0 as is_breaker_open,
  case when r.failures > 0 and r.resume_at > clock_timestamp() then r.resume_at end as resume_at, r.last_error as error,
  ${hasPendingDelivery(names)} as has_pending
from ${names.receiver} r
where ($1::text is null or r.destination = $1) and ${IS_FAILING}
order by has_pending desc, r.failing_since, r.destination, r.name limit $2`;
}

/** Pauses a destination for all dispatchers, also before its first event. Locks its row; zero rows: it was already paused. */
export function pauseDestinationSql(names: OutboxNames): string {
  const p = PAUSE_OR_RESUME.placeholders;
  return `with ${operationId(names)}, changed as (
  insert into ${names.destination} as t (destination, paused_at, paused_by, pause_reason)
  values (${p.destination}, clock_timestamp(), ${p.actor}, ${p.reason})
  on conflict (destination) do update set paused_at = excluded.paused_at, paused_by = ${p.actor}, pause_reason = ${p.reason}
  where t.paused_at is null
  returning destination
), ${recordOperation(names, 'pause', p)}
select destination from changed`;
}

/**
 * Resumes a destination, and spaces out the untried deliveries of each action that had a rate, which have all become due during
 * the pause. One that is not due blocks its aggregate, as after a redrive. Locks those rows; zero rows: it was not paused.
 */
export function resumeDestinationSql(names: OutboxNames): string {
  const p = PAUSE_OR_RESUME.placeholders;
  return `with ${operationId(names)}, changed as (
  update ${names.destination} set paused_at = null, paused_by = null, pause_reason = null
  where destination = ${p.destination} and paused_at is not null
  returning destination
), paced as (
  select d.id, (row_number() over (partition by d.redrives order by d.id) - 1) * (o.details ->> 'spacingMs')::float8 as wait_ms
  from ${names.delivery} d join ${names.operation} o on o.id = d.redrives and o.details ? 'spacingMs'
  where d.destination = (select destination from changed) and d.status = ${PENDING} and d.attempts = 0 and d.lease_until is null
), spaced as (
  update ${names.delivery} d set holds_key = d.holds_key or d.lane is not null,
    available_at = greatest(d.available_at, clock_timestamp() + ${milliseconds('paced.wait_ms')})
  from paced where d.id = paced.id and paced.wait_ms > 0 and d.lease_until is null
), ${recordOperation(names, 'resume', p)}
select destination from changed`;
}

/**
 * The destinations that no dispatcher is known to have: those that are marked so, and those whose row a retirement has
 * deleted. A dispatcher that has the name again creates a new row. The first condition on the audit log selects the index
 * `…_op_manual`. Locks nothing.
 */
export function listUnconfiguredSql(names: OutboxNames): string {
  return `select destination::text from ${names.destination} where unconfigured_at <= now()
union (
  select details ->> 'destination' from ${names.operation} where action <> 'application-cancel' and action = 'retire'
  except select destination from ${names.destination}
)`;
}
