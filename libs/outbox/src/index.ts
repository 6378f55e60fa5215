export { CloudEventDeserializer } from './brokers/rabbitmq/consumer/cloud-event-deserializer.js';
export type { ParkedGroup, ParkedMessageFilter } from './brokers/shared/parking/failed-message-store.js';
export type { ParkedMessage } from './brokers/shared/parking/parked-rows.js';
export { defineOutboxConfig, type OutboxConfig, type OutboxConfigSource } from './cli/configuration/outbox-config.js';
export type {
  Completion,
  DeliveryReport,
  DestinationOptions,
  DestinationSettings,
  DispatcherOptions,
  EndpointReport,
  FailureReport,
  ListenerBatchOptions,
  ListenerOptions,
  MigrateMode,
  OutboxFeatureOptions,
  OutboxHooks,
  OutboxModuleExtras,
  OutboxRetentionOptions,
  OutboxRootOptions,
  OutboxTableOptions,
  RateLimitOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
  WalOptions,
} from './core/config/module-options.js';
export type { FailureCause } from './core/database/failure-cause.js';
export type { DispatchSummary } from './core/dispatch/dispatch-summary.js';
export { OutboxDispatcher } from './core/dispatch/outbox-dispatcher.js';
export {
  type ComputedEmitsEventOptions,
  EmitsEvent,
  type EmitsEventOptions,
  type MappedEvent,
} from './core/emit/emits-event.decorator.js';
export { OutboxService } from './core/emit/outbox.service.js';
export type { EmitOptions, PerEventOptions } from './core/emit/prepare-event.js';
export type { CancelTarget } from './core/emit/store/event-store.js';
export type { AroundHandler } from './core/event/around-handler.js';
export {
  AggregateId,
  createEvent,
  type EventClass,
  type EventPayload,
  type OnDead,
  OutboxEvent,
  type OutboxEventOptions,
  type Upcast,
} from './core/event/definition.js';
export type { EventEnvelope, EventHeaders, ReceivedEvent } from './core/event/envelope.js';
export { runForEvent } from './core/event/event-context.js';
export type { EventFields } from './core/event/event-fields.js';
export { eventSchema, type SchemaInput, type StandardSchema } from './core/event/event-schema.js';
export type { HandlerAttempt, ListenerAttempt } from './core/event/handlers.js';
export { Sensitive } from './core/event/sensitive.js';
export { InboxService } from './core/inbox/inbox.service.js';
export type { InboxMessage, InboxResult } from './core/inbox/inbox-message.js';
export type {
  InboxHooks,
  InboxModuleExtras,
  InboxModuleOptions,
  InboxRetentionOptions,
} from './core/inbox/inbox-options.js';
export type {
  InboxSource,
  InboxSourceFactory,
  SignedSourceOptions,
  SourceEvent,
  SourceMessage,
  SourceOptions,
  TimestampedSourceOptions,
} from './core/inbox/inbox-source.js';
export { Inbox, InboxConsumer, type InboxConsumerOptions } from './core/inbox/nest/inbox.decorator.js';
export { InboxGuard } from './core/inbox/nest/inbox.guard.js';
export { receivedEventOf } from './core/inbox/nest/inbox.interceptor.js';
export type { BackgroundOptions, OnOutboxEventOptions } from './core/inbox/nest/listener-options.js';
export { OnOutboxEvent } from './core/inbox/nest/on-outbox-event.decorator.js';
export { InboxAttempt, InboxEnvelope, InboxEvent, InboxTransaction } from './core/inbox/nest/parameter.decorators.js';
export { InProcessContext } from './core/listeners/listener.js';
export type {
  ErasedEvents,
  ErasedMessages,
  ErasureRequest,
  InboxErasureResult,
} from './core/manual-changes/erasure.js';
export type { ManualChange } from './core/manual-changes/manual-change.js';
export {
  type InboxMigrationOptions,
  type InboxSchemaOptions,
  inboxMigrations,
  inboxSchemaSql,
  outboxAndInboxMigrations,
} from './core/schema/inbox-schema.js';
export { type OutboxSchemaOptions, outboxSchemaSql, type SchemaSqlOptions } from './core/schema/outbox-schema.js';
export { type MigrationClass, outboxMigrations } from './core/schema/typeorm-migrations.js';
export { outboxWakeUpTriggerDownSql, outboxWakeUpTriggerSql } from './core/schema/wake-up-trigger.js';
export {
  ConfigurationError,
  ConnectionError,
  DatabaseUnreachableError,
  DeliveryError,
  DestinationUnavailableError,
  EventNotStoredError,
  ForeignDataSourceError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  InvalidEventError,
  LimitExceededError,
  NoActiveTransactionError,
  NonRetryableError,
  OutboxError,
  type OutboxErrorDetails,
  OutOfRangeError,
  type RefusalStatus,
  RelayNotChangedError,
  RetryLaterError,
  SchemaVersionError,
  TransactionEndedError,
  TransactionNotCommittedError,
  UnexpectedStateError,
  UnroutedEventError,
  UnserializablePayloadError,
  UpkeepPostponedError,
} from './core/support/errors.js';
export { afterCommit } from './core/transaction/after-commit.js';
export { outsideTransaction } from './core/transaction/ambient-context.js';
export type { IsolationLevel } from './core/transaction/owned-transaction.js';
export type { CurrentManager } from './core/transaction/transaction-context.js';
export type {
  Dead,
  Defer,
  Delivered,
  Held,
  PublishOutcome,
  Retry,
  Unreachable,
} from './core/transport/publish-outcome.js';
export type {
  Endpoint,
  OutgoingEvent,
  Transport,
  TransportCapabilities,
  TransportHost,
} from './core/transport/transport.js';
export type { EncodedMessage, EventEncoder } from './formats/custom-message.js';
export type { RawMessage } from './formats/message.js';
export { eventBridgeSource, nestClientSource, snsSource, standardWebhooksSource } from './formats/sources.js';
export { enableInboxRoutes } from './http/routes/enable-inbox-routes.js';
export { InboxModule, type InboxOptionsFactory, InjectInbox } from './inbox.module.js';
export { type Operation, OperationLogService } from './operations/audit/operation-log.service.js';
export {
  type BackfillFilter,
  type BackfillOptions,
  type BackfillPreview,
  type BackfillResult,
  BackfillService,
} from './operations/backfill/backfill.service.js';
export {
  type BlockedKey,
  type BlockedKeyFilter,
  BlockedKeyService,
} from './operations/dead-letters/blocked-key.service.js';
export {
  type AttemptRecord,
  type DeadLetter,
  type DeadLetterDetails,
  type DeadLetterFilter,
  DeadLetterService,
  type RedriveOptions,
} from './operations/dead-letters/dead-letter.service.js';
export {
  DestinationService,
  type DestinationState,
  type FailingEndpoint,
} from './operations/destinations/destination.service.js';
export type { RetirementPreview, RetirementResult } from './operations/destinations/retirement.js';
export { BacklogService, type DestinationBacklog } from './operations/health/backlog.service.js';
export {
  type DestinationCondition,
  type DestinationHealth,
  type HealthStatus,
  type HealthThresholds,
  type OutboxHealth,
  OutboxHealthService,
} from './operations/health/health.service.js';
export {
  type ConsumerBacklog,
  InboxBacklogService,
  type InboxHealth,
  InboxHealthService,
} from './operations/health/inbox-health.service.js';
export { ParkedMessageService } from './operations/parked-messages/parked-message.service.js';
export { ParkedMessageContext } from './operations/parked-messages/parked-message-context.js';
export type { RedriveResult } from './operations/parked-messages/redrive-run.js';
export type { LogPartition } from './operations/partitions/log-layout.js';
export {
  type KeptPartition,
  type LockOptions,
  type MaintainedPartitions,
  type MaintainOptions,
  type PartitionOptions,
  PartitionService,
} from './operations/partitions/partition.service.js';
export type { PartitionContents } from './operations/partitions/postgres-partition-store.js';
export {
  type ReplayFilter,
  type ReplayOptions,
  type ReplayPreview,
  ReplayService,
} from './operations/replay/replay.service.js';
export {
  type InboxPrunedRows,
  type InboxPruneOptions,
  InboxRetentionService,
} from './operations/retention/inbox-retention.service.js';
export {
  type PrunedRows,
  type RetentionOptions,
  type RetentionPolicy,
  type RetentionReport,
  RetentionService,
} from './operations/retention/retention.service.js';
export { EventLogService } from './operations/search/event-log.service.js';
export type {
  ConsumerOutcome,
  ConsumerStep,
  DiscardedPending,
  EventCancellation,
  EventDelivery,
  EventFilter,
  EventPage,
  EventState,
  EventTimeline,
  FailureGroup,
  FoundEvent,
  PendingCount,
  PendingFilter,
  RetryFilter,
  TimelineStep,
} from './operations/search/event-views.js';
export { getOutboxToken, InjectOutbox, OutboxModule, type OutboxOptionsFactory } from './outbox.module.js';
export type { DestinationTally, LostEvents } from './wal/control/relay-change.js';
export { RelayService, type RelaySwitchOptions, type RelaySwitchReport } from './wal/relay.service.js';
export type { RelayHealth, RelayState } from './wal/relay-state.js';
