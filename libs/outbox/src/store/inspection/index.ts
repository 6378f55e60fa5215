export { DatabaseInspection, type IndexState, type Replication } from './database-inspection.js';
export {
  type PublicationState,
  type ReplicatedTable,
  ReplicationInspection,
  type ReplicationRole,
  type ReplicationSettings,
  type SlotState,
} from './replication-inspection.js';
