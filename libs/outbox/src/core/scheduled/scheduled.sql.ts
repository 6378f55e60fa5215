import { milliseconds } from '../database/fragments.sql.js';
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

/** The predicate of the index `…_scheduled_agg`: the event gets a sequence, or keeps its order at a destination. */
function isOrdered(event: string): string {
  return `(${event}.ordering_key is not null or ${event}.ordered_for <> '{}')`;
}

/** The `from` and `where` clauses for the ordered scheduled events `e` that have the aggregate of `event`. */
function ofSameAggregate(names: OutboxNames, event: string): string {
  return `from ${names.scheduled} e
    where e.aggregatetype = ${event}.aggregatetype and e.aggregateid = ${event}.aggregateid and ${isOrdered('e')}`;
}

/** A condition: the event needs no sequence, or can get one. It cannot while the takeover is `events`. */
function canBeStored(names: OutboxNames, event: string): string {
  return `(${event}.ordering_key is null or (${selectTakeover(names)}) <> 'events')`;
}

/**
 * Deletes and returns up to $1 due events with about $2 bytes, in order, using the index on the due time. Locks the
 * counters of the numbered ones. Never waits for a business transaction, which may hold a counter and then cancel: it
 * skips locked events and counters, and later ordered events of those aggregates. An aggregate whose first event cannot be
 * taken uses none of the batch. No rows: nothing can be taken now.
 */
export function takeDueEventsSql(names: OutboxNames): string {
  const first = `select e.id ${ofSameAggregate(names, 's')} order by e.due_at, e.place limit 1`;
  const counter = `select from ${names.aggregate} a where a.aggregatetype = s.aggregatetype and a.aggregateid = s.aggregateid`;
  return takeDueEvents(
    names,
    `case when ${isOrdered('s')} then exists (
      select from ${names.scheduled} f where f.id = (${first}) and ${canBeStored(names, 'f')}
        and case when coalesce(s.ordering_key, f.ordering_key) is null then true
          else exists (${counter} for update skip locked) or not exists (${counter} offset 0) end
      for update skip locked) else true end`,
  );
}

/** As takeDueEventsSql, for the aggregate of type $3 and id $4, using its index. The caller has locked the counter. */
export function takeDueEventsOfAggregateSql(names: OutboxNames): string {
  return takeDueEvents(names, `s.aggregatetype = $3 and s.aggregateid = $4 and ${isOrdered('s')}`);
}

function takeDueEvents(names: OutboxNames, condition: string): string {
  return `with locked as materialized (
  select s.id, s.due_at, s.place, s.aggregatetype, s.aggregateid, ${isOrdered('s')} as is_ordered, s.payload_bytes
  from ${names.scheduled} s where s.due_at <= now() and ${canBeStored(names, 's')} and ${condition}
  order by s.due_at, s.place limit $1 for update skip locked
), ready as (
  select l.id, sum(l.payload_bytes) over (order by l.due_at, l.place) - l.payload_bytes as bytes_before
  from locked l
  where l.is_ordered is not true or not exists (
    select ${ofSameAggregate(names, 'l')} and (e.due_at, e.place) < (l.due_at, l.place) and e.id not in (select id from locked))
), taken as (
  delete from ${names.scheduled} where id = any (array(select id from ready where bytes_before < $2))
  returning id, due_at, place, type, aggregatetype, aggregateid, payload, payload_bytes, headers, version, ordering_key, destinations,
    ordered_for
)
select id, type, aggregatetype as "aggregateType", aggregateid as "aggregateId", payload::text, payload_bytes as "payloadBytes",
  headers::text, version, ordering_key::text as "orderingKey", destinations, ordered_for as "orderedFor",
  to_json(due_at) #>> '{}' as "dueAt", place::text
from taken order by taken.due_at, taken.place`;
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
