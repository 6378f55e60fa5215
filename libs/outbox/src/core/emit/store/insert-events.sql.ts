import type { OutboxNames } from '../../database/table-names.js';
import { ALL_EMITTED, EMITTED, type EmittedInput } from './emitted-input.js';
import { RELAYED_XID, selectTakeover } from './event-relay.js';
import { insertDeliveries } from './insert-deliveries.js';

const UNLESS_TAKEN_OVER = "(select takeover from relay) <> 'events'";

/**
 * The takeover (event-relay.ts) is read under the lock that an insert takes on the log, so a switch that holds that
 * lock falls between two emits. `input` is empty unless `condition` is true.
 */
function relayAndInput(names: OutboxNames, emitted: EmittedInput, condition: string): string {
  return `relay as materialized (
  ${selectTakeover(names)}
), ${emitted.where(condition)}`;
}

/** Either all events of the list are stored or none; `backend_pid` is for PreparedSession. */
const ANSWER =
  'select count(*)::int as stored, (select takeover from relay) as takeover, pg_backend_pid() as backend_pid';

/**
 * Writes unordered events and a delivery for each destination, except what the relay has taken over. Locks nothing that
 * exists.
 *
 * Returns one row. `stored`: how many events were written, either all or none. `takeover`: `events` stores none.
 */
export function insertUnorderedEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  const isRelayed = "(select takeover <> 'nothing' from relay)";
  return insertUnordered(names, relayAndInput(names, emitted, UNLESS_TAKEN_OVER), isRelayed, emitted.columns);
}

/**
 * As insertUnorderedEventsSql, but it always stores, because COMMIT follows before the result is read. If the takeover
 * has changed to `events`, it also writes the deliveries, which is always safe for events without an order.
 */
export function insertEventsAtCommitSql(names: OutboxNames): string {
  const input = `relay as materialized (
  ${selectTakeover(names)}
), input as materialized (${EMITTED})`;
  return insertUnordered(names, input, "(select takeover = 'deliveries' from relay)");
}

/** @param isRelayed the condition under which the deliveries are left to the relay. */
function insertUnordered(names: OutboxNames, input: string, isRelayed: string, columns = ''): string {
  const insert = insertDeliveries(names, {
    event_id: 'i.id',
    destination: 'd.destination',
    payload_bytes: 'i.payload_bytes',
  });
  return `with ${input}, stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, destinations, ${RELAYED_XID})
  select i.id, i.aggregatetype, i.aggregateid, i.type, i.payload, i.headers, i.version, i.destinations,
    case when ${isRelayed} then pg_current_xact_id() end
  from input i
), queued as (
  ${insert}
  from input i cross join lateral unnest(i.destinations) as d(destination)
  where not ${isRelayed}
)
${ANSWER}${columns} from input`;
}

/**
 * As above, for a list with ordered events among others. Upserts the counter row of each ordered aggregate, in key
 * order, and holds it to the end of the transaction: a second writer of the aggregate waits here, so sequence numbers
 * and delivery ids follow the order of commit. The last event of an aggregate in the list says how many it `adds`, and
 * each one how many are `behind` it. The deliveries join the counters on purpose: their ids must not be drawn before
 * the counter is locked. Nor may the takeover be read before (`settled`): a writer that waited here through a switch
 * would queue its event at once, and the relay would queue the preceding event, of a writer that began later, behind it.
 *
 * @param condition under which the events are stored.
 */
export function insertOrderedEventsSql(
  names: OutboxNames,
  emitted = ALL_EMITTED,
  condition = UNLESS_TAKEN_OVER,
): string {
  const isRelayed = "(select takeover <> 'nothing' from settled)";
  const insert = insertDeliveries(names, {
    event_id: 'n.id',
    destination: 'd.destination',
    ordering_key: 'n.ordering_key',
    payload_bytes: 'n.payload_bytes',
  });
  return `with ${relayAndInput(names, emitted, condition)}, counted as materialized (
  insert into ${names.aggregate} as a (aggregatetype, aggregateid, sequence)
  select i.aggregatetype, i.aggregateid, i.adds
  from input i where i.adds is not null
  order by i.aggregatetype, i.aggregateid
  on conflict (aggregatetype, aggregateid) do update set sequence = a.sequence + excluded.sequence
  returning a.aggregatetype, a.aggregateid, a.sequence
), settled as materialized (
  ${selectTakeover(names)} where (select count(*) from counted) >= 0
), numbered as materialized (
  select i.*, c.sequence - i.behind as sequence
  from input i
  left join counted c on i.ordering_key is not null and c.aggregatetype = i.aggregatetype and c.aggregateid = i.aggregateid
  order by i.place
), stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, sequence, destinations, ${RELAYED_XID})
  select n.id, n.aggregatetype, n.aggregateid, n.type, n.payload, n.headers, n.version, n.sequence, n.destinations,
    case when ${isRelayed} then pg_current_xact_id() end
  from numbered n
), queued as (
  ${insert}
  from numbered n cross join lateral unnest(n.destinations) as d(destination)
  where not ${isRelayed}
  order by n.place
)
${ANSWER}${emitted.columns} from input`;
}
