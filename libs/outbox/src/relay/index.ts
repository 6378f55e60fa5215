export { WalEventRelay } from './wal-event-relay.js';
