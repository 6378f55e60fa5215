export { SCHEDULED_WAKE_UP } from '../event-log/event-store.js';
export { releaseDedupeKeys } from '../event-log/release-dedupe-keys.js';
export {
  type BusyAggregate,
  CONCURRENT_WAITS,
  PostgresScheduledStore,
  type Presence,
  type Promotion,
} from './postgres-scheduled-store.js';
export { readAccess } from './read-access.js';
export { scheduledDestinations } from './scheduled-destinations.js';
