import { PENDING } from '../db/delivery-state.js';
import type { OutboxNames } from '../table-names.js';
import { ofAggregate } from './ordered-rows.js';

/**
 * Clears the expired leases in the aggregates $2 (keys) of destination $1, and refunds their attempts: their head was what
 * stopped the process. Uses `…_key` and skips locked rows. Zero rows mean that no follower was claimed with the head.
 */
export function refundFollowersSql(names: OutboxNames): string {
  return `update ${names.delivery} set attempts = greatest(0, attempts - expiries - 1), lease_owner = null, lease_until = null
where id = any (array(select f.id from unnest($2::bigint[]) as reaped(key) cross join lateral (
  select k.id ${ofAggregate(names, 'reaped.key')} and k.lease_until < now()
  order by k.ordering_key, k.id for update skip locked) f)) and status = ${PENDING}`;
}
