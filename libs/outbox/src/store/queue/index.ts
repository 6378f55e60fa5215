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
export { PostgresDeliveryStore } from './postgres-delivery-store.js';
