export { aggregateDigest } from './aggregate-digest.js';
export type { AppliedPosition, PositionKey } from './applied-position.js';
export { type InboxDatabase, inboxDatabaseOf } from './choose-inbox-database.js';
export { isLimitedToEvent } from './event-error.js';
export type {
  FailedMessageKey,
  FailedMessageStore,
  MessageFailure,
  ParkedGroup,
  ParkedMessage,
  ParkedMessageFilter,
  RawMessage,
} from './failed-message-store.js';
export type { InboxAuditLog } from './inbox-audit-log.js';
export type { ConsumerBacklog, InboxBacklogStore } from './inbox-backlog-store.js';
export type { InboxStore, ProcessedEntry, ProcessedEvent } from './inbox-store.js';
export type { ErasedMessages, MessageErasure } from './message-erasure.js';
export { PostgresInboxStore } from './postgres-inbox-store.js';
export type { ProcessedEventRetention } from './processed-event-retention.js';
