export { atMostOnceAdapter } from './adapters/at-most-once/at-most-once-adapter.js';
export { attachToGolevelup } from './adapters/golevelup/golevelup-adapter.js';
export { refuseUnsafeSubscribers } from './adapters/golevelup/refuse-unsafe-subscribers.js';
export { enableInboxRoutes, MAX_BODY_BYTES } from './adapters/http/enable-inbox-routes.js';
export { HttpAdapter } from './adapters/http/http-adapter.js';
export { RawBodyWatch } from './adapters/http/raw-body-watch.js';
export { refuseUnverifiableRoutes } from './adapters/http/refuse-unverifiable-routes.js';
export { warnAboutBodyParser } from './adapters/http/warn-about-body-parser.js';
export { InProcessContext } from './adapters/in-process/in-process-context.js';
export { InProcessHandlers } from './adapters/in-process/in-process-handlers.js';
export { ListenerExplorer } from './adapters/in-process/listener-explorer.js';
export { kafkaAdapter } from './adapters/kafka/kafka-adapter.js';
export { CloudEventDeserializer } from './adapters/rabbitmq/cloud-event-deserializer.js';
export { rabbitmqAdapter } from './adapters/rabbitmq/rabbitmq-adapter.js';
export { ParkedMessageService, type RedriveResult } from './adapters/redrive/parked-message.service.js';
export { ParkedMessageContext } from './adapters/redrive/redrive-message.js';
export { type SettlingContext, settlingAdapter } from './adapters/settling/settling-adapter.js';
export { ConsumerHealth } from './core/consumer-health.js';
export { CrashGuard } from './core/crash-guard.js';
export type { InboxServices } from './core/guarded-handler.js';
export type { AroundHandler } from './core/handler-context.js';
export { InboxService } from './core/inbox.service.js';
export { InboxBacklogService } from './core/inbox-backlog.service.js';
export { type InboxErasureResult, inboxErasure } from './core/inbox-erasure.js';
export { type InboxHealth, InboxHealthService } from './core/inbox-health.service.js';
export type { InboxMessage, InboxResult } from './core/inbox-message.js';
export type { InboxHooks, InboxModuleExtras, InboxModuleOptions, InboxRetentionOptions } from './core/inbox-options.js';
export { INBOX_OPTION_NAMES } from './core/inbox-options.js';
export { InboxShutdown } from './core/inbox-shutdown.js';
export { FailedMessages } from './core/parking/failed-messages.js';
export {
  DEFAULT_DEDUPE_WINDOW_MS,
  type ResolvedInboxOptions,
  resolveInboxOptions,
} from './core/resolve-inbox-options.js';
export {
  type InboxPrunedRows,
  type InboxPruneOptions,
  InboxRetentionService,
} from './core/retention/inbox-retention.service.js';
export { InboxRetentionLoop } from './core/retention/inbox-retention-loop.js';
export { fromStoredEvent } from './core/stored-event.js';
export { Inbox, InboxConsumer, type InboxConsumerOptions } from './nest/consumer.decorator.js';
export { InboxHandlers } from './nest/discovery/inbox-handlers.js';
export { HandlerCaller } from './nest/handler-caller.js';
export { InboxGuard, RequestReceiver } from './nest/inbox.guard.js';
export { receivedEventOf } from './nest/inbox.interceptor.js';
export type { BackgroundOptions, OnOutboxEventOptions } from './nest/listener-options.js';
export { Listener, OnOutboxEvent } from './nest/on-outbox-event.decorator.js';
export {
  InboxAttempt,
  InboxEnvelope,
  InboxEvent,
  InboxEventOf,
  InboxTransaction,
} from './nest/parameter.decorators.js';
export type { BrokerAdapter } from './nest/servers/broker-adapter.js';
export { superviseServers } from './nest/servers/supervised-server.js';
export { refuseUnsafeServers } from './nest/startup/refuse-unsafe-servers.js';
export { warnAboutIdleListeners } from './nest/startup/warn-about-idle-listeners.js';
export { eventBridgeSource, snsSource } from './sources/aws-sources.js';
export type {
  InboxSource,
  InboxSourceFactory,
  SignedSourceOptions,
  SourceEvent,
  SourceMessage,
  SourceOptions,
  TimestampedSourceOptions,
} from './sources/inbox-source.js';
export { nestClientSource } from './sources/nest-client-source.js';
export { standardWebhooksSource } from './sources/standard-webhooks-source.js';
