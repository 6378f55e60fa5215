export { natsSource, redisSource, tcpSource } from './adapters/at-most-once/forgetful-sources.js';
export { GolevelupProtocol } from './adapters/golevelup/golevelup-protocol.js';
export { refuseUnsafeSubscribers } from './adapters/golevelup/refuse-unsafe-subscribers.js';
export { enableInboxRoutes, MAX_BODY_BYTES } from './adapters/http/enable-inbox-routes.js';
export { HttpProtocol } from './adapters/http/http-protocol.js';
export { refuseUnverifiableRoutes } from './adapters/http/refuse-unverifiable-routes.js';
export { warnAboutBodyParser } from './adapters/http/warn-about-body-parser.js';
export { InProcessContext, inProcessSource } from './adapters/in-process/in-process-context.js';
export { InProcessHandlers } from './adapters/in-process/in-process-handlers.js';
export { ListenerExplorer } from './adapters/in-process/listener-explorer.js';
export { kafkaSource } from './adapters/kafka/kafka-source.js';
export { CloudEventDeserializer } from './adapters/rabbitmq/cloud-event-deserializer.js';
export { rabbitmqSource } from './adapters/rabbitmq/rabbitmq-source.js';
export { ParkedMessageService, type RedriveResult } from './adapters/redrive/parked-message.service.js';
export { ParkedMessageContext, parkedSource } from './adapters/redrive/parked-message-context.js';
export { BrokerProtocol } from './core/broker-protocol.js';
export { ConsumerHealth } from './core/consumer-health.js';
export { receivedEventOf } from './core/delivery.js';
export type { AroundHandler } from './core/handler-context.js';
export type { InboundProtocol } from './core/inbound-protocol.js';
export { InboxService } from './core/inbox.service.js';
export { InboxBacklogService } from './core/inbox-backlog.service.js';
export { type InboxHealth, InboxHealthService } from './core/inbox-health.service.js';
export type { InboxMessage, InboxResult } from './core/inbox-message.js';
export type { InboxHooks, InboxModuleExtras, InboxModuleOptions, InboxRetentionOptions } from './core/inbox-options.js';
export { InboxShutdown } from './core/inbox-shutdown.js';
export { MessageHold } from './core/message-hold.js';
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
export { WebhookVerifier } from './formats/webhook-verifier.js';
export { Inbox, InboxConsumer, type InboxConsumerOptions } from './nest/consumer.decorator.js';
export { InboxHandlers } from './nest/discovery/inbox-handlers.js';
export { EnhancerWatch } from './nest/enhancer-watch.js';
export { HandlerCaller } from './nest/handler-caller.js';
export { InboxGuard } from './nest/inbox.guard.js';
export { InboxEntrance } from './nest/inbox-entrance.js';
export { OnOutboxEvent } from './nest/on-outbox-event.decorator.js';
export { InboxAttempt, InboxEnvelope, InboxEvent, InboxTransaction } from './nest/parameter.decorators.js';
export { ServerSupervisor } from './nest/servers/server-supervisor.js';
export { type SettlingContext, settlingSource } from './nest/servers/settling-source.js';
export { refuseUnsafeServers } from './nest/startup/refuse-unsafe-servers.js';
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
