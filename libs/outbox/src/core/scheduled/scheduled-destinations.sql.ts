import type { OutboxNames } from '../database/table-names.js';

/**
 * The destinations of scheduled events. Locks nothing; jumps from one list of destinations to the next along
 * `…_scheduled_to`, so that a million events with the same list are one step. No rows: nothing is scheduled.
 */
export function scheduledDestinationsSql(names: OutboxNames): string {
  const hash = 'hash_array_extended(s.destinations, 0)';
  const first = (condition: string): string =>
    `(select ${hash} as hash, s.destinations from ${names.scheduled} s where ${condition} order by 1 limit 1)`;
  return `with recursive lists as (
  ${first('true')}
  union all
  select n.hash, n.destinations from lists l cross join lateral ${first(`${hash} > l.hash`)} n
)
select distinct unnest(destinations) as destination from lists order by destination`;
}
