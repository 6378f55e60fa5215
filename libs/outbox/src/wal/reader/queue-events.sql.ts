import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { insertDeliveries, orderingKeyAt } from '../../core/emit/store/insert-deliveries.sql.js';
import { isPublished } from '../control/relay-ddl.sql.js';

const SHARED_PARAMETERS = {
  epoch: 'bigint',
  /** Every transaction whose commit begins before this position is queued. */
  position: 'pg_lsn',
  /** The first `partTaken` events of the transaction that commits at `partLsn` are queued too. */
  partLsn: 'pg_lsn',
  partTaken: 'int',
  leaseMs: 'float8',
  /** Whether the commit waits for the disk. */
  isDurable: 'boolean',
  events: 'json',
};
export const QUEUE_READ_EVENTS = namedParameters(SHARED_PARAMETERS);
export const QUEUE_SENT_EVENTS = namedParameters({ ...SHARED_PARAMETERS, unreadable: 'json', newestAt: 'timestamptz' });
/** The shared parameters come first, so they have the same placeholders in both statements. */
const p = QUEUE_SENT_EVENTS.placeholders;

/**
 * Queues `events` (place, id, xid, ordering_key) in order, and advances the reader in the same commit. Returns the
 * ProgressFacts as JSON. Locks only the relay's row, and uses the primary key of the event log.
 */
