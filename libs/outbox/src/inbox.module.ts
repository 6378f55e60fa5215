import {
  ConfigurableModuleBuilder,
  type DynamicModule,
  Inject,
  type InjectionToken,
  Module,
  type Provider,
} from '@nestjs/common';
import {
  ApplicationConfig,
  DiscoveryModule,
  DiscoveryService,
  ExternalContextCreator,
  HttpAdapterHost,
  ModulesContainer,
} from '@nestjs/core';
import { DataSource } from 'typeorm';
import { brokerProviders } from './broker-providers.js';
import type { BrokerServices } from './brokers/shared/broker-services.js';
import { CrashGuard, CrashGuardModule } from './brokers/shared/crash-guard.js';
import type { BrokerAdapter } from './brokers/shared/nest-servers/broker-adapter.js';
import { FailedMessages } from './brokers/shared/parking/failed-messages.js';
import { dataSourceAlias, refuseBareImport, withOptions } from './core/config/module-setup.js';
import { warnAboutAsyncOptions, warnAboutModuleOptions } from './core/config/option-names.js';
import { nameOfToken, outboxToken } from './core/config/tokens.js';
import { applicationPoolSize } from './core/database/data-source-client.js';
import { EVENT_HANDLERS } from './core/event/event-handlers.js';
import { EVENT_QUEUE, type EventQueue } from './core/event/event-queue.js';
import { ConsumerHealth } from './core/inbox/consumer-health.js';
import { InboxHandlers } from './core/inbox/discovery/inbox-handlers.js';
import { InboxService } from './core/inbox/inbox.service.js';
import type { InboxModuleExtras, InboxModuleOptions } from './core/inbox/inbox-options.js';
import { InboxShutdown } from './core/inbox/inbox-shutdown.js';
import { HandlerCaller } from './core/inbox/nest/handler-caller.js';
import { RequestReceiver } from './core/inbox/nest/inbox.guard.js';
import {
  INBOX_OPTION_NAMES,
  type ResolvedInboxOptions,
  resolveInboxOptions,
} from './core/inbox/resolve-inbox-options.js';
import { InProcessHandlers } from './core/listeners/in-process-handlers.js';
import { SHUTDOWN_MODULES } from './core/support/runtime/shutdown.module.js';
import { ShutdownOrder } from './core/support/runtime/shutdown-order.js';
import { InboxTelemetry } from './core/telemetry/inbox-telemetry.js';
import { connectNestjsCls } from './core/transaction/libraries/nestjs-cls.js';
import { TransactionContext } from './core/transaction/transaction-context.js';
import { MAX_BODY_BYTES } from './http/routes/enable-inbox-routes.js';
import { HttpAdapter } from './http/routes/http-adapter.js';
import { InboxStarter } from './inbox-starter.js';
import { BROKER_ADAPTERS, DATA_SOURCE, DATABASE, OPTIONS } from './inbox-tokens.js';
import { type InboxDatabase, inboxDatabaseOf } from './operations/choose-inbox-database.js';
import { inboxErasure } from './operations/erasure/inbox-erasure.js';
import { InboxBacklogService } from './operations/health/inbox-backlog.service.js';
import { InboxHealthService } from './operations/health/inbox-health.service.js';
import { ParkedMessageService } from './operations/parked-messages/parked-message.service.js';
import { InboxRetentionService } from './operations/retention/inbox-retention.service.js';
import { InboxRetentionLoop } from './operations/retention/inbox-retention-loop.js';

/** The interface of a class passed as `useClass` or `useExisting`. */
export interface InboxOptionsFactory {
  /** Called once at startup. If it throws, startup fails. */
  createInboxOptions(): InboxModuleOptions | Promise<InboxModuleOptions>;
}

