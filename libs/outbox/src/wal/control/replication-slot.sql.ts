import { MAY_REPLICATE } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { publicationOf, slotNameOf } from './relay-ddl.js';

/** Whether this server and role can have the WAL read; one row. */
export const READ_REPLICATION_SETTINGS_SQL = `select current_setting('wal_level') as wal_level,
  current_setting('max_replication_slots')::int as max_slots, (select count(*) from pg_replication_slots)::int as slots,
  (select ${MAY_REPLICATE} from pg_roles r where r.rolname = current_user) as may_replicate,
  has_database_privilege(current_database(), 'CREATE') as may_publish,
  current_setting('server_version_num')::int >= 170000 as copies_slots`;

/** To the end of the transaction: longest time of a statement ($1), and longest wait for a lock ($2). */
export const BOUND_WAITS_SQL = "select set_config('statement_timeout', $1, true), set_config('lock_timeout', $2, true)";

/** Gives the WAL of the slot $1 back, if there is such a slot and nobody reads it. */
export const DROP_SLOT_SQL =
  'select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = $1 and not active';

/** The connection that reads the slot $1, if one does. */
export const FIND_SENDER_SQL = 'select active_pid from pg_replication_slots where slot_name = $1';

/** Ends the connection of process $1 of the server, if it sends WAL. */
export const END_SENDER_SQL = 'select pg_terminate_backend(pid) from pg_stat_replication where pid = $1';

/** A name for the slot that no other outbox of the server has, from the table $1: slots are the server's, not the database's. */
export const NAME_SLOT_SQL = `select ${slotNameOf('$1')} as name`;

/** Where the WAL ends, and when that is. */
export const READ_WAL_END_SQL = 'select pg_current_wal_insert_lsn()::text as lsn, clock_timestamp() as at';

/** Puts a milestone into the WAL, which the reader passes after everything that was committed before; outside of the transaction. */
export const SET_MILESTONE_SQL = "select pg_logical_emit_message(false, $1, '')::text as lsn";

/** A commit that says nothing to anybody, so that the WAL before it is written to the disk. */
export const FLUSH_WAL_SQL = "select pg_logical_emit_message(true, 'outbox flush', '')";

/** The publication $1, and whether it tells of all that is inserted into the log. No row: there is none by that name. */
export function findPublicationSql(names: OutboxNames): string {
  return `select ${publicationOf(names, '$1::text')} is not null as is_whole from pg_publication where pubname = $1::text`;
}
