import { namedParameters } from '../../core/database/parameters.js';
import { literal, type OutboxNames } from '../../core/database/table-names.js';
import { publicationOf } from './relay-ddl.js';

/** Lets emitters queue their events (1), leave that to the reader of the WAL (2), or the log as well (3): $1, at once and for every transaction. */
export function setRelayModeSql(names: OutboxNames): string {
  return `select setval(${literal(names.relayMode)}, $1)`;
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

/** Waits for the transactions that have sent events, and lets no other send any, until the caller's ends. $1 is `sendersOf`. */
export const BLOCK_MESSAGE_EMITS_SQL = 'select pg_advisory_xact_lock(hashtextextended($1, 0))';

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
 * What became of the events that were committed since $1, for each destination: `committed` counts them in the log, the
 * others by the queue. Rides the BRIN index on created_at. `delivered` has no row in the queue any more, or one that is done.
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
