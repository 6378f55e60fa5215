export type { EventStore, StorableEvent } from './event-store.js';
export { PostgresEventStore } from './postgres-event-store.js';
