import {
  ConfigurableModuleBuilder,
  type DynamicModule,
  Inject,
  type InjectionToken,
  Module,
  type OnModuleInit,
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
import { atMostOnceAdapter } from './brokers/client-proxy/consumer/at-most-once-adapter.js';
import { kafkaAdapter } from './brokers/kafka/consumer/kafka-adapter.js';
import { rabbitmqAdapter } from './brokers/rabbitmq/consumer/rabbitmq-adapter.js';
import { attachToGolevelup } from './brokers/rabbitmq/golevelup/golevelup-adapter.js';
import { refuseUnsafeSubscribers } from './brokers/rabbitmq/golevelup/subscriber-settings.js';
import { type BrokerAdapter, settlingAdapter } from './brokers/shared/broker-message.js';
import { refuseUnsafeServers } from './brokers/shared/nest-servers/server-settings.js';
import { superviseServers } from './brokers/shared/nest-servers/supervised-server.js';
import { type BrokerServices, FailedMessages } from './brokers/shared/parking/failed-messages.js';
import { HoldWatch } from './brokers/shared/parking/hold-watch.js';
import { InboxSharedModule, SharedCrashState } from './brokers/shared/shared-crash-state.js';
import { dataSourceAlias, providerFrom, refuseBareImport, withOptions } from './core/config/module-setup.js';
import { checkAsyncOptions, checkIsGlobal, checkModuleOptions } from './core/config/option-names.js';
import { describeDataSource, outboxToken } from './core/config/tokens.js';
import { applicationPoolSize } from './core/database/application-clients.js';
import { EVENT_HANDLERS, EVENT_QUEUE, type EventQueue } from './core/event/handlers.js';
import { ConsumerHealth } from './core/inbox/consumer-health.js';
import { InboxHandlers } from './core/inbox/discovery/inbox-handlers.js';
import { InboxService } from './core/inbox/inbox.service.js';
import {
  INBOX_OPTION_NAMES,
  type InboxModuleExtras,
  type InboxModuleOptions,
  type ResolvedInboxOptions,
  resolveInboxOptions,
} from './core/inbox/inbox-options.js';
import { InboxShutdown } from './core/inbox/inbox-shutdown.js';
import { GlobalEnhancerMark } from './core/inbox/nest/global-enhancer-mark.js';
import { HandlerCaller } from './core/inbox/nest/handler-caller.js';
import { RequestReceiver } from './core/inbox/nest/inbox.guard.js';
import { InProcessHandlers } from './core/listeners/in-process-handlers.js';
import { checkIdleListeners } from './core/listeners/listener-explorer.js';
import { InheritedOptions } from './core/listeners/listener-inbox-options.js';
import { ListenerSlots } from './core/listeners/listener-slots.js';
import type { OutdatedTables } from './core/schema/outdated-tables.js';
import { type ExpectedTables, OutboxStartupModule, SchemaStartup } from './core/schema/schema-startup.js';
import { SHUTDOWN_MODULES, ShutdownOrder } from './core/support/shutdown.js';
import { systemRandom } from './core/support/timing.js';
import { InboxTelemetry } from './core/telemetry/inbox-telemetry.js';
import { connectNestjsCls } from './core/transaction/libraries/nestjs-cls.js';
import { TransactionContext } from './core/transaction/transaction-context.js';
import { MAX_BODY_BYTES } from './http/routes/enable-inbox-routes.js';
import { HttpAdapter } from './http/routes/http-adapter.js';
import { InboxRouteCheckModule } from './http/routes/route-check.module.js';
import { refuseUnverifiableRoutes, warnAboutBodyParser } from './http/routes/startup-checks.js';
import { type InboxDatabase, inboxDatabaseOf } from './operations/choose-inbox-database.js';
import { checkInboxAtStart } from './operations/doctor/examine.js';
import { examinedAt, examinedInbox } from './operations/doctor/examined.js';
import { inboxErasure } from './operations/erasure/message-erasure.js';
import { InboxBacklogService, InboxHealthService } from './operations/health/inbox-health.service.js';
import { ParkedMessageService } from './operations/parked-messages/parked-message.service.js';
import { repairAtStart } from './operations/recovery/obstacles.js';
import { InboxRetentionService } from './operations/retention/inbox-retention.service.js';
import { inboxRetentionLoop, RetentionLoop } from './operations/retention/retention-loop.js';

/** Providers that stay inside the module; each dynamic module has its own. */
const OPTIONS = Symbol('InboxModule:options');
const DATA_SOURCE = Symbol('InboxModule:data-source');
const INTERNALS = Symbol('InboxModule:internals');

/** The first adapter that recognizes a context provides its message. A custom context may extend one of Nest's. */
const ADAPTERS: readonly BrokerAdapter[] = [settlingAdapter, rabbitmqAdapter, kafkaAdapter, atMostOnceAdapter];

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
        global: checkIsGlobal('InboxModule', isGlobal),
        imports: [
          ...(definition.imports ?? []),
          DiscoveryModule,
          InboxSharedModule,
          InboxRouteCheckModule,
          OutboxStartupModule,
          ...SHUTDOWN_MODULES,
        ],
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
 * module that is loaded at startup. It replaces the inbox that `listeners: true` of OutboxModule includes.
 *
 * @see InboxModuleOptions for what `forRoot` and the factories of `forRootAsync` take.
 */
@Module({ providers: [refuseBareImport('InboxModule')] })
export class InboxModule extends ConfigurableModuleClass {
  /** Registers the module with options from a factory or a class. */
  static override forRootAsync(options: typeof ASYNC_OPTIONS_TYPE): DynamicModule {
    checkAsyncOptions('InboxModule', options, INBOX_OPTION_NAMES);
    // biome-ignore lint/complexity/noThisInStatic: Nest registers the class on which the method is called.
    return super.forRootAsync(options);
  }
}

/** Injects the InboxService of the DataSource with this token; without one, that of the default DataSource. */
export function InjectInbox(dataSource?: InjectionToken): ReturnType<typeof Inject> {
  return Inject(outboxToken(InboxService, dataSource));
}

/** Only objects that are public, have hooks or are found by token get a provider. See also `createInternals`. */
function providersFor(dataSource: InjectionToken): Provider[] {
  const provide = providerFrom<Internals>(INTERNALS);
  const retention = outboxToken(InboxRetentionService, dataSource);
  const service = outboxToken(InboxService, dataSource);
  return [
    withOptions,
    {
      provide: OPTIONS,
      useFactory: (options: InboxModuleOptions) => {
        checkModuleOptions('InboxModule', options, INBOX_OPTION_NAMES);
        return resolveInboxOptions(options);
      },
      inject: [MODULE_OPTIONS_TOKEN],
    },
    {
      provide: InheritedOptions,
      useFactory: (options: InboxModuleOptions, modules: ModulesContainer) =>
        new InheritedOptions(options, dataSource, modules),
      inject: [MODULE_OPTIONS_TOKEN, ModulesContainer],
    },
    dataSourceAlias(DATA_SOURCE, dataSource),
    { provide: InboxTelemetry, useFactory: () => new InboxTelemetry() },
    {
      provide: INTERNALS,
      useFactory: createInternals,
      inject: [
        OPTIONS,
        InheritedOptions,
        DATA_SOURCE,
        InboxTelemetry,
        SharedCrashState,
        ShutdownOrder,
        ModulesContainer,
        ExternalContextCreator,
        HttpAdapterHost,
      ],
    },
    provide(service, (internals) => createService(internals, describeDataSource(dataSource))),
    provide(
      retention,
      ({ database, options }) => new InboxRetentionService(database.retention, options.dedupeWindowMs),
    ),
    provide(
      RetentionLoop,
      ({ options, order }, service: InboxRetentionService) => inboxRetentionLoop(service, options.retention, order),
      [retention],
    ),
    provide(outboxToken(InboxBacklogService, dataSource), ({ database }) => new InboxBacklogService(database.backlog)),
    provide(
      InboxHandlers,
      ({ services, database }, discovery: DiscoveryService, service: InboxService) =>
        new InboxHandlers(discovery, { ...services, service }, dataSource, database.table),
      [DiscoveryService, service],
    ),
    provide(InboxStarter, createStarter, [InboxHandlers, SchemaStartup, ApplicationConfig]),
    provide(MAX_BODY_BYTES, ({ options }) => options.maxBodyBytes),
    provide(
      RequestReceiver,
      ({ host, findQueues }, handlers: InboxHandlers, config: ApplicationConfig) =>
        new HttpAdapter(handlers, host, findQueues).watchResponses(config),
      [InboxHandlers, ApplicationConfig],
    ),
    provide(InboxShutdown, ({ services }) => services.shutdown),
    provide(outboxToken(InboxHealthService, dataSource), ({ services }) => new InboxHealthService(services.health)),
    provide(FailedMessages, ({ services }) => services.failures),
    provide(EVENT_HANDLERS, createListeners, [InboxHandlers]),
    provide(
      outboxToken(ParkedMessageService, dataSource),
      ({ database, caller, holds }, handlers: InboxHandlers) =>
        new ParkedMessageService(database.failed, handlers, caller, database.audit, holds),
      [InboxHandlers],
    ),
  ];
}

// An inferred type would be published with the type arguments of the newest Nest, which older versions reject.
export interface Internals {
  readonly options: ResolvedInboxOptions;
  readonly inherited: InheritedOptions;
  readonly dataSource: DataSource;
  readonly database: InboxDatabase;
  readonly services: Omit<BrokerServices, 'service'>;
  readonly caller: HandlerCaller;
  readonly holds: HoldWatch;
  readonly findQueues: () => EventQueue[];
  readonly order: ShutdownOrder;
  readonly modules: ModulesContainer;
  readonly creator: ExternalContextCreator;
  readonly host: HttpAdapterHost;
}

export function createInternals(
  resolved: ResolvedInboxOptions,
  inherited: InheritedOptions,
  dataSource: DataSource,
  telemetry: InboxTelemetry,
  crashState: SharedCrashState,
  order: ShutdownOrder,
  modules: ModulesContainer,
  creator: ExternalContextCreator,
  host: HttpAdapterHost,
): Internals {
  const options: ResolvedInboxOptions = {
    ...resolved,
    get aroundHandler() {
      return inherited.aroundHandler;
    },
  };
  const database = inboxDatabaseOf(dataSource, options.tables, options);
  const shutdown = new InboxShutdown(options, dataSource);
  order.stopFirst(() => shutdown.stop());
  const health = new ConsumerHealth(options.stalledAfterMs);
  telemetry.observeIgnored(() => health.ignored);
  const holds = new HoldWatch(database.failed.holds, health, shutdown.signal);
  const failures = new FailedMessages(
    database.failed,
    options,
    systemRandom,
    telemetry,
    health,
    holds,
    shutdown.unfinished,
  );
  const services: Omit<BrokerServices, 'service'> = {
    options,
    failures,
    slots: createSlots(options, dataSource),
    crashState,
    crashMarks: database.failed,
    health,
    shutdown,
    telemetry,
  };
  const caller = new HandlerCaller(creator, modules, {
    get globalEnhancers(): boolean {
      return inherited.globalEnhancers ?? options.globalEnhancers;
    },
  });
  const findQueues = (): EventQueue[] => queuesOf(modules);
  return {
    options,
    inherited,
    dataSource,
    database,
    services,
    caller,
    holds,
    findQueues,
    order,
    modules,
    creator,
    host,
  };
}

export function createService(internals: Internals, dataSourceName: string): InboxService {
  const { options, dataSource, database, services, modules, findQueues } = internals;
  connectNestjsCls(modules);
  const context = new TransactionContext(dataSource, dataSourceName, options.currentManager, options.databaseTimeoutMs);
  const erase = inboxErasure(database.erasure, findQueues);
  return new InboxService(context, database.store, options, services.telemetry, erase);
}

export function createListeners({ services, caller }: Internals, handlers: InboxHandlers): InProcessHandlers {
  return new InProcessHandlers(handlers, caller, services.slots);
}

function createSlots(options: ResolvedInboxOptions, dataSource: DataSource): ListenerSlots {
  const poolSize = applicationPoolSize(dataSource.options);
  const limit = options.listenerConcurrency ?? Math.max(1, Math.floor(poolSize / 2));
  // A configured limit is never exceeded. Otherwise one connection always stays free for the application.
  const ceiling = options.listenerConcurrency ?? Math.max(limit, poolSize - 1);
  return new ListenerSlots({ limit, ceiling });
}

/** Attaches the inbox to the broker servers, which can start before any lifecycle hook. */
async function createStarter(
  internals: Internals,
  handlers: InboxHandlers,
  startup: SchemaStartup,
  config: ApplicationConfig,
): Promise<InboxStarter> {
  if (handlers.guardedMethods.some(({ subscription }) => subscription)) config.addGlobalGuard(new GlobalEnhancerMark());
  attachToGolevelup(internals.creator, handlers, internals.modules);
  await superviseServers(internals.modules, handlers, ADAPTERS);
  return new InboxStarter(internals, handlers, startup);
}

function queuesOf(modules: ModulesContainer): EventQueue[] {
  // OutboxModule provides an EventQueue under this token.
  return [...modules.values()].flatMap(({ providers }) => (providers.get(EVENT_QUEUE)?.instance as EventQueue) ?? []);
}

/** Checks the handlers, the servers and the schema at startup. */
class InboxStarter implements OnModuleInit {
  constructor(
    private readonly internals: Internals,
    private readonly handlers: InboxHandlers,
    private readonly startup: SchemaStartup,
  ) {
    startup.expect(tablesOf(internals, 'InboxModule'));
  }

  /**
   * Runs before the application accepts requests. @throws ConfigurationError, SchemaVersionError,
   * DatabaseUnreachableError
   */
  async onModuleInit(): Promise<void> {
    const { options, inherited, host, modules, findQueues } = this.internals;
    inherited.check();
    this.handlers.register();
    const { all, inbox } = this.handlers;
    inbox.telemetry.beginAtZero([...new Set(all.map(({ handler }) => handler.consumer))]);
    // A source that cannot be created fails now, and not with the first message.
    for (const { handler } of all) handler.source?.();

    const routes = all.filter(({ method }) => method.isRoute).map(({ handler }) => handler);
    const routesWithoutVerifier = routes.filter(({ source }) => !source?.().verify).map(({ where }) => where);
    refuseUnverifiableRoutes(routesWithoutVerifier, options);
    if (routes.some(({ source }) => source === undefined)) warnAboutBodyParser(host);

    const listeners = all.filter(({ method }) => method.isInProcess && !method.isRoute && !method.subscription);
    checkIdleListeners(
      listeners.map(({ handler }) => handler),
      findQueues(),
    );

    await refuseUnsafeServers(modules, this.handlers, ADAPTERS);
    refuseUnsafeSubscribers(modules, this.handlers);

    await prepareTables(this.internals, this.startup, 'InboxModule');
    const consumers = all.filter(({ method }) => method.subscription).map(({ handler }) => handler.consumer);
    await this.internals.holds.start([...new Set(consumers)]);
  }
}

function tablesOf(
  { options, inherited, dataSource, database }: Internals,
  moduleName: OutdatedTables['moduleName'],
): ExpectedTables {
  return {
    dataSource,
    component: database.component,
    get mode() {
      return inherited.migrate ?? options.migrate;
    },
    moduleName,
    usesDefaultSchema: options.tables.schema === undefined,
  };
}

/** Verifies or migrates the inbox's tables, and runs their startup checks. */
export function prepareTables(
  internals: Internals,
  startup: SchemaStartup,
  moduleName: OutdatedTables['moduleName'],
): Promise<void> {
  const { options, dataSource, database } = internals;
  return startup.prepare({
    ...tablesOf(internals, moduleName),
    async proceed() {
      if (database.recovery !== undefined) await repairAtStart(database.recovery);
      await checkInboxAtStart(examinedAt(dataSource, undefined, examinedInbox(database, options)));
    },
  });
}
