import type { DataSource } from 'typeorm';
import type { SchemaVersionError } from './errors.js';

/** Tables that have not passed the startup check. An `onModuleInit` hook can use them before the check fails. */
export interface UnreadyTables {
  readonly name: 'outbox' | 'inbox';
  /** False until the check has read their version. */
  readonly isOutdated: boolean;
  toError(cause: unknown): SchemaVersionError;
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
 * @param name the tables that the statement uses. Without it, only tables that are known to be outdated count.
 */
export function schemaErrorFor(
  dataSource: DataSource | undefined,
  error: unknown,
  name?: UnreadyTables['name'],
): SchemaVersionError | undefined {
  if (dataSource === undefined || !UNDEFINED_OBJECT.includes(Object(error).code)) return undefined;
  const unready = reported.get(dataSource.options) ?? [];
  return unready.find((tables) => (name === undefined ? tables.isOutdated : tables.name === name))?.toError(error);
}
