import type { ExecutionContext, InjectionToken, Provider } from '@nestjs/common';
import {
  DiscoveryService,
  ExternalContextCreator,
  HttpAdapterHost,
  MetadataScanner,
  ModulesContainer,
} from '@nestjs/core';
import { outboxToken } from '../../config/index.js';
import { ConfigurationError } from '../../errors/index.js';
import {
  HandlerCaller,
  HttpProtocol,
  type InboundProtocol,
  InboxEntrance,
  InboxHandlers,
  InboxService,
  InProcessContext,
  InProcessHandlers,
  MAX_BODY_BYTES,
  type ResolvedInboxOptions,
  WebhookVerifier,
} from '../../inbox/index.js';
import { InboxTelemetry } from '../../telemetry/index.js';
import { MemoryInboxStore } from './memory-inbox-store.js';
import { RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';
import { TestListeners } from './test-listeners.js';

/** The production inbox pipeline on a store in memory. All DataSources share that store. */
export function memoryInboxProviders(
  dataSources: readonly InjectionToken[],
  options: ResolvedInboxOptions,
  outbox: RecordingOutboxOptions,
): Provider[] {
  const handlerTokens = dataSources.map((dataSource) => outboxToken(InboxHandlers, dataSource));
  return [
    { provide: MAX_BODY_BYTES, useValue: options.maxBodyBytes },
    { provide: InboxTelemetry, useFactory: () => new InboxTelemetry() },
    {
      provide: InboxService,
      useFactory: ({ transactions }: RecordingOutbox, telemetry: InboxTelemetry) =>
        new InboxService(transactions, new MemoryInboxStore(transactions), options, telemetry),
      inject: [RecordingOutbox, InboxTelemetry],
    },
    ...dataSources.map((dataSource) => ({
      provide: outboxToken(InboxHandlers, dataSource),
      useFactory: (discovery: DiscoveryService, scanner: MetadataScanner) =>
        new InboxHandlers(discovery, scanner, dataSource, 'in memory'),
      inject: [DiscoveryService, MetadataScanner],
    })),
    {
      provide: InboxEntrance,
      useFactory: (
        service: InboxService,
        host: HttpAdapterHost,
        telemetry: InboxTelemetry,
        ...inboxes: InboxHandlers[]
      ) => {
        // Not in a lifecycle hook, because most unit tests never call init().
        for (const inbox of inboxes) {
          inbox.putInterceptors();
          inbox.takeHandlers();
        }
        const find = (controller: unknown, handler: object) =>
          inboxes.map((inbox) => inbox.find(controller, handler)).find(Boolean);
        const protocols = new Map<string, InboundProtocol>([
          ['http', new HttpProtocol(host, new WebhookVerifier(options), options)],
          ['rpc', listenerProtocol],
        ]);
        return new InboxEntrance({ find }, service, protocols, telemetry);
      },
      inject: [InboxService, HttpAdapterHost, InboxTelemetry, ...handlerTokens],
    },
    {
      provide: TestListeners,
      useFactory: (creator: ExternalContextCreator, modules: ModulesContainer, ...inboxes: InboxHandlers[]) => {
        const caller = new HandlerCaller(creator, modules, options);
        return new TestListeners(
          inboxes.map((inbox) => new InProcessHandlers(inbox, caller, Number.POSITIVE_INFINITY)),
          outbox,
        );
      },
      inject: [ExternalContextCreator, ModulesContainer, ...handlerTokens],
    },
  ];
}

const listenerProtocol: InboundProtocol = {
  refusesAtTheDoor: true,
  read: (context) => callOf(context).event,
  attempt: (context) => callOf(context).attempt,
  settle(context, _handler, { outcome, result }) {
    callOf(context).outcome = outcome;
    return result;
  },
  refuse(_context, { error }) {
    throw error;
  },
};

function callOf(context: ExecutionContext): InProcessContext {
  const call: unknown = context.switchToRpc().getContext();
  if (call instanceof InProcessContext) return call;
  throw new ConfigurationError(
    'OutboxTestingModule does not consume from brokers. Call the handler directly, or import InboxModule.',
  );
}
