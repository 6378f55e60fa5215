export { refuseBareImport, withOptions } from './bare-import.js';
export { dataSourceAlias } from './duplicate-peers.js';
export { collectFeatureRoutes, FEATURE_ROUTES, type FeatureRoutes, featureModule } from './feature-routes.js';
export { optionalFunction } from './function-option.js';
export {
  type DeliveryReport,
  type EndpointReport,
  type FailureReport,
  type OutboxHooks,
  resolveHooks,
} from './hooks.js';
export type {
  DestinationSettings,
  ListenerBatchOptions,
  ListenerForm,
} from './listener-form.js';
export { warnAboutAsyncOptions, warnAboutModuleOptions } from './module-option-check.js';
export type {
  Completion,
  DestinationOptions,
  DispatcherOptions,
  ListenerOptions,
  MigrateMode,
  OutboxFeatureOptions,
  OutboxModuleExtras,
  OutboxModuleOptions,
  OutboxRetentionOptions,
  OutboxTableOptions,
  RateLimitOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
  WalOptions,
} from './module-options.js';
export { wholeNumber } from './number-option.js';
export { isDestinationSetting, OUTBOX_OPTION_NAMES, SETTING_NAMES } from './option-names.js';
export { resolveDatabaseTimeout } from './resolve-database-timeout.js';
export { capabilitiesOf } from './resolve-destination.js';
export { resolveOptions } from './resolve-options.js';
export type { DeclaredListener } from './resolve-routing.js';
export { identifier, resolveSchema, resolveTables } from './resolve-tables.js';
export type {
  ResolvedDestination,
  ResolvedDispatcher,
  ResolvedOptions,
  ResolvedRetention,
  ResolvedWal,
  RouteTable,
} from './resolved-options.js';
export { DEFAULT_ATTEMPT_TIMES_MS, HARD_LIMIT_FACTOR, retryDelayMs } from './retry-schedule.js';
export { nameOfToken, outboxToken } from './tokens.js';
