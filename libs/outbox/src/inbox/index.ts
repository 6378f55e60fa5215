export { BrokerProtocol } from './broker/broker-protocol.js';
export { CloudEventDeserializer } from './broker/cloud-event-deserializer.js';
export { ConsumerHealth } from './broker/consumer-health.js';
export { natsSource, redisSource, tcpSource } from './broker/forgetful-sources.js';
export { GolevelupProtocol } from './broker/golevelup-protocol.js';
export { kafkaSource } from './broker/kafka-source.js';
export { MessageHold } from './broker/message-hold.js';
export { rabbitmqSource } from './broker/rabbitmq-source.js';
export { ServerSupervisor } from './broker/server-supervisor.js';
export { type SettlingContext, settlingSource } from './broker/settling-source.js';
export { Inbox, InboxConsumer, type InboxConsumerOptions } from './consumer.decorator.js';
export { InboxHandlers } from './discovery/inbox-handlers.js';
export { enableInboxRoutes, MAX_BODY_BYTES } from './http/enable-inbox-routes.js';
export { HttpProtocol } from './http/http-protocol.js';
export { WebhookVerifier } from './http/webhook-verifier.js';
export { InProcessContext, inProcessSource } from './in-process/in-process-context.js';
export { InProcessHandlers } from './in-process/in-process-handlers.js';
export { ListenerExplorer } from './in-process/listener-explorer.js';
export { OnOutboxEvent } from './in-process/on-outbox-event.decorator.js';
export { InboxBacklogService } from './inbox-backlog.service.js';
export { type InboxHealth, InboxHealthService } from './inbox-health.service.js';
export type { InboxHooks, InboxModuleExtras, InboxModuleOptions, InboxRetentionOptions } from './inbox-options.js';
export { InboxAttempt, InboxEnvelope, InboxEvent, InboxTransaction } from './parameter.decorators.js';
export { FailedMessages } from './parking/failed-messages.js';
export { HandlerCaller } from './parking/handler-caller.js';
export { ParkedMessageService, type RedriveResult } from './parking/parked-message.service.js';
export { ParkedMessageContext, parkedSource } from './parking/parked-message-context.js';
export { receivedEventOf } from './pipeline/delivery.js';
export { EnhancerWatch } from './pipeline/enhancer-watch.js';
export type { AroundHandler } from './pipeline/handler-context.js';
export type { InboundProtocol } from './pipeline/inbound-protocol.js';
export { InboxGuard } from './pipeline/inbox.guard.js';
export { InboxService } from './pipeline/inbox.service.js';
export { InboxEntrance } from './pipeline/inbox-entrance.js';
export type { InboxMessage, InboxResult } from './pipeline/inbox-message.js';
export { InboxShutdown } from './pipeline/inbox-shutdown.js';
export { DEFAULT_DEDUPE_WINDOW_MS, type ResolvedInboxOptions, resolveInboxOptions } from './resolve-inbox-options.js';
export {
  type InboxPrunedRows,
  type InboxPruneOptions,
  InboxRetentionService,
} from './retention/inbox-retention.service.js';
export { InboxRetentionLoop } from './retention/inbox-retention-loop.js';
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
export { refuseUnsafeServers } from './startup/refuse-unsafe-servers.js';
export { refuseUnsafeSubscribers } from './startup/refuse-unsafe-subscribers.js';
export { refuseUnverifiableRoutes } from './startup/refuse-unverifiable-routes.js';
export { warnAboutBodyParser } from './startup/warn-about-body-parser.js';
