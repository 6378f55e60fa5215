export type {
  Claim,
  ClaimAnswer,
  ClaimedDelivery,
  ClaimRequest,
  DeadLettered,
  DeliveryStore,
  Finalization,
  ReapedDelivery,
  Rescheduled,
} from './delivery-store.js';
export type { ClaimOutcomes, DispatchStore, EarlyRetries, Finalized, Resume, WindowRequest } from './dispatch-store.js';
export { LANES, SHARED_LANE } from './lanes.js';
export { PostgresDeliveryStore } from './postgres-delivery-store.js';
