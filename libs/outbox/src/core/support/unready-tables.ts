import type { DataSource } from 'typeorm';
import type { SchemaVersionError } from './errors.js';

/** Tables that have not passed the startup check. An `onModuleInit` hook can use them before the check fails. */
export interface UnreadyTables {
  /** Qualified, because applications with different schemas can share a DataSource. */
  readonly names: readonly string[];
  /** Undefined if the application does not check them. */
  toError(cause: unknown): SchemaVersionError | undefined;
}

/** An undefined table, column, function or schema. */
const UNDEFINED_OBJECT: readonly unknown[] = ['42P01', '42703', '42883', '3F000'];

/** By the options of a DataSource, which a proxy of it shares. Only the application that has reported last counts. */
const reported = new WeakMap<object, readonly UnreadyTables[]>();

export function reportUnreadyTables({ options }: DataSource, tables: readonly UnreadyTables[]): void {
  reported.set(options, tables);
}

/**
 * The error of the startup check, if that explains why a statement of the library has failed.
 *
 * @param sql the statement, or the qualified name of a table that it uses. The default is the statement in TypeORM's error.
 */
export function schemaErrorFor(
  dataSource: DataSource | undefined,
  error: unknown,
  sql?: string,
): SchemaVersionError | undefined {
  const { code, where, query } = Object(error);
  // An error has `where` if it comes from a function, such as a trigger of the application.
  if (dataSource === undefined || !UNDEFINED_OBJECT.includes(code) || where !== undefined) return undefined;
  const isUsed = (table: string): boolean => String(sql ?? query).includes(table);
  const unready = reported.get(dataSource.options) ?? [];
  return unready.find(({ names }) => names.some(isUsed))?.toError(error);
}
