import { PENDING } from '../../database/delivery-state.js';
import { namedParameters } from '../../database/parameters.js';
import type { OutboxNames } from '../../database/table-names.js';
import { ofAggregate } from '../queue/ordered-rows.js';

export const REFUND_FOLLOWERS = namedParameters({ destination: 'text', keys: 'bigint[]' });
const p = REFUND_FOLLOWERS.placeholders;

/**
 * Clears the expired leases in some aggregates, and refunds their attempts: their head was what
 * stopped the process. Uses `…_key` and skips locked rows. Zero rows mean that no follower was claimed with the head.
 */
export function refundFollowersSql(names: OutboxNames): string {
  return `update ${names.delivery} set attempts = greatest(0, attempts - expiries - 1), lease_owner = null, lease_until = null
where id = any (array(select f.id from unnest(${p.keys}) as reaped(key) cross join lateral (
  select k.id ${ofAggregate(names, 'reaped.key', p.destination)} and k.lease_until < now()
  order by k.ordering_key, k.id for update skip locked) f)) and status = ${PENDING}`;
}
