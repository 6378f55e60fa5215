import type { SqlClient } from '../database/sql-client.js';
import type { OutboxNames } from '../database/table-names.js';
import { readAccess } from './read-access.js';
import { scheduledDestinationsSql } from './scheduled-destinations.sql.js';

/** Destinations for which events are scheduled. None for a role that may not use scheduled events. */
export async function scheduledDestinations(client: SqlClient, names: OutboxNames): Promise<readonly string[]> {
  const { isGranted, isUsed } = await readAccess(client, names);
  if (!isGranted || !isUsed) return [];
  const { rows } = await client.query(scheduledDestinationsSql(names), []);
  return rows.map(({ destination }) => String(destination));
}
