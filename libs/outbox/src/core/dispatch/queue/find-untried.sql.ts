import { FAILURES_IN_A_ROW } from '../../database/failing-receiver.js';
import type { OutboxNames } from '../../database/table-names.js';
import { headOf, IS_READY, IS_UNORDERED } from './ordered-rows.js';

/** The search examines at most this many deliveries of each kind. */
const MOST_EXAMINED = 5000;

/**
 * Finds the newest due delivery of destination $1 that has never failed. Uses `…_unordered` and `…_ready`; locks nothing.
 * Returns its time in µs since 1970, or null. Zero rows mean that no run of bad events can be holding it up.
 */
export function findUntriedSql(names: OutboxNames): string {
  const newest = [IS_UNORDERED, IS_READY].map(
    (kind) => `(select s.available_at
    from (select d.* from ${names.delivery} d where d.destination = $1 and ${kind} and d.available_at <= now()
      order by d.available_at desc, d.id desc limit ${MOST_EXAMINED}) s
    where s.last_error is null and s.lease_until is null and (s.lane is null or s.id = ${headOf(names, 's.ordering_key', '$1')})
    limit 1)`,
  );
  return `select extract(epoch from greatest(${newest.join(', ')})) * 1000000
from ${names.destination}
where destination = $1 and failed_count >= ${FAILURES_IN_A_ROW} and not is_down
  and case when failures > 0 then resume_at <= now() else failing_since < now() - interval '5 seconds' end`;
}
