import { literal, namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { publicationOf } from './relay-ddl.sql.js';

/** Sets the relay mode to $1. A sequence is not transactional, so every transaction sees the change at once. */
export function setRelayModeSql(names: OutboxNames): string {
  return `select setval(${literal(names.relayMode)}, $1)`;
}

/** Records the slot $1, to be read from now. Earlier events must already be queued. */
export function beginReadingSql(names: OutboxNames): string {
  return `update ${names.relay} set slot = $1::text, system_id = (select system_identifier from pg_control_system())::text,
  publication = ${publicationOf(names, '$1::text')},
  epoch = epoch + 1, owner = null, lease_until = null, position = pg_current_wal_insert_lsn(), part_lsn = null, part_taken = 0,
  horizon = pg_current_snapshot(), horizon_at = clock_timestamp(), next_horizon = null, next_horizon_at = null, next_lsn = null,
  switched_at = clock_timestamp(), last_error = null`;
}

/** Records the current fingerprint of the publication. All earlier events must have been read. */
export function trustPublicationSql(names: OutboxNames): string {
  return `update ${names.relay} r set publication = ${publicationOf(names, 'r.slot')}`;
}

/** Clears the slot's name and fences off the reader. The caller must have queued all unread events. */
export function endReadingSql(names: OutboxNames): string {
  return `update ${names.relay} set slot = null, publication = null, epoch = epoch + 1, owner = null, lease_until = null,
  horizon = pg_current_snapshot(), horizon_at = clock_timestamp(), next_horizon = null, next_horizon_at = null, next_lsn = null,
  part_lsn = null, part_taken = 0, switched_at = clock_timestamp(), last_error = null`;
}

export const RECORD_RELAY_CHANGE = namedParameters({
  by: 'text',
  action: 'text',
  reason: 'text',
  details: 'jsonb',
  affected: 'bigint',
});

/** Adds a relay change to the audit log. `affected` is the number of deliveries that it queued. */
export function recordRelayChangeSql(names: OutboxNames): string {
  const p = RECORD_RELAY_CHANGE.placeholders;
  return `insert into ${names.operation} (actor, action, reason, details, affected)
values (${p.by}, ${p.action}, ${p.reason}, ${p.details}, ${p.affected})`;
}

/**
 * Counts the events since $1 by destination and state. A delivery counts as delivered if its row is done or gone. Uses
 * the BRIN index on `created_at`.
 */
export function tallyEventsSql(names: OutboxNames): string {
  return `select s.destination::text, count(*)::int as committed,
  count(*) filter (where s.state = 'done')::int as delivered,
  count(*) filter (where s.state in ('pending', 'processing'))::int as pending,
  count(*) filter (where s.state = 'dead')::int as dead,
  count(*) filter (where s.state = 'discarded')::int as discarded,
  count(*) filter (where s.state = 'unread')::int as unread
from ${names.status} s where s.created_at >= $1
group by s.destination order by s.destination`;
}
