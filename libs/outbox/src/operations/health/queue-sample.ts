import { DEAD, PENDING } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { IS_READY } from '../../core/dispatch/queue/delivery-expressions.js';

const ROWS_PER_END = 10;
/** Enough for the verdict, even if only one event fails. */
const ATTEMPTS_PER_ROW = 3;

/**
 * A subquery with one row about destination `n`, whose state is `t`. It reads both ends of `…_unordered`, `…_ready` and
 * `…_dead`: leased deliveries and due retries are at the front, future retries and new dead letters at the back.
 * Only the last `attempts` entries of a history count, because a redrive starts over.
 */
export function queueSample(names: OutboxNames): string {
  const ends = (predicate: string, ...columns: string[]): string[] =>
    ['asc', 'desc'].map(
      (direction) => `(select d.id, d.status, d.created_at, d.lease_until, d.attempts, d.last_error, d.history
      from ${names.delivery} d where d.destination >= n.destination and d.destination <= n.destination and ${predicate}
      order by ${['destination', ...columns].map((column) => `d.${column} ${direction}`).join(', ')} limit ${ROWS_PER_END})`,
    );
  // The destination is a range so that the primary key cannot supply the order, whatever the statistics say.
  const parts = [
    ...ends(`d.lane is null and d.status = ${PENDING}`, 'available_at', 'id'),
    ...ends(IS_READY, 'available_at', 'id'),
    ...ends(`d.status = ${DEAD}`, 'id'),
  ];
  return `(select min(d.created_at) filter (where d.status = ${PENDING}) as created_at,
    count(*) filter (where d.status = ${PENDING} and d.lease_until < now())::int as expired_leases,
    coalesce(bool_or(d.status = ${PENDING} and d.lease_until >= now()), false) as is_in_flight,
    coalesce(max(d.attempts - (d.lease_until is not null)::int) filter (where d.status = ${PENDING}), 0)::int as most_attempts,
    coalesce(sum(h.failed), 0)::int as failed_attempts,
    (array_agg(coalesce(d.last_error, d.history -> -1 ->> 'error') order by h.at desc nulls last, d.id desc)
      filter (where d.last_error is not null or h.at is not null))[1] as event_error
  from (${parts.join('\n    union ')}) d
  cross join lateral (
    select max(e.at) as at, count(*) filter (where e.at > coalesce(t.progressed_at, '-infinity')) as failed
    from (select (d.history -> -back ->> 'at')::timestamptz as at from generate_series(1, ${ATTEMPTS_PER_ROW}) as back
      where back <= d.attempts and d.history -> -back ->> 'error' is not null) e
  ) h)`;
}
