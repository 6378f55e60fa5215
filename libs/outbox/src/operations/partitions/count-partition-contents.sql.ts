import { DEAD, DONE, PENDING } from '../../core/database/delivery-state.js';
import { isUnread, mayBeUnread } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * What of the events with ids from $1 up to $2, which are those of one partition, has to stay for $3 ms; see
 * PartitionContents. Locks nothing. Rides `…_event` (event_id, destination) of the delivery queue and, in the partition,
 * the BRIN index on created_at; reads the archive as a whole.
 */
export function countPartitionContentsSql(names: OutboxNames, partition = names.event): string {
  return `select
  (count(*) filter (where d.status = ${PENDING})
    + (select count(*) from ${partition} e where ${mayBeUnread(names)} and ${isUnread(names, 'e')}))::int as undelivered,
  count(*) filter (where d.status = ${DEAD})::int as dead_letters,
  (count(*) filter (where d.status = ${DONE})
    + (select count(*) from ${names.archive} a where a.event_id >= $1 and a.event_id < $2
      and (a.outcome <> 'discarded' or a.done_at >= now() - $3 * interval '1 millisecond')))::int as kept,
  (select count(*)::int from ${partition} e
    where e.created_at >= now() - $3 * interval '1 millisecond') as young
from ${names.delivery} d where d.event_id >= $1 and d.event_id < $2`;
}
