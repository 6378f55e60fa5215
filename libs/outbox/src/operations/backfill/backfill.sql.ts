import { isUnread, PENDING } from '../../core/database/fragments.sql.js';
import { literal, namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { emitOrder, emitTime, insertDeliveries } from '../../core/emit/store/insert-deliveries.sql.js';
import { addQueued } from '../audit/record-operation.js';
import { keepsOrderAt } from './backfill-order.sql.js';
import { BACKFILLED, isArchivedDelivery, wasBackfilled, wasGiven } from './backfill-records.sql.js';
import { pausedAt, waitsInPause } from './paused-queue.sql.js';

const WEBHOOK_MESSAGES = 'customer-webhooks';

/** The destinations of WebhooksModule, which this folder may not import. */
export const WEBHOOK_DESTINATIONS: readonly string[] = [
  WEBHOOK_MESSAGES,
  `${WEBHOOK_MESSAGES}-fan-out`,
  `${WEBHOOK_MESSAGES}-unsent`,
];

/** A condition: `e` is a stored message to a customer. It has the aggregate of the event that it reports. */
export const IS_WEBHOOK_MESSAGE = `(e.type like 'webhook:%' and '${WEBHOOK_MESSAGES}' = any (e.destinations))`;

/** A condition: `e` is neither a stored webhook message nor a request to a background route. */
export const IS_APPLICATION_EVENT = `not ${IS_WEBHOOK_MESSAGE}
  and (e.aggregatetype = 'inbox.' || e.destinations[1]) is not true`;

const SELECTION = {
  destination: 'text',
  types: 'text[]',
  emittedAfter: 'timestamptz',
  emittedBefore: 'timestamptz',
  replaces: 'text',
} as const;
const ORDERED_SELECTION = { ...SELECTION, optOuts: 'jsonb' } as const;
const PAGE = { ...ORDERED_SELECTION, limit: 'int', afterId: 'uuid' } as const;

export const COUNT_LACKING = namedParameters(SELECTION);
export const PREVIEW_BACKFILL = namedParameters(ORDERED_SELECTION);
export const READ_UNORDERED = namedParameters(PAGE);
export const READ_ORDERED = namedParameters({
  ...PAGE,
  afterType: 'text',
  afterAggregate: 'text',
  afterTime: 'timestamptz',
  afterSequence: 'bigint',
});
export const QUEUE_BACKFILLED = namedParameters({
  destination: 'text',
  operation: 'int',
  eventIds: 'uuid[]',
  orderingKeys: 'bigint[]',
  /** Reserved ids; an event without one gets a new id. */
  deliveryIds: 'bigint[]',
  /** JSON: the `key`, `type`, `id` and `counter` of each aggregate whose order must be kept, and its first event's `sequence` and `at`. */
  aggregates: 'json',
  optOuts: 'jsonb',
  recentId: 'uuid',
  destinationState: 'text',
  allowOutOfOrder: 'boolean',
});

const MOST_EXAMPLES = 5;
/** A command with this many event ids fits into the 8,191 characters of a Windows command line. */
const MOST_IDS = 200;

/** A query: each `event_id` that the destination has yet to take in its order, or that may be unread in the WAL. It has already had a replayed event with a `done_at`. */
function unfinishedAt(names: OutboxNames, destination: string): string {
  return `select event_id from ${names.delivery} where destination = ${destination} and (status = ${PENDING} or holds_key) and done_at is null
    union all select u.id from ${names.event} u where ${destination} = any (u.destinations) and ${isUnread(names, 'u')}`;
}

/** One row: whether destination $1 `is_paused`, and the `types` of the events that it has yet to take. Locks nothing. */
export function describeReplacedSql(names: OutboxNames): string {
  return `select ${pausedAt(names, '$1::text')} is not null as is_paused,
  array(select distinct type::text from ${names.event} where id in (${unfinishedAt(names, '$1')})) as types`;
}

/** A condition on `e`: it has one of the types, is in the period, and is unfinished at a destination that is replaced. */
function isMatching(names: OutboxNames, p: typeof COUNT_LACKING.placeholders): string {
  return `e.type = any (${p.types})
    and (${p.emittedAfter} is null or e.created_at >= ${p.emittedAfter})
    and (${p.emittedBefore} is null or e.created_at < ${p.emittedBefore})
    and (${p.replaces} is null or e.id in (${unfinishedAt(names, p.replaces)}))
    and ${IS_APPLICATION_EVENT}`;
}

/** A condition on `e`. Events that an earlier backfill has queued still match. */
function isSelected(names: OutboxNames, p: typeof COUNT_LACKING.placeholders): string {
  return `${isMatching(names, p)} and ${p.destination} <> all (e.destinations)`;
}

/** A subquery: each `event_id` whose delivery to the destination was discarded. A replay deletes those rows of the archive. */
function discardedFor(names: OutboxNames, destination: string): string {
  return `(select distinct a.event_id from ${names.archive} a
    where a.destination = ${destination} and a.outcome = 'discarded' and ${isArchivedDelivery('a')})`;
}

type OrderParameters = Readonly<Record<'destination' | 'optOuts', string>>;

function isOrdered(event: string, p: OrderParameters): string {
  return keepsOrderAt(event, p.destination, p.optOuts);
}

/**
 * The query `newest`: for each aggregate in the query `selected`, the highest `sequence` and the latest emit times among the
 * events of any type that the destination was given in order. It reads the log, and needs `enable_nestloop = off` to do that only
 * once whatever the statistics say.
 *
 * @param condition on such an event `n`, which otherwise does not count.
 * @param log the part of the log to read.
 */
export function newestGiven(names: OutboxNames, p: OrderParameters, condition = 'true', log = names.event): string {
  return `newest as materialized (
  select s.aggregatetype, s.aggregateid, max(n.sequence) as sequence, max(n.created_at) as at,
    max(n.created_at) filter (where n.sequence is null) as unnumbered_at
  from (select aggregatetype, aggregateid, min(sequence) as first, min(created_at) as first_at from selected where is_ordered group by 1, 2) s
  join ${log} n on n.aggregatetype = s.aggregatetype and n.aggregateid = s.aggregateid
  where case when (n.sequence > s.first or n.created_at > s.first_at) and ${isOrdered('n', p)}
    then ${wasGiven(names, 'n', p.destination)} and ${condition} end
  group by 1, 2
)`;
}

/** A condition on `e` and its row `n` of `newest`. The sequence decides between numbered events, and otherwise the emit time. */
export const IS_OVERTAKEN =
  '(e.sequence < n.sequence or e.created_at < case when e.sequence is null then n.at else n.unnumbered_at end)';

/**
 * One row: the `BackfillPreview`, with its counts by type and its aggregates as JSON, and the aggregate types of the selected
 * ordered events. Reads the whole log and locks nothing.
 */
export function previewBackfillSql(names: OutboxNames): string {
  const p = PREVIEW_BACKFILL.placeholders;
  return `with lacking as materialized (
  select e.type, e.aggregatetype, e.aggregateid, e.sequence, e.created_at, x.event_id is not null as is_discarded,
    ${isOrdered('e', p)} as is_ordered
  from ${names.event} e left join ${discardedFor(names, p.destination)} x on x.event_id = e.id
  where ${isMatching(names, p)} and (x.event_id is not null or not ${wasGiven(names, 'e', p.destination)})
), selected as not materialized (
  select type, aggregatetype, aggregateid, sequence, created_at, is_ordered from lacking where not is_discarded
), ${newestGiven(names, p, `not ${waitsInPause(names, 'n', p.destination)}`)}, overtaken as materialized (
  select aggregatetype, aggregateid, count(*) as count from selected e join newest n using (aggregatetype, aggregateid)
  where e.is_ordered and ${IS_OVERTAKEN} group by 1, 2
)
select coalesce(sum(count), 0)::float8 as count, min(oldest) as oldest, max(newest) as newest,
  (select min(created_at) from ${names.event}) as log_starts_at,
  (select coalesce(sum(count), 0) from overtaken)::float8 as out_of_order,
  (select count(*) from lacking where is_discarded)::float8 as discarded,
  array(select distinct aggregatetype::text from selected where is_ordered) as ordered_types,
  exists (select from selected where is_ordered and sequence is null) as has_unnumbered,
  coalesce(json_object_agg(type, count), '{}')::text as by_type,
  (select json_agg(json_build_object('aggregateType', aggregatetype, 'aggregateId', aggregateid))
    from (select aggregatetype, aggregateid from overtaken order by 1, 2 limit ${MOST_EXAMPLES}) examples)::text as examples
from (select type, count(*) as count, min(created_at) as oldest, max(created_at) as newest from selected group by type) types`;
}

/** One row: the `count` of the matching events that the destination never had. Reads the log and locks nothing. */
export function countLackingSql(names: OutboxNames): string {
  const p = COUNT_LACKING.placeholders;
  return `select count(*)::float8 as count from ${names.event} e
where ${isMatching(names, p)} and not ${wasGiven(names, 'e', p.destination)}`;
}

/**
 * The `DiscardedEvents`. Their period is in whole milliseconds, as a Date is. An event that the destination lacks also counts
 * against `fills_period`, because a backfill may deliver it before the replay. Reads the log twice and locks nothing; zero
 * rows: none was discarded.
 */
export function findDiscardedSql(names: OutboxNames): string {
  const p = PREVIEW_BACKFILL.placeholders;
  return `with discarded as materialized (
  select e.id, e.type, e.aggregatetype, e.aggregateid, e.sequence, e.created_at, ${isOrdered('e', p)} as is_ordered
  from ${names.event} e join ${discardedFor(names, p.destination)} x on x.event_id = e.id where ${isMatching(names, p)}
), summary as materialized (
  select count(*)::float8 as count, bool_or(is_ordered) as has_ordered,
    case when min(type) = max(type) then min(type) end as type,
    date_trunc('milliseconds', min(created_at)) as emitted_after,
    date_trunc('milliseconds', max(created_at)) + interval '1 millisecond' as emitted_before
  from discarded
)
select exists (select from ${names.archive} a join discarded d on d.id = a.event_id
    where a.destination = ${p.destination} and a.history @? '$[*].redrivenBy') as were_sent_again,
  s.count, s.has_ordered, s.type, s.emitted_after, s.emitted_before,
  array(select id::text from discarded e order by aggregatetype, aggregateid, ${emitOrder('e')} limit ${MOST_IDS}) as first_ids,
  s.count = (select count(*) from ${names.event} e
    where e.created_at >= s.emitted_after and e.created_at < s.emitted_before and e.type = coalesce(s.type, e.type)
      and (e.type = any (${p.types}) or ${wasGiven(names, 'e', p.destination)})) as fills_period
from summary s where s.count > 0`;
}

/** One row: the database's time, as text that keeps its microseconds. */
export const READ_CLOCK_SQL = `select to_json(clock_timestamp()) #>> '{}' as now`;

/** The first condition selects the index `…_op_manual`. */
function backfillsOf(names: OutboxNames, destination: string): string {
  return `from ${names.operation}
    where action <> 'application-cancel' and action = 'backfill' and details ->> 'destination' = ${destination}`;
}

/** A row if the destination $1 has ever had a backfill. Locks nothing. */
export function findBackfillSql(names: OutboxNames): string {
  return `select ${backfillsOf(names, '$1')} limit 1`;
}

/** An expression: a text that changes when another backfill queues events for the destination, and when a pause begins or ends. */
function destinationState(names: OutboxNames, destination: string, operation: string): string {
  return `concat((select sum(affected) ${backfillsOf(names, destination)} and id <> ${operation} and affected > 0), ' ',
    extract(epoch from ${pausedAt(names, destination)}))`;
}

/** One row: that `state` of destination $1, as backfill $2 sees it. Locks nothing. */
export function readDestinationStateSql(names: OutboxNames): string {
  return `select ${destinationState(names, '$1::text', '$2::int')} as state`;
}

/** The next page of selected events without an order, by primary key. Locks nothing; zero rows mean the end. */
export function readUnorderedSql(names: OutboxNames): string {
  const p = READ_UNORDERED.placeholders;
  return `select e.id from ${names.event} e
where ${isSelected(names, p)} and not ${isOrdered('e', p)} and (${p.afterId} is null or e.id > ${p.afterId})
  and not ${wasBackfilled(names, 'e', p.destination)}
order by e.id limit ${p.limit}`;
}

/**
 * The next page of selected ordered events, by aggregate and in the order of their emits, which ids need not follow.
 * No index has that order, so each page reads the log twice. Locks nothing; zero rows mean the end.
 *
 * An event is `unread` while the WAL relay may still queue an earlier one of its aggregate.
 */
export function readOrderedSql(names: OutboxNames): string {
  const p = READ_ORDERED.placeholders;
  const aggregate = 'e.aggregatetype collate "C", e.aggregateid collate "C"';
  const order = `${aggregate}, e.at, coalesce(e.sequence, 0), e.id`;
  const after = `${p.afterType}, ${p.afterAggregate}`;
  return `with selected as materialized (
  select *, true as is_ordered from (
    select e.id, e.aggregatetype, e.aggregateid, e.sequence, e.wal_xid, e.created_at, ${emitTime('e')} as at from ${names.event} e
    where ${isSelected(names, p)} and ${isOrdered('e', p)} and (${p.afterId} is null or (${aggregate}) >= (${after}))) e
  where ${p.afterId} is null or (${order}) > (${after}, ${p.afterTime}, coalesce(${p.afterSequence}, 0), ${p.afterId})
  order by ${order} limit ${p.limit}
), ${newestGiven(names, p, `not ${waitsInPause(names, 'n', p.destination)}`)}
select e.id, e.aggregatetype as aggregate_type, e.aggregateid as aggregate_id, e.sequence::text, to_json(e.at) #>> '{}' as at,
  coalesce((select c.sequence from ${names.aggregate} c
    where c.aggregatetype = e.aggregatetype and c.aggregateid = e.aggregateid), 0)::text as counter,
  case when ${wasBackfilled(names, 'e', p.destination)} then 'given' when ${IS_OVERTAKEN} then 'overtaken'
    when ${isUnread(names, 'e')} then 'unread' else 'ready' end as state
from selected e left join newest n using (aggregatetype, aggregateid)
order by ${order}`;
}

function nextDeliveryId(names: OutboxNames): string {
  return `nextval((select pg_get_serial_sequence(${literal(names.delivery)}, 'id')::regclass))`;
}

/** One row: $1 ascending `ids` for deliveries. Whatever is queued afterwards is behind them. Locks nothing. */
export function reserveIdsSql(names: OutboxNames): string {
  return `select array(select ${nextDeliveryId(names)}::text from generate_series(1, $1::int)) as ids`;
}

/** One row: the open `transactions` that have written to the table $1. If $2 is not null, only those among $2. Locks nothing. */
export const FIND_WRITERS_SQL = `select array(select virtualtransaction from pg_locks
  where database = (select oid from pg_database where datname = current_database()) and relation = to_regclass($1)
    and mode = 'RowExclusiveLock' and ($2::text[] is null or virtualtransaction = any ($2))) as transactions`;

/** Takes the lock of a claim (migration 8) for each of the ordering keys $2 at destination $1. Claims skip them until the commit. */
export const EXCLUDE_CLAIMS_SQL =
  'select pg_advisory_xact_lock(hashtextextended($1, key)) from unnest($2::bigint[]) as key';

/**
 * Queues events for a destination in the given order, and records that in the same statement. Skips those that were deleted or
 * backfilled since they were read. Must not run beside an erasure, retention or another batch.
 *
 * One of the `aggregates` is unsettled, and gets nothing, unless it is certain that the destination was given no newer event
 * since its page was read: no transaction holds its counter, every event beyond its `counter` is found after `recentId`, no
 * newer one from there on was routed to the destination, no other backfill has written, and no pause has begun or ended. The counters are locked until the
 * commit, and locked ones are skipped. An event that has no counter and commits meanwhile is behind the reserved ids.
 *
 * Returns one row: the number `queued`, and the keys of the `unsettled` aggregates.
 */
export function queueBackfilledSql(names: OutboxNames, entry: { readonly mayList: boolean }): string {
  const p = QUEUE_BACKFILLED.placeholders;
  const counter = `select c.sequence from ${names.aggregate} c where c.aggregatetype = g.type and c.aggregateid = g.id`;
  const insert = insertDeliveries(names, {
    id: `coalesce(a.delivery_id, ${nextDeliveryId(names)})`,
    event_id: 'a.event_id',
    destination: p.destination,
    ordering_key: 'a.ordering_key',
    payload_bytes: 'a.payload_bytes',
    redrives: p.operation,
    allows_out_of_order: p.allowOutOfOrder,
  });
  return `with aggregates as materialized (
  select g.*, coalesce((${counter} for share skip locked), case when (${counter}) is null then 0 end) as latest
  from json_to_recordset(${p.aggregates}) as g(key bigint, type text, id text, counter bigint, sequence bigint, at timestamptz)
), recent as materialized (
  select n.aggregatetype, n.aggregateid, n.sequence, n.created_at,
    ${p.destination} = any (n.destinations) and ${isOrdered('n', p)} and not ${waitsInPause(names, 'n', p.destination)} as was_given
  from ${names.event} n where n.id >= ${p.recentId} and (n.aggregateid in (select id from aggregates)) is true
), unsettled as materialized (
  select g.key from aggregates g left join recent r on r.aggregatetype = g.type and r.aggregateid = g.id
  group by g.key, g.latest, g.counter
  having ${destinationState(names, p.destination, p.operation)} <> ${p.destinationState}
    or (g.latest is distinct from g.counter and g.latest - g.counter is distinct from count(*) filter (where r.sequence > g.counter))
    or bool_or(r.was_given and coalesce(r.sequence > g.sequence, r.created_at > g.at))
), asked as materialized (
  select a.*, e.payload_bytes, e.created_at
  from unnest(${p.eventIds}, ${p.orderingKeys}, ${p.deliveryIds}) with ordinality as a(event_id, ordering_key, delivery_id, place)
  cross join lateral (select coalesce(octet_length(e.payload::text), 0) as payload_bytes, e.created_at from ${names.event} e
    where e.id = a.event_id and not ${wasBackfilled(names, 'e', p.destination)} limit 1) e
  where a.ordering_key is null or a.ordering_key not in (select key from unsettled)
), queued as (
  ${insert}
  from asked a order by a.place
  on conflict (event_id, destination) do nothing
  returning event_id, destination
), recorded as (
  insert into ${names.archive} (id, event_id, destination, attempts, done_at, outcome)
  select ${nextDeliveryId(names)}, event_id, ${p.destination}, ${BACKFILLED}, created_at, 'discarded' from asked
), ${addQueued(names, p.operation, entry)}
select (select count(*) from queued)::int as queued, array(select key::text from unsettled) as unsettled`;
}