export function queueReadEventsSql(names: OutboxNames): string {
  const insert = insertDeliveries(names, {
    event_id: 'f.id',
    destination: 'd.destination',
    ordering_key: orderingKeyAt('f', 'd.destination', 'f.ordering_key'),
    payload_bytes: 'f.payload_bytes',
  });
  return `with input as materialized (
  select place, id, xid, ordering_key
  from json_to_recordset(${p.events}) as t(place int, id uuid, xid xid8, ordering_key bigint)
), ${fencedProgress(names)}, found as materialized (
  select i.place, i.ordering_key, e.id, e.sequence, e.destinations, e.ordered_for,
    coalesce(octet_length(e.payload::text), 0) as payload_bytes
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

const COLUMNS = `id uuid, xid xid8, created_at timestamptz, aggregatetype varchar(255), aggregateid varchar(255), type varchar(255),
    payload jsonb, headers jsonb, version int, ordering_key bigint, payload_bytes int, destinations varchar(100)[]`;

/**
 * Like queueReadEventsSql, for `wal-only` messages. It also stores the events and assigns their sequences, in commit
 * order.
 *
 * A transaction that emitted first may commit last, but consumers take a later time with a lower sequence for a
 * restore. So an ordered event is never dated before one that committed earlier. `newestAt` carries that time from
 * batch to batch.
 *
 * Events whose id is already in the log, and `unreadable` messages (problem, base64 content), go to the audit log
 * instead.
 *
 * The dispatcher's connections allow only nested-loop joins, which are too slow for two lists of batch size. So an
 * event finds its counter by array position, and `is true` turns the lookup in `stored` into a hashed subplan.
 *
 * Locks the relay's row and, in key order, the counters of the aggregates. Uses the primary key of the event log.
 */
export function queueSentEventsSql(names: OutboxNames): string {
  const insert = insertDeliveries(names, {
    event_id: 'n.id',
    destination: 'd.destination',
    ordering_key: 'n.ordering_key',
    payload_bytes: 'coalesce(n.payload_bytes, 0)',
  });
  return `with input as materialized (
  select m.place, m.message, e.*, row_number() over (partition by e.id order by m.place) as nth
  from json_array_elements(${p.events}) with ordinality as m(message, place)
    cross join lateral json_to_record(m.message) as e(${COLUMNS})
), ${fencedProgress(names)}, fresh as materialized (
  select i.* from input i
  where i.nth = 1 and exists (select from held) and not exists (select from ${names.event} e where e.id = i.id)
), counted as materialized (
  insert into ${names.aggregate} as a (aggregatetype, aggregateid, sequence)
  select f.aggregatetype, f.aggregateid, count(*)
  from fresh f where f.ordering_key is not null
  group by f.aggregatetype, f.aggregateid
  order by f.aggregatetype, f.aggregateid
  on conflict (aggregatetype, aggregateid) do update set sequence = a.sequence + excluded.sequence
  returning a.aggregatetype, a.aggregateid, a.sequence
), numbered as materialized (
  select f.*, case when f.ordering_key is not null then
    (array(select sequence from counted order by aggregatetype, aggregateid))[
      dense_rank() over (partition by f.ordering_key is null order by f.aggregatetype, f.aggregateid)]
    + 1 - row_number() over (partition by f.aggregatetype, f.aggregateid, f.ordering_key is null order by f.place desc)
    end as sequence,
    case when f.ordering_key is not null then
      least(greatest(${p.newestAt}, max(f.created_at) over (partition by f.ordering_key is null order by f.place)), now())
    end as not_before
  from fresh f
  order by f.place
), stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, sequence, destinations, created_at)
  select n.id, n.aggregatetype, n.aggregateid, n.type, coalesce(n.payload, 'null'), coalesce(n.headers, '{}'), n.version, n.sequence,
    n.destinations, greatest(n.created_at, n.not_before)
  from numbered n
  on conflict (id) do nothing
  returning id
), queued as (
  ${insert}
  from numbered n cross join lateral unnest(n.destinations) as d(destination)
  where (n.id in (select id from stored)) is true
  order by n.place
  returning destination
), doubled as materialized (
  select i.id, i.message from input i
  where exists (select from held) and (i.nth > 1 or not exists (select from stored s where s.id = i.id))
), recorded as (
  insert into ${names.operation} (actor, action, reason, details, affected)
  select 'the relay', 'relay-event-passed-over', p.problem, jsonb_build_object('content', p.content), 1
  from (
    select u.problem, u.content from json_to_recordset(${p.unreadable}) as u(problem text, content text)
    where exists (select from held)
    union all
    select 'its id is in the log already', encode(convert_to(d.message::text, 'UTF8'), 'base64') from doubled d
  ) p
)
select json_build_object(${PROGRESS_FACTS}, 'newestAt', (select max(not_before) from numbered),
  'destinations', array(select distinct destination::text from queued), 'doubles', array(select id::text from doubled))`;
}

/** Fails if PostgreSQL cannot convert the message $1 to the column types. */
export const CHECK_SENT_EVENT_SQL = `select id from json_to_record($1::json) as e(${COLUMNS})`;

/**
 * Two `with` queries that follow `input`. `gate` checks that the transactions of `input` are visible and that the
 * publication is unchanged. `held` then advances the position and renews the lease; it is empty if the reader was
 * fenced off.
 *
 * The horizon is a snapshot whose events have all been read. `next_horizon` becomes the horizon when the reader passes
 * `next_lsn`, the position at which it was taken.
 */
function fencedProgress(names: OutboxNames): string {
  return `gate as materialized (
  select coalesce(bool_and(pg_visible_in_snapshot(xid, pg_current_snapshot())), true) as is_visible,
    (select ${isPublished(names)} from ${names.relay} r where r.epoch = ${p.epoch}) as is_published
  from input
), held as (
  update ${names.relay} r
  set position = greatest(${p.position}, r.position), part_lsn = ${p.partLsn}, part_taken = ${p.partTaken},
    lease_until = clock_timestamp() + ${p.leaseMs} * interval '1 millisecond', last_error = null,
    horizon = case when r.next_lsn <= ${p.position} then r.next_horizon else r.horizon end,
    horizon_at = case when r.next_lsn <= ${p.position} then r.next_horizon_at else r.horizon_at end,
    next_horizon = case when r.next_lsn > ${p.position} then r.next_horizon else pg_current_snapshot() end,
    next_horizon_at = case when r.next_lsn > ${p.position} then r.next_horizon_at else now() end,
    next_lsn = case when r.next_lsn > ${p.position} then r.next_lsn else pg_current_wal_insert_lsn() end
  where r.epoch = ${p.epoch} and (select is_visible and is_published from gate)
  returning set_config('synchronous_commit', case when not ${p.isDurable} then 'off'
    else coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on') end, true) as commit
)`;
}

/** The results of `fencedProgress`, as members of a JSON object. */
const PROGRESS_FACTS = `'isVisible', (select is_visible from gate), 'isPublished', (select is_published from gate),
  'isHeld', exists (select from held)`;
