import { DONE, isUnread, PENDING } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { withRedrive } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { emitOrder, insertDeliveries } from '../../core/emit/store/insert-deliveries.sql.js';
import { REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { addQueued } from '../audit/record-operation.js';
import { IS_APPLICATION_EVENT } from '../backfill/backfill.sql.js';
import { keepsOrderAt } from '../backfill/backfill-order.sql.js';
import { allDestinations, isArchivedDelivery, wasDiscarded, wasGiven } from '../backfill/backfill-records.sql.js';
import { isBeyondRecords } from '../dedupe-window.sql.js';
import { filterParameters } from '../filter-parameters.js';

const SELECTION = { includeDiscarded: 'boolean', exceptIds: 'uuid[]' };

export const PREVIEW_REPLAY = filterParameters(REPLAY_FILTER, SELECTION);
export const FIND_REPEATS = filterParameters(REPLAY_FILTER, { ...SELECTION, windowMs: 'float8' });
export const FIND_DISCARDED = filterParameters(REPLAY_FILTER, { ...SELECTION, optOuts: 'jsonb' });
export const LIST_UNDELIVERED = filterParameters(REPLAY_FILTER, { limit: 'bigint' });
export const COUNT_NEVER_HAD = filterParameters(REPLAY_FILTER, {});
export const SELECT_REPLAYED = filterParameters(REPLAY_FILTER, { ...SELECTION, limit: 'bigint', optOuts: 'jsonb' });
export const QUEUE_REPLAYED = namedParameters({
  eventIds: 'uuid[]',
  destinations: 'text[]',
  orderingKeys: 'bigint[]',
  operation: 'int',
  by: 'text',
  allowOutOfOrder: 'boolean',
});

/**
 * The matching events with each destination that they were delivered to. Excludes pending deliveries, dead letters and events
 * that may be unread in the WAL. A discarded dead letter is selected only by its event id, or with `includeDiscarded`.
 */
function delivered(names: OutboxNames, { placeholders: p, matches }: typeof PREVIEW_REPLAY): string {
  return `from ${names.event} e cross join lateral unnest(${allDestinations(names, 'e')}) as t(destination)
where ${matches({ destination: `t.destination = ${p.destination}` })}
  and not exists (select from ${names.delivery} d
    where d.event_id = e.id and d.destination = t.destination and d.status <> ${DONE})
  and (${p.includeDiscarded} or ${p.eventIds} is not null or not ${wasDiscarded(names, 'e', 't.destination')})
  and (${p.exceptIds} is null or e.id <> all (${p.exceptIds}))
  and not ${isUnread(names, 'e')}`;
}

/** How many deliveries a replay would make. Locks nothing; reads the log, or only the time range of the filter. */
export function previewReplaySql(names: OutboxNames): string {
  return `select t.destination, count(*)::int as count, min(e.created_at) as oldest, max(e.created_at) as newest
${delivered(names, PREVIEW_REPLAY)}
group by t.destination order by t.destination`;
}

/** The matching events that are still on their way to the filter's destination, oldest first. Locks nothing. */
export function listUndeliveredSql(names: OutboxNames): string {
  const { placeholders: p, matches } = LIST_UNDELIVERED;
  return `select e.id from ${names.event} e
where ${matches({ destination: null })} and (e.id in (select event_id from ${names.delivery}
    where destination = ${p.destination} and status = ${PENDING})
  or ${p.destination} = any (e.destinations) and ${isUnread(names, 'e')})
order by e.id limit ${p.limit}`;
}

/** For each destination, the `count` of the selected delivered events that are beyond its records. Locks nothing. */
export function countRepeatsSql(names: OutboxNames, processed: readonly string[]): string {
  return `select t.destination, count(*)::int as count
${delivered(names, FIND_REPEATS)}
  and ${isBeyondRecords(processed, 't.destination', FIND_REPEATS.placeholders.windowMs)}
  and not ${wasDiscarded(names, 'e', 't.destination')}
group by t.destination order by t.destination`;
}

/** The selected deliveries that were discarded and keep their order. Locks nothing; reads as the preview does. */
export function findDiscardedSql(names: OutboxNames): string {
  return `select e.id as event_id, t.destination
${delivered(names, FIND_DISCARDED)}
  and ${wasDiscarded(names, 'e', 't.destination')} and ${keepsOrderAt('e', 't.destination', FIND_DISCARDED.placeholders.optOuts)}`;
}

/** For each type, the matching events that the filter's destination never had. Locks nothing; reads as the preview does. */
export function countNeverHadSql(names: OutboxNames): string {
  const { placeholders: p, matches } = COUNT_NEVER_HAD;
  return `select type, count(*) filter (where not was_given)::int as count, bool_or(was_given) as has_others
from (select e.type, ${wasGiven(names, 'e', p.destination)} as was_given from ${names.event} e
  where ${matches({ destination: null })} and ${IS_APPLICATION_EVENT} offset 0) matching
group by type having not bool_and(was_given) order by count desc, type`;
}

/** The deliveries that a replay makes, in the order of their emits. Locks nothing. */
export function selectReplayedSql(names: OutboxNames): string {
  return `select e.id as event_id, t.destination, e.aggregatetype as aggregate_type, e.aggregateid as aggregate_id,
  ${keepsOrderAt('e', 't.destination', SELECT_REPLAYED.placeholders.optOuts)} as is_ordered
${delivered(names, SELECT_REPLAYED)}
order by ${emitOrder('e')} limit ${SELECT_REPLAYED.placeholders.limit}`;
}

/**
 * Queues events again. Every delivery gets a new id, because ids determine the order of an aggregate. A kept delivery is reused
 * with its fencing token reset, so that the dispatcher that finalized it cannot do so again. Locks the kept and archived
 * deliveries. Must not run while an erasure is open.
 * The delivery of an event that was not discarded gets a `done_at`, which records that the destination has had it.
 * Returns `queued`, which omits events that were deleted or queued again since they were selected.
 */
export function queueReplayedSql(names: OutboxNames, entry: { readonly mayList: boolean }): string {
  const p = QUEUE_REPLAYED.placeholders;
  const columns = {
    event_id: 'a.event_id',
    destination: 'a.destination',
    ordering_key: 'a.ordering_key',
    payload_bytes: 'a.payload_bytes',
    done_at: 'a.done_at',
    redrives: p.operation,
    allows_out_of_order: p.allowOutOfOrder,
    history: `jsonb_build_array(jsonb_build_object('at', clock_timestamp(), 'redrivenBy', ${p.by}))`,
  };
  return `with asked as materialized (
  select a.*, coalesce(octet_length(e.payload::text), 0) as payload_bytes,
    case when not ${wasDiscarded(names, 'e', 'a.destination')} then clock_timestamp() end as done_at
  from unnest(${p.eventIds}, ${p.destinations}, ${p.orderingKeys}) with ordinality
    as a(event_id, destination, ordering_key, place)
  join ${names.event} e on e.id = a.event_id
), unarchived as (
  delete from ${names.archive} r using asked a
  where r.event_id = a.event_id and r.destination = a.destination and ${isArchivedDelivery('r')}
), queued as (
  ${insertDeliveries(names, columns, 'd')}
  from asked a order by a.place
  on conflict (event_id, destination) do update
  set id = default, ordering_key = excluded.ordering_key, lane = excluded.lane, status = ${PENDING}, attempts = 0, redrives = excluded.redrives, available_at = excluded.available_at,
    created_at = excluded.created_at, done_at = excluded.done_at, lease_owner = null, lease_until = null, lease_version = 0,
    redriven_at = clock_timestamp(), is_checked = false, failed_at = null, receiver = null, is_postponed = false,
    allows_out_of_order = excluded.allows_out_of_order, last_error = null, history = ${withRedrive(p.by)}
  where d.status = ${DONE}
  returning d.event_id, d.destination
), ${addQueued(names, p.operation, entry)}
select count(*)::int as queued from queued`;
}
