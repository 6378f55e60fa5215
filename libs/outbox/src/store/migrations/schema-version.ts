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
  return row === undefined ? NO_TABLES : { version: Number(row.version), compatibleFrom: Number(row.compatibleFrom) };
}
