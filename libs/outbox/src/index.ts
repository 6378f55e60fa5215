export { defineOutboxConfig, type OutboxConfig, type OutboxConfigSource } from './cli/index.js';
export type {
  Completion,
  DestinationOptions,
  DispatcherOptions,
  ListenerOptions,
  MigrateMode,
  OutboxFeatureOptions,
  OutboxModuleExtras,
  OutboxModuleOptions,
  OutboxRetentionOptions,
  OutboxTableOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
  WalOptions,
} from './config/index.js';
export { type DispatchSummary, OutboxDispatcher } from './dispatch/index.js';
export {
  type EmitOptions,
  EmitsEvent,
  type EmitsEventOptions,
  type EventFields,
  type MappedEvent,
  OutboxService,
} from './emit/index.js';
export {
  ConfigurationError,
  DatabaseUnreachableError,
  EventNotStoredError,
  ForeignDataSourceError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  InvalidEventError,
  LimitExceededError,
  NoActiveTransactionError,
  OutboxError,
  type OutboxErrorDetails,
  type RefusalStatus,
  RelayNotChangedError,
  SchemaVersionError,
  TransactionEndedError,
  TransactionNotCommittedError,
  UnroutedEventError,
  UnserializablePayloadError,
  UpkeepPostponedError,
} from './errors/index.js';
export {
  AggregateId,
  type EventClass,
  type EventEnvelope,
  type EventHeaders,
  type OnDead,
  OutboxEvent,
  type OutboxEventOptions,
  type ReceivedEvent,
} from './event/index.js';
export {
  CloudEventDeserializer,
  Inbox,
  InboxBacklogService,
  InboxConsumer,
  type InboxConsumerOptions,
  InboxEnvelope,
  InboxEvent,
  InboxGuard,
  type InboxHealth,
  InboxHealthService,
  type InboxMessage,
  type InboxModuleExtras,
  type InboxModuleOptions,
  type InboxPrunedRows,
  type InboxPruneOptions,
  type InboxResult,
  type InboxRetentionOptions,
  InboxRetentionService,
  InboxService,
  InboxTransaction,
  InProcessContext,
  OnOutboxEvent,
  ParkedMessageContext,
  ParkedMessageService,
  type RedriveResult,
  receivedEventOf,
} from './inbox/index.js';
export { InboxModule, type InboxOptionsFactory, InjectInbox } from './inbox.module.js';
export {
  BacklogService,
  BlockedKeyService,
  DeadLetterService,
  type DestinationHealth,
  DestinationService,
  type HealthStatus,
  type HealthThresholds,
  type KeptPartition,
  type LockOptions,
  type MaintainedPartitions,
  type MaintainOptions,
  OperationLogService,
  type OutboxHealth,
  OutboxHealthService,
  type PartitionOptions,
  PartitionService,
  type RedriveOptions,
  type RelayHealth,
  RelayService,
  type RelaySwitchOptions,
  type RelaySwitchReport,
  type ReplayOptions,
  ReplayService,
  type RetentionOptions,
  type RetentionPolicy,
  type RetentionReport,
  RetentionService,
} from './ops/index.js';
export { getOutboxToken, InjectOutbox, OutboxModule, type OutboxOptionsFactory } from './outbox.module.js';
export type { ManualChange, Operation } from './store/audit/index.js';
export type { DestinationBacklog } from './store/backlog/index.js';
export type {
  AttemptRecord,
  BlockedKey,
  BlockedKeyFilter,
  DeadLetter,
  DeadLetterDetails,
  DeadLetterFilter,
} from './store/dead-letters/index.js';
export type { DestinationState } from './store/destinations/index.js';
export type { ConsumerBacklog, ParkedMessage, ParkedMessageFilter, RawMessage } from './store/inbox/index.js';
export {
  type InboxMigrationOptions,
  type InboxSchemaOptions,
  inboxMigrations,
  inboxSchemaSql,
  type MigrationClass,
  type OutboxSchemaOptions,
  outboxMigrations,
  outboxSchemaSql,
  outboxWakeUpTriggerDownSql,
  outboxWakeUpTriggerSql,
} from './store/migrations/index.js';
export type { LogPartition, PartitionContents } from './store/partitions/index.js';
export type { DestinationTally, LostEvents, RelayState } from './store/relay/index.js';
export type { ReplayFilter, ReplayPreview } from './store/replay/index.js';
export type { PrunedRows } from './store/retention/index.js';
export { type CurrentManager, type IsolationLevel, outsideTransaction } from './transaction/index.js';
export type {
  Dead,
  Defer,
  Delivered,
  Held,
  OutgoingEvent,
  PublishOutcome,
  Retry,
  Transport,
  TransportCapabilities,
  TransportHost,
  Unreachable,
} from './transports/index.js';
