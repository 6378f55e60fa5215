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
    { provide: MessageHold, useFactory: (health: ConsumerHealth) => new MessageHold(health), inject: [ConsumerHealth] },
    {
      provide: FailedMessages,
      useFactory: (
        { failed }: InboxDatabase,
        options: ResolvedInboxOptions,
        telemetry: InboxTelemetry,
        health: ConsumerHealth,
      ) => new FailedMessages(failed, options, systemRandom, telemetry, health),
      inject: [DATABASE, OPTIONS, InboxTelemetry, ConsumerHealth],
    },
    {
      provide: BrokerProtocol,
      useFactory: (failures: FailedMessages, health: ConsumerHealth, hold: MessageHold) =>
        new BrokerProtocol(SOURCES, failures, health, hold),
      inject: [FailedMessages, ConsumerHealth, MessageHold],
    },
    {
      provide: GolevelupProtocol,
      useFactory: (failures: FailedMessages, health: ConsumerHealth, hold: MessageHold) =>
        new GolevelupProtocol(failures, health, hold),
      inject: [FailedMessages, ConsumerHealth, MessageHold],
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
