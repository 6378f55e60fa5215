import type { SqlClient } from '../database/sql-client.js';
import type { OutboxNames } from '../database/table-names.js';
import { READ_ACCESS_SQL } from './scheduled.sql.js';

/** Whether the role may use the tables of scheduled events and dedupe keys, and whether any role has used them. */
export async function readAccess(
  client: SqlClient,
  names: OutboxNames,
): Promise<{ isGranted: boolean; isUsed: boolean }> {
  const { rows } = await client.query(READ_ACCESS_SQL, [names.scheduled, names.dedupe]);
  return { isGranted: rows[0]?.is_granted === 'true', isUsed: rows[0]?.is_used === 'true' };
}
