export { PostgresReplayStore } from './postgres-replay-store.js';
export type { ReplayedDelivery, ReplayFilter, ReplayPreview, ReplayStore } from './replay-store.js';
