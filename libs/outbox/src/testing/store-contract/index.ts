/**
 * @deprecated The outbox always uses its PostgreSQL stores, so no other store can be plugged in. There is no replacement.
 * @module
 */

export type {
  Claim,
  ClaimAnswer,
  ClaimedDelivery,
  ClaimRequest,
  DeadLettered,
  Finalization,
  ReapedDelivery,
  Rescheduled,
} from '../../core/dispatch/store/delivery-store.js';
export type { BreakerStore, TripRequest } from '../../core/dispatch/store/receiver-store.js';
export type { ChangedDeliveries, ManualChange } from '../../core/manual-changes/manual-change.js';
export type {
  DeadLetter,
  DeadLetterFilter,
  DeadLetterStore,
  RedriveRequest,
} from '../../operations/dead-letters/dead-letter.service.js';
export type { ContractCase } from '../transport-contract/index.js';
export { storeContract } from './store-contract.js';
export type {
  DeliveryState,
  DeliveryStore,
  Emitted,
  LaneState,
  QueueState,
  StoreUnderTest,
} from './store-under-test.js';
