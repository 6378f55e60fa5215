import type { ConfigurableModuleAsyncOptions } from '@nestjs/common';
import { checkOptions, type OptionNames } from '../support/options.js';
import type {
  DestinationOptions,
  DestinationSettings,
  OutboxFeatureOptions,
  OutboxModuleExtras,
  OutboxRootOptions,
  RouteOptions,
} from './module-options.js';
import { namesOf } from './option-checks.js';
import { RETENTION_NUMBERS } from './resolve-retention.js';

export const SETTING_NAMES: OptionNames<DestinationSettings> = {
  ordered: 'boolean',
  batchSize: true,
  batchBytes: true,
  batchesInFlight: true,
  concurrency: true,
  // resolveRateLimit() rejects an unknown key.
  rateLimit: 'opaque',
  leaseMs: true,
  timeoutMs: true,
  publishTimeoutMs: true,
  maxAttempts: true,
  retryBaseMs: true,
  retryCapMs: true,
  backoff: true,
  maxDeferAgeMs: true,
  maxOutageMs: true,
  pauseBaseMs: true,
  pauseCapMs: true,
  externalEndpoints: 'boolean',
};

export const DESTINATION_NAMES: OptionNames<DestinationOptions> = { transport: 'opaque', ...SETTING_NAMES };

const ROUTE_NAMES: OptionNames<RouteOptions> = { events: 'opaque', to: 'opaque', debezium: 'boolean', when: true };

export const FEATURE_OPTION_NAMES: OptionNames<OutboxFeatureOptions> = {
  destinations: 'opaque',
  routes: [ROUTE_NAMES],
  dataSource: true,
};

export const OUTBOX_OPTION_NAMES: OptionNames<OutboxRootOptions> = {
  destinations: [DESTINATION_NAMES],
  routes: [ROUTE_NAMES],
  listeners: { ...DESTINATION_NAMES, classes: 'opaque' },
  schema: true,
  tables: { event: true, delivery: true, lane: true, aggregate: true, destination: true },
  migrate: true,
  startUpChecks: true,
  completion: true,
  maxPayloadBytes: true,
  preparedStatements: 'boolean',
  dispatcher: {
    enabled: 'boolean',
    schedule: true,
    wakeUp: 'boolean',
    pollIntervalMs: true,
    poolSize: true,
    shutdownGraceMs: true,
    instanceName: true,
  },
  relay: true,
  wal: { connection: true, leaseMs: true, warnRetainedBytes: true, giveUpRetainedBytes: true },
  retention: { ...namesOf(RETENTION_NUMBERS), aggregateTypes: [{ deliveredForMs: true }] },
  databaseTimeoutMs: true,
  // resolveHooks() rejects an unknown hook.
  hooks: 'opaque',
  headers: true,
  aroundHandler: true,
  currentManager: true,
  expectEventsFor: 'opaque',
};

export function isDestinationSetting(name: string): name is keyof DestinationSettings {
  return Object.hasOwn(SETTING_NAMES, name);
}

type AsyncOptions = ConfigurableModuleAsyncOptions<unknown> & OutboxModuleExtras;

export const EXTRA_NAMES: OptionNames<OutboxModuleExtras> = { isGlobal: 'boolean', dataSource: true };

const ASYNC_NAMES: OptionNames<AsyncOptions> = {
  ...EXTRA_NAMES,
  useFactory: true,
  useClass: true,
  useExisting: true,
  inject: 'opaque',
  imports: 'opaque',
  provideInjectionTokensFrom: 'opaque',
};

/** Checks the options that a module receives: those of `forRoot()` without the extras, or the result of a factory. */
export function checkModuleOptions<Options>(
  module: string,
  options: Options,
  names: NoInfer<OptionNames<Options>>,
): void {
  const misplaced = adviceFor(EXTRA_NAMES, 'Pass it directly to forRoot() or forRootAsync().');
  checkOptions(module, options, names, misplaced);
}

/** Nest removes this option before the module receives the others. */
export function checkIsGlobal(module: string, isGlobal: boolean | undefined): boolean | undefined {
  checkOptions(module, { isGlobal }, { isGlobal: 'boolean' });
  return isGlobal;
}

/** Checks the argument of `forRootAsync()`. @param names the options that the factory returns. */
export function checkAsyncOptions(module: string, options: object, names: object): void {
  const misplaced = adviceFor(names, 'Return it from the factory.');
  checkOptions<AsyncOptions>(`${module}.forRootAsync()`, options, ASYNC_NAMES, misplaced);
}

export function adviceFor(names: object, advice: string): Record<string, string> {
  return Object.fromEntries(Object.keys(names).map((name) => [name, advice]));
}
