import type { OutboxNames } from '../database/table-names.js';

/** Adds $2 deliveries to the flow of destination $1, and says that it moves. Locks its row. */
export function noteProgressSql(names: OutboxNames): string {
  return `update ${names.destination} set delivered = delivered + $2, progressed_at = clock_timestamp() where destination = $1`;
}
