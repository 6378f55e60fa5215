import type { OutboxNames } from '../../core/database/table-names.js';

const MOST_EXAMINED = 100;

/**
 * For each destination of the scheduled events that have been due the longest: for how long. Reads the start of the index
 * on the due time, and locks nothing. No rows: none is due.
 */
export function readOverdueSql(names: OutboxNames): string {
  return `select destination, (extract(epoch from clock_timestamp() - min(s.due_at)) * 1000)::float8 as due_ms
from (select due_at, destinations from ${names.scheduled} where due_at <= now() order by due_at limit ${MOST_EXAMINED}) s
cross join lateral unnest(s.destinations) as destination
group by destination`;
}
