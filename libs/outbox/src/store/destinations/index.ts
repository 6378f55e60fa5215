export type { BreakerStore, TripRequest } from './breaker-store.js';
export type { DestinationState, DestinationStore, ProgressStore } from './destination-store.js';
export { PostgresBreakerStore } from './postgres-breaker-store.js';
export { PostgresDestinationStore } from './postgres-destination-store.js';
