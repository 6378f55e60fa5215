import type { OutboxNames } from '../../core/database/table-names.js';
import { IS_APPLICATION_EVENT } from './backfill.sql.js';

/**
 * Samples the 10,000 newest events with ids from $1 to before $2, by primary key, and counts those of the types $3 by
 * `type` and `destinations`. Locks nothing. No rows: the sample has no such event.
 */
export function sampleEventsSql(names: OutboxNames): string {
  return `select e.type, e.destinations, count(*)::int as count
from (select type, aggregatetype, destinations from ${names.event} where id >= $1 and id < $2 order by id desc limit 10000) e
where e.type = any ($3::text[]) and ${IS_APPLICATION_EVENT}
group by 1, 2`;
}

/**
 * The `type` and `destinations` of scheduled events. Jumps along `…_scheduled_to` to up to 100 lists of destinations, and
 * samples 1,000 events of each. Locks nothing. No rows: nothing is scheduled.
 */
export function sampleScheduledSql(names: OutboxNames): string {
  const hash = 'hash_array_extended(s.destinations, 0)';
  const first = (condition: string): string =>
    `(select ${hash} from ${names.scheduled} s where ${condition} order by 1 limit 1)`;
  return `with recursive lists (hash) as (
  select ${first('true')}
  union all
  select ${first(`${hash} > l.hash`)} from lists l where l.hash is not null
)
select distinct s.type, s.destinations from (select hash from lists limit 100) l cross join lateral (
  select s.type, s.destinations from ${names.scheduled} s where ${hash} >= l.hash order by ${hash} limit 1000) s`;
}
