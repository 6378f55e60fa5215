import {
  ConfigurableModuleBuilder,
  type DynamicModule,
  Inject,
  type InjectionToken,
  Logger,
  Module,
  type OnApplicationShutdown,
  type OnModuleInit,
  type Provider,
  type Type,
} from '@nestjs/common';
import { DiscoveryModule, DiscoveryService, ModuleRef, ModulesContainer } from '@nestjs/core';
import { DataSource } from 'typeorm';
import {
  collectFeatureRoutes,
  FEATURE_ROUTES,
  type FeatureRoutes,
  featureModule,
  withFeatureDestinations,
} from './core/config/feature-routes.js';
import type { OutboxFeatureOptions, OutboxModuleExtras, OutboxRootOptions } from './core/config/module-options.js';
import { dataSourceAlias, providerFrom, refuseBareImport, withOptions } from './core/config/module-setup.js';
import { optionalFunction } from './core/config/option-checks.js';
import {
  checkAsyncOptions,
  checkIsGlobal,
  checkModuleOptions,
  OUTBOX_OPTION_NAMES,
} from './core/config/option-names.js';
import { type ResolvedOptions, resolveOptions } from './core/config/resolved-options.js';
import { describeDataSource, nameOfToken, outboxToken } from './core/config/tokens.js';
import { DataSourceClient } from './core/database/application-clients.js';
import { OUTBOX_NAMES, type OutboxNames, outboxNames } from './core/database/table-names.js';
import { TableOwnership } from './core/database/table-ownership.js';
import { ShutdownHooksCheck } from './core/dispatch/diagnostics/shutdown-hooks-check.js';
import { markUnconfigured } from './core/dispatch/diagnostics/unconfigured.js';
import { OutboxDispatcher } from './core/dispatch/outbox-dispatcher.js';
import { markExternalSql } from './core/dispatch/store/destinations.sql.js';
import { requireArchive } from './core/dispatch/store/require-archive.js';
import { SilentChangeDetector } from './core/emit/diagnostics/silent-change-detector.js';
import { EmitsEventExplorer } from './core/emit/emits-event-explorer.js';
import { OutboxService } from './core/emit/outbox.service.js';
import { OutboxQueue } from './core/emit/outbox-queue.js';
import { PostgresEventStore } from './core/emit/store/postgres-event-store.js';
import { EVENT_QUEUE } from './core/event/handlers.js';
import { EventBusBridge } from './core/listeners/event-bus/event-bus-bridge.js';
import { ListenerExplorer } from './core/listeners/listener-explorer.js';
import {
  LISTENER_INBOX_OPTIONS,
  type ListenerInboxOptions,
  listenerInboxOptions,
  prunedListeners,
} from './core/listeners/listener-inbox-options.js';
import { InProcessTransport } from './core/listeners/transport/in-process-transport.js';
import { requireOrderTrigger } from './core/schema/order-trigger.js';
import { outboxComponent } from './core/schema/outbox-schema.js';
import { type ExpectedTables, OutboxStartupModule, SchemaStartup } from './core/schema/schema-startup.js';
import { LocalNotifier } from './core/support/background.js';
import { describeError, logLine } from './core/support/log-text.js';
import { SHUTDOWN_MODULES, ShutdownOrder } from './core/support/shutdown.js';
import { OutboxTelemetry } from './core/telemetry/outbox-telemetry.js';
import { connectNestjsCls } from './core/transaction/libraries/nestjs-cls.js';
import { TransactionContext } from './core/transaction/transaction-context.js';
import { ListenerInbox, listenerInboxProviders } from './listener-inbox.js';
import { MissedEventWatch } from './operations/backfill/missed-event-watch.js';
import { checkAtStart } from './operations/doctor/examine.js';
import { examinedAt } from './operations/doctor/examined.js';
import { PostgresEventErasure } from './operations/erasure/postgres-event-erasure.js';
import { OutboxGauges } from './operations/health/outbox-gauges.js';
import {
  createOutboxOperations,
  createPartitionService,
  type ObservedOutbox,
  OPERATOR_SERVICES,
} from './operations/operations.js';
import { PartitionService } from './operations/partitions/partition.service.js';
import { repairAtStart } from './operations/recovery/obstacles.js';
import { outboxTables, TableRecovery } from './operations/recovery/table-recovery.js';
import { InboxRetentionService } from './operations/retention/inbox-retention.service.js';
import { RetentionService } from './operations/retention/retention.service.js';
import { outboxRetentionLoop, RetentionLoop } from './operations/retention/retention-loop.js';
import { WalEventRelay, warnOfWalOnly } from './wal/wal-event-relay.js';

