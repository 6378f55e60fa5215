export { type EventMessage, eventPrefixOf, readEventMessage } from './event-message.js';
export { type Lsn, lsnText } from './lsn.js';
export { PostgresReadingStore } from './postgres-reading-store.js';
export { PostgresRelayControl } from './postgres-relay-control.js';
export { readRelayMode } from './read-relay.js';
export type { QueueAnswer, ReadEvent, Reading, ReadingStore, ReadPart, ReadProgress } from './reading-store.js';
export { milestoneOf } from './relay-catch-up.js';
export type {
  DestinationTally,
  HoldBounds,
  LostEvents,
  RelayChange,
  RelayControl,
  RelayTallies,
} from './relay-control.js';
export type { RelayState } from './relay-state.js';
export { replicationObstacles } from './replication-obstacles.js';
export { RestoredEvents } from './restored-events.js';
export { WalOnlyWriter } from './wal-only-writer.js';
export { type WalChange, WalStream } from './wal-stream.js';
