import { PENDING } from '../../database/delivery-state.js';
import { SHARED_LANE } from '../../database/lanes.js';
import { namedParameters } from '../../database/parameters.js';
import type { OutboxNames } from '../../database/table-names.js';

export const RENEW_LEASES = namedParameters({
  token: 'bigint',
  ids: 'bigint[]',
  leaseMs: 'float8',
  destination: 'text',
});
const p = RENEW_LEASES.placeholders;

/**
 * Extends the lease of deliveries that still carry the token. An ordered delivery also needs its lane to be shared, so
 * `share-lanes` runs first in the same transaction.
 *
 * Locks those rows; uses the primary keys. Returns the ids of the renewed deliveries.
 */
export function renewLeasesSql(names: OutboxNames): string {
  return `update ${names.delivery} d set lease_until = now() + ${p.leaseMs} * interval '1 millisecond'
where d.id = any (${p.ids}) and d.lease_version = ${p.token} and d.status = ${PENDING} and d.lease_until is not null
  and (d.lane is null or d.lane = any (array(
    select l.lane from ${names.lane} l where l.destination = ${p.destination} and l.lease_version = ${SHARED_LANE})))
returning d.id`;
}
