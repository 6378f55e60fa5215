import type { DataSource } from 'typeorm';
import type { OutboxError } from '../../support/errors.js';
import { schemaErrorFor } from '../../support/unready-tables.js';
import { driverErrorFor } from './other-drivers.js';

/**
 * The error that names the driver or the tables, if they are why a statement of the library has failed.
 *
 * @param sql see `schemaErrorFor()`.
 */
export function explainFailure(
  dataSource: DataSource | undefined,
  error: unknown,
  sql?: string,
): OutboxError | undefined {
  return driverErrorFor(dataSource, error) ?? schemaErrorFor(dataSource, error, sql);
}

/** Replaces the error of the library's statements with that of `explainFailure()`, if there is one. */
export function withExplanation<T>(dataSource: DataSource | undefined, statements: Promise<T>): Promise<T> {
  return statements.catch((error: unknown) => Promise.reject(explainFailure(dataSource, error) ?? error));
}
