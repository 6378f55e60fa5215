export type { BlockedKey, BlockedKeyFilter, BlockedKeyStore } from './blocked-key-store.js';
export type {
  AttemptRecord,
  DeadLetter,
  DeadLetterDetails,
  DeadLetterFilter,
  DeadLetterReader,
  DeadLetterStore,
  RedriveRequest,
} from './dead-letter-store.js';
export { PostgresBlockedKeyStore } from './postgres-blocked-key-store.js';
export { PostgresDeadLetterStore } from './postgres-dead-letter-store.js';
