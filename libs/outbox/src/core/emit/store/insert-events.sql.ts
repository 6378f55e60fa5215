import { POLL, WAL } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { ALL_EMITTED, type EmittedInput, IS_SAME_TRANSACTION, unlessDuplicate } from './emitted-input.sql.js';
import { insertDeliveries, orderingKeyAt } from './insert-deliveries.sql.js';

/** The column of the log that has the emitting transaction's id if the relay writes the event's deliveries. */
const RELAYED_XID = 'wal_xid';

/**
 * A query for one row with the current `takeover`. It reads a sequence, which is seen as it is now. A table row would
 * be seen through the caller's snapshot, which may be older than a switch.
 */
export function selectTakeover(names: OutboxNames): string {
  return `select case last_value when ${POLL} then 'nothing' when ${WAL} then 'deliveries' else 'events' end as takeover
  from ${names.relayMode}`;
}

const UNLESS_TAKEN_OVER = "(select takeover from relay) <> 'events'";

/**
 * The CTEs `relay` and `input`. The takeover (event-relay.ts) is read under the insert's lock on the event log, so a
 * relay switch, which locks that table, cannot overlap an emit. `input` is empty unless `condition` is true.
 */
function relayAndInput(names: OutboxNames, emitted: EmittedInput, condition: string): string {
  return `relay as materialized (
  ${selectTakeover(names)}
), ${emitted.where(condition)}`;
}

/** Either all events of the list are stored or none; `backend_pid` is for PreparedSession. */
const SELECT_RESULT =
  'select count(*)::int as stored, (select takeover from relay) as takeover, pg_backend_pid() as backend_pid';

/**
 * Writes events without a sequence, and a delivery for each destination, except what the relay has taken over. Locks no existing
 * row.
 *
 * Returns one row. `stored`: how many events were written, either all or none.
 */
export function insertEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  const isRelayed = "(select takeover = 'deliveries' from relay)";
  const insert = insertDeliveries(names, {
    event_id: 'i.id',
    destination: 'd.destination',
    ordering_key: orderingKeyAt('i', 'd.destination', 'i.ordering_key'),
    payload_bytes: 'i.payload_bytes',
  });
  return `with ${relayAndInput(names, emitted, 'true')}, stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, destinations, ordered_for, is_private, ${RELAYED_XID})
  select i.id, i.aggregatetype, i.aggregateid, i.type, i.payload, i.headers, i.version, i.destinations, i.ordered_for, i.is_private,
    case when ${isRelayed} then pg_current_xact_id() end
  from input i order by i.place
), queued as (
  ${insert}
  from (select *, null as sequence from input) i cross join lateral unnest(i.destinations) as d(destination)
  where not ${isRelayed}
  order by i.place
)
${SELECT_RESULT}${emitted.columns} from input`;
}

/**
 * As insertEventsSql, for one event. It has no list to take apart, so it is cheaper to plan and to run.
 * $2 is the transaction's id, as in emitted-input.sql.ts. The other parameters are the event's columns.
 */
export function insertOneEventSql(names: OutboxNames): string {
  const insert = insertDeliveries(names, {
    event_id: '$1::uuid',
    destination: 'd.destination',
    ordering_key: orderingKeyAt('e', 'd.destination', '$12::bigint'),
    payload_bytes: '$10::int',
  });
  return `with relay as materialized (
  select takeover, ${IS_SAME_TRANSACTION} is true as stores
  from (${selectTakeover(names)}) mode
), stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, destinations, ordered_for, is_private, ${RELAYED_XID})
  select $1::uuid, $3::text, $4::text, $5::text, $6::jsonb, $7::jsonb, $8::int, $9::text[], $11::text[], $13::boolean,
    case when takeover = 'deliveries' then pg_current_xact_id() end
  from relay where stores
), queued as (
  ${insert}
  from relay, (select $9::text[] as destinations, $11::text[] as ordered_for, null as sequence) e,
    unnest(e.destinations) as d(destination)
  where stores and takeover <> 'deliveries'
)
select stores::int as stored, takeover, pg_backend_pid() as backend_pid from relay`;
}

/**
 * Like insertEventsSql, for a list that contains numbered events. Upserts the counter row of each of their
 * aggregates, in key order, and holds it to the end of the transaction: a second writer of the aggregate waits here, so
 * sequence numbers and delivery ids follow the order of commit. `adds`, on an aggregate's last event in the list, is
 * the counter's increment, and `behind` is the number of its later events in the list. The deliveries join the counters
 * on purpose: their ids must not be drawn before the counter is locked. Nor may the takeover be read before
 * (`settled`): a writer that waited here through a switch would queue its event at once, and the relay would queue the
 * preceding event, of a writer that began later, behind it.
 *
 * `counters` has the row address of each counter, by the place of the event with `adds`. A later statement of the transaction
 * passes it as `counter`, and so updates the row directly. After a rollback to a savepoint, that finds nothing.
 *
 * Stores nothing if the takeover is `events`.
 */
