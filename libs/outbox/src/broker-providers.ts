import type { InjectionToken, Provider } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { outboxToken } from './config/index.js';
import {
  BrokerProtocol,
  ConsumerHealth,
  FailedMessages,
  GolevelupProtocol,
  InboxHandlers,
  InboxHealthService,
  InboxShutdown,
  inProcessSource,
  kafkaSource,
  MessageHold,
  natsSource,
  parkedSource,
  type ResolvedInboxOptions,
  rabbitmqSource,
  redisSource,
  ServerSupervisor,
  settlingSource,
  tcpSource,
} from './inbox/index.js';
import { DATABASE, OPTIONS } from './inbox-tokens.js';
import { systemRandom } from './runtime/index.js';
import type { InboxDatabase } from './store/inbox/index.js';
import { InboxTelemetry } from './telemetry/index.js';

const SOURCES = [
  inProcessSource,
  settlingSource,
  rabbitmqSource,
  kafkaSource,
  natsSource,
  redisSource,
  tcpSource,
  parkedSource,
];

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
      provide: MessageHold,
      useFactory: (health: ConsumerHealth, { signal }: InboxShutdown) => new MessageHold(health, signal),
      inject: [ConsumerHealth, InboxShutdown],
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
      provide: BrokerProtocol,
      useFactory: (failures: FailedMessages, health: ConsumerHealth, hold: MessageHold, shutdown: InboxShutdown) =>
        new BrokerProtocol(SOURCES, failures, health, hold, shutdown),
      inject: [FailedMessages, ConsumerHealth, MessageHold, InboxShutdown],
    },
    {
      provide: GolevelupProtocol,
      useFactory: (failures: FailedMessages, health: ConsumerHealth, hold: MessageHold, shutdown: InboxShutdown) =>
        new GolevelupProtocol(failures, health, hold, shutdown),
      inject: [FailedMessages, ConsumerHealth, MessageHold, InboxShutdown],
    },
    {
      provide: ServerSupervisor,
      useFactory: async (
        failures: FailedMessages,
        health: ConsumerHealth,
        hold: MessageHold,
        modules: ModulesContainer,
        handlers: InboxHandlers,
      ) => {
        const supervisor = new ServerSupervisor(SOURCES, failures, health, hold);
        await supervisor.attach(modules, handlers);
        return supervisor;
      },
      inject: [FailedMessages, ConsumerHealth, MessageHold, ModulesContainer, InboxHandlers],
    },
  ];
}
