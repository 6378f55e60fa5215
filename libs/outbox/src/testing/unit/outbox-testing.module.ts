import {
  type DynamicModule,
  Global,
  type InjectionToken,
  Module,
  type ModuleMetadata,
  type Provider,
} from '@nestjs/common';
import {
  DiscoveryModule,
  DiscoveryService,
  ExternalContextCreator,
  HttpAdapterHost,
  ModulesContainer,
} from '@nestjs/core';
import { DataSource } from 'typeorm';
import { FEATURE_ROUTES } from '../../core/config/feature-routes.js';
import { outboxToken } from '../../core/config/tokens.js';
import { OutboxService } from '../../core/emit/outbox.service.js';
import { refuseSharedTypes } from '../../core/event/shared-types.js';
import { ConsumerHealth } from '../../core/inbox/consumer-health.js';
import { takenClassesOf } from '../../core/inbox/discovery/describe-handler.js';
import { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import type { InboxServices } from '../../core/inbox/guarded-handler.js';
import { InboxService } from '../../core/inbox/inbox.service.js';
import {
  INBOX_OPTION_NAMES,
  type InboxModuleOptions,
  type ResolvedInboxOptions,
  resolveInboxOptions,
} from '../../core/inbox/inbox-options.js';
import { InboxShutdown } from '../../core/inbox/inbox-shutdown.js';
import { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { RequestReceiver } from '../../core/inbox/nest/inbox.guard.js';
import { aggregateDigest } from '../../core/inbox/store/inbox-store.js';
import { EventBusBridge } from '../../core/listeners/event-bus/event-bus-bridge.js';
import { InProcessHandlers } from '../../core/listeners/in-process-handlers.js';
import { ListenerSlots } from '../../core/listeners/listener-slots.js';
import { checkOptions, type OptionNames } from '../../core/support/options.js';
import { InboxTelemetry } from '../../core/telemetry/inbox-telemetry.js';
import { MAX_BODY_BYTES } from '../../http/routes/enable-inbox-routes.js';
import { HttpAdapter } from '../../http/routes/http-adapter.js';
import { InboxRouteCheckModule } from '../../http/routes/route-check.module.js';
import { MemoryInboxStore } from './memory-inbox-store.js';
import { RECORDING_OPTION_NAMES, RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';
import { MemoryEventQueue, TestListeners } from './test-listeners.js';

const UNLIMITED = { limit: Number.POSITIVE_INFINITY, ceiling: Number.POSITIVE_INFINITY };

/** Settings of `OutboxTestingModule.forRoot`. */
export interface OutboxTestingOptions extends RecordingOutboxOptions {
  /** Tokens of the named DataSources that the code under test uses. All of them share one RecordingOutbox. */
  readonly dataSources?: readonly InjectionToken[];
  /** Keeps global guards, interceptors and pipes away from listeners, like `listeners: true` of OutboxModule; default false. */
  readonly listeners?: boolean;
  /** Options of InboxModule. Unsigned requests are accepted unless there is a `secret`. */
  readonly inbox?: InboxModuleOptions;
}

const OPTION_NAMES: OptionNames<OutboxTestingOptions> = {
  ...RECORDING_OPTION_NAMES,
  dataSources: 'opaque',
  listeners: 'boolean',
  inbox: INBOX_OPTION_NAMES,
};

/**
 * Replaces OutboxModule and InboxModule in tests without a database. Provides OutboxService, InboxService, RecordingOutbox
 * and TestListeners to every module.
 */
@Global()
@Module({ imports: [DiscoveryModule, InboxRouteCheckModule], ...metadataOf({}) })
// biome-ignore lint/complexity/noStaticOnlyClass: a Nest module is a class.
export class OutboxTestingModule {
  /** The module with options. Without options, import the class itself. */
  static forRoot(options: OutboxTestingOptions = {}): DynamicModule {
    checkOptions('OutboxTestingModule', options, OPTION_NAMES);
    return { module: OutboxTestingModule, ...metadataOf(options) };
  }
}

function metadataOf(options: OutboxTestingOptions): ModuleMetadata {
  const { dataSources = [], listeners, inbox, manager, maxPayloadBytes, headers } = options;
  const outbox = { manager, maxPayloadBytes, headers };
  const named = dataSources.filter((token) => token !== DataSource);
  const all = [DataSource, ...named];
  const aliases = [
    ...all.map((token) => ({ provide: outboxToken(OutboxService, token), useExisting: RecordingOutbox })),
    ...named.map((token) => ({ provide: outboxToken(InboxService, token), useExisting: InboxService })),
  ];
  return {
    providers: [
      { provide: RecordingOutbox, useFactory: () => new RecordingOutbox(outbox) },
      ...aliases,
      {
        provide: EventBusBridge,
        useFactory: (modules: ModulesContainer, recording: RecordingOutbox) =>
          new EventBusBridge(modules, recording, (type) => recording.listened.some((one) => one.type === type)),
        inject: [ModulesContainer, RecordingOutbox],
      },
      // Lets feature modules load. Their routes are not used.
      ...all.map((token) => ({ provide: outboxToken(FEATURE_ROUTES, token), useValue: null })),
      ...memoryInboxProviders(
        all,
        resolveInboxOptions({
          allowUnsigned: inbox?.secret === undefined,
          globalEnhancers: listeners !== true,
          ...inbox,
        }),
        outbox,
      ),
    ],
    exports: [RecordingOutbox, TestListeners, InboxService, ...aliases.map(({ provide }) => provide)],
  };
}

/** The production inbox pipeline on a store in memory. All DataSources share that store. */
function memoryInboxProviders(
  dataSources: readonly InjectionToken[],
  options: ResolvedInboxOptions,
  outbox: RecordingOutboxOptions,
): Provider[] {
  const handlerTokens = dataSources.map((dataSource) => outboxToken(InboxHandlers, dataSource));
  return [
    { provide: MAX_BODY_BYTES, useValue: options.maxBodyBytes },
    {
      provide: MemoryEventQueue,
      useFactory: ({ transactions }: RecordingOutbox) => new MemoryEventQueue(transactions),
      inject: [RecordingOutbox],
    },
    { provide: InboxTelemetry, useFactory: () => new InboxTelemetry() },
    {
      provide: InboxService,
      useFactory: ({ transactions }: RecordingOutbox, telemetry: InboxTelemetry, queue: MemoryEventQueue) => {
        const store = new MemoryInboxStore(transactions);
        return new InboxService(transactions, store, options, telemetry, async (_manager, request) => ({
          parked: 0,
          results: store.eraseResults(aggregateDigest(request), request),
          unattributed: 0,
          stored: (await queue.erase(request)).events,
        }));
      },
      inject: [RecordingOutbox, InboxTelemetry, MemoryEventQueue],
    },
    ...dataSources.map((dataSource) => ({
      provide: outboxToken(InboxHandlers, dataSource),
      useFactory: (discovery: DiscoveryService, service: InboxService, telemetry: InboxTelemetry) =>
        new InboxHandlers(discovery, servicesOf(service, telemetry, options), dataSource, 'in memory'),
      inject: [DiscoveryService, InboxService, InboxTelemetry],
    })),
    {
      provide: RequestReceiver,
      useFactory: (
        host: HttpAdapterHost,
        queue: MemoryEventQueue,
        recording: RecordingOutbox,
        ...inboxes: InboxHandlers[]
      ): RequestReceiver => {
        // Register here instead of in a lifecycle hook, because most unit tests never call init().
        for (const inbox of inboxes) inbox.register({ isUnitTest: true });
        const listeners = inboxes.flatMap(({ all }) => all).filter(({ method }) => method.isInProcess);
        recording.listened = listeners.flatMap(({ handler }) => handler.knownClasses ?? []);
        refuseSharedTypes(recording.listened.map(({ eventClass }) => eventClass));
        const adapters = inboxes.map((inbox) => new HttpAdapter(inbox, host, () => [queue]));
        return { receive: (context) => adapters.map((adapter) => adapter.receive(context)).find(Boolean) };
      },
      inject: [HttpAdapterHost, MemoryEventQueue, RecordingOutbox, ...handlerTokens],
    },
    {
      provide: TestListeners,
      useFactory: (
        creator: ExternalContextCreator,
        modules: ModulesContainer,
        queue: MemoryEventQueue,
        recording: RecordingOutbox,
        ...inboxes: InboxHandlers[]
      ) => {
        const caller = new HandlerCaller(creator, modules, options);
        recording.hasListener = (eventClass) =>
          inboxes
            .flatMap(({ all }) => all)
            .some(
              ({ method: { isInProcess, controller, name } }) =>
                isInProcess && takenClassesOf(controller.prototype, name).includes(eventClass),
            );
        return new TestListeners(
          inboxes.map((inbox) => new InProcessHandlers(inbox, caller, new ListenerSlots(UNLIMITED))),
          outbox,
          queue,
          recording.hasListener,
        );
      },
      inject: [ExternalContextCreator, ModulesContainer, MemoryEventQueue, RecordingOutbox, ...handlerTokens],
    },
  ];
}

function servicesOf(service: InboxService, telemetry: InboxTelemetry, options: ResolvedInboxOptions): InboxServices {
  return {
    options,
    isInMemory: true,
    service,
    telemetry,
    health: new ConsumerHealth(options.stalledAfterMs),
    shutdown: new InboxShutdown(options),
  };
}
