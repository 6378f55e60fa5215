import { PENDING } from '../../database/delivery-state.js';
import { namedParameters } from '../../database/parameters.js';
import { milliseconds } from '../../database/sql-time.js';
import type { OutboxNames } from '../../database/table-names.js';

export const RETRY_EARLY = namedParameters({
  destination: 'text',
  receiver: 'text',
  afterId: 'bigint',
  attemptTimesMs: 'float8[]',
});
const p = RETRY_EARLY.placeholders;

const RETRIES_PER_PASS = 1000;

/**
 * Makes the next retries of a receiver due, except those that are ahead of their schedule. A receiver that recovers and fails
 * again and again therefore cannot use up the attempts. Uses `…_by_receiver` and skips locked rows. Returns one row: the last
 * id, or null if there are no more.
 */
export function retryEarlySql(names: OutboxNames): string {
  return `with made_due as (
  update ${names.delivery} set available_at = now()
  where id = any (array(select d.id from ${names.delivery} d
    where d.destination = ${p.destination} and d.status = ${PENDING} and not d.is_postponed
      and d.receiver >= ${p.receiver} and d.receiver <= ${p.receiver} and d.id > ${p.afterId}
      and d.available_at > now() and d.lease_until is null
      and d.failed_at + ${milliseconds(`(${p.attemptTimesMs})[d.attempts]`)} <= now()
    order by d.receiver, d.id limit ${RETRIES_PER_PASS} for update skip locked))
  returning id
)
select case when count(*) = ${RETRIES_PER_PASS} then max(id) end from made_due`;
}
