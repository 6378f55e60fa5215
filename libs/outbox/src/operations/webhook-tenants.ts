import type { SqlClient } from '../core/database/sql.js';
import { EVENT_ID } from '../core/manual-changes/filters.js';

/** Like the table of attempts, that of endpoints is found by its name. Reads the catalog. No rows: the role can read none. */
const FIND_TABLES_SQL = `select format('%s.%I', relnamespace::regnamespace, relname) as name from pg_class
where relname = 'outbox_webhook_endpoint' and has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select')`;

/** The tables of endpoints that this role may read, quoted and qualified. */
export async function findEndpointTables(client: SqlClient): Promise<string[]> {
  return (await client.query(FIND_TABLES_SQL, [])).rows.map(({ name }) => String(name));
}

/** The tenants of those labels that are the id of an endpoint of WebhooksModule. */
export async function findTenants(client: SqlClient, labels: readonly string[]): Promise<Map<string, string>> {
  const ids = [...new Set(labels)].filter((label) => label.match(EVENT_ID)?.[0] === label);
  const tenants = new Map<string, string>();
  if (ids.length === 0) return tenants;
  for (const name of await findEndpointTables(client)) {
    const { rows } = await client.query(`select id::text, tenant from ${name} where id = any ($1::uuid[])`, [ids]);
    for (const { id, tenant } of rows) tenants.set(String(id), String(tenant));
  }
  return tenants;
}
