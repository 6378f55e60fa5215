import type { SqlClient } from '../db/sql-client.js';
import type { OutboxNames } from '../table-names.js';
import { listUnconfiguredSql, markUnconfiguredSql } from './unconfigured.sql.js';

/** Records which destinations a starting dispatcher lacks, for tools that cannot see its configuration or its listeners. */
export async function markUnconfigured(
  client: SqlClient,
  names: OutboxNames,
  configured: readonly string[],
): Promise<void> {
  await client.query(markUnconfiguredSql(names), [configured]);
}

/** The destinations that were served once, and that the dispatcher that started last does not have. */
export async function listUnconfigured(client: SqlClient, names: OutboxNames): Promise<readonly string[]> {
  const { rows } = await client.query(listUnconfiguredSql(names), []);
  return rows.map(({ destination }) => String(destination));
}
