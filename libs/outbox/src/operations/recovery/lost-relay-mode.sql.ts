import { POLL, WAL } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * A row if the tables were copied from a server whose WAL was read, but not the sequence that holds the mode. Emitters then
 * queue new events in front of the unread ones. A standby cannot see the slot of its primary.
 */
export function findLostRelayModeSql(names: OutboxNames): string {
  return `select from ${names.relay} r
where r.slot is not null and (select last_value from ${names.relayMode}) = ${POLL} and not pg_is_in_recovery()
  and not exists (select from pg_replication_slots s where s.slot_name = r.slot and s.database = current_database())`;
}

/**
 * Sets that sequence, $1, so that emitters leave new events to the reader, which queues them behind the unread ones. Locks
 * the relay's row, and so waits for a switch to polling. Zero rows mean that the mode was not lost.
 */
export function restoreRelayModeSql(names: OutboxNames): string {
  return `with lost as materialized (${findLostRelayModeSql(names)} for update of r)
select setval($1::regclass, ${WAL}) from lost`;
}