const OPERATIONS = Symbol('OutboxModule:operations');

const OPERATING_SERVICES = Object.values(OPERATOR_SERVICES);

export interface ModuleTokens {
  readonly DATA_SOURCE: symbol;
  readonly OPTIONS: symbol;
  readonly NAMES: symbol;
  readonly EMITTED: symbol;
  readonly TELEMETRY: symbol;
}

function observedOutbox(dataSource: DataSource, names: OutboxNames, options: ResolvedOptions): ObservedOutbox {
  const { enabled: dispatches, schedule } = options.dispatcher;
  return { dataSource, names, destinations: [...options.destinations.keys()], dispatches, schedule };
}

function operatingProviders(
  dataSource: InjectionToken,
  { DATA_SOURCE, OPTIONS, NAMES, EMITTED, TELEMETRY }: ModuleTokens,
): Provider[] {
  return [
    {
      provide: OutboxGauges,
      useFactory: (source: DataSource, names: OutboxNames, options: ResolvedOptions, telemetry: OutboxTelemetry) =>
        new OutboxGauges(observedOutbox(source, names, options), telemetry),
      inject: [DATA_SOURCE, NAMES, OPTIONS, TELEMETRY],
    },
    {
      provide: outboxToken(PartitionService, dataSource),
      useFactory: createPartitionService,
      inject: [DATA_SOURCE, NAMES],
    },
    {
      provide: OPERATIONS,
      useFactory: (
        source: DataSource,
        names: OutboxNames,
        options: ResolvedOptions,
        emitted: LocalNotifier<string>,
        partitions: PartitionService,
        modules: ModulesContainer,
      ) => {
        // It cannot be injected, because the options of InboxModule may depend on these services.
        const token = outboxToken(InboxRetentionService, dataSource);
        const dedupeWindowMs = (): number | undefined =>
          [...modules.values()]
            .map(({ providers }) => providers.get(token)?.instance)
            .find((inbox) => inbox instanceof InboxRetentionService)?.dedupeWindowMs;
        const outbox = { ...observedOutbox(source, names, options), emitted, routing: options, dedupeWindowMs };
        return createOutboxOperations(outbox, partitions);
      },
      inject: [DATA_SOURCE, NAMES, OPTIONS, EMITTED, outboxToken(PartitionService, dataSource), ModulesContainer],
    },
    ...Object.entries(OPERATOR_SERVICES)
      .filter(([, service]) => service !== PartitionService)
      .map(([name, service]) => ({
        provide: outboxToken(service, dataSource),
        useFactory: (operations: Record<string, unknown>) => operations[name],
        inject: [OPERATIONS],
      })),
    {
      provide: RetentionLoop,
      useFactory: (
        retention: RetentionService,
        { retention: policy, dispatcher }: ResolvedOptions,
        shutdown: ShutdownOrder,
      ) => outboxRetentionLoop(retention, dispatcher.enabled ? policy : undefined, shutdown),
      inject: [outboxToken(RetentionService, dataSource), OPTIONS, ShutdownOrder],
    },
  ];
}

/** Providers that stay inside the module; each dynamic module has its own. */
const OPTIONS = Symbol('OutboxModule:options');
const DATA_SOURCE = Symbol('OutboxModule:data-source');
const INTERNALS = Symbol('OutboxModule:internals');
const NAMES = Symbol('OutboxModule:names');
const EMITTED = Symbol('OutboxModule:emitted');
const TELEMETRY = Symbol('OutboxModule:telemetry');

/** The services that an application may inject; those of a named DataSource through `getOutboxToken`. */
const EXPORTED = [OutboxService, OutboxDispatcher, ...OPERATING_SERVICES];

