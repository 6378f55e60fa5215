import { PENDING } from '../db/delivery-state.js';
import type { OutboxNames } from '../table-names.js';
import { headOf, IS_READY } from './ordered-rows.js';

/** The search for an untried delivery examines at most this many of each kind. */
const MOST_EXAMINED = 5000;

/**
 * Refunds $3 attempts of delivery $1 and ends its backoff, unless it was claimed after token $2. Locks that row; uses the primary key. Zero rows
 * mean that it has moved on.
 */
export function refundAttemptsSql(names: OutboxNames): string {
  return `update ${names.delivery} set attempts = greatest(0, attempts - $3), available_at = least(available_at, now())
where id = $1 and lease_version = $2 and status = ${PENDING} and lease_until is null`;
}

/**
 * Finds a due delivery of destination $1 that has never failed, at position $2 of the backlog: 0 is the oldest and 1 the
 * newest. Uses `…_unordered` and `…_ready`; locks nothing. Returns one row, with its time in µs since 1970 or null.
 */
export function findUntriedSql(names: OutboxNames): string {
  const kinds = [`d.status = ${PENDING} and d.lane is null`, IS_READY].map(
    (kind) => `from ${names.delivery} d where d.destination = $1 and ${kind}`,
  );
  const oldest = kinds.map((kind) => `(select d.available_at ${kind} order by d.available_at, d.id limit 1)`);
  const untriedUpTo = (time: string): string[] =>
    kinds.map(
      (kind) => `(select s.available_at
    from (select d.* ${kind} and d.available_at <= ${time} order by d.available_at desc, d.id desc limit ${MOST_EXAMINED}) s
    where s.last_error is null and s.lease_until is null and (s.lane is null or s.id = ${headOf(names, 's.ordering_key')})
    limit 1)`,
    );
  return `with span as materialized (
  select least(${oldest.join(', ')}) as oldest, greatest(${untriedUpTo('now()').join(', ')}) as newest
)
select extract(epoch from greatest(${untriedUpTo('newest - (newest - oldest) * (1 - $2::float8)').join(', ')})) * 1000000 from span`;
}