const { ConfigurableModuleClass, ASYNC_OPTIONS_TYPE, MODULE_OPTIONS_TOKEN } =
  new ConfigurableModuleBuilder<InboxModuleOptions>({
    moduleName: 'Inbox',
  })
    .setClassMethodName('forRoot')
    .setFactoryMethodName('createInboxOptions')
    .setExtras<InboxModuleExtras>(
      { isGlobal: true, dataSource: DataSource },
      (definition, { isGlobal, dataSource }) => ({
        ...definition,
        global: isGlobal,
        imports: [...(definition.imports ?? []), DiscoveryModule, CrashGuardModule, ...SHUTDOWN_MODULES],
        providers: [...(definition.providers ?? []), ...providersFor(dataSource ?? DataSource)],
        exports: [
          InboxService,
          InboxBacklogService,
          InboxHealthService,
          InboxRetentionService,
          ParkedMessageService,
        ].map((service) => outboxToken(service, dataSource)),
      }),
    )
    .build();

/**
 * Deduplicates events for handlers that use InboxGuard. Import it once for each DataSource that has an inbox, in a
 * module that is loaded at startup.
 *
 * @see InboxModuleOptions for what `forRoot` and the factories of `forRootAsync` take.
 */
@Module({ providers: [refuseBareImport('InboxModule')] })
export class InboxModule extends ConfigurableModuleClass {
  /** Registers the module with options from a factory or a class. */
  static override forRootAsync(options: typeof ASYNC_OPTIONS_TYPE): DynamicModule {
    warnAboutAsyncOptions('InboxModule', options, INBOX_OPTION_NAMES);
    // biome-ignore lint/complexity/noThisInStatic: Nest registers the class on which the method is called.
    return super.forRootAsync(options);
  }
}

/** Injects the InboxService of the DataSource with this token; without one, that of the default DataSource. */
export function InjectInbox(dataSource?: InjectionToken): ReturnType<typeof Inject> {
  return Inject(outboxToken(InboxService, dataSource));
}