export function insertNumberedEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  const isRelayed = "(select takeover = 'deliveries' from settled)";
  const insert = insertDeliveries(names, {
    event_id: 'n.id',
    destination: 'd.destination',
    ordering_key: orderingKeyAt('n', 'd.destination', 'n.ordering_key'),
    payload_bytes: 'n.payload_bytes',
  });
  return `with ${relayAndInput(names, emitted, UNLESS_TAKEN_OVER)}, recounted as materialized (
  select i.place, i.aggregatetype, i.aggregateid, r.counted as sequence, r.counter
  from input i, ${names.schema}.${names.index('delivery', 'recount')}(i.counter, i.aggregatetype, i.aggregateid, i.adds) r
  where i.counter is not null
), upserted as (
  insert into ${names.aggregate} as a (aggregatetype, aggregateid, sequence)
  select i.aggregatetype, i.aggregateid, i.adds
  from input i where i.adds is not null and (i.counter is null or i.place not in (select place from recounted))
  order by i.aggregatetype, i.aggregateid
  on conflict (aggregatetype, aggregateid) do update set sequence = a.sequence + excluded.sequence
  returning a.aggregatetype, a.aggregateid, a.sequence, a.ctid as counter
), counted as materialized (
  select * from upserted union all select aggregatetype, aggregateid, sequence, counter from recounted
), settled as materialized (
  ${selectTakeover(names)} where (select count(*) from counted) >= 0
), numbered as materialized (
  select i.*, c.sequence - i.behind as sequence, c.counter as new_counter
  from input i
  left join counted c on i.ordering_key is not null and c.aggregatetype = i.aggregatetype and c.aggregateid = i.aggregateid
  order by i.place
), stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, sequence, destinations,
    ordered_for, is_private, ${RELAYED_XID})
  select n.id, n.aggregatetype, n.aggregateid, n.type, n.payload, n.headers, n.version, n.sequence, n.destinations,
    n.ordered_for, n.is_private, case when ${isRelayed} then pg_current_xact_id() end
  from numbered n
), queued as (
  ${insert}
  from numbered n cross join lateral unnest(n.destinations) as d(destination)
  where not ${isRelayed}
  order by n.place
)
${SELECT_RESULT}${emitted.columns},
  (select json_object_agg(place, new_counter)::text from numbered where adds is not null) as counters
from input`;
}

/**
 * Stores events (emitted-input.sql.ts, $1 to $4) that are due at $5, or else in $6 ms, under the cancel key $7.
 * Creates missing counters of numbered events and locks no existing one: a dispatcher can skip a locked counter, but
 * would have to wait for an uncommitted one. A relay that has taken over events is the only writer of counters.
 * Only an event that is to be numbered keeps its `ordering_key`.
 * Returns one row; `stored` is 0 for a duplicate or in another transaction.
 */
export function scheduleEventsSql(names: OutboxNames): string {
  const dueAt = `coalesce($5::timestamptz, statement_timestamp() + $6::float8 * interval '1 millisecond')`;
  const emitted = unlessDuplicate(names, { dueAt });
  return `with ${emitted.where('true')}, counters as (
  insert into ${names.aggregate} (aggregatetype, aggregateid, sequence)
  select i.aggregatetype, i.aggregateid, 0 from input i
  where i.adds is not null and (${selectTakeover(names)}) <> 'events' and not exists (
    select from ${names.aggregate} a where a.aggregatetype = i.aggregatetype and a.aggregateid = i.aggregateid offset 0)
  order by i.aggregatetype, i.aggregateid
  on conflict do nothing
), stored as (
  insert into ${names.scheduled} (id, due_at, cancel_key, dedupe_digest, aggregatetype, aggregateid, type, payload,
    payload_bytes, headers, version, ordering_key, destinations, ordered_for, is_private)
  select i.id, ${dueAt}, $7::text, $3,
    i.aggregatetype, i.aggregateid, i.type, i.payload, i.payload_bytes, i.headers, i.version,
    case when i.behind is not null then i.ordering_key end, i.destinations, i.ordered_for, i.is_private
  from input i order by i.place
)
select count(*)::int as stored, pg_backend_pid() as backend_pid${emitted.columns} from input`;
}
