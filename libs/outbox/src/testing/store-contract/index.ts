/**
 * @deprecated The outbox always uses its PostgreSQL stores, so no other store can be plugged in. There is no replacement.
 * @module
 */

export type { ChangedDeliveries, ManualChange } from '../../store/audit/manual-change.js';
export type {
  DeadLetter,
  DeadLetterFilter,
  DeadLetterStore,
  RedriveRequest,
} from '../../store/dead-letters/dead-letter-store.js';
export type { BreakerStore, TripRequest } from '../../store/destinations/breaker-store.js';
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
} from '../../store/queue/delivery-store.js';
export type { ContractCase } from '../transport-contract/index.js';
export { storeContract } from './store-contract.js';
export type { DeliveryState, Emitted, LaneState, QueueState, StoreUnderTest } from './store-under-test.js';