function providersFor(dataSource: InjectionToken): Provider[] {
  const label = dataSource === DataSource ? 'the default DataSource' : `the DataSource "${nameOfToken(dataSource)}"`;
  const service = outboxToken(InboxService, dataSource);
  return [
    withOptions,
    {
      provide: OPTIONS,
      useFactory: (options: InboxModuleOptions) => {
        warnAboutModuleOptions('InboxModule', options, INBOX_OPTION_NAMES);
        return resolveInboxOptions(options);
      },
      inject: [MODULE_OPTIONS_TOKEN],
    },
    dataSourceAlias(DATA_SOURCE, dataSource),
    { provide: InboxTelemetry, useFactory: () => new InboxTelemetry() },
    {
      provide: DATABASE,
      useFactory: (source: DataSource, options: ResolvedInboxOptions) =>
        inboxDatabaseOf(source, options.tables, options),
      inject: [DATA_SOURCE, OPTIONS],
    },
    {
      provide: service,
      useFactory: (
        source: DataSource,
        { store, erasure }: InboxDatabase,
        options: ResolvedInboxOptions,
        telemetry: InboxTelemetry,
        modules: ModulesContainer,
      ) => {
        connectNestjsCls(modules);
        const context = new TransactionContext(source, label, options.currentManager, options.databaseTimeoutMs);
        return new InboxService(
          context,
          store,
          options,
          telemetry,
          inboxErasure(erasure, () => queuesOf(modules)),
        );
      },
      inject: [DATA_SOURCE, DATABASE, OPTIONS, InboxTelemetry, ModulesContainer],
    },
    {
      provide: outboxToken(InboxRetentionService, dataSource),
      useFactory: ({ retention }: InboxDatabase, { dedupeWindowMs }: ResolvedInboxOptions) =>
        new InboxRetentionService(retention, dedupeWindowMs),
      inject: [DATABASE, OPTIONS],
    },
    {
      provide: InboxRetentionLoop,
      useFactory: (service: InboxRetentionService, { retention }: ResolvedInboxOptions, shutdown: ShutdownOrder) =>
        new InboxRetentionLoop(service, retention, shutdown),
      inject: [outboxToken(InboxRetentionService, dataSource), OPTIONS, ShutdownOrder],
    },
    {
      provide: outboxToken(InboxBacklogService, dataSource),
      useFactory: ({ backlog }: InboxDatabase) => new InboxBacklogService(backlog),
      inject: [DATABASE],
    },
    {
      provide: InboxHandlers,
      useFactory: (
        discovery: DiscoveryService,
        { table, failed }: InboxDatabase,
        inbox: InboxService,
        failures: FailedMessages,
        health: ConsumerHealth,
        shutdown: InboxShutdown,
        telemetry: InboxTelemetry,
        crashGuard: CrashGuard,
        options: ResolvedInboxOptions,
      ) => {
        const services: BrokerServices = {
          options,
          service: inbox,
          failures,
          crashGuard,
          crashMarks: failed,
          health,
          shutdown,
          telemetry,
        };
        return new InboxHandlers(discovery, services, dataSource, table);
      },
      inject: [
        DiscoveryService,
        DATABASE,
        service,
        FailedMessages,
        ConsumerHealth,
        InboxShutdown,
        InboxTelemetry,
        CrashGuard,
        OPTIONS,
      ],
    },
    {
      provide: InboxStarter,
      useFactory: (
        handlers: InboxHandlers,
        source: DataSource,
        database: InboxDatabase,
        options: ResolvedInboxOptions,
        host: HttpAdapterHost,
        modules: ModulesContainer,
        adapters: readonly BrokerAdapter[],
      ) => new InboxStarter(handlers, source, database, options, host, modules, adapters, () => queuesOf(modules)),
      inject: [InboxHandlers, DATA_SOURCE, DATABASE, OPTIONS, HttpAdapterHost, ModulesContainer, BROKER_ADAPTERS],
    },
    { provide: MAX_BODY_BYTES, useFactory: (options: ResolvedInboxOptions) => options.maxBodyBytes, inject: [OPTIONS] },
    {
      provide: RequestReceiver,
      useFactory: (
        handlers: InboxHandlers,
        host: HttpAdapterHost,
        config: ApplicationConfig,
        modules: ModulesContainer,
      ) => new HttpAdapter(handlers, host, () => queuesOf(modules)).watchResponses(config),
      inject: [InboxHandlers, HttpAdapterHost, ApplicationConfig, ModulesContainer],
    },
    {
      provide: InboxShutdown,
      useFactory: (options: ResolvedInboxOptions, order: ShutdownOrder) => {
        const shutdown = new InboxShutdown(options);
        order.stopFirst(() => shutdown.stop());
        return shutdown;
      },
      inject: [OPTIONS, ShutdownOrder],
    },
    ...brokerProviders(dataSource),
    {
      provide: HandlerCaller,
      useFactory: (creator: ExternalContextCreator, modules: ModulesContainer, options: ResolvedInboxOptions) =>
        new HandlerCaller(creator, modules, options),
      inject: [ExternalContextCreator, ModulesContainer, OPTIONS],
    },
    {
      provide: EVENT_HANDLERS,
      useFactory: (
        handlers: InboxHandlers,
        caller: HandlerCaller,
        source: DataSource,
        options: ResolvedInboxOptions,
      ) => {
        const poolSize = applicationPoolSize(source.options);
        const limit = options.listenerConcurrency ?? Math.max(1, Math.floor(poolSize / 2));
        // A configured limit is never exceeded. Otherwise one connection always stays free for the application.
        const ceiling = options.listenerConcurrency ?? Math.max(limit, poolSize - 1);
        return new InProcessHandlers(handlers, caller, { limit, ceiling });
      },
      inject: [InboxHandlers, HandlerCaller, DATA_SOURCE, OPTIONS],
    },
    {
      provide: outboxToken(ParkedMessageService, dataSource),
      useFactory: ({ failed, audit }: InboxDatabase, handlers: InboxHandlers, caller: HandlerCaller) =>
        new ParkedMessageService(failed, handlers, caller, audit),
      inject: [DATABASE, InboxHandlers, HandlerCaller],
    },
  ];
}

function queuesOf(modules: ModulesContainer): EventQueue[] {
  // OutboxModule provides an EventQueue under this token.
  return [...modules.values()].flatMap(({ providers }) => (providers.get(EVENT_QUEUE)?.instance as EventQueue) ?? []);
}
