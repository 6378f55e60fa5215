import type { ResolvedOptions } from '../../config/resolved-options.js';
import type { SqlClient } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { ConfigurationError } from '../../support/errors.js';
import { FIND_ROLE_WITHOUT_ARCHIVE_SQL } from './finalize.sql.js';

/**
 * A dispatcher that cannot record a delivery sends nothing. A role that may not delete deliveries either is meant only to emit.
 *
 * @throws ConfigurationError if this process dispatches, and its role lacks only the archive.
 */
export async function requireArchive(client: SqlClient, names: OutboxNames, options: ResolvedOptions): Promise<void> {
  if (!options.dispatcher.enabled || options.completion === 'keep' || options.destinations.size === 0) return;
  // The other startup checks report a database or a schema that cannot be read.
  const found = await client
    .query(FIND_ROLE_WITHOUT_ARCHIVE_SQL, [names.delivery, names.archive])
    .catch(() => undefined);
  const role = found?.rows[0]?.role;
  if (role === undefined) return;
  throw new ConfigurationError(
    `role ${role} may not write to the archive, so the dispatcher cannot deliver events. As the owner of the tables, run \`grant insert on ${names.archive} to ${role}\`.`,
  );
}
