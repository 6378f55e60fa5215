export { FAILURES_IN_A_ROW } from '../db/failing-receiver.js';
export type { BreakerStore, TripRequest } from './breaker-store.js';
export type { DestinationState, DestinationStore, ProgressStore } from './destination-store.js';
export type { FailingEndpoint } from './failing-endpoint.js';
export { PostgresDestinationStore } from './postgres-destination-store.js';
export { PostgresReceiverStore } from './postgres-receiver-store.js';
export type {
  FailureNote,
  FailureStreak,
  Receiver,
  ReceiverState,
  ReceiverStore,
} from './receiver-store.js';
export { type DestinationMarks, listMarks, markUnconfigured } from './unconfigured.js';
