export { PostgresRetentionStore } from './postgres-retention-store.js';
export type { PrunedBatch, PrunedRows, PruneRequest, RetentionStore } from './retention-store.js';
