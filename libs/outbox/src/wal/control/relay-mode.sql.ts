import type { OutboxNames } from '../../core/database/table-names.js';
import { publicationOf } from './publication.js';

/** Lets emitters queue their events (1), leave that to the reader of the WAL (2), or the log as well (3): $1, at once and for every transaction. */
export function setRelayModeSql(names: OutboxNames): string {
  return `select setval('${names.relayMode.replaceAll("'", "''")}', $1)`;
}

/** Lets the slot $1 be read from $2 on, or from here on where that is null; what was committed before has its way into the queue already. */
export function beginReadingSql(names: OutboxNames): string {
  return `update ${names.relay} set slot = $1::text, system_id = (select system_identifier from pg_control_system())::text,
  publication = ${publicationOf(names, '$1::text')},
  epoch = epoch + 1, owner = null, lease_until = null, position = coalesce($2::pg_lsn, pg_current_wal_insert_lsn()), part_lsn = null, part_taken = 0,
  horizon = pg_current_snapshot(), horizon_at = clock_timestamp(), next_horizon = null, next_horizon_at = null, next_lsn = null,
  switched_at = clock_timestamp(), last_error = null`;
}

/** Takes the publication as it is now for that of the slot: what was written before has been read. */
export function trustPublicationSql(names: OutboxNames): string {
  return `update ${names.relay} r set publication = ${publicationOf(names, 'r.slot')}`;
}

/** Lets nobody read any more; whoever does is fenced off. Everything in the log is in the queue, as the caller has seen to. */
export function endReadingSql(names: OutboxNames): string {
  return `update ${names.relay} set slot = null, publication = null, epoch = epoch + 1, owner = null, lease_until = null,
  horizon = pg_current_snapshot(), horizon_at = clock_timestamp(), next_horizon = null, next_horizon_at = null, next_lsn = null,
  part_lsn = null, part_taken = 0, switched_at = clock_timestamp(), last_error = null`;
}
