export type { Backlog, BacklogStore, DestinationBacklog } from './backlog-store.js';
export { PostgresBacklogStore } from './postgres-backlog-store.js';
export type { VitalSigns, VitalSignsStore } from './vital-signs-store.js';
