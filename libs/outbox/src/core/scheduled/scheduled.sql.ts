import { milliseconds } from '../database/fragments.sql.js';
import { literal } from '../database/sql.js';
import type { OutboxNames } from '../database/table-names.js';
import { selectTakeover } from '../emit/store/insert-events.sql.js';

/**
 * Whether the tables $1 (scheduled events) and $2 (dedupe keys) exist and the role may use them, and whether they were
 * ever written. Needs no grant, which an application that uses neither may lack. Returns one row of text.
 */
export const READ_ACCESS_SQL = `select (select bool_and(has_table_privilege(s, p) and has_table_privilege(d, p))
    from unnest(array['select', 'update', 'delete']) p)::text as is_granted,
  (pg_relation_size(s) + pg_relation_size(d) > 0)::text as is_used
from to_regclass($1) s, to_regclass($2) d`;

/** The destinations among $1 that count as unconfigured, or will within two thirds of $2 ms. */
function markedSoon(names: OutboxNames): string {
  return `select destination from ${names.destination}
    where destination = any($1::text[]) and unconfigured_at < now() + ${milliseconds('$2::float8 * 2 / 3')}`;
}

/** Keeps the marked destinations among $1 from counting as unconfigured for $2 ms. Skips locked rows. Returns no rows. */
export function renewPresenceSql(names: OutboxNames): string {
  return `update ${names.destination} set unconfigured_at = now() + ${milliseconds('$2::float8')}
where destination = any(array(${markedSoon(names)} for update skip locked))`;
}

/**
 * Reads the first entry of two indexes and the destinations $1, and locks no row. `due_in_ms` is null if nothing is
 * scheduled. `has_marks` is true if renewPresenceSql, with the same parameters, has work.
 */
export function readNextDueSql(names: OutboxNames): string {
  return `select (extract(epoch from (select min(due_at) from ${names.scheduled}) - clock_timestamp()) * 1000)::float8 as due_in_ms,
  (select min(expires_at) from ${names.dedupe}) < now() - interval '1 minute' as has_expired_keys,
  exists (${markedSoon(names)}) as has_marks`;
}

/** An expression: a hash of the aggregate of `s`, or null if that event neither gets a sequence nor keeps its order anywhere. */
const CHAIN = `case when s.ordering_key is not null or s.ordered_for <> '{}'
    then hashtextextended(s.aggregateid, hashtextextended(s.aggregatetype, 0)) end`;

/**
 * Deletes and returns up to $1 due events with about $2 bytes, in order, using the index on the due time. Locks the
 * counters of the numbered ones. Never waits for a business transaction, which may hold a counter and then cancel: it
 * skips locked events and counters, and the chains $3.
 *
 * An event that follows a skipped one of its aggregate stays, and its row has only `heldChain`. No rows: nothing can be taken now.
 */
export function takeDueEventsSql(names: OutboxNames): string {
  const counter = `select from ${names.aggregate} a where a.aggregatetype = s.aggregatetype and a.aggregateid = s.aggregateid`;
  return takeDueEvents(
    names,
    `case when ${CHAIN} = any ($3::bigint[]) then false when s.ordering_key is null then true
    else exists (${counter} for update skip locked) or not exists (${counter} offset 0) end`,
  );
}

/**
 * As takeDueEventsSql, for the ordered events of aggregate type $3 and id $4. The caller has locked the counter, so the scan
 * is kept short: it ends at due time $5 and place $6, if they are not null.
 */
export function takeDueEventsOfAggregateSql(names: OutboxNames): string {
  const isSkipped = `(s.due_at, s.place) < (coalesce($5::timestamptz, 'infinity'), coalesce($6::bigint, 0))`;
  return takeDueEvents(names, `s.aggregatetype = $3 and s.aggregateid = $4 and ${isSkipped} and ${CHAIN} is not null`);
}

