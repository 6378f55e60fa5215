import type { OutboxNames } from '../table-names.js';

/**
 * A condition on a row `alias` of the event log: it travels by the WAL, and nobody can be sure that it has been read from there.
 * Everything that the horizon's snapshot saw has; so has nothing that was written later. What lies between the horizon
 * and the position is in doubt, and counts as unread. Written so that it also holds in a copy of the database, whose
 * transaction ids start elsewhere.
 */
export function isUnread(names: OutboxNames, alias: string): string {
  return `(${alias}.wal_xid is not null and not coalesce((
      select pg_visible_in_snapshot(${alias}.wal_xid, r.horizon) and ${alias}.created_at <= r.horizon_at from ${names.relay} r), false))`;
}

/** A condition that says at once that nothing is unread, where the WAL is not read: a look at each row is spared then. */
export function mayBeUnread(names: OutboxNames): string {
  return `(select r.slot is not null from ${names.relay} r)`;
}
