import type { SqlClient } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { listMarksSql, markUnconfiguredSql } from '../store/destinations.sql.js';

/** Destinations that exist in the database, but were missing from the configuration of a starting dispatcher. */
export interface DestinationMarks {
  /** Destinations that no running dispatcher has configured. */
  readonly unconfigured: readonly string[];
  /** Destinations that a dispatcher with another configuration serves. */
  readonly servedElsewhere: readonly string[];
  /** Those of `servedElsewhere` that have `externalEndpoints`. */
  readonly external: readonly string[];
}

/** Records which destinations a starting dispatcher lacks, for tools that cannot see its configuration or its listeners. */
export async function markUnconfigured(
  client: SqlClient,
  names: OutboxNames,
  configured: readonly string[],
): Promise<void> {
  await client.query(markUnconfiguredSql(names), [configured]);
}

export async function listMarks(client: SqlClient, names: OutboxNames): Promise<DestinationMarks> {
  const { rows } = await client.query(listMarksSql(names), []);
  return {
    unconfigured: rows.filter((row) => row.is_unconfigured).map((row) => String(row.destination)),
    servedElsewhere: rows.filter((row) => !row.is_unconfigured).map((row) => String(row.destination)),
    external: rows.filter((row) => row.is_external && !row.is_unconfigured).map((row) => String(row.destination)),
  };
}
