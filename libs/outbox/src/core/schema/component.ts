import { literal } from '../database/sql.js';
import { suggestedCommand } from '../support/log-text.js';
import { relationsCreatedBy, revokeSql } from './api-roles.sql.js';

/**
 * One numbered change of the tables. Statements run in order, in one transaction that locks every existing table they
 * name, so they must not read or rewrite its rows. The exception is `create index` on an existing table, which may be
 * built after the commit (step-plan.ts); `down` must allow for its absence.
 */
export interface SchemaStep {
  readonly version: number;
  /** Libraries built for this schema version or later still work after the step, as a rolling deployment requires. */
  readonly compatibleFrom: number;
  /** A short description in kebab case. */
  readonly name: string;
  readonly up: readonly string[];
  readonly down: readonly string[];
}

/** The tables of the producing or of the consuming side; each has its own version. */
export interface SchemaComponent extends SchemaPlace {
  readonly name: 'outbox' | 'inbox';
  /** The key in the version table. It includes custom table names, so that two sets of tables can share a schema. */
  readonly key: string;
  readonly dialect: SchemaDialect;
  readonly steps: readonly SchemaStep[];
  /** For each step, a column that it creates. They tell the version if another tool has emptied the version table. */
  readonly markers?: readonly Marker[];
  /** The steps whose reversal would lose events that still wait. */
  readonly waiting: readonly WaitingEvents[];
  /** The table of an inbox's applied sequences. */
  readonly positions?: string;
}

interface Marker {
  readonly table: string;
  readonly column: string;
  /** The step does not create the column, but stops its sampling. */
  readonly isUnsampled?: boolean;
}

export interface WaitingEvents {
  readonly versions: readonly number[];
  /** What follows `from` in a query for them. It must be valid at each of these versions. */
  readonly rows: string;
  /** What they are, and how to get rid of them. */
  readonly advice: string;
}

export function hasDefaultNames({ name, key, schema }: SchemaComponent): boolean {
  return key === name && (schema === '"public"' || schema === '"main"');
}

/** The command that migrates these tables. Only a configuration file can select other table names. */
export function migrateCommand({ name, key, schema, dialect }: SchemaComponent): string {
  const command = suggestedCommand(
    ['migrate', ...(name === 'inbox' ? ['--inbox'] : [])],
    dialect.name === 'sqlite' ? undefined : schema,
  );
  return key === name ? command : `${command} --config <file with the table names>`;
}

export function latestVersion(component: SchemaComponent): number {
  return component.steps.at(-1)?.version ?? 0;
}

/** Statements of one step with its bookkeeping, safe when several processes start at once. */
export function stepUp(component: SchemaComponent, step: SchemaStep, statements = step.up): readonly string[] {
  const { dialect, key, versionTable } = component;
  return [
    ...dialect.createVersionTable(component),
    ...statements,
    ...dialect.closeNew([...relationsCreatedBy(statements), ...(step.version === 1 ? [versionTable] : [])]),
    `insert into ${versionTable} (component, version, compatible_from) values (${literal(key)}, ${step.version}, ${step.compatibleFrom})
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = ${dialect.now}`,
  ];
}

/** Reverts one step. The last component drops the version table. The schema stays, because it may have other tables. */
export function stepDown(component: SchemaComponent, step: SchemaStep): readonly string[] {
  const { dialect, versionTable } = component;
  const earlier = component.steps.find(({ version }) => version === step.version - 1);
  const key = literal(component.key);
  return [
    ...step.down,
    earlier === undefined
      ? `delete from ${versionTable} where component = ${key}`
      : `update ${versionTable} set version = ${earlier.version}, compatible_from = ${earlier.compatibleFrom}, migrated_at = ${dialect.now} where component = ${key}`,
    ...dialect.dropEmptyVersionTable(component),
  ];
}

/**
 * Identifies one set of tables within its schema. With the default table names, the key is just `name`.
 *
 * @param tables quoted and qualified with `schema`.
 * @param defaults the quoted default names, in the same order.
 */
export function componentKey(
  name: string,
  schema: string,
  tables: readonly string[],
  defaults: readonly string[],
): string {
  const unqualified = tables.map((table) => (table.startsWith(`${schema}.`) ? table.slice(schema.length + 1) : table));
  const isDefault = unqualified.every((table, index) => table === defaults[index]);
  return isDefault ? name : `${name} ${unqualified.join(' ')}`;
}

/** A TypeORM DataSource, EntityManager or QueryRunner. */
export interface Queryable {
  query(text: string, parameters?: unknown[]): Promise<unknown>;
}

