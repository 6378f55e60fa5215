import { DEAD, PENDING } from '../../database/delivery-state.js';
import { namedParameters } from '../../database/parameters.js';
import { milliseconds } from '../../database/sql-time.js';
import type { OutboxNames } from '../../database/table-names.js';
import { withFailedAttempt } from '../queue/attempt-history.js';

export const FINALIZE_UNDELIVERED = namedParameters({
  token: 'bigint',
  rescheduledIds: 'bigint[]',
  /** The Rescheduled objects. */
  rescheduled: 'json',
  deadIds: 'bigint[]',
  /** The DeadLettered objects. */
  dead: 'json',
  releasedIds: 'bigint[]',
});
const p = FINALIZE_UNDELIVERED.placeholders;

/**
 * Writes what became of the deliveries of a claim that were not delivered. A lease is needed, ended or not, so that the
 * same outcomes written twice refund an attempt once. Attempts lost to expired leases are refunded too: this delivery did not
 * stop its process.
 *
 * Uses the primary key. Returns one row, `changed`: how many deliveries carried the token.
 */
export function finalizeUndeliveredSql(names: OutboxNames): string {
  const isOurs = `d.lease_version = ${p.token} and d.status = ${PENDING} and d.lease_until is not null`;
  return `with rescheduled as (
  update ${names.delivery} d
  set available_at = clock_timestamp() + ${milliseconds('o."delayMs"')},
    attempts = d.attempts - d.expiries - o."refundAttempt"::int,
    holds_key = d.lane is not null, lease_owner = null, lease_until = null,
    last_error = case when o."isPostponed" then d.last_error else o.error end,
    history = case when o."refundAttempt" then d.history else ${withFailedAttempt('o.error')} end,
    endpoint = coalesce(o.endpoint, d.endpoint), receiver = o.receiver, is_postponed = o."isPostponed" is true,
    failed_at = case when o.receiver is null or o."isPostponed" then d.failed_at else coalesce(d.failed_at, now()) end
  from json_to_recordset(${p.rescheduled}) as o(id bigint, "delayMs" float8, "refundAttempt" boolean, error text,
    endpoint text, receiver text, "isPostponed" boolean)
  where d.id = o.id and d.id = any (${p.rescheduledIds}) and ${isOurs}
  returning d.id
), dead as (
  update ${names.delivery} d
  set status = ${DEAD}, holds_key = d.lane is not null and o."blocksKey", lease_owner = null, lease_until = null,
    last_error = o.error, history = ${withFailedAttempt('o.error')},
    endpoint = coalesce(o.endpoint, d.endpoint), receiver = null, is_postponed = false
  from json_to_recordset(${p.dead}) as o(id bigint, error text, "blocksKey" boolean, endpoint text)
  where d.id = o.id and d.id = any (${p.deadIds}) and ${isOurs}
  returning d.id
), released as (
  update ${names.delivery} d
  set attempts = d.attempts - d.expiries - 1, lease_owner = null, lease_until = null
  where d.id = any (${p.releasedIds}) and ${isOurs}
  returning d.id
)
select ((select count(*) from rescheduled) + (select count(*) from dead) + (select count(*) from released))::int as changed`;
}
