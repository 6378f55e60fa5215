import type { SqlClient } from '../database/sql.js';
import type { OutboxNames } from '../database/table-names.js';
import { READ_ACCESS_SQL, scheduledDestinationsSql } from './scheduled.sql.js';

/** Whether the role may use the tables of scheduled events and dedupe keys, and whether any role has used them. */
export async function readAccess(
  client: SqlClient,
  names: OutboxNames,
): Promise<{ isGranted: boolean; isUsed: boolean }> {
  const { rows } = await client.query(READ_ACCESS_SQL, [names.scheduled, names.dedupe]);
  return { isGranted: rows[0]?.is_granted === 'true', isUsed: rows[0]?.is_used === 'true' };
}

/** Destinations for which events are scheduled. None for a role that may not use scheduled events. */
export async function scheduledDestinations(client: SqlClient, names: OutboxNames): Promise<readonly string[]> {
  const { isGranted, isUsed } = await readAccess(client, names);
  if (!isGranted || !isUsed) return [];
  const { rows } = await client.query(scheduledDestinationsSql(names), []);
  return rows.map(({ destination }) => String(destination));
}
