import type { DataSource } from 'typeorm';
import { SchemaVersionError } from '../support/errors.js';
import { hasDefaultNames, latestVersion, type SchemaComponent } from './component.js';
import { componentMigrations } from './typeorm-migrations.js';

export interface OutdatedTables {
  readonly dataSource: DataSource;
  readonly component: SchemaComponent;
  /** The module whose `migrate` option applies to them. */
  readonly moduleName: 'OutboxModule' | 'InboxModule';
  /** Zero if they are missing. Undefined if a statement has failed before the version was read. */
  readonly version: number | undefined;
}

const COMMAND = '`npx typeorm migration:run -d <your data source file>`';

/** The error for `first`. Its advice also covers the other tables of that DataSource, so that no second error follows it. */
export function outdatedTablesError(
  first: OutdatedTables,
  all: readonly OutdatedTables[],
  cause?: unknown,
): SchemaVersionError {
  const { component, dataSource } = first;
  const related = all.filter((one) => one.dataSource === dataSource);
  return new SchemaVersionError(
    `the ${component.name} tables in schema ${component.schema} ${stateOf(first)}. ${adviceFor(dataSource, related)}`,
    cause,
  );
}

/** The error for a statement that has failed before `migrate: 'auto'` ran. */
export function unmigratedTablesError(
  { component, moduleName }: Omit<OutdatedTables, 'version'>,
  cause: unknown,
): SchemaVersionError {
  return new SchemaVersionError(
    `the ${component.name} tables in schema ${component.schema} are missing or outdated, because ${moduleName} has not migrated them yet. Use them in onApplicationBootstrap or later. In a test, call init() after compile().`,
    cause,
  );
}

function stateOf({ component, version }: OutdatedTables): string {
  if (version === undefined) return 'are missing or outdated';
  return version === 0 ? 'are missing' : `have version ${version}, this library needs ${latestVersion(component)}`;
}

function adviceFor(dataSource: DataSource, tables: readonly OutdatedTables[]): string {
  const modules = [...new Set(tables.map(({ moduleName }) => moduleName))].sort().reverse().join(' and ');
  const afterReset = 'Tests that call synchronize(true) must then call `await clearOutbox(app)`.';
  const unlisted = tables.map(({ component }) => component).filter((component) => !isListed(dataSource, component));
  const add = `${spreadsOf(unlisted)} to the migrations of the DataSource and run ${COMMAND}`;
  if (dataSource.options.synchronize) {
    const otherwise = unlisted.length === 0 ? `run ${COMMAND}` : `add ${add}`;
    return `"synchronize" creates only the tables of entities. Set migrate: 'auto' in ${modules} where it is on. ${afterReset} For a database that migrations build, ${otherwise}.`;
  }
  // The migrations may be listed in a separate data source file, and the tests may synchronize over another connection.
  if (dataSource.migrations.length === 0 && tables.every(({ version = 0 }) => version === 0)) {
    return `If tests build this database with synchronize, set migrate: 'auto' in ${modules} during tests. Otherwise add ${add}.`;
  }
  if (unlisted.length > 0) return `Add ${add}, or set migrate: 'auto' for development.`;
  return `Their migrations are listed, but have not run. If this database is built with synchronize, set migrate: 'auto' in ${modules}. ${afterReset} Otherwise run ${COMMAND}.`;
}

function isListed({ migrations = [] }: DataSource, component: SchemaComponent): boolean {
  const listed = new Set(migrations.map(({ name }) => name));
  return componentMigrations(component).every((Migration) => listed.has(new Migration().name));
}

function spreadsOf(components: readonly SchemaComponent[]): string {
  if (components.length === 2 && components.every(hasDefaultNames)) return '...outboxAndInboxMigrations()';
  return components
    .map((component) => {
      const names = component.name === 'outbox' ? '{ schema, tables }' : '{ schema, table }';
      return `...${component.name}Migrations()${hasDefaultNames(component) ? '' : ` with the same ${names}`}`;
    })
    .join(' and ');
}
