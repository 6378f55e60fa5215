import type { SchemaComponent } from './schema-component.js';
import { literal } from './schema-dialect.js';

/** A TypeORM DataSource, EntityManager or QueryRunner. */
export interface Queryable {
  query(text: string, parameters?: unknown[]): Promise<unknown>;
}

const NO_TABLES: SchemaVersion = { version: 0, compatibleFrom: 0 };

export interface SchemaVersion {
  /** Zero when the tables are not there. */
  readonly version: number;
  /** The oldest version that a library may know and still work with these tables. */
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

/** The version table has no row for the component: it is new, or the row was truncated or is hidden. */
async function versionByMarkers(
  queryable: Queryable,
  { markers = [], steps }: SchemaComponent,
): Promise<SchemaVersion> {
  let found = NO_TABLES;
  for (const [index, { table, column }] of markers.entries()) {
    const rows = (await queryable.query(
      'select 1 as present from pg_catalog.pg_attribute where attrelid = to_regclass($1) and attname = $2',
      [table, column],
    )) as unknown[];
    const step = steps[index];
    if (rows.length === 0 || step === undefined) break;
    found = { version: step.version, compatibleFrom: step.compatibleFrom };
  }
  return found;
}
