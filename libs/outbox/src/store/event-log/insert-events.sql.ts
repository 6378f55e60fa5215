import { POLL, WAL, WAL_ONLY } from '../db/relay-mode.js';
import { insertDeliveries } from '../queue/insert-deliveries.js';
import type { OutboxNames } from '../table-names.js';
import { ALL_EMITTED, EMITTED, type EmittedInput } from './emitted-input.js';

/**
 * What reads the log from the WAL queues the events; else this statement does. The sequence is seen as it is now, while a
 * row would be seen as the caller's transaction sees it, which may have begun before a switch. It is looked at under the
 * lock of the log that an insert takes, so who holds that lock can change it between two emitters.
 *
 * In mode 3 events have no rows until they are read (send-events.sql.ts): then there are none here, unless `lastMode` is 3.
 */
function relayAndInput(names: OutboxNames, emitted: EmittedInput, lastMode = WAL): string {
  return `relay as materialized (
  select last_value::int as mode, last_value > ${POLL} as reads_wal from ${names.relayMode}
), ${emitted.where(`(select mode from relay) <= ${lastMode}`)}`;
}

/** @param relay the name of the expression that says how events get into the queue. */
const walXid = (relay: string): string => `case when (select reads_wal from ${relay}) then pg_current_xact_id() end`;

/** Either all events of the list are stored or none; `backend_pid` is for PreparedSession. */
const ANSWER = 'select count(*)::int as stored, (select mode from relay) as mode, pg_backend_pid() as backend_pid';

/**
 * Writes unordered events and, unless they are read from the WAL, a delivery for each destination. Locks nothing that exists.
 *
 * Answers one row. `stored`: how many events were written, either all or none. `mode`: of the relay; 3 stores none.
 */
export function insertUnorderedEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  return insertUnordered(names, relayAndInput(names, emitted), emitted.columns);
}

/**
 * As insertUnorderedEventsSql, but it always stores, because COMMIT follows before the result is read. If the mode has
 * changed to 3, it queues the events itself, which is safe in any mode for events without an order.
 */
export function insertEventsAtCommitSql(names: OutboxNames): string {
  return insertUnordered(
    names,
    `relay as materialized (
  select last_value::int as mode, last_value = ${WAL} as reads_wal from ${names.relayMode}
), input as materialized (${EMITTED})`,
  );
}

function insertUnordered(names: OutboxNames, input: string, columns = ''): string {
  const insert = insertDeliveries(names, {
    event_id: 'i.id',
    destination: 'd.destination',
    payload_bytes: 'i.payload_bytes',
  });
  return `with ${input}, stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, destinations, wal_xid)
  select i.id, i.aggregatetype, i.aggregateid, i.type, i.payload, i.headers, i.version, i.destinations, ${walXid('relay')}
  from input i
), queued as (
  ${insert}
  from input i cross join lateral unnest(i.destinations) as d(destination)
  where not (select reads_wal from relay)
)
${ANSWER}${columns} from input`;
}

/**
 * As above, for a list with ordered events among others. Upserts the counter row of each ordered aggregate, in key
 * order, and holds it to the end of the transaction: a second writer of the aggregate waits here, so sequence numbers
 * and delivery ids follow the order of commit. The last event of an aggregate in the list says how many it `adds`, and
 * each one how many are `behind` it. The deliveries join the counters on purpose: their ids must not be drawn before
 * the counter is locked. Nor may the relay be looked at before (`settled`): a writer that waited here through a switch would queue
 * its event at once, and the one before it, of a writer that began later, would come out of the WAL behind it.
 */
export function insertOrderedEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  return insertOrdered(names, relayAndInput(names, emitted), emitted.columns);
}

/** As insertOrderedEventsSql, in mode 3 too: without a usable slot, rows are the only safe place for events. */
export function insertEventsWithoutSlotSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  return insertOrdered(names, relayAndInput(names, emitted, WAL_ONLY), emitted.columns);
}

function insertOrdered(names: OutboxNames, input: string, columns: string): string {
  const insert = insertDeliveries(names, {
    event_id: 'n.id',
    destination: 'd.destination',
    ordering_key: 'n.ordering_key',
    payload_bytes: 'n.payload_bytes',
  });
  return `with ${input}, counted as materialized (
  insert into ${names.aggregate} as a (aggregatetype, aggregateid, sequence)
  select i.aggregatetype, i.aggregateid, i.adds
  from input i where i.adds is not null
  order by i.aggregatetype, i.aggregateid
  on conflict (aggregatetype, aggregateid) do update set sequence = a.sequence + excluded.sequence
  returning a.aggregatetype, a.aggregateid, a.sequence
), settled as materialized (
  select last_value > ${POLL} as reads_wal from ${names.relayMode} where (select count(*) from counted) >= 0
), numbered as materialized (
  select i.*, c.sequence - i.behind as sequence
  from input i
  left join counted c on i.ordering_key is not null and c.aggregatetype = i.aggregatetype and c.aggregateid = i.aggregateid
  order by i.place
), stored as (
  insert into ${names.event} (id, aggregatetype, aggregateid, type, payload, headers, version, sequence, destinations, wal_xid)
  select n.id, n.aggregatetype, n.aggregateid, n.type, n.payload, n.headers, n.version, n.sequence, n.destinations, ${walXid('settled')}
  from numbered n
), queued as (
  ${insert}
  from numbered n cross join lateral unnest(n.destinations) as d(destination)
  where not (select reads_wal from settled)
  order by n.place
)
${ANSWER}${columns} from input`;
}
