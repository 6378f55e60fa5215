import {
  ConfigurableModuleBuilder,
  type DynamicModule,
  Inject,
  type InjectionToken,
  Logger,
  Module,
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
} from './core/config/feature-routes.js';
import type { OutboxFeatureOptions, OutboxModuleExtras, OutboxModuleOptions } from './core/config/module-options.js';
import { dataSourceAlias, refuseBareImport, withOptions } from './core/config/module-setup.js';
import { OUTBOX_OPTION_NAMES, warnAboutAsyncOptions, warnAboutModuleOptions } from './core/config/option-names.js';
import type { ResolvedOptions } from './core/config/resolved-options.js';
import { resolveOptions } from './core/config/resolved-options.js';
import { nameOfToken, outboxToken } from './core/config/tokens.js';
import { OUTBOX_NAMES, type OutboxNames, outboxNames } from './core/database/table-names.js';
import { OutboxDispatcher } from './core/dispatch/outbox-dispatcher.js';
import { ShutdownHooksCheck } from './core/dispatch/shutdown-hooks-check.js';
import { EmitsEventExplorer } from './core/emit/emits-event-explorer.js';
import { OutboxService } from './core/emit/outbox.service.js';
import { OutboxQueue } from './core/emit/outbox-queue.js';
import { SilentChangeDetector } from './core/emit/silent-change-detector.js';
import type { EventRelay } from './core/emit/store/event-relay.js';
import { PostgresEventStore } from './core/emit/store/postgres-event-store.js';
import { EVENT_QUEUE } from './core/event/event-queue.js';
import { ListenerExplorer } from './core/listeners/listener-explorer.js';
import { describeError } from './core/support/errors/describe-error.js';
import { logLine } from './core/support/runtime/log-line.js';
import { SHUTDOWN_MODULES } from './core/support/runtime/shutdown.module.js';
import { ShutdownOrder } from './core/support/runtime/shutdown-order.js';
import { Signal } from './core/support/runtime/signal.js';
import { OutboxTelemetry } from './core/telemetry/outbox-telemetry.js';
import { connectNestjsCls } from './core/transaction/libraries/nestjs-cls.js';
import { TransactionContext } from './core/transaction/transaction-context.js';
import { OPERATING_SERVICES, operatingProviders } from './operating-providers.js';
import { PostgresEventErasure } from './operations/erasure/postgres-event-erasure.js';
import { OutboxStarter } from './outbox-starter.js';
import { WalEventRelay } from './wal/wal-event-relay.js';

/** Providers that stay inside the module; each dynamic module has its own. */
const OPTIONS = Symbol('OutboxModule:options');
const DATA_SOURCE = Symbol('OutboxModule:data-source');
const NAMES = Symbol('OutboxModule:names');
const CONTEXT = Symbol('OutboxModule:transaction-context');
const EMITTED = Symbol('OutboxModule:emitted');
const RELAY = Symbol('OutboxModule:relay');
const DETECTOR = Symbol('OutboxModule:silent-change-detector');
const TELEMETRY = Symbol('OutboxModule:telemetry');

/** The services that an application may inject; those of a named DataSource through `getOutboxToken`. */
const EXPORTED = [OutboxService, OutboxDispatcher, ...OPERATING_SERVICES];

/** The interface of a class passed as `useClass` or `useExisting`. */
export interface OutboxOptionsFactory {
  /** Called once at startup. If it throws, startup fails. */
  createOutboxOptions(): OutboxModuleOptions | Promise<OutboxModuleOptions>;
}

const { ConfigurableModuleClass, ASYNC_OPTIONS_TYPE, MODULE_OPTIONS_TOKEN } =
  new ConfigurableModuleBuilder<OutboxModuleOptions>({
    moduleName: 'Outbox',
  })
    .setClassMethodName('forRoot')
    .setFactoryMethodName('createOutboxOptions')
    .setExtras<OutboxModuleExtras>(
      { isGlobal: true, dataSource: DataSource },
      (definition, { isGlobal, dataSource }) => ({
        ...definition,
        global: isGlobal ?? true,
        imports: [...(definition.imports ?? []), DiscoveryModule, ...SHUTDOWN_MODULES],
        providers: [...(definition.providers ?? []), ...providersFor(dataSource ?? DataSource, isGlobal ?? true)],
        exports: EXPORTED.map((service) => outboxToken<unknown>(service, dataSource)),
      }),
    )
    .build();

/**
 * Stores events in the caller's transaction and dispatches them. Import it once for each DataSource that has an outbox.
 *
 * @see OutboxModuleOptions for what `forRoot` and the factories of `forRootAsync` take.
 */
