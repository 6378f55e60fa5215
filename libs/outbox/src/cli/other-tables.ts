import type { DataSource } from 'typeorm';
import { quoteIdentifier } from '../core/database/table-names.js';
import { latestVersion, type SchemaComponent } from '../core/schema/component.js';
import { readVersion } from '../core/schema/migrate.js';
import { namesInWords } from '../operations/doctor/in-words.js';

/** An outbox or inbox that the database has in place of the one that a command looked for. */
export interface OtherTables {
  /** True for other names in the same schema, and false for another schema. */
  readonly isRenamed: boolean;
  readonly found: string;
  readonly advice: string;
}

/** The version tables that this role can read, in the schema $1 or, if that is null, in all schemas. Locks nothing. */
const VERSION_TABLES_SQL = `select n.nspname::text as schema, format('%I.%I', n.nspname, c.relname) as name
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.relname = 'outbox_schema_version' and n.nspname = coalesce($1, n.nspname)
  and exists (select from pg_attribute where attrelid = c.oid and attname = 'component')
  and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and not row_security_active(c.oid)
order by 1`;

/** Undefined if the expected tables exist, or if no version table records others. */
export async function findOtherTables(
  dataSource: DataSource,
  expected: SchemaComponent,
  chosenSchema: string | undefined,
): Promise<OtherTables | undefined> {
  // If only some tables are renamed, the rest look like an early version of the expected tables.
  const { version } = await readVersion(dataSource, expected);
  if (version >= latestVersion(expected)) return undefined;
  const schemas: string[] = [];
  const tables: { schema: string; name: string }[] = await dataSource.query(VERSION_TABLES_SQL, [chosenSchema ?? null]);
  for (const table of tables) {
    const rows = await readComponents(dataSource, table.name, expected.name);
    const schema = quoteIdentifier(table.schema);
    if (schema === expected.schema && rows.some(({ component }) => component === expected.key)) return undefined;
    if (rows.length > 0) schemas.push(schema);
  }
  if (schemas.includes(expected.schema)) {
    return {
      isRenamed: true,
      found: `schema ${expected.schema} has an ${expected.name} with other table names`,
      advice: `Pass --config with a file that has its options as "${expected.name}"; see docs/operations/cli.md.`,
    };
  }
  if (version > 0 || schemas.length === 0) return undefined;
  return {
    isRenamed: false,
    found: `the ${expected.name} tables in schema ${expected.schema} are missing, but there is an ${expected.name} in ${namesInWords(schemas)}`,
    advice:
      "If it is this application's, select it with --schema. Otherwise run `outbox migrate`, or the migrations of the DataSource.",
  };
}

/** Empty if the table cannot be read within a second. It may be another application's, which must not stop a command. */
function readComponents(dataSource: DataSource, table: string, name: string): Promise<{ component: string }[]> {
  return dataSource
    .transaction(async (manager) => {
      await manager.query("set local lock_timeout = '1s'");
      return manager.query(`select component from ${table} where split_part(component, ' ', 1) = $1`, [name]);
    })
    .catch(() => []);
}