/** Leaves numbered events scheduled while the takeover is `events`, because they cannot get a sequence. */
function takeDueEvents(names: OutboxNames, condition: string): string {
  // One comparison of both columns would read every entry that has the last due time.
  const skipped = (range: string): string => `select null, s.due_at, s.place, ${CHAIN}, 0 from ${names.scheduled} s
    where ${range} and s.id not in (select id from locked) and (${CHAIN} in (select chain from locked)) is true`;
  return `with locked as materialized (
  select s.id, s.due_at, s.place, ${CHAIN} as chain, s.payload_bytes from ${names.scheduled} s
  where s.due_at <= now() and (s.ordering_key is null or (${selectTakeover(names)}) <> 'events') and ${condition}
  order by s.due_at, s.place limit $1 for update skip locked
), last as materialized (
  select due_at, place from locked where chain is not null order by due_at desc, place desc limit 1
), seen as materialized (
  select *, chain is not null and bool_or(id is null) over (partition by chain order by due_at, place) as is_held
  from (select * from locked
    union all ${skipped('s.due_at < (select due_at from last)')}
    union all ${skipped('s.due_at = (select due_at from last) and s.place < (select place from last)')}) s
), ready as (
  select id, sum(payload_bytes) over (order by due_at, place) - payload_bytes as bytes_before from seen where not is_held
), taken as (
  delete from ${names.scheduled} where id = any (array(select id from ready where bytes_before < $2)) returning *
)
select id, type, aggregatetype as "aggregateType", aggregateid as "aggregateId", payload::text, payload_bytes as "payloadBytes",
  headers::text, version, ordering_key::text as "orderingKey", destinations, ordered_for as "orderedFor", is_private as "isPrivate",
  to_json(due_at) #>> '{}' as "dueAt", place::text, held.chain::text as "heldChain"
from taken full join (select distinct chain from seen where is_held) held on false order by taken.due_at, taken.place`;
}

/**
 * Deletes up to $1 expired keys, using the index on their expiry. Skips those that an emit is claiming again. Extends a
 * key whose events are still scheduled to their due time instead, so that later calls do not read it again. The lock on
 * one of those events keeps a concurrent cancellation from leaving the key extended. Returns one row with the number of both.
 */
export function pruneDedupeKeysSql(names: OutboxNames): string {
  const dueTimes = `select s.due_at from ${names.scheduled} s where s.id = any (d.event_ids)`;
  return `with expired as materialized (
  select d.digest, exists (${dueTimes}) as has_events from ${names.dedupe} d
  where d.expires_at < now() order by d.expires_at limit $1 for update skip locked
), extended as (
  update ${names.dedupe} d set expires_at = greatest(now(), (${dueTimes} limit 1 for key share skip locked))
  where d.digest = any (array(select digest from expired where has_events))
), deleted as (
  delete from ${names.dedupe} where digest = any (array(select digest from expired where not has_events))
)
select count(*)::int as pruned from expired`;
}

/**
 * The aggregates of due events that takeDueEventsSql skipped: those before due time $1 and place $2, or all if $1 is
 * null. Uses the index on the due time and locks nothing. `holder` changes whenever another transaction locks the counter.
 * The most recently written come first, so that one long transaction with many aggregates does not hide the others.
 */
export function readBusyAggregatesSql(names: OutboxNames): string {
  return `select s.aggregatetype as type, s.aggregateid as id, s.ordering_key::text as "orderingKey", a.holder
from (
  select distinct aggregatetype, aggregateid, ordering_key from ${names.scheduled}
  where due_at <= coalesce($1::timestamptz, now()) and ($1 is null or (due_at, place) < ($1, $2::bigint))
    and ordering_key is not null
) s, lateral (
  select a.xmax::text as holder, age(a.xmin) as age from ${names.aggregate} a
  where a.aggregatetype = s.aggregatetype and a.aggregateid = s.aggregateid offset 0
) a
order by a.age limit 100`;
}

/** Waits until no other process is moving a batch, and keeps them out until the commit. Two would hold back each other's events. */
export function lockMoverSql(names: OutboxNames): string {
  return `select pg_advisory_xact_lock(hashtextextended(${literal(names.scheduled)}, 0))`;
}

/** Queues with the writers for the counter of aggregate type $1 and id $2, and locks it. No row: it has no counter. */
export function lockAggregateSql(names: OutboxNames): string {
  return `select from ${names.aggregate} where aggregatetype = $1 and aggregateid = $2 for update`;
}

/** Limits each wait for a lock to $1 ms until the transaction ends. */
export const SET_LOCK_TIMEOUT_SQL = `select set_config('lock_timeout', $1, true)`;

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
