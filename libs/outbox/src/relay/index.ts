export { RelayService, type RelaySwitchOptions, type RelaySwitchReport } from './relay.service.js';
export { type RelayHealth, relayHealthOf } from './relay-health.js';
export { WalEventRelay } from './wal-event-relay.js';
export { WAL_ONLY_DEPRECATION, warnOfWalOnly } from './wal-only-deprecation.js';
