import { PENDING } from '../db/delivery-state.js';
import type { OutboxNames } from '../table-names.js';
import { SHARED_LANE } from './lanes.js';

/**
 * Extends the lease of deliveries that still carry the token. An ordered delivery also needs its lane to be shared, so
 * `share-lanes` runs first in the same transaction.
 *
 * $1 token, $2 delivery ids, $3 lease in ms, $4 destination. Locks those rows; uses the primary keys. The row count is the
 * number of renewed deliveries.
 */
export function renewLeasesSql(names: OutboxNames): string {
  return `update ${names.delivery} d set lease_until = now() + $3 * interval '1 millisecond'
where d.id = any ($2::bigint[]) and d.lease_version = $1 and d.status = ${PENDING} and d.lease_until is not null
  and (d.lane is null or d.lane = any (array(
    select l.lane from ${names.lane} l where l.destination = $4 and l.lease_version = ${SHARED_LANE})))`;
}
