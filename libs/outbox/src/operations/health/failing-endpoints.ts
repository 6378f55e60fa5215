import { hasPendingDelivery, IS_FAILING } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { FAILING_AFTER, MOST_ENDPOINTS_COUNTED } from './vital-signs-store.js';

const MOST_NAMED = 3;

/**
 * A subquery with one row about destination `n`: how many failing endpoints and hosts have pending deliveries, and the names
 * of those that have failed longest. Its cost depends on the number of receivers that have failed, and not on the queue.
 */
export function failingEndpoints(names: OutboxNames): string {
  return `(select count(*)::int as count,
    coalesce(to_json((array_agg(f.name order by f.failing_since, f.name))[1:${MOST_NAMED}]), '[]')::text as names
  from (select r.name, r.failing_since from ${names.receiver} r
    where r.destination = n.destination and ${IS_FAILING} and (r.failures > 0 or r.failed_count >= ${FAILING_AFTER})
      and ${hasPendingDelivery(names)}
    limit ${MOST_ENDPOINTS_COUNTED}) f)`;
}
