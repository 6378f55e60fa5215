export { defineOutboxConfig, type OutboxConfig, type OutboxConfigSource } from './cli/configuration/outbox-config.js';
export type { DeliveryReport, EndpointReport, FailureReport, OutboxHooks } from './config/hooks.js';
export type { DestinationSettings, ListenerBatchOptions } from './config/listener-form.js';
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
  RateLimitOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
  WalOptions,
} from './config/module-options.js';
export type { DispatchSummary } from './dispatch/dispatch-summary.js';
export { OutboxDispatcher } from './dispatch/outbox-dispatcher.js';
export type { EmitOptions } from './emit/emit-options.js';
export { EmitsEvent, type MappedEvent } from './emit/emits-event.decorator.js';
export type { ComputedEmitsEventOptions, EmitsEventOptions } from './emit/emits-event-metadata.js';
export { OutboxService } from './emit/outbox.service.js';
export {
  EventNotStoredError,
  InvalidEventError,
  LimitExceededError,
  UnroutedEventError,
  UnserializablePayloadError,
} from './errors/event-errors.js';
export {
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  type RefusalStatus,
} from './errors/inbox-errors.js';
export { OutboxError, type OutboxErrorDetails } from './errors/outbox-error.js';
export { DestinationUnavailableError, NonRetryableError, RetryLaterError } from './errors/retry-control.js';
export { ConnectionError, DeliveryError, OutOfRangeError, UnexpectedStateError } from './errors/runtime-errors.js';
export { ConfigurationError, DatabaseUnreachableError, SchemaVersionError } from './errors/startup-errors.js';
export {
  ForeignDataSourceError,
  NoActiveTransactionError,
  TransactionEndedError,
  TransactionNotCommittedError,
} from './errors/transaction-errors.js';
export { RelayNotChangedError, UpkeepPostponedError } from './errors/upkeep-errors.js';
export type { EventEnvelope, EventHeaders } from './event/envelope.js';
export type { EventClass, OnDead, Upcast } from './event/event-definition.js';
export { createEvent, type EventFields, type EventPayload } from './event/event-fields.js';
export type { HandlerAttempt, ListenerAttempt } from './event/event-handlers.js';
export { AggregateId, OutboxEvent, type OutboxEventOptions } from './event/outbox-event.decorator.js';
export type { ReceivedEvent } from './event/received-event.js';
export { Sensitive } from './event/sensitive/sensitive.decorator.js';
export { enableInboxRoutes } from './inbox/adapters/http/enable-inbox-routes.js';
export { InProcessContext } from './inbox/adapters/in-process/in-process-context.js';
export { CloudEventDeserializer } from './inbox/adapters/rabbitmq/cloud-event-deserializer.js';
export { ParkedMessageService, type RedriveResult } from './inbox/adapters/redrive/parked-message.service.js';
export { ParkedMessageContext } from './inbox/adapters/redrive/redrive-message.js';
export type { AroundHandler } from './inbox/core/handler-context.js';
export { InboxService } from './inbox/core/inbox.service.js';
export { InboxBacklogService } from './inbox/core/inbox-backlog.service.js';
export type { InboxErasureResult } from './inbox/core/inbox-erasure.js';
export { type InboxHealth, InboxHealthService } from './inbox/core/inbox-health.service.js';
export type { InboxMessage, InboxResult } from './inbox/core/inbox-message.js';
export type {
  InboxHooks,
  InboxModuleExtras,
  InboxModuleOptions,
  InboxRetentionOptions,
} from './inbox/core/inbox-options.js';
export {
  type InboxPrunedRows,
  type InboxPruneOptions,
  InboxRetentionService,
} from './inbox/core/retention/inbox-retention.service.js';
export { Inbox, InboxConsumer, type InboxConsumerOptions } from './inbox/nest/consumer.decorator.js';
export { InboxGuard } from './inbox/nest/inbox.guard.js';
export { receivedEventOf } from './inbox/nest/inbox.interceptor.js';
export type { BackgroundOptions, OnOutboxEventOptions } from './inbox/nest/listener-options.js';
export { OnOutboxEvent } from './inbox/nest/on-outbox-event.decorator.js';
export { InboxAttempt, InboxEnvelope, InboxEvent, InboxTransaction } from './inbox/nest/parameter.decorators.js';
export { eventBridgeSource, snsSource } from './inbox/sources/aws-sources.js';
export type {
  InboxSource,
  InboxSourceFactory,
  SignedSourceOptions,
  SourceEvent,
  SourceMessage,
  SourceOptions,
  TimestampedSourceOptions,
} from './inbox/sources/inbox-source.js';
export { nestClientSource } from './inbox/sources/nest-client-source.js';
export { standardWebhooksSource } from './inbox/sources/standard-webhooks-source.js';
export { InboxModule, type InboxOptionsFactory, InjectInbox } from './inbox.module.js';
export { BacklogService } from './ops/backlog.service.js';
export { BlockedKeyService } from './ops/blocked-key.service.js';
export { DeadLetterService, type RedriveOptions } from './ops/dead-letter.service.js';
export { DestinationService } from './ops/destination.service.js';
export { EventLogService } from './ops/events/event-log.service.js';
export { type OutboxHealth, OutboxHealthService } from './ops/health.service.js';
export type { DestinationCondition, DestinationHealth, HealthStatus, HealthThresholds } from './ops/health-verdict.js';
export { OperationLogService } from './ops/operation-log.service.js';
export {
  type KeptPartition,
  type LockOptions,
  type MaintainedPartitions,
  type MaintainOptions,
  type PartitionOptions,
  PartitionService,
} from './ops/partition.service.js';
export { type ReplayOptions, ReplayService } from './ops/replay.service.js';
export {
  type RetentionOptions,
  type RetentionPolicy,
  type RetentionReport,
  RetentionService,
} from './ops/retention.service.js';
export { getOutboxToken, InjectOutbox, OutboxModule, type OutboxOptionsFactory } from './outbox.module.js';
export { RelayService, type RelaySwitchOptions, type RelaySwitchReport } from './relay/relay.service.js';
export type { RelayHealth } from './relay/relay-health.js';
export type { ManualChange } from './store/audit/manual-change.js';
export type { Operation } from './store/audit/operation-store.js';
export type { DestinationBacklog } from './store/backlog/backlog-store.js';
export type { FailureCause } from './store/db/failure-cause.js';
export type { BlockedKey, BlockedKeyFilter } from './store/dead-letters/blocked-key-store.js';
export type {
  AttemptRecord,
  DeadLetter,
  DeadLetterDetails,
  DeadLetterFilter,
} from './store/dead-letters/dead-letter-store.js';
export type { DestinationState } from './store/destinations/destination-store.js';
export type { FailingEndpoint } from './store/destinations/failing-endpoint.js';
export type { ErasureRequest } from './store/erasure/erasure-request.js';
export type { ErasedEvents } from './store/erasure/event-erasure.js';
export type { CancelTarget } from './store/event-log/event-store.js';
export type {
  ParkedGroup,
  ParkedMessage,
  ParkedMessageFilter,
  RawMessage,
} from './store/inbox/failed-message-store.js';
export type { ConsumerBacklog } from './store/inbox/inbox-backlog-store.js';
export type { ErasedMessages } from './store/inbox/message-erasure.js';
export {
  type InboxMigrationOptions,
  type InboxSchemaOptions,
  inboxMigrations,
  inboxSchemaSql,
} from './store/migrations/inbox-schema.js';
export { type OutboxSchemaOptions, outboxSchemaSql, type SchemaSqlOptions } from './store/migrations/schema-sql.js';
export { type MigrationClass, outboxMigrations } from './store/migrations/typeorm-migrations.js';
export { outboxWakeUpTriggerDownSql, outboxWakeUpTriggerSql } from './store/migrations/wake-up-trigger.js';
export type { LogPartition } from './store/partitions/log-layout.js';
export type { PartitionContents } from './store/partitions/partition-store.js';
export type { DestinationTally, LostEvents } from './store/relay/relay-control.js';
export type { RelayState } from './store/relay/relay-state.js';
export type { ReplayFilter, ReplayPreview } from './store/replay/replay-store.js';
export type { PrunedRows } from './store/retention/retention-store.js';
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
} from './store/search/event-views.js';
export { outsideTransaction } from './transaction/ambient-context.js';
export type { IsolationLevel } from './transaction/owned-transaction.js';
export type { CurrentManager } from './transaction/transaction-context.js';
export type { EncodedMessage, EventEncoder } from './transports/custom-message.js';
export type { Dead, Defer, Delivered, Held, PublishOutcome, Retry, Unreachable } from './transports/publish-outcome.js';
export type {
  Endpoint,
  OutgoingEvent,
  Transport,
  TransportCapabilities,
  TransportHost,
} from './transports/transport.js';
