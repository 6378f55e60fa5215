import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { poolOf } from './pg-client.js';

/** The packages that replace node-postgres with a database in memory, by the class of their pool. */
const IN_MEMORY: Readonly<Record<string, string>> = { PGlitePool: 'typeorm-pglite', MemPg: 'pg-mem' };

/**
 * The error that names the driver, if that explains why a statement of the library has failed. Nothing is refused in
 * advance, because a pool without `options` may delegate to one of node-postgres. Its server's errors stay as they are.
 */
export function driverErrorFor(dataSource: DataSource | undefined, error: unknown): ConfigurationError | undefined {
  const pool = dataSource && poolOf(dataSource);
  if (pool === undefined || pool.options !== undefined || error instanceof ConfigurationError) return undefined;
  const isTypeError = (Object(error).driverError ?? error)?.name === 'TypeError';
  return isTypeError || pool.constructor?.name in IN_MEMORY ? otherDriverError(pool, error) : undefined;
}

/** @param pool lacks the `options` from which the library creates its own connections. */
export function otherDriverError(pool: object, cause?: unknown): ConfigurationError {
  const poolClass = String(pool.constructor?.name);
  const driver = IN_MEMORY[poolClass];
  return new ConfigurationError(
    driver === undefined
      ? `the pool of the DataSource, ${poolClass}, lacks members of pg.Pool that this operation needs, such as "options". Make it a subclass of pg.Pool, or use the pg driver.`
      : `the DataSource uses ${driver}, which the outbox and the inbox do not support: they need several connections of the pg driver. Run these tests on a PostgreSQL server, or import OutboxTestingModule from nestjs-transactional-outbox/testing in place of OutboxModule and InboxModule, and leave out their migrations.`,
    cause,
  );
}

/** False for other databases, and for pg-mem, which only imitates the SQL. */
export function runsOnPostgres(dataSource: DataSource): boolean {
  return dataSource.options.type === 'postgres' && poolOf(dataSource)?.constructor?.name !== 'MemPg';
}
