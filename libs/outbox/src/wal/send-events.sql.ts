import { literal } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { ALL_EMITTED, type EmittedInput } from '../core/emit/store/emitted-input.sql.js';
import { insertOrderedEventsSql, selectTakeover } from '../core/emit/store/insert-events.sql.js';
import { alternateSlotNameOf, OWN_SLOTS, slotNameOf } from './control/slot-identity.sql.js';
import { eventPrefixOf, MESSAGE_FORMAT, sendersOf } from './event-message.js';

/** Needs no grant on a catalog, and takes no lock. */
const OF_THIS_DATABASE =
  "(pg_identify_object_as_address('pg_database'::regclass, s.datoid, 0)).object_names[1] = current_database()";

/** A slot that is still being created has no confirmed position. */
const VALID_SLOT = "s.wal_status <> 'lost' and s.confirmed_flush_lsn is not null";

/**
 * Writes each event as a transactional WAL message instead of a row, for the reader to store and queue. The values are
 * cast to the column types here, so that what PostgreSQL cannot store is refused now and not when it is read. The
 * content is UTF-8 whatever the database's encoding is.
 *
 * Takes the `sendersOf` lock in shared mode before it reads the relay mode, so no switch can happen until the
 * transaction ends.
 *
 * Returns one row. `stored`: how many events were sent, either all or none. `takeover`: only `events` sends any.
 *
 * Sends only while the slot is being streamed, which needs no table. If it is not, and the role `may_read_relay`,
 * sendEventsToIdleSlotSql decides. For other roles any valid slot of this database with the right name is accepted.
 */
export function sendEventsSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  const log = literal(names.event);
  return sendIf(
    names,
    emitted,
    `select from pg_get_replication_slots() s
    where s.slot_name in (${slotNameOf(log)}, ${alternateSlotNameOf(log, 's.datoid')}) and ${OF_THIS_DATABASE} and ${VALID_SLOT}
      and (s.active_pid in (select pid from pg_stat_get_wal_senders()) or not ${mayReadRelay(names)})`,
  );
}

/** Like `sendEventsSql`, for an idle slot that the next reader will resume, not replace. Reads the relay's row. */
export function sendEventsToIdleSlotSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  return sendIf(
    names,
    emitted,
    `select from ${names.relay} r join ${OWN_SLOTS} s on s.slot_name = r.slot
    where ${VALID_SLOT} and s.confirmed_flush_lsn <= r.position
      and r.system_id = (select system_identifier from pg_control_system())::text`,
  );
}

/** Stores events as rows even in `wal-only` mode, because WAL messages would be lost without a usable slot. */
export function insertEventsWithoutSlotSql(names: OutboxNames, emitted = ALL_EMITTED): string {
  return insertOrderedEventsSql(names, emitted, 'true');
}

function mayReadRelay(names: OutboxNames): string {
  return `has_table_privilege(${literal(names.relay)}, 'select')`;
}

function sendIf(names: OutboxNames, emitted: EmittedInput, usableSlot: string): string {
  return `with sending as materialized (
  select pg_advisory_xact_lock_shared(hashtextextended(${literal(sendersOf(names))}, 0))
), relay as materialized (
  select case when count(*) > 0 then (${selectTakeover(names)}) end as takeover from sending
), ${emitted.where(`case when (select takeover from relay) = 'events' then exists (${usableSlot}) end`)}, sent as materialized (
  select pg_logical_emit_message(true, ${literal(eventPrefixOf(names))}, convert_to(row_to_json(m)::text, 'UTF8')) as lsn
  from (
    select ${MESSAGE_FORMAT} as format, pg_current_xact_id()::text as xid, clock_timestamp() as created_at, i.id, i.aggregatetype,
      i.aggregateid, i.type, i.payload, i.headers, i.version, i.ordering_key, i.payload_bytes, i.destinations
    from input i order by i.place
  ) m
)
select count(lsn)::int as stored, (select takeover from relay) as takeover, pg_backend_pid() as backend_pid,
  count(lsn) = 0 and ${mayReadRelay(names)} as may_read_relay${emitted.columns}
from sent`;
}
