export { SCHEDULED_WAKE_UP } from '../event-log/event-store.js';
export { releaseDedupeKeys } from '../event-log/release-dedupe-keys.js';
export { PostgresScheduledStore } from './postgres-scheduled-store.js';
