import { literal } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { isPublished } from './control/relay-ddl.sql.js';
import { OWN_SLOTS, slotNameOf } from './control/slot-identity.sql.js';

/**
 * Reads the relay mode, the reader's lease and position, and the state of the slot. One row, also for an empty table.
 * `retained_bytes` is the WAL that the server keeps for the slot, `unread_bytes` what was written since the position;
 * both null without a slot. It reads no statistics views, so it is cheap. `copied_from` is the other database that owns
 * the recorded slot, and `foreign_database` the one that owns the slot with this outbox's usual name.
 *
 * An attempt to replace a lost slot moves the horizon without reading the WAL, and clears `next_lsn`. `read_until` is then
 * the start of the slot, so that it is not later than an unread event.
 *
 * WAL functions are called only for a slot on this server: they fail on a standby, and on Aurora unless `wal_level` is
 * `logical`. A standby cannot see the slots of its primary.
 */
export function readRelaySql(names: OutboxNames): string {
  return `select (select last_value from ${names.relayMode})::int as mode, r.slot, r.epoch::text, r.owner, r.position::text,
  extract(epoch from r.lease_until - clock_timestamp()) * 1000 as lease_ms, r.switched_at, r.last_error,
  case when r.next_lsn is null then least(r.horizon_at, r.switched_at) else r.horizon_at end as read_until,
  s.slot_name is not null as has_slot, coalesce(s.active, false) as is_active, s.wal_status, s.active_pid,
  coalesce(s.confirmed_flush_lsn > r.position, false) as is_ahead,
  pg_is_in_recovery() as is_standby, f.slot_name as foreign_slot, f.database as foreign_database,
  (select database from pg_replication_slots where slot_name = r.slot and database <> current_database()) as copied_from,
  case when r.slot is not null
    then r.system_id is not distinct from (select system_identifier from pg_control_system())::text end as is_same_server,
  ${isPublished(names)} as is_published,
  case when s.slot_name is not null then pg_wal_lsn_diff(pg_current_wal_lsn(), s.restart_lsn)::float8 end as retained_bytes,
  case when s.slot_name is not null then pg_wal_lsn_diff(pg_current_wal_lsn(), r.position)::float8 end as unread_bytes
from (select) as always
left join ${names.relay} r on true
left join ${OWN_SLOTS} s on s.slot_name = r.slot and not pg_is_in_recovery()
left join pg_replication_slots f on f.slot_name = ${slotNameOf(literal(names.event))} and f.database <> current_database()`;
}

/** Returns the only row of the relay, unless another tool has deleted it. */
export function findRelayRowSql(names: OutboxNames): string {
  return `select from ${names.relay}`;
}

/** Recreates the relay's row. It records no progress, so every event that was left to the relay counts as unread. */
export function restoreRelayRowSql(names: OutboxNames): string {
  return `insert into ${names.relay} default values on conflict do nothing`;
}

/** Returns one row with the `mode`. Every role may read the sequence. */
export function readRelayModeSql(names: OutboxNames): string {
  return `select last_value::int as mode from ${names.relayMode}`;
}
