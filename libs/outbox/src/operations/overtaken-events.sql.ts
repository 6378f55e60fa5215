import { DEAD, DONE, milliseconds } from '../core/database/fragments.sql.js';
import { namedParameters } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { IS_OVERTAKEN, newestGiven } from './backfill/backfill.sql.js';
import { keepsOrderAt } from './backfill/backfill-order.sql.js';
import { wasDiscarded } from './backfill/backfill-records.sql.js';
import { waitsInPause } from './backfill/paused-queue.sql.js';

export const FIND_OVERTAKEN = namedParameters({
  destination: 'text',
  eventIds: 'uuid[]',
  optOuts: 'jsonb',
  /** True for a dead letter with an ordering key. A replay is queued behind every undelivered event instead. */
  keepsPlace: 'boolean',
});

/**
 * Those of the ordered events `eventIds` that would follow a newer event of their aggregate at the destination. A newer event
 * does not count if it was discarded or is a dead letter that was passed, nor if it waits in a pause or for a dead letter
 * behind one that `keepsPlace`. Any other pending one can be claimed at any moment. Reads the log and locks nothing.
 */
export function findOvertakenSql(names: OutboxNames): string {
  const p = FIND_OVERTAKEN.placeholders;
  const isApplied = `not ${wasDiscarded(names, 'n', p.destination)} and (select true from ${names.delivery} q
    where q.event_id = n.id and q.destination = ${p.destination} and q.status <> ${DONE}
      and (q.status = ${DEAD} and not q.holds_key or ${p.keepsPlace} and (${waitsInPause(names, 'n', p.destination)}
        or (select true from ${names.delivery} k
          where k.holds_key and k.status = ${DEAD} and k.destination = q.destination and k.lane = q.lane
            and k.ordering_key = q.ordering_key and k.id <= q.id limit 1)))) is null`;
  return `with selected as materialized (
  select id, aggregatetype, aggregateid, sequence, created_at, true as is_ordered, ${keepsOrderAt('e', p.destination, p.optOuts)}
    and (select is_overtaken from ${names.delivery} where event_id = e.id and destination = ${p.destination}) as is_marked
  from ${names.event} e where id = any (${p.eventIds})
), ${newestGiven(names, p, isApplied)}
select e.id as event_id, ${p.destination} as destination, aggregatetype as aggregate_type, aggregateid as aggregate_id
from selected e left join newest n using (aggregatetype, aggregateid) where e.is_marked or ${IS_OVERTAKEN} order by e.id`;
}

/** Each `destination` with a dead letter that is not marked as overtaken. Uses `…_dead` and locks nothing. */
export function listUnmarkedSql(names: OutboxNames): string {
  return `select distinct destination from ${names.delivery} where status = ${DEAD} and not is_overtaken`;
}

export const MARK_OVERTAKEN = namedParameters({ destination: 'text', optOuts: 'jsonb', olderThanMs: 'float8' });

/**
 * Marks the ordered dead letters of a destination that a delivered event of the table has overtaken, if that event is older than
 * `olderThanMs`. Reads only those events, and locks the dead letters that it marks.
 */
export function markOvertakenSql(names: OutboxNames, table = names.event): string {
  const p = MARK_OVERTAKEN.placeholders;
  const isDelivered = `not ${wasDiscarded(names, 'n', p.destination)} and (select true from ${names.delivery} q
    where q.event_id = n.id and q.destination = ${p.destination} and q.status <> ${DONE}) is null`;
  const expiring = `(select * from ${table} where created_at < now() - ${milliseconds(p.olderThanMs)})`;
  return `with selected as materialized (
  select d.id, e.aggregatetype, e.aggregateid, e.sequence, e.created_at, true as is_ordered from ${names.delivery} d
  cross join lateral (select * from ${names.event} where id = d.event_id limit 1) e
  where d.status = ${DEAD} and d.destination = ${p.destination} and not d.is_overtaken and ${keepsOrderAt('e', p.destination, p.optOuts)}
), ${newestGiven(names, p, isDelivered, expiring)}
update ${names.delivery} set is_overtaken = true where id = any (array(
  select id from ${names.delivery} where id = any (array(
    select e.id from selected e join newest n using (aggregatetype, aggregateid) where ${IS_OVERTAKEN}))
  for update skip locked))`;
}
