export { type InboxNames, OUTBOX_NAMES, type OutboxNames, outboxNames } from '../table-names.js';
export { ApplicationPool, applicationPoolSize } from './application-pool.js';
export { DataSourceClient } from './data-source-client.js';
export { detectPooler, type PostgresConnection } from './detect-pooler.js';
export { DispatcherPool } from './dispatcher-pool.js';
export type { SqlClient, SqlRow, SqlSteps } from './sql-client.js';
export { isCanceled, isLockTimeout } from './sql-state.js';
export { ownTables } from './table-ownership.js';
export { type Turn, Turns } from './turns.js';
