import { PENDING } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { AUDIT_TYPES, operationId, recordOperation } from '../audit/record-operation.js';
import { queueState } from '../delivery-state.sql.js';
import { filterParameters } from '../filter-parameters.js';

/** Why a destination does not get due deliveries. `breaker` includes the circuit breakers of its endpoints and hosts. */
export interface Hold {
  readonly destination: string;
  readonly reason: 'paused' | 'unconfigured' | 'breaker';
}

export const FIND_HOLDS = filterParameters(RETRY_FILTER, {});
export const PROBE_NOW = filterParameters(RETRY_FILTER, { ...AUDIT_TYPES, isRecorded: 'boolean' });

/** Lists the Holds on the selected pending deliveries. Reads the queue only of destinations that are held; locks nothing. */
export function findHoldsSql(names: OutboxNames): string {
  return `select destination, reason from (
  select t.destination, case
    when t.paused_at is not null and ${holdsAny(names)} then 'paused'
    when t.unconfigured_at <= now() and ${holdsAny(names)} then 'unconfigured'
    when ${isOpen('t')} and ${holdsAny(names)} then 'breaker'
    when exists (select from ${names.receiver} r where r.destination = t.destination and ${receiverHoldsAny(names)}) then 'breaker'
    end as reason
  from ${names.destination} t) held
where reason is not null order by destination`;
}

/** The error of each failing endpoint or host for which one of the deliveries $1 is postponed. By primary key; locks nothing. */
export function findPostponementsSql(names: OutboxNames): string {
  return `select d.id::text, coalesce(r.last_error, '') as error from ${names.delivery} d
join ${names.receiver} r on r.destination = d.destination and r.receiver = d.receiver
where d.id = any ($1::bigint[]) and d.is_postponed and r.failures > 0`;
}

/**
 * Makes the probe due of each open circuit breaker that holds a selected delivery, and locks those rows. One row for each
 * destination. With `isRecorded`, the retry is already in the audit log.
 */
export function probeNowSql(names: OutboxNames): string {
  const p = PROBE_NOW.placeholders;
  return `with ${operationId(names)}, destinations as (
  update ${names.destination} t set resume_at = now() where ${isOpen('t')} and ${holdsAny(names)} returning destination
), receivers as (
  update ${names.receiver} r set resume_at = now() where ${receiverHoldsAny(names)} returning destination
), probed as (
  select destination from destinations union all select destination from receivers
), changed as (
  select from probed where not ${p.isRecorded}
), ${recordOperation(names, 'retry', p)}
select distinct destination from probed`;
}

function isOpen(row: string): string {
  return `${row}.failures > 0 and ${row}.resume_at > now()`;
}

/** A condition on the destination `t`. */
function holdsAny(names: OutboxNames): string {
  return `exists (${selected(names)} and d.destination = t.destination)`;
}

/** A condition on the endpoint or host `r`. Uses `…_by_receiver`, whose second column is `is_postponed`. */
function receiverHoldsAny(names: OutboxNames): string {
  return `${isOpen('r')} and exists (${selected(names)}
    and d.destination = r.destination and d.is_postponed = any ('{t,f}') and d.receiver = r.receiver)`;
}

function selected(names: OutboxNames): string {
  const matches = FIND_HOLDS.matches({ eventId: `d.event_id = ${FIND_HOLDS.placeholders.eventId}` });
  return `select from ${names.delivery} d where d.status = ${PENDING} and ${matches} and ${queueState(names)} <> 'waiting'`;
}
