import type { InjectionToken, Provider } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { outboxToken } from './config/index.js';
import {
  atMostOnceAdapter,
  attachToGolevelup,
  type BrokerAdapter,
  ConsumerHealth,
  FailedMessages,
  InboxHandlers,
  InboxHealthService,
  InboxShutdown,
  kafkaAdapter,
  type ResolvedInboxOptions,
  rabbitmqAdapter,
  settlingAdapter,
  superviseServers,
} from './inbox/index.js';
import { BROKER_ADAPTERS, DATABASE, OPTIONS } from './inbox-tokens.js';
import { systemRandom } from './runtime/index.js';
import type { InboxDatabase } from './store/inbox/index.js';
import { InboxTelemetry } from './telemetry/index.js';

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