const NO_TABLES: SchemaVersion = { version: 0, compatibleFrom: 0 };

export interface SchemaVersion {
  /** Zero when the tables are not there. */
  readonly version: number;
  /** Libraries built for this schema version or later work with these tables. */
  readonly compatibleFrom: number;
}

export async function versionIn(queryable: Queryable, component: SchemaComponent): Promise<SchemaVersion> {
  const { dialect, key, versionTable } = component;
  const present = (await queryable.query(dialect.versionTablePresence(component))) as unknown[];
  if (present.length === 0) return NO_TABLES;
  // As text, because the application may have replaced the parser for integers.
  const [row] = (await queryable.query(
    `select cast(version as text) as version, cast(compatible_from as text) as "compatibleFrom" from ${versionTable} where component = ${literal(key)}`,
  )) as Record<keyof SchemaVersion, string>[];
  return row === undefined
    ? versionByMarkers(queryable, component)
    : { version: Number(row.version), compatibleFrom: Number(row.compatibleFrom) };
}

/** Infers the version from existing columns if the version table's row is missing (new, truncated or hidden). */
async function versionByMarkers(
  queryable: Queryable,
  { markers = [], steps }: SchemaComponent,
): Promise<SchemaVersion> {
  let found = NO_TABLES;
  for (const [index, { table, column, isUnsampled = false }] of markers.entries()) {
    const rows = (await queryable.query(
      'select 1 as present from pg_catalog.pg_attribute where attrelid = to_regclass($1) and attname = $2 and (not $3 or attstattarget = 0)',
      [table, column, isUnsampled],
    )) as unknown[];
    const step = steps[index];
    if (rows.length === 0 || step === undefined) break;
    found = { version: step.version, compatibleFrom: step.compatibleFrom };
  }
  return found;
}

/** Where the tables are, quoted. */
export interface SchemaPlace {
  readonly schema: string;
  /** Qualified; records the versions of both components. */
  readonly versionTable: string;
}

export interface SchemaDialect {
  readonly name: 'postgres' | 'sqlite';
  /** Statements that serialize concurrent migrations. They run before each step. */
  readonly lock: (place: SchemaPlace) => readonly string[];
  readonly createVersionTable: (place: SchemaPlace) => readonly string[];
  /** Takes from new relations what the server's default privileges have granted to the roles of a data API. */
  readonly closeNew: (relations: readonly string[]) => readonly string[];
  readonly dropEmptyVersionTable: (place: SchemaPlace) => readonly string[];
  /** A query without parameters that returns a row if the version table exists. */
  readonly versionTablePresence: (place: SchemaPlace) => string;
  readonly now: string;
}

export const postgresDialect: SchemaDialect = {
  name: 'postgres',
  /** Held to the end of the transaction. */
  lock: ({ versionTable }) => [`select pg_advisory_xact_lock(hashtextextended(${literal(versionTable)}, 0))`],
  createVersionTable: ({ schema, versionTable }) => [
    // `create schema if not exists` needs the CREATE privilege even if the schema exists, and many roles lack it.
    `do ${literal(`begin
  if to_regnamespace(${literal(schema)}) is null then
    create schema ${schema};
  end if;
end`)}`,
    `create table if not exists ${versionTable} (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
)`,
  ],
  closeNew: (relations) => (relations.length === 0 ? [] : [revokeSql(relations)]),
  dropEmptyVersionTable: ({ versionTable }) => [
    // Use a string literal instead of dollar quoting, because a name could contain the dollar tag.
    `do ${literal(`begin
  if not exists (select from ${versionTable}) then
    drop table ${versionTable};
  end if;
end`)}`,
  ],
  /** Reads `pg_class`, because `to_regclass` alone can return a cached result from before another process's migration. */
  versionTablePresence: ({ versionTable }) =>
    `select 1 as present from pg_catalog.pg_class where oid = to_regclass(${literal(versionTable)})`,
  now: 'clock_timestamp()',
};

/** SQLite lets one transaction write at a time, so that there is nothing to lock; it has no schemas to create. */
export const sqliteDialect: SchemaDialect = {
  name: 'sqlite',
  lock: () => [],
  createVersionTable: ({ versionTable }) => [
    `create table if not exists ${versionTable} (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at text not null default current_timestamp
)`,
  ],
  closeNew: () => [],
  dropEmptyVersionTable: () => [],
  versionTablePresence: ({ versionTable }) =>
    `select 1 as present from sqlite_master where type = 'table' and name = ${literal(versionTable.slice(1, -1))}`,
  now: 'current_timestamp',
};
