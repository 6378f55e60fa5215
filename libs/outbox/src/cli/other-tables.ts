import type { DataSource } from 'typeorm';
import { quoteIdentifier } from '../core/database/table-names.js';
import { latestVersion, type SchemaComponent } from '../core/schema/component.js';
import { readVersion } from '../core/schema/migrate.js';
import { applicationSchemaOf } from '../core/schema/named-schema.js';
import { namesInWords } from '../operations/doctor/in-words.js';
import type { ConnectionOptions } from './command-line.js';
import type { LoadedConfig } from './configuration/outbox-config.js';
import { LIMIT_LOCK_WAIT_SQL, readComponentsSql, VERSION_TABLES_SQL } from './other-tables.sql.js';
import { UsageError } from './terminal.js';

/** An outbox or inbox that the database has in place of, or beside, the one that a command looked for. */
export interface OtherTables {
  /** True for other names in the same schema, and false for another schema. */
  readonly isRenamed: boolean;
  readonly found: string;
  readonly advice: string;
}

/** @throws UsageError if the application has a schema of its own, so that the tables in `public` may be another's. */
export async function requireNamedSchema(
  dataSource: DataSource,
  given: ConnectionOptions,
  config: LoadedConfig | undefined,
): Promise<void> {
  const configured = [config?.outbox, config?.inbox].filter((options) => options !== undefined);
  const isConfigured = configured.length > 0 && configured.every(({ schema }) => schema !== undefined);
  if (given.schema !== undefined || isConfigured) return;
  const schema = await applicationSchemaOf(dataSource);
  if (!schema || schema === 'public') return;
  throw new UsageError(
    `the connection uses schema "${schema}", so the tables in "public" may be another application's. Pass --schema with the schema of the library's tables, or set "schema" in the options of the configuration file. Nothing was changed.`,
  );
}

/**
 * Undefined if the expected tables exist, or if no version table records others.
 *
 * @param includesBeside whether another schema's tables count even if the expected ones exist.
 */
export async function findOtherTables(
  dataSource: DataSource,
  expected: SchemaComponent,
  chosenSchema: string | undefined,
  includesBeside: boolean,
): Promise<OtherTables | undefined> {
  // If only some tables are renamed, the rest look like an early version of the expected tables.
  const { version } = await readVersion(dataSource, expected);
  let isInstalled = version >= latestVersion(expected);
  if (isInstalled && !includesBeside) return undefined;
  const schemas: string[] = [];
  const tables: { schema: string; name: string }[] = await dataSource.query(VERSION_TABLES_SQL, [chosenSchema ?? null]);
  for (const table of tables) {
    const rows = await readComponents(dataSource, table.name, expected.name);
    const schema = quoteIdentifier(table.schema);
    if (schema === expected.schema && rows.some(({ component }) => component === expected.key)) isInstalled = true;
    if (rows.length > 0) schemas.push(schema);
  }
  if (!isInstalled && schemas.includes(expected.schema)) {
    return {
      isRenamed: true,
      found: `schema ${expected.schema} has an ${expected.name} with other table names`,
      advice: `Pass --config with a file that has its options as "${expected.name}"; see docs/operations/cli.md.`,
    };
  }
  const others = schemas.filter((schema) => schema !== expected.schema);
  if (others.length === 0 || (version > 0 && !includesBeside)) return undefined;
  return {
    isRenamed: false,
    found: `the ${expected.name} tables in schema ${expected.schema} ${version > 0 ? 'exist' : 'are missing'}, but there is ${version > 0 ? 'also ' : ''}an ${expected.name} in ${namesInWords(others)}`,
    advice:
      "If it is this application's, select it with --schema. Otherwise run `outbox migrate`, or the migrations of the DataSource.",
  };
}

/** Empty if the table cannot be read within a second. It may be another application's, which must not stop a command. */
function readComponents(dataSource: DataSource, table: string, name: string): Promise<{ component: string }[]> {
  return dataSource
    .transaction(async (manager) => {
      await manager.query(LIMIT_LOCK_WAIT_SQL);
      return manager.query(readComponentsSql(table), [name]);
    })
    .catch(() => []);
}
