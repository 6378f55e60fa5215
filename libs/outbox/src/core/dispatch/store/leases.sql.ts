import { PENDING } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';

export const RENEW_LEASES = namedParameters({
  token: 'bigint',
  ids: 'bigint[]',
  leaseMs: 'float8',
});

/**
 * Extends the lease of deliveries that still carry the token.
 *
 * Locks those rows; uses the primary key. Returns the ids of the renewed deliveries.
 */
export function renewLeasesSql(names: OutboxNames): string {
  const p = RENEW_LEASES.placeholders;
  return `update ${names.delivery} d set lease_until = now() + ${p.leaseMs} * interval '1 millisecond'
where d.id = any (${p.ids}) and d.lease_version = ${p.token} and d.status = ${PENDING} and d.lease_until is not null
returning d.id`;
}

export const MARK_ISOLATED = namedParameters({ token: 'bigint', id: 'bigint' });

/** Lets a later claim blame the delivery if its lease expires. Locks its row; zero rows mean that it was taken over. */
export function markIsolatedSql(names: OutboxNames): string {
  const p = MARK_ISOLATED.placeholders;
  return `update ${names.delivery} set is_isolated = true where id = ${p.id} and lease_version = ${p.token}`;
}
