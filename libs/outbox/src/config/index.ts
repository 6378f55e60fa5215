export { refuseBareImport, withOptions } from './bare-import.js';
export type {
  Completion,
  DestinationOptions,
  DispatcherOptions,
  MigrateMode,
  OutboxModuleExtras,
  OutboxModuleOptions,
  OutboxRetentionOptions,
  OutboxTableOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
  WalOptions,
} from './module-options.js';
export { wholeNumber } from './number-option.js';
export { resolveDatabaseTimeout } from './resolve-database-timeout.js';
export { resolveOptions } from './resolve-options.js';
export { identifier, resolveSchema, resolveTables } from './resolve-tables.js';
export type {
  ResolvedDestination,
  ResolvedDispatcher,
  ResolvedOptions,
  ResolvedRetention,
  ResolvedWal,
  RouteTable,
} from './resolved-options.js';
export { nameOfToken, outboxToken } from './tokens.js';
