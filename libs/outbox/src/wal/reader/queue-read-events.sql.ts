import type { OutboxNames } from '../../core/database/table-names.js';
import { insertDeliveries } from '../../core/emit/store/insert-deliveries.js';
import { fencedProgress, PROGRESS_FACTS } from './fenced-progress.js';

/**
 * Queues the events of $7 (JSON: place, id, xid, ordering_key), in their order, and moves the position of the reader of
 * epoch $1 on to $2: all transactions whose commits begin before it are in the queue. Of the one that commits at $3
 * the first $4 events are, too. Renews the lease to $5 ms. All of it or nothing, in one commit, which waits for the disk if $6.
 *
 * Answers one JSON object. Not `isVisible`: the WAL was faster than the commit, which waits for a standby; nothing was done, ask
 * again. Not `isPublished`: the publication is not the one of the slot any more, so something may have been passed over;
 * nothing was done. Not `isHeld`: somebody else reads now; nothing was done. `gone`: ids that are in no row of the log any more.
 *
 * Locks the row of the relay, and nothing else that exists. Rides the primary key of the log.
 */
export function queueReadEventsSql(names: OutboxNames): string {
  const insert = insertDeliveries(names, {
    event_id: 'f.id',
    destination: 'd.destination',
    ordering_key: 'f.ordering_key',
    payload_bytes: 'f.payload_bytes',
  });
  return `with input as materialized (
  select place, id, xid, ordering_key
  from json_to_recordset($7::json) as t(place int, id uuid, xid xid8, ordering_key bigint)
), ${fencedProgress(names)}, found as materialized (
  select i.place, i.ordering_key, e.id, e.destinations, coalesce(octet_length(e.payload::text), 0) as payload_bytes
  from input i join ${names.event} e on e.id = i.id
  where exists (select from held)
), queued as (
  ${insert}
  from found f cross join lateral unnest(f.destinations) as d(destination)
  order by f.place
  on conflict (event_id, destination) do nothing
  returning destination
)
select json_build_object(${PROGRESS_FACTS},
  'destinations', array(select distinct destination::text from queued),
  'gone', case when exists (select from held) then array(select i.id::text from input i where i.id not in (select id from found)) end)`;
}
