import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { poolOf } from './pg-client.js';

/** The packages that replace node-postgres with a database in memory, by the class of their pool. */
const IN_MEMORY: Readonly<Record<string, string>> = { PGlitePool: 'typeorm-pglite', MemPg: 'pg-mem' };

/**
 * True if the pool only imitates that of node-postgres. The library creates its own connections from the pool's options,
 * which every wrapper and fork of node-postgres has.
 */
export function hasOtherDriver(dataSource: DataSource): boolean {
  const pool = poolOf(dataSource);
  return pool !== undefined && pool.options === undefined;
}

export function otherDriverError(dataSource: DataSource, cause?: unknown): ConfigurationError {
  const poolClass = String(poolOf(dataSource)?.constructor?.name);
  const driver = IN_MEMORY[poolClass] ?? `a driver with the pool ${poolClass}`;
  return new ConfigurationError(
    `the DataSource uses ${driver}, which the outbox and the inbox do not support: they need several connections of the pg driver. Run these tests on a PostgreSQL server, or import OutboxTestingModule from nestjs-transactional-outbox/testing in place of OutboxModule and InboxModule, and leave out their migrations.`,
    cause,
  );
}