@Module({ providers: [refuseBareImport('OutboxModule')] })
export class OutboxModule extends ConfigurableModuleClass {
  /** Registers the module with options from a factory or a class. */
  static override forRootAsync(options: typeof ASYNC_OPTIONS_TYPE): DynamicModule {
    warnAboutAsyncOptions('OutboxModule', options, OUTBOX_OPTION_NAMES);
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

function providersFor(dataSource: InjectionToken, isGlobal: boolean): Provider[] {
  const label = dataSource === DataSource ? 'the default DataSource' : `the DataSource "${nameOfToken(dataSource)}"`;
  const scheduleName = dataSource === DataSource ? 'outbox-dispatcher' : `outbox-dispatcher:${nameOfToken(dataSource)}`;
  return [
    withOptions,
    dataSourceAlias(DATA_SOURCE, dataSource),
    ...optionProviders(dataSource),
    {
      provide: NAMES,
      useFactory: ({ schema, tables }: ResolvedOptions) => outboxNames(schema, tables),
      inject: [OPTIONS],
    },
    { provide: outboxToken(OUTBOX_NAMES, dataSource), useExisting: NAMES },
    {
      provide: TELEMETRY,
      useFactory: () => new OutboxTelemetry(dataSource === DataSource ? undefined : nameOfToken(dataSource)),
    },
    {
      provide: EMITTED,
      useFactory: () =>
        new Signal<string>((error) =>
          new Logger('OutboxWakeUp').error(logLine('wake-up failed, continuing', { error: describeError(error) })),
        ),
    },
    {
      provide: RELAY,
      useFactory: (source: DataSource, names: OutboxNames, options: ResolvedOptions, emitted: Signal<string>) =>
        new WalEventRelay(source, names, options, emitted),
      inject: [DATA_SOURCE, NAMES, OPTIONS, EMITTED],
    },
    {
      provide: CONTEXT,
      useFactory: (
        source: DataSource,
        { currentManager, databaseTimeoutMs }: ResolvedOptions,
        modules: ModulesContainer,
      ) => {
        connectNestjsCls(modules);
        return new TransactionContext(source, label, currentManager, databaseTimeoutMs);
      },
      inject: [DATA_SOURCE, OPTIONS, ModulesContainer],
    },
    {
      provide: OutboxStarter,
      useFactory: (source: DataSource, names: OutboxNames, options: ResolvedOptions) =>
        new OutboxStarter(source, names, options, isGlobal ? label : undefined),
      inject: [DATA_SOURCE, NAMES, OPTIONS],
    },
    {
      provide: ShutdownHooksCheck,
      useFactory: (options: ResolvedOptions) => new ShutdownHooksCheck(options),
      inject: [OPTIONS],
    },
    {
      provide: EmitsEventExplorer,
      useFactory: (discovery: DiscoveryService, options: ResolvedOptions) =>
        new EmitsEventExplorer(discovery, options, dataSource),
      inject: [DiscoveryService, OPTIONS],
    },
    {
      provide: DETECTOR,
      useFactory: (source: DataSource, { expectEventsFor }: ResolvedOptions) => {
        if (expectEventsFor.length === 0) return undefined;
        const detector = new SilentChangeDetector(source, expectEventsFor, new Logger('OutboxDetector'));
        detector.start();
        return detector;
      },
      inject: [DATA_SOURCE, OPTIONS],
    },
    {
      provide: outboxToken(OutboxService, dataSource),
      useFactory: (
        context: TransactionContext,
        names: OutboxNames,
        options: ResolvedOptions,
        emitted: Signal<string>,
        relay: EventRelay,
        detector: SilentChangeDetector | undefined,
        telemetry: OutboxTelemetry,
      ) =>
        new OutboxService(
          context,
          new PostgresEventStore(names, relay, options),
          new PostgresEventErasure(names),
          options,
          emitted,
          detector,
          telemetry,
        ),
      inject: [CONTEXT, NAMES, OPTIONS, EMITTED, RELAY, DETECTOR, TELEMETRY],
    },
    {
      provide: EVENT_QUEUE,
      useFactory: (outbox: OutboxService, options: ResolvedOptions) => new OutboxQueue(outbox, options, dataSource),
      inject: [outboxToken(OutboxService, dataSource), OPTIONS],
    },
    {
      provide: outboxToken(OutboxDispatcher, dataSource),
      useFactory: (
        source: DataSource,
        names: OutboxNames,
        options: ResolvedOptions,
        emitted: Signal<string>,
        relay: EventRelay,
        moduleRef: ModuleRef,
        telemetry: OutboxTelemetry,
        shutdown: ShutdownOrder,
      ) =>
        new OutboxDispatcher({
          dataSource: source,
          names,
          options,
          emitted,
          relay,
          moduleRef,
          telemetry,
          shutdown,
          scheduleName,
        }),
      inject: [DATA_SOURCE, NAMES, OPTIONS, EMITTED, RELAY, ModuleRef, TELEMETRY, ShutdownOrder],
    },
    ...operatingProviders(dataSource, { DATA_SOURCE, OPTIONS, NAMES, EMITTED, TELEMETRY }),
  ];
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
      useFactory: (discovery: DiscoveryService, options: OutboxModuleOptions) =>
        new ListenerExplorer(discovery, options),
      inject: [DiscoveryService, MODULE_OPTIONS_TOKEN],
    },
    {
      provide: OPTIONS,
      useFactory: (
        options: OutboxModuleOptions,
        features: FeatureRoutes,
        { listeners, unrouted, forms }: ListenerExplorer,
      ) => {
        warnAboutModuleOptions('OutboxModule', options, OUTBOX_OPTION_NAMES);
        return resolveOptions(options, { features, listeners, unrouted, forms });
      },
      inject: [MODULE_OPTIONS_TOKEN, featureRoutes, ListenerExplorer],
    },
  ];
}
