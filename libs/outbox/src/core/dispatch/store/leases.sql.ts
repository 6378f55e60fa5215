import { PENDING, SHARED_LANE } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';

export const RENEW_LEASES = namedParameters({
  token: 'bigint',
  ids: 'bigint[]',
  leaseMs: 'float8',
  destination: 'text',
});

/**
 * Extends the lease of deliveries that still carry the token. An ordered delivery also needs its lane to be shared, so
 * `share-lanes` runs first in the same transaction.
 *
 * Locks those rows; uses the primary keys. Returns the ids of the renewed deliveries.
 */
export function renewLeasesSql(names: OutboxNames): string {
  const p = RENEW_LEASES.placeholders;
  return `update ${names.delivery} d set lease_until = now() + ${p.leaseMs} * interval '1 millisecond'
where d.id = any (${p.ids}) and d.lease_version = ${p.token} and d.status = ${PENDING} and d.lease_until is not null
  and (d.lane is null or d.lane = any (array(
    select l.lane from ${names.lane} l where l.destination = ${p.destination} and l.lease_version = ${SHARED_LANE})))
returning d.id`;
}

export const MARK_ISOLATED = namedParameters({ token: 'bigint', id: 'bigint' });

/** Lets a later claim blame the delivery if its lease expires. Locks its row; zero rows mean that it was taken over. */
export function markIsolatedSql(names: OutboxNames): string {
  const p = MARK_ISOLATED.placeholders;
  return `update ${names.delivery} set is_isolated = true where id = ${p.id} and lease_version = ${p.token}`;
}

export const SHARE_LANES = namedParameters({ destination: 'text', leaseMs: 'float8' });

/**
 * Leases the free lanes of a destination to all current dispatchers, for twice the lease.
 * Compatibility: a dispatcher of version 0.1.0 takes every delivery of a free lane, leased or not, so a lane's lease
 * must outlast those of its deliveries.
 *
 * Locks lanes in order, and must precede every lock on a delivery. Zero rows mean that no lease needed extending.
 */
export function shareLanesSql({ lane }: OutboxNames): string {
  const p = SHARE_LANES.placeholders;
  return `update ${lane} set lease_owner = 'shared', lease_version = ${SHARED_LANE}, revision = revision + 1,
  lease_until = now() + ${p.leaseMs} * interval '2 milliseconds'
where destination = ${p.destination} and lane = any (array(
  select l.lane from ${lane} l
  where l.destination = ${p.destination} and (l.lease_until is null or l.lease_until < now()
    or (l.lease_version = ${SHARED_LANE} and l.lease_until < now() + ${p.leaseMs} * interval '1.5 milliseconds'))
  order by l.lane for update))`;
}
