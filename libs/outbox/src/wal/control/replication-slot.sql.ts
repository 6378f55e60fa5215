import { CAN_DECODE, MAY_REPLICATE } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { publicationOf } from './relay-ddl.sql.js';
import { alternateSlotNameOf, OWN_SLOTS, slotNameOf } from './slot-identity.sql.js';

/** Returns one row with the settings and privileges that logical replication needs. */
export const READ_REPLICATION_SETTINGS_SQL = `select current_setting('wal_level') as wal_level, ${CAN_DECODE} as can_decode,
  current_setting('max_replication_slots')::int as max_slots, (select count(*) from pg_replication_slots)::int as slots,
  (select ${MAY_REPLICATE} from pg_roles r where r.rolname = current_user) as may_replicate,
  has_database_privilege(current_database(), 'CREATE') as may_publish,
  current_setting('server_version_num')::int >= 170000 as copies_slots`;

/** Sets the statement timeout to $1 and the lock timeout to $2 until the transaction ends. */
export const BOUND_WAITS_SQL = "select set_config('statement_timeout', $1, true), set_config('lock_timeout', $2, true)";

/** Drops the slot $1 if it belongs to this database and is not in use. */
export const DROP_SLOT_SQL = `select pg_drop_replication_slot(slot_name) from ${OWN_SLOTS} s where slot_name = $1 and not active`;

/** The connection that reads the slot $1, if one does. No row: this database has no such slot. */
export const FIND_SENDER_SQL = `select active_pid from ${OWN_SLOTS} s where slot_name = $1`;

/** Ends the connection of process $1 of the server, if it reads a slot of this database. */
export const END_SENDER_SQL = `select pg_terminate_backend(pid) from pg_stat_replication
where pid = $1 and pid in (select active_pid from ${OWN_SLOTS} s)`;

/**
 * The slot name for the event log $1. It is the alternate one while the usual one is taken outside this database, and
 * for as long as the alternate slot exists, so that a leftover is still found.
 */
export const NAME_SLOT_SQL = `select case when exists (
    select from pg_replication_slots s
    where s.slot_name = case when s.database = current_database() then n.alternate else n.usual end
  ) then n.alternate else n.usual end as name
from (select ${slotNameOf('$1')} as usual, ${alternateSlotNameOf('$1')} as alternate) n`;

export const READ_WAL_END_SQL = 'select pg_current_wal_insert_lsn()::text as lsn, clock_timestamp() as at';

/** Writes a non-transactional WAL message. When the reader reaches it, it has read all earlier commits. */
export const SET_MILESTONE_SQL = "select pg_logical_emit_message(false, $1, '')::text as lsn";

/** Commits a message that readers ignore, which flushes the WAL before it. */
export const FLUSH_WAL_SQL = "select pg_logical_emit_message(true, 'outbox flush', '')";

/** Whether the publication $1 includes every insert into the event log. No row: it does not exist. */
export function findPublicationSql(names: OutboxNames): string {
  return `select ${publicationOf(names, '$1::text')} is not null as is_whole from pg_publication where pubname = $1::text`;
}
