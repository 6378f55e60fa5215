export { SCHEDULED_WAKE_UP } from '../event-log/event-store.js';
export { PostgresScheduledStore } from './postgres-scheduled-store.js';
