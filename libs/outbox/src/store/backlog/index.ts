export type { Backlog, BacklogStore, DestinationBacklog } from './backlog-store.js';
export { PostgresBacklogStore } from './postgres-backlog-store.js';
export { FAILING_AFTER, MOST_ENDPOINTS_COUNTED, type VitalSigns, type VitalSignsStore } from './vital-signs-store.js';
