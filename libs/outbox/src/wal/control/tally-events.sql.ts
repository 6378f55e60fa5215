import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * What became of the events that were committed since $1, for each destination: `committed` counts them in the log, the
 * others by the queue. Rides the BRIN index on created_at. `delivered` has no row in the queue any more, or one that is done.
 */
export function tallyEventsSql(names: OutboxNames): string {
  return `select s.destination::text, count(*)::int as committed,
  count(*) filter (where s.state = 'done')::int as delivered,
  count(*) filter (where s.state in ('pending', 'processing'))::int as pending,
  count(*) filter (where s.state = 'dead')::int as dead,
  count(*) filter (where s.state = 'discarded')::int as discarded,
  count(*) filter (where s.state = 'unread')::int as unread
from ${names.status} s where s.created_at >= $1
group by s.destination order by s.destination`;
}
