import type { InjectionToken, Provider } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { atMostOnceAdapter } from './brokers/client-proxy/consumer/at-most-once-adapter.js';
import { kafkaAdapter } from './brokers/kafka/consumer/kafka-adapter.js';
import { rabbitmqAdapter } from './brokers/rabbitmq/consumer/rabbitmq-adapter.js';
import { attachToGolevelup } from './brokers/rabbitmq/golevelup/golevelup-adapter.js';
import { type BrokerAdapter, settlingAdapter } from './brokers/shared/nest-servers/broker-adapter.js';
import { superviseServers } from './brokers/shared/nest-servers/supervised-server.js';
import { FailedMessages } from './brokers/shared/parking/failed-messages.js';
import { outboxToken } from './core/config/tokens.js';
import { ConsumerHealth } from './core/inbox/consumer-health.js';
import { InboxHandlers } from './core/inbox/discovery/inbox-handlers.js';
import { InboxShutdown } from './core/inbox/inbox-shutdown.js';
import type { ResolvedInboxOptions } from './core/inbox/resolve-inbox-options.js';
import { systemRandom } from './core/support/runtime/random.js';
import { InboxTelemetry } from './core/telemetry/inbox-telemetry.js';
import { BROKER_ADAPTERS, DATABASE, OPTIONS } from './inbox-tokens.js';
import type { InboxDatabase } from './operations/choose-inbox-database.js';
import { InboxHealthService } from './operations/health/inbox-health.service.js';

/** The first adapter that recognizes a context provides its message. A custom context may extend one of Nest's. */
const ADAPTERS: readonly BrokerAdapter[] = [settlingAdapter, rabbitmqAdapter, kafkaAdapter, atMostOnceAdapter];

/** The providers of InboxModule that settle, retry and park broker messages. */
export function brokerProviders(dataSource: InjectionToken): Provider[] {
  return [
    {
      provide: ConsumerHealth,
      useFactory: ({ stalledAfterMs }: ResolvedInboxOptions, telemetry: InboxTelemetry) => {
        const health = new ConsumerHealth(stalledAfterMs);
        telemetry.observeIgnored(() => health.ignored);
        return health;
      },
      inject: [OPTIONS, InboxTelemetry],
    },
    {
      provide: outboxToken(InboxHealthService, dataSource),
      useFactory: (health: ConsumerHealth) => new InboxHealthService(health),
      inject: [ConsumerHealth],
    },
    {
      provide: FailedMessages,
      useFactory: (
        { failed }: InboxDatabase,
        options: ResolvedInboxOptions,
        telemetry: InboxTelemetry,
        health: ConsumerHealth,
        { unfinished }: InboxShutdown,
      ) => new FailedMessages(failed, options, systemRandom, telemetry, health, unfinished),
      inject: [DATABASE, OPTIONS, InboxTelemetry, ConsumerHealth, InboxShutdown],
    },
    {
      provide: BROKER_ADAPTERS,
      useFactory: async (modules: ModulesContainer, creator: ExternalContextCreator, handlers: InboxHandlers) => {
        attachToGolevelup(creator, handlers);
        await superviseServers(modules, handlers, ADAPTERS);
        return ADAPTERS;
      },
      inject: [ModulesContainer, ExternalContextCreator, InboxHandlers],
    },
  ];
}
