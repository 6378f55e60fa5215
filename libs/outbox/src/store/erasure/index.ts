export { BetweenErasuresClient } from './erasure-lock.js';
export { type CheckedErasure, checkErasure, ERASED, type ErasureRequest } from './erasure-request.js';
export type { ErasedEvents, EventErasure, EventOrigin } from './event-erasure.js';
export { PostgresEventErasure } from './postgres-event-erasure.js';
export { withCaused } from './with-caused.js';
