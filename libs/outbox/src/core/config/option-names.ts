import type { OptionNames } from '../support/errors/option-names.js';
import type { DestinationSettings } from './listener-form.js';
import type { DestinationOptions, OutboxFeatureOptions, OutboxModuleOptions, RouteOptions } from './module-options.js';

export const SETTING_NAMES: OptionNames<DestinationSettings> = {
  batchSize: true,
  batchBytes: true,
  batchesInFlight: true,
  concurrency: true,
  // resolveRateLimit() rejects an unknown key.
  rateLimit: 'opaque',
  leaseMs: true,
  publishTimeoutMs: true,
  maxAttempts: true,
  retryBaseMs: true,
  retryCapMs: true,
  backoff: true,
  maxDeferAgeMs: true,
  maxOutageMs: true,
  pauseBaseMs: true,
  pauseCapMs: true,
};

const DESTINATION_NAMES: OptionNames<DestinationOptions> = { transport: 'opaque', ...SETTING_NAMES };

const ROUTE_NAMES: OptionNames<RouteOptions> = { events: 'opaque', to: 'opaque', when: true };

export const FEATURE_OPTION_NAMES: OptionNames<OutboxFeatureOptions> = { routes: [ROUTE_NAMES], dataSource: true };

export const OUTBOX_OPTION_NAMES: OptionNames<OutboxModuleOptions> = {
  destinations: [DESTINATION_NAMES],
  routes: [ROUTE_NAMES],
  listeners: { ...DESTINATION_NAMES, classes: 'opaque' },
  schema: true,
  tables: { event: true, delivery: true, lane: true, aggregate: true, destination: true },
  migrate: true,
  startUpChecks: true,
  completion: true,
  maxPayloadBytes: true,
  preparedStatements: true,
  dispatcher: {
    enabled: true,
    schedule: true,
    wakeUp: true,
    pollIntervalMs: true,
    poolSize: true,
    shutdownGraceMs: true,
    instanceName: true,
  },
  relay: true,
  wal: { connection: true, leaseMs: true, warnRetainedBytes: true, giveUpRetainedBytes: true },
  retention: { deliveredForMs: true, everyMs: true, batchSize: true, lockTimeoutMs: true, aheadDays: true },
  databaseTimeoutMs: true,
  // resolveHooks() rejects an unknown hook.
  hooks: 'opaque',
  headers: true,
  currentManager: true,
  expectEventsFor: 'opaque',
};

export function isDestinationSetting(name: string): name is keyof DestinationSettings {
  return Object.hasOwn(SETTING_NAMES, name);
}
