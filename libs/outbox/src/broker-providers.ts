import type { InjectionToken, Provider } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { outboxToken } from './config/tokens.js';
import { atMostOnceAdapter } from './inbox/adapters/at-most-once/at-most-once-adapter.js';
import { attachToGolevelup } from './inbox/adapters/golevelup/golevelup-adapter.js';
import { kafkaAdapter } from './inbox/adapters/kafka/kafka-adapter.js';
import { rabbitmqAdapter } from './inbox/adapters/rabbitmq/rabbitmq-adapter.js';
import { settlingAdapter } from './inbox/adapters/settling/settling-adapter.js';
import { ConsumerHealth } from './inbox/core/consumer-health.js';
import { InboxHealthService } from './inbox/core/inbox-health.service.js';
import { InboxShutdown } from './inbox/core/inbox-shutdown.js';
import { FailedMessages } from './inbox/core/parking/failed-messages.js';
import type { ResolvedInboxOptions } from './inbox/core/resolve-inbox-options.js';
import { InboxHandlers } from './inbox/nest/discovery/inbox-handlers.js';
import type { BrokerAdapter } from './inbox/nest/servers/broker-adapter.js';
import { superviseServers } from './inbox/nest/servers/supervised-server.js';
import { BROKER_ADAPTERS, DATABASE, OPTIONS } from './inbox-tokens.js';
import { systemRandom } from './runtime/random.js';
import type { InboxDatabase } from './store/inbox/choose-inbox-database.js';
import { InboxTelemetry } from './telemetry/inbox-telemetry.js';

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
