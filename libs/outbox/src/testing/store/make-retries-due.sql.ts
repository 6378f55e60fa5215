import { PENDING } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * Ends every wait for a retry and every pause of a destination that could not be reached. Locks those rows; leases, ages and attempts stay
 * as they are. Reads the whole queue: for tests. Answers one row, `moved`: how many deliveries waited.
 */
export function makeRetriesDueSql(names: OutboxNames): string {
  return `with reachable as (
  update ${names.destination} set resume_at = clock_timestamp() where resume_at > clock_timestamp()
), endpoints as (
  update ${names.receiver} set resume_at = clock_timestamp() where resume_at > clock_timestamp()
), due as (
  update ${names.delivery} set available_at = clock_timestamp()
  where status = ${PENDING} and available_at > clock_timestamp()
  returning id
)
select count(*)::int as moved from due`;
}
