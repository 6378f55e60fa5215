import type { SqlClient } from '../core/database/sql.js';
import { EVENT_ID } from '../core/manual-changes/filters.js';
import { FIND_ENDPOINT_TABLES_SQL, findTenantsSql } from './webhook-tables.sql.js';

/** The tables of endpoints that this role may read, quoted and qualified. */
export async function findEndpointTables(client: SqlClient): Promise<string[]> {
  return (await client.query(FIND_ENDPOINT_TABLES_SQL, [])).rows.map(({ name }) => String(name));
}

/** The tenants of those labels that are the id of an endpoint of WebhooksModule. */
export async function findTenants(client: SqlClient, labels: readonly string[]): Promise<Map<string, string>> {
  const ids = [...new Set(labels)].filter((label) => label.match(EVENT_ID)?.[0] === label);
  const tenants = new Map<string, string>();
  if (ids.length === 0) return tenants;
  for (const name of await findEndpointTables(client)) {
    const { rows } = await client.query(findTenantsSql(name), [ids]);
    for (const { id, tenant } of rows) tenants.set(String(id), String(tenant));
  }
  return tenants;
}