/** The interface of a class passed as `useClass` or `useExisting`. */
export interface OutboxOptionsFactory {
  /** Called once at startup. If it throws, startup fails. */
  createOutboxOptions(): OutboxRootOptions | Promise<OutboxRootOptions>;
}

const { ConfigurableModuleClass, ASYNC_OPTIONS_TYPE, MODULE_OPTIONS_TOKEN } =
  new ConfigurableModuleBuilder<OutboxRootOptions>({
    moduleName: 'Outbox',
  })
    .setClassMethodName('forRoot')
    .setFactoryMethodName('createOutboxOptions')
    .setExtras<OutboxModuleExtras>(
      { isGlobal: true, dataSource: DataSource },
      (definition, { isGlobal, dataSource }) => ({
        ...definition,
        global: checkIsGlobal('OutboxModule', isGlobal) ?? true,
        imports: [...(definition.imports ?? []), DiscoveryModule, OutboxStartupModule, ...SHUTDOWN_MODULES],
        providers: [...(definition.providers ?? []), ...providersFor(dataSource ?? DataSource, isGlobal ?? true)],
        exports: EXPORTED.map((service) => outboxToken<unknown>(service, dataSource)),
      }),
    )
    .build();

/**
 * Stores events in the caller's transaction and dispatches them. Import it once for each DataSource that has an outbox.
 *
 * @see OutboxRootOptions for what `forRoot` and the factories of `forRootAsync` take.
 */
@Module({ providers: [refuseBareImport('OutboxModule')] })
export class OutboxModule extends ConfigurableModuleClass {
  /** Registers the module. For an application with listeners, `{ listeners: true }` is enough. */
  static override forRoot(options: OutboxRootOptions & OutboxModuleExtras): DynamicModule {
    // biome-ignore lint/complexity/noThisInStatic: Nest registers the class on which the method is called.
    return super.forRoot(options);
  }

  /** Registers the module with options from a factory or a class. */
  static override forRootAsync(options: typeof ASYNC_OPTIONS_TYPE): DynamicModule {
    checkAsyncOptions('OutboxModule', options, OUTBOX_OPTION_NAMES);
    // biome-ignore lint/complexity/noThisInStatic: Nest registers the class on which the method is called.
    return super.forRootAsync(options);
  }

  /** Adds the routes of a feature module. Every process that emits these events must import that module. */
  static forFeature(options: OutboxFeatureOptions): DynamicModule {
    return featureModule(options);
  }
}

/** Injects the OutboxService of the DataSource with this token; without one, that of the default DataSource. */
export function InjectOutbox(dataSource?: InjectionToken): ReturnType<typeof Inject> {
  return Inject(getOutboxToken(OutboxService, dataSource));
}

/** Token of a service of the outbox of a named DataSource, for `@Inject()` and `moduleRef.get()`. */
export function getOutboxToken<T>(service: Type<T>, dataSource?: InjectionToken): InjectionToken<T> {
  return outboxToken(service, dataSource);
}

/**
 * An object has its own provider if it is public, has lifecycle hooks or is looked up by its token. A public service is
 * always injected, so that `overrideProvider()` reaches its users. Nest 12 runs hooks in the order of dependency depth,
 * and earlier versions in the order of this list.
 */
