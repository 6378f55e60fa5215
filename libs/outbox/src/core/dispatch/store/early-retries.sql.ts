import { milliseconds, PENDING, timeOfMs } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { lastAttemptMs } from './delivery-expressions.sql.js';

export const COUNT_WAITING_RETRIES = namedParameters({ destination: 'text', attemptTimesMs: 'float8[]' });
export const RETRY_EARLY = namedParameters({
  destination: 'text',
  receiver: 'text',
  afterId: 'bigint',
  attemptTimesMs: 'float8[]',
  limit: 'int',
  dueAtMs: 'float8',
});

const MOST_EXAMINED = 10_000;

/** The end of the delay that the receiver asked for with the last failure; null if it asked for none. */
const RETRY_AFTER = `(history -> -1 ->> 'at')::timestamptz + ${milliseconds(lastAttemptMs('retryAfterMs'))}`;

/**
 * Brings the next retries of a receiver forward, to at most one attempt ahead of their schedule. Repeated recoveries and
 * startups therefore cannot use up the attempts. Uses `…_by_receiver` and skips locked rows. Returns one row: the last id,
 * or null if there are no more.
 */
export function retryEarlySql(names: OutboxNames): string {
  const p = RETRY_EARLY.placeholders;
  return `with made_due as (
  update ${names.delivery} d
  set available_at = least(d.available_at,
    greatest(least(now(), ${timeOfMs(p.dueAtMs)}), ${earliestRetry(p.attemptTimesMs)}, ${RETRY_AFTER}))
  where id = any (array(select d.id ${waiting(names, p.destination)}
      and d.receiver >= ${p.receiver} and d.receiver <= ${p.receiver} and d.id > ${p.afterId}
      and ${earliestRetry(p.attemptTimesMs)} < d.available_at
    order by d.receiver, d.id limit ${p.limit} for update skip locked))
  returning id
)
select case when count(*) = ${p.limit} then max(id) end from made_due`;
}

/** Returns one row: the WaitingRetries as JSON. Uses `…_by_receiver`; locks nothing. */
export function countWaitingRetriesSql(names: OutboxNames): string {
  const p = COUNT_WAITING_RETRIES.placeholders;
  return `select json_build_object('examined', count(*), 'hasMore', count(*) = ${MOST_EXAMINED}, 'left', count(*) filter (where is_left))
from (
  select least(d.available_at, ${earliestRetry(p.attemptTimesMs)}) > now() + interval '1 minute' as is_left
  ${waiting(names, p.destination)} and d.receiver is not null and d.attempts > 0
  order by d.receiver, d.id limit ${MOST_EXAMINED}) examined`;
}

function waiting(names: OutboxNames, destination: string): string {
  return `from ${names.delivery} d
    where d.destination = ${destination} and d.status = ${PENDING} and not d.is_postponed
      and d.available_at > now() and d.lease_until is null`;
}

/**
 * An expression: the earliest time for the next attempt of `d`, which is when the schedule makes the attempt before it. Null
 * for an attempt that the schedule does not list.
 */
function earliestRetry(attemptTimesMs: string): string {
  const start = `d.failed_at + ${milliseconds(`coalesce(${lastAttemptMs('heldUpMs')}, 0)`)}`;
  return `${start} + ${milliseconds(`(${attemptTimesMs})[d.attempts]`)}`;
}
