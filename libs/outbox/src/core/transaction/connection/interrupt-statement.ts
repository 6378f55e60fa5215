import type { EntityManager } from 'typeorm';
import { ConnectionError } from '../../support/errors/runtime-errors.js';
import { BackendProbe } from './backend-probe.js';
import { ConnectionState } from './connection-state.js';
import { databaseTimeoutMs } from './database-timeout.js';
import { clientOf, dataSourceOf, poolOf } from './pg-client.js';

/**
 * Closes the connection of a transaction that must be rolled back now, if a statement or an open stream would make the
 * rollback wait. A backend notices that only when its statement ends, so it is also terminated.
 */
export function interruptStatement(manager: EntityManager): void {
  const client = manager.queryRunner?.isReleased === false ? clientOf(manager.queryRunner) : undefined;
  const dataSource = dataSourceOf(manager);
  const pool = dataSource && poolOf(dataSource);
  if (client?.readyForQuery !== false || dataSource === undefined || pool === undefined) return;
  ConnectionState.of(client).hasTimedOut = true;
  client.connection?.stream?.destroy(
    new ConnectionError('the listener exceeded its time limit, so its transaction was rolled back.'),
  );
  const terminate = async (): Promise<void> =>
    new BackendProbe(pool, client, databaseTimeoutMs(dataSource)).terminate();
  terminate().catch(() => undefined); // no client could be constructed, so the backend ends with its statement
}
