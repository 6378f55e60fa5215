import type { SqlClient } from '../../core/database/sql.js';
import { isInaccessible } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { scheduledDestinations } from '../../core/scheduled/scheduled-tables.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { queuedDestinationsSql } from '../doctor/inspection.sql.js';
import { listDestinationsSql, listUnconfiguredSql } from './destinations.sql.js';

interface Request {
  /** The method's name, for the error. */
  readonly action: string;
  readonly destination: string;
  /** The destinations that this application configures. */
  readonly configured: readonly string[];
}

/** @throws ConfigurationError unless the destination is configured, has been served, or has queued or scheduled events. */
export async function requireDestination(
  client: SqlClient,
  names: OutboxNames,
  { action, destination, configured }: Request,
): Promise<void> {
  const namesIn = async (statement: string): Promise<string[]> =>
    (await client.query(statement, [])).rows.map((row) => String(row.destination));
  const known = new Set([...configured, ...(await namesIn(listDestinationsSql(names)))]);
  if (known.has(destination)) return;
  for (const name of await namesIn(queuedDestinationsSql(names))) known.add(name);
  for (const name of await scheduledDestinations(client, names)) known.add(name);
  if (known.has(destination)) return;
  throw new ConfigurationError(
    `${action}() received ${JSON.stringify(destination)}, which is not a destination. Known destinations: ${[...known].join(', ') || 'none yet'}.`,
  );
}

/** The destinations that were removed or retired, and that no dispatcher has again. None if the role cannot tell. */
export function listUnconfigured(client: SqlClient, names: OutboxNames): Promise<readonly string[]> {
  return listIfAccessible(client, listUnconfiguredSql(names));
}

/** The `destination` of each row, for a warning that a role without the grant can do without. */
export async function listIfAccessible(client: SqlClient, statement: string): Promise<readonly string[]> {
  const { rows } = await client.query(statement, []).catch((error: unknown) => {
    if (isInaccessible(error)) return { rows: [] };
    throw error;
  });
  return rows.map(({ destination }) => String(destination));
}
