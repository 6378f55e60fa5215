import type { Relay } from '../config/module-options.js';
import type { OutboxNames } from './table-names.js';

// Values of the sequence from which emitters read the relay. They are stored data, and statements rely on their order.
export const POLL = 1;
export const WAL = 2;
export const WAL_ONLY = 3;

export function relayOfMode(mode: number): Relay {
  if (mode === WAL_ONLY) return 'wal-only';
  return mode === WAL ? 'wal' : 'poll';
}

/**
 * A condition on a row `alias` of the event log: the event was left to the WAL reader, and may not have been read. The
 * horizon is a snapshot whose events have all been read; every later event counts as unread. The time is compared too,
 * because a copy of the database has different transaction ids.
 */
export function isUnread(names: OutboxNames, alias: string): string {
  return `(${alias}.wal_xid is not null and not coalesce((
      select pg_visible_in_snapshot(${alias}.wal_xid, r.horizon) and ${alias}.created_at <= r.horizon_at or ${isRestored(alias)}
      from ${names.relay} r), false))`;
}

/**
 * A condition on an event `alias` and the relay's row `r`: this server has not reached the event's transaction id, so the
 * event was written on another one; and the relay has been switched since, which queues everything that is unread.
 */
export function isRestored(alias: string): string {
  return `(${alias}.wal_xid >= pg_snapshot_xmax(pg_current_snapshot()) and ${alias}.created_at <= r.switched_at)`;
}

/** A cheap condition that is false if the WAL relay is not in use, which saves checking each row. */
export function mayBeUnread(names: OutboxNames): string {
  // Either can be lost alone: the row by a truncation, the sequence by logical replication.
  return `((select last_value > ${POLL} from ${names.relayMode}) or exists (select from ${names.relay} r where r.slot is not null))`;
}

/**
 * An expression: whether the role `r`, a row of `pg_roles`, may use replication slots. On Amazon RDS and Aurora no role
 * has the attribute REPLICATION; members of `rds_replication` have the same rights.
 */
export const MAY_REPLICATE = `(r.rolsuper or r.rolreplication or exists (
    select from pg_roles g where g.rolname = 'rds_replication' and pg_has_role(r.oid, g.oid, 'member')
  ))`;
