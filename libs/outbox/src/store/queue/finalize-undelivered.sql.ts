import { DEAD, PENDING } from '../db/delivery-state.js';
import type { OutboxNames } from '../table-names.js';
import { withFailedAttempt } from './attempt-history.js';

/**
 * Writes what became of the deliveries of a claim that were not delivered. A lease is needed, ended or not, so that the
 * same outcomes written twice refund an attempt once. Attempts lost to expired leases are refunded too: this delivery did not
 * stop its process.
 *
 * $1 token, $2 rescheduled ids, $3 their delays in ms, $4 attempts to refund (0 or 1),
 * $5 their errors, $6 dead ids, $7 their errors, $8 whether they block their key, $9 released ids. Rides the primary
 * keys. Answers one row, `changed`: how many deliveries carried the token.
 */
export function finalizeUndeliveredSql(names: OutboxNames): string {
  const ours = `d.lease_version = $1 and d.status = ${PENDING} and d.lease_until is not null`;
  return `with rescheduled as (
  update ${names.delivery} d
  set available_at = clock_timestamp() + f.delay_ms * interval '1 millisecond', attempts = d.attempts - d.expiries - f.refund,
    holds_key = d.lane is not null, lease_owner = null, lease_until = null, last_error = f.error,
    history = case when f.refund = 0 then ${withFailedAttempt('f.error')} else d.history end
  from unnest($2::bigint[], $3::float8[], $4::int[], $5::text[]) as f(id, delay_ms, refund, error)
  where d.id = f.id and d.id = any ($2::bigint[]) and ${ours}
  returning d.id
), dead as (
  update ${names.delivery} d
  set status = ${DEAD}, holds_key = d.lane is not null and f.blocks, lease_owner = null, lease_until = null, last_error = f.error,
    history = ${withFailedAttempt('f.error')}
  from unnest($6::bigint[], $7::text[], $8::boolean[]) as f(id, error, blocks)
  where d.id = f.id and d.id = any ($6::bigint[]) and ${ours}
  returning d.id
), released as (
  update ${names.delivery} d
  set attempts = d.attempts - d.expiries - 1, lease_owner = null, lease_until = null
  where d.id = any ($9::bigint[]) and ${ours}
  returning d.id
)
select ((select count(*) from rescheduled) + (select count(*) from dead) + (select count(*) from released))::int as changed`;
}