function providersFor(dataSource: InjectionToken, isGlobal: boolean): Provider[] {
  const provide = providerFrom<ReturnType<typeof createInternals>>(INTERNALS);
  const fromOptions = providerFrom<ResolvedOptions>(OPTIONS);
  const service = outboxToken(OutboxService, dataSource);
  const dataSourceName = describeDataSource(dataSource);
  return [
    withOptions,
    dataSourceAlias(DATA_SOURCE, dataSource),
    ...optionProviders(dataSource),
    fromOptions(INTERNALS, createInternals.bind(undefined, dataSource), [DATA_SOURCE, ModulesContainer]),
    provide(NAMES, ({ names }) => names),
    { provide: outboxToken(OUTBOX_NAMES, dataSource), useExisting: NAMES },
    provide(TELEMETRY, ({ telemetry }) => telemetry),
    provide(EMITTED, ({ emitted }) => emitted),
    provide(
      TableOwnership,
      // A second global outbox for the DataSource would make injection ambiguous.
      ({ dataSource, names }, modules: ModulesContainer) =>
        new TableOwnership(modules, dataSource, isGlobal ? [names.event, dataSourceName] : [names.event]),
      [ModulesContainer],
    ),
    provide(
      OutboxStarter,
      (
        { dataSource, names, options },
        inbox: ListenerInbox | false,
        ownership: TableOwnership,
        startup: SchemaStartup,
        missedEvents: MissedEventWatch,
      ) => new OutboxStarter(dataSource, names, options, inbox, ownership, startup, missedEvents),
      [ListenerInbox, TableOwnership, SchemaStartup, MissedEventWatch],
    ),
    fromOptions(ShutdownHooksCheck, (options) => new ShutdownHooksCheck(options)),
    fromOptions(
      EmitsEventExplorer,
      (options, discovery: DiscoveryService) => new EmitsEventExplorer(discovery, options, dataSource),
      [DiscoveryService],
    ),
    provide(service, ({ outbox }) => outbox),
    provide(
      EventBusBridge,
      ({ outbox, options }, modules: ModulesContainer) =>
        new EventBusBridge(modules, outbox, (type) => options.routes.destinationsOf(type) !== undefined),
      [ModulesContainer],
    ),
    fromOptions(EVENT_QUEUE, (options, outbox: OutboxService) => new OutboxQueue(outbox, options, dataSource), [
      service,
    ]),
    provide(
      outboxToken(OutboxDispatcher, dataSource),
      (internals, moduleRef: ModuleRef, shutdown: ShutdownOrder, ownership: TableOwnership) =>
        new OutboxDispatcher({ ...internals, moduleRef, shutdown, ownership }),
      // The gauges are injected only so that they start before the dispatcher and stop after it.
      [ModuleRef, ShutdownOrder, TableOwnership, OutboxGauges],
    ),
    provide(MissedEventWatch, (internals, shutdown: ShutdownOrder) => new MissedEventWatch(internals, shutdown), [
      ShutdownOrder,
    ]),
    ...operatingProviders(dataSource, { DATA_SOURCE, OPTIONS, NAMES, EMITTED, TELEMETRY }),
    ...listenerInboxProviders(DATA_SOURCE),
  ];
}

function createInternals(
  token: InjectionToken,
  options: ResolvedOptions,
  dataSource: DataSource,
  modules: ModulesContainer,
) {
  const { currentManager, databaseTimeoutMs, expectEventsFor: watched } = options;
  const name = token === DataSource ? undefined : nameOfToken(token);
  const scheduleName = name === undefined ? 'outbox-dispatcher' : `outbox-dispatcher:${name}`;
  const names = outboxNames(options.schema, options.tables);
  const telemetry = new OutboxTelemetry(name);
  const onFault = (error: unknown): void =>
    new Logger('OutboxWakeUp').error(logLine('wake-up failed, continuing', { error: describeError(error) }));
  const emitted = new LocalNotifier<string>(onFault);
  const polled = new LocalNotifier<void>(onFault);
  const relay = new WalEventRelay(dataSource, names, options, emitted);

  connectNestjsCls(modules);
  const context = new TransactionContext(dataSource, describeDataSource(token), currentManager, databaseTimeoutMs);
  const detector =
    watched.length === 0 ? undefined : new SilentChangeDetector(dataSource, watched, new Logger('OutboxDetector'));
  detector?.start();

  const store = new PostgresEventStore(names, options);
  const erasure = new PostgresEventErasure(names, options);
  const outbox = new OutboxService(context, store, erasure, options, emitted, detector, telemetry);
  return { dataSource, options, names, scheduleName, telemetry, emitted, polled, relay, outbox };
}

