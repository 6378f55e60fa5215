export type { EventRelay, PendingEmit, RunningRelay } from './event-relay.js';
export {
  type CancelTarget,
  type EventStore,
  SCHEDULED_WAKE_UP,
  type Schedule,
  type StorableEvent,
  type StoreOptions,
} from './event-store.js';
export { PostgresEventStore } from './postgres-event-store.js';
