import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { poolOf } from './pg-client.js';

/** The packages that replace node-postgres with a database in memory, by the class of their pool. */
const IN_MEMORY: Readonly<Record<string, string>> = { PGlitePool: 'typeorm-pglite', MemPg: 'pg-mem' };

/** Other pools without `options` pass, because they may delegate to one of node-postgres. @throws ConfigurationError */
export function refuseInMemoryDriver(dataSource: DataSource): void {
  const pool = poolOf(dataSource);
  if (pool === undefined || pool.options !== undefined) return;
  if (pool.constructor?.name in IN_MEMORY) throw otherDriverError(pool);
}

/** @param pool lacks the `options` from which the library creates its own connections. */
export function otherDriverError(pool: object): ConfigurationError {
  const poolClass = String(pool.constructor?.name);
  const driver = IN_MEMORY[poolClass];
  return new ConfigurationError(
    driver === undefined
      ? `the pool of the DataSource, ${poolClass}, lacks members of pg.Pool that this operation needs, such as "options". Make it a subclass of pg.Pool, or use the pg driver.`
      : `the DataSource uses ${driver}, which the outbox and the inbox do not support: they need several connections of the pg driver. Run these tests on a PostgreSQL server, or import OutboxTestingModule from nestjs-transactional-outbox/testing in place of OutboxModule and InboxModule, and leave out their migrations.`,
  );
}