function optionProviders(dataSource: InjectionToken): Provider[] {
  const featureRoutes = outboxToken(FEATURE_ROUTES, dataSource);
  return [
    {
      provide: featureRoutes,
      useFactory: (modules: ModulesContainer) => collectFeatureRoutes(modules, dataSource),
      inject: [ModulesContainer],
    },
    {
      provide: ListenerExplorer,
      useFactory: (discovery: DiscoveryService, options: OutboxRootOptions, features: FeatureRoutes) =>
        new ListenerExplorer(discovery, options, features),
      inject: [DiscoveryService, MODULE_OPTIONS_TOKEN, featureRoutes],
    },
    {
      provide: OPTIONS,
      useFactory: (
        options: OutboxRootOptions,
        features: FeatureRoutes,
        explorer: ListenerExplorer,
        modules: ModuleRef,
      ) => {
        checkModuleOptions('OutboxModule', options, OUTBOX_OPTION_NAMES);
        const destinations = withFeatureDestinations(options?.destinations, features, modules);
        const routes = features.map((feature) => feature.routes);
        const { listeners, unrouted, forms } = explorer;
        const discovered = { features: routes, destinations, listeners, unrouted, forms };
        return resolveOptions(options, discovered, new InProcessTransport());
      },
      inject: [MODULE_OPTIONS_TOKEN, featureRoutes, ListenerExplorer, ModuleRef],
    },
    {
      provide: LISTENER_INBOX_OPTIONS,
      useFactory: (
        options: OutboxRootOptions,
        resolved: ResolvedOptions,
        { listeners }: ListenerExplorer,
      ): ListenerInboxOptions => ({
        dataSource,
        options: listenerInboxOptions(options),
        prunedListeners: prunedListeners(resolved, listeners),
        aroundHandler: optionalFunction('aroundHandler', options.aroundHandler),
      }),
      // The options are resolved first, so that a wrong one is reported under the name that the user wrote.
      inject: [MODULE_OPTIONS_TOKEN, OPTIONS, ListenerExplorer],
    },
  ];
}

/** Checks the schema at startup, and keeps a second OutboxModule from using the same tables until shutdown. */
class OutboxStarter implements OnModuleInit, OnApplicationShutdown {
  private readonly tables: ExpectedTables;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly options: ResolvedOptions,
    private readonly inbox: ListenerInbox | false,
    private readonly ownership: TableOwnership,
    private readonly startup: SchemaStartup,
    private readonly missedEvents: MissedEventWatch,
  ) {
    this.tables = {
      dataSource,
      component: outboxComponent(names),
      mode: options.migrate,
      moduleName: 'OutboxModule',
      usesDefaultSchema: options.usesDefaultSchema,
    };
    startup.expect(this.tables);
    if (inbox) startup.expect({ ...this.tables, component: inbox.internals.database.component });
  }

  async onModuleInit(): Promise<void> {
    this.ownership.requireFree();
    await this.startup.prepare({ ...this.tables, proceed: () => this.checkTables() });
    if (this.inbox) await this.inbox.start(this.startup);
  }

  onApplicationShutdown(): void {
    this.ownership.release();
  }

  private async checkTables(): Promise<void> {
    await requireOrderTrigger(new DataSourceClient(this.dataSource), this.names);
    await requireArchive(new DataSourceClient(this.dataSource), this.names, this.options);
    await repairAtStart(new TableRecovery(this.dataSource, outboxTables(this.names)));
    if (this.options.startUpChecks !== 'off') await warnOfWalOnly(this.dataSource, this.names);
    if (this.options.dispatcher.enabled) await this.recordDestinations();
    await this.missedEvents.prepare();
    await checkAtStart(examinedAt(this.dataSource, { names: this.names, options: this.options }), this.options);
  }

  /** Only reports read this data, so a failure must not prevent startup. The startup checks name its likely causes. */
  private async recordDestinations(): Promise<void> {
    try {
      const client = new DataSourceClient(this.dataSource);
      const { destinations } = this.options;
      const configured = [...destinations.keys()];
      await markUnconfigured(client, this.names, configured);
      const external = configured.filter((name) => destinations.get(name)?.externalEndpoints);
      await client.query(markExternalSql(this.names), [configured, external]);
    } catch (error) {
      const line = logLine('could not record the configured destinations', { error: describeError(error) });
      new Logger('OutboxDoctor').debug(line);
    }
  }
}
