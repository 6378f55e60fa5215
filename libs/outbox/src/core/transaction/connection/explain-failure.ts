import type { DataSource } from 'typeorm';
import { schemaErrorFor } from '../../support/unready-tables.js';

/** Replaces the error of the library's statements with that of `schemaErrorFor()`, if there is one. */
export function withExplanation<T>(dataSource: DataSource | undefined, statements: Promise<T>): Promise<T> {
  return statements.catch((error: unknown) => Promise.reject(schemaErrorFor(dataSource, error) ?? error));
}
